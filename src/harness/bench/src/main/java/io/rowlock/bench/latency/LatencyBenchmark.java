package io.rowlock.bench.latency;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.report.FinishedRuns;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Measures a stock producer's latency on Rowlock and on Apache Kafka, while segments roll and retention deletes them. */
public final class LatencyBenchmark {
    public static final String USAGE = """
            latency [CASE...]   measures latency under a steady load. Without a case, it prints the stored runs
              CASE              MB/s and partitions: 2-12, 20-12, 80-12, 2-1000, 20-1000, 80-1000 or 10-12-replicated,
                                or 20-12 on Rowlock during: compaction, backup, replay, scrub, new-replica or throttled-replica
              --seconds 300     how long each broker is measured. Shorter runs are printed, but not stored
              --only BROKER     Rowlock or Kafka
              --node JAR        another build's quarkus-run.jar, whose runs are not stored
            """;

    /** It outlasts several checkpoints, rolls and retention checks. */
    private static final int SECONDS = 300;

    private static final int WARM_MEBIBYTES = 12_288;
    private static final String ROWLOCK = "Rowlock";
    private static final String KAFKA = "Kafka";
    private static final Path RESULTS = ProjectLayout.root().resolve("docs/benchmarks");

    private final List<LatencyCase> cases = new ArrayList<>();
    private List<String> brokers = List.of(ROWLOCK, KAFKA);
    private int seconds = SECONDS;
    private Path node = ProjectLayout.nodeJar();

    private LatencyBenchmark(String... arguments) {
        Deque<String> left = new ArrayDeque<>(List.of(arguments));
        while (!left.isEmpty()) {
            String word = left.pop();
            switch (word) {
                case "--seconds" ->
                    seconds = (int) Math.ceil(NumberOptions.positive(word, NumberOptions.value(word, left)));
                case "--only" -> brokers = List.of(NumberOptions.value(word, left));
                case "--node" -> node = Path.of(NumberOptions.value(word, left)).toAbsolutePath();
                default -> cases.add(LatencyCase.named(word));
            }
        }
        if (!List.of(ROWLOCK, KAFKA).containsAll(brokers)) {
            throw new UsageException("--only takes Rowlock or Kafka, not " + brokers.get(0));
        }
    }

    public static void run(String... arguments) throws IOException {
        LatencyBenchmark benchmark = new LatencyBenchmark(arguments);
        boolean stores = benchmark.seconds >= SECONDS && benchmark.node.equals(ProjectLayout.nodeJar());
        FinishedRuns finished = stores ? FinishedRuns.in(RESULTS.resolve("latency.tsv")) : FinishedRuns.inMemory();
        for (LatencyCase each : benchmark.cases) {
            for (String broker : benchmark.brokers) {
                if (broker.equals(ROWLOCK) || each.background() == null) {
                    finished.add(
                            series(each, broker),
                            benchmark.measure(each, broker).values());
                }
            }
        }
        System.out.print(table(finished));
        List<LatencyRun> ours = runs(finished, LatencyCase.HEADLINE, ROWLOCK);
        List<LatencyRun> theirs = runs(finished, LatencyCase.HEADLINE, KAFKA);
        if (stores && !ours.isEmpty() && !theirs.isEmpty()) {
            Files.writeString(
                    RESULTS.resolve("latency.svg"),
                    LatencyPlot.svg(LatencyCase.HEADLINE, ours.get(ours.size() - 1), theirs.get(theirs.size() - 1)));
        }
    }

    private LatencyRun measure(LatencyCase each, String broker) throws IOException {
        try (WarmMemory memory = WarmMemory.of(WARM_MEBIBYTES)) {
            LatencyTrial trial = new LatencyTrial(each, seconds);
            LatencyRun run = broker.equals(ROWLOCK) ? trial.onRowlock(node) : trial.onKafka();
            System.err.println(
                    each.name() + " on " + broker + ", each second's longest latency in ms: " + run.timeline());
            return run;
        }
    }

    private static String series(LatencyCase each, String broker) {
        return each.name() + " " + broker;
    }

    private static List<LatencyRun> runs(FinishedRuns finished, LatencyCase each, String broker) {
        return finished.of(series(each, broker)).stream().map(LatencyRun::new).toList();
    }

    /** Has a row for each run, because a median of a few runs would hide a stall. */
    private static MarkdownTable table(FinishedRuns finished) {
        MarkdownTable table = new MarkdownTable("work", "broker", "p50, ms", "p99, ms", "p99.9, ms", "maximum, ms");
        for (LatencyCase each : LatencyCase.ALL) {
            for (String broker : List.of(ROWLOCK, KAFKA)) {
                for (LatencyRun run : runs(finished, each, broker)) {
                    List<String> cells = new ArrayList<>(List.of(each.title(), broker));
                    LatencyRun.PERCENTILES.forEach(percentile -> cells.add(Spread.number(run.at(percentile))));
                    table.row(cells.toArray(String[]::new));
                }
            }
        }
        return table;
    }
}
