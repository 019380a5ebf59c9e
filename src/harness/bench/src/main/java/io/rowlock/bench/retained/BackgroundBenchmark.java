package io.rowlock.bench.retained;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/** Measures the tail's latency in turns: alone, and during a scrub. */
public final class BackgroundBenchmark {

    public static final String USAGE = """
            background    measures the tail's latency during a scrub
            """;

    private static final int RUNS = 5;

    private record Run(double alone, double scrub) {}

    private final BenchTarget target;
    private final Replay topics;

    private BackgroundBenchmark(BenchTarget target) {
        this.target = target;
        this.topics = new Replay(target);
    }

    public static void run() {
        try (BenchTarget target =
                BenchTarget.rowlock("background", Map.of("rowlock.broker.log.scrub.interval.ms", "0"))) {
            List<Run> runs = Stream.generate(new BackgroundBenchmark(target)::measure)
                    .limit(1 + RUNS)
                    .toList()
                    .subList(1, 1 + RUNS);
            MarkdownTable table = new MarkdownTable("measure", "alone", "during a scrub");
            table.row(
                    "end-to-end p99 at 5,000 records/s, ms",
                    Spread.of(runs, Run::alone).toString(),
                    Spread.of(runs, Run::scrub).toString());
            System.out.print(table);
        }
    }

    private Run measure() {
        target.syncFileSystem();
        double alone = topics.p99();
        return new Run(alone, duringScrub());
    }

    private double duringScrub() {
        topics.dropCache();
        setScrubRate(8 << 20);
        scrub();
        double p99 = topics.p99();
        setScrubRate(1 << 30);
        Wait.until("the scrub ends", () -> scrub("--status", "--json").matches("(?s).*\"replicasLeft\"\\s*:\\s*0.*"));
        return p99;
    }

    private void setScrubRate(int bytesPerSecond) {
        target.setConfig(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                "log.scrub.bytes.per.second",
                Integer.toString(bytesPerSecond));
    }

    private String scrub(String... options) {
        return ((RowlockProcess) target.server())
                .run(Stream.concat(
                                Stream.of("cluster", "scrub", "--bootstrap-server", target.bootstrap()),
                                Stream.of(options))
                        .toArray(String[]::new))
                .expectSuccess()
                .out();
    }
}
