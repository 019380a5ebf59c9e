package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.NodeVariant;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.report.ComparisonTable;
import io.rowlock.bench.report.FinishedRuns;
import io.rowlock.bench.report.PairedRuns;
import io.rowlock.bench.report.PairedRuns.Side;
import io.rowlock.bench.report.ResultsPage;
import io.rowlock.bench.workload.BenchCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Compares Rowlock and Apache Kafka in one run. Both start with empty data, warm up for each case, and are measured
 * alternately. Cases with the same setup share brokers, because warming up takes longer than measuring. Progress goes
 * to standard error, and the table to standard output.
 */
public final class SideBySide implements AutoCloseable {
    private static final long SETTLE_MILLIS = 2_000;
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    /** Covers the heaps of 6 brokers, and the page cache of a run. */
    private static final long WARM_MEBIBYTES = 8_192;

    private final ComparisonOptions options;
    private final FinishedRuns finished;
    private final Map<Side, CaseRunner> running = new EnumMap<>(Side.class);

    private SideBySide(ComparisonOptions options, FinishedRuns finished) {
        this.options = options;
        this.finished = finished;
    }

    /** @param arguments see {@link ComparisonOptions#USAGE} */
    public static void run(String... arguments) throws IOException {
        ComparisonOptions options = ComparisonOptions.parse(arguments);
        FinishedRuns finished = options.file() == null ? FinishedRuns.inMemory() : FinishedRuns.in(options.file());
        if (options.pairs() > 0) {
            finished.note(machine());
        }
        if (options.discardsRuns()) {
            discardRuns(options, finished);
        }
        System.out.println(conditions(options.pairs()));
        System.out.println();
        System.out.println(
                ComparisonTable.head(options.selfCheck() ? "Apache Kafka again" : "Rowlock", "Apache Kafka"));
        List<String> failed = new ArrayList<>();
        try (WarmMemory memory = options.pairs() > 0 ? WarmMemory.of(WARM_MEBIBYTES) : null) {
            for (List<BenchCase> sharing : BenchCase.bySetup(BenchCase.runnable(options.cases()))) {
                try (SideBySide brokers = new SideBySide(options, finished)) {
                    for (BenchCase each : sharing) {
                        if (!brokers.report(each)) {
                            failed.add(each.name());
                        }
                    }
                }
            }
        }
        if (!failed.isEmpty()) {
            throw new IllegalStateException("failed: " + failed);
        }
    }

    private static void discardRuns(ComparisonOptions options, FinishedRuns finished) throws IOException {
        for (BenchCase each : options.cases()) {
            for (Side side : Side.values()) {
                finished.remove(side.of(series(each, options)), options.scale());
            }
        }
    }

    private static String series(BenchCase each, ComparisonOptions options) {
        return each.name() + (options.selfCheck() ? " against itself" : "");
    }

    private static String conditions(int pairs) throws IOException {
        return machine()
                + "; each broker with a heap of up to 1 GiB and the JVM's default collector; a warm-up, then %d measured runs of each, in turns; GB is 10^9 bytes of payload."
                        .formatted(pairs);
    }

    private static String machine() throws IOException {
        return "%d processors (%s), %s %s, JVM %s, Apache Kafka %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        processor(),
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("java.vm.version"),
                        AppInfoParser.getVersion());
    }

    private static String processor() throws IOException {
        return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 2))
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }

    /** Measures what is missing of a case and prints its rows; false if it failed. */
    private boolean report(BenchCase each) {
        String series = series(each, options);
        try {
            measure(each, series);
            running.values().forEach(CaseRunner::deleteTopic);
        } catch (IllegalStateException e) {
            // Continue with the other cases on new brokers. Repeating the command retries this one.
            e.printStackTrace();
            close();
            return false;
        }
        System.out.print(ComparisonTable.rows(
                each, PairedRuns.of(series, options.scale(), finished).completePairs()));
        System.out.flush();
        if (options.docs()) {
            ResultsPage.write(finished);
        }
        return true;
    }

    private void measure(BenchCase each, String series) {
        List<Side> sides = new ArrayList<>(List.of(Side.LEFT, Side.RIGHT));
        sides.removeIf(side -> runs(series, side) >= options.pairs());
        CaseRunner.warmUp(sides.stream().map(side -> runner(side, each)).toList(), each, options.scale(), WARM_UP);
        for (int round = 0; round < options.pairs(); round++) {
            for (Side side : sides) {
                if (runs(series, side) == round) {
                    double[] measured = runner(side, each).run(each, options.scale());
                    finished.add(side.of(series), PairedRuns.withScale(options.scale(), measured));
                }
            }
            // Alternate the order, so that no side always finds the disk as the same other side left it.
            Collections.reverse(sides);
        }
    }

    private int runs(String series, Side side) {
        return PairedRuns.runs(side.of(series), options.scale(), finished).size();
    }

    private CaseRunner runner(Side side, BenchCase each) {
        return running.computeIfAbsent(side, any -> new CaseRunner(start(side, each)));
    }

    private BenchTarget start(Side side, BenchCase each) {
        return switch (side) {
            case LEFT ->
                options.selfCheck()
                        ? BenchTarget.kafka(each, "again")
                        : BenchTarget.rowlock(each, NodeVariant.packaged());
            case RIGHT -> BenchTarget.kafka(each, "Kafka");
        };
    }

    /** Ends the brokers. */
    @Override
    public void close() {
        running.values().forEach(CaseRunner::close);
        running.clear();
    }

    /** Waits for the brokers to finish the background work of a run. */
    public static void settle() {
        sleep(SETTLE_MILLIS);
    }

    public static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
