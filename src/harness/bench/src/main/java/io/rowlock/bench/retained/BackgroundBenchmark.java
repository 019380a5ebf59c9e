package io.rowlock.bench.retained;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.ConsumeAll;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.measure.PageCache;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/** Measures the tail's latency in turns: alone, during a scrub, and while a consumer replays records from the disk. */
public final class BackgroundBenchmark {

    public static final String USAGE = """
            background    measures the tail's latency during a scrub, and during a replay from the disk
            """;

    private static final int OLD_RECORDS = 1_000_000;
    private static final int RATE = 5_000;
    private static final int RUNS = 5;
    private static final String OLD = "old";
    private static final String TAIL = "tail";

    private record Run(double alone, double scrub, double replay) {}

    private final BenchTarget target;

    private BackgroundBenchmark(BenchTarget target) {
        this.target = target;
    }

    public static void run() {
        try (BenchTarget target =
                BenchTarget.rowlock("background", Map.of("rowlock.broker.log.scrub.interval.ms", "0"))) {
            target.createTopic(OLD, 1);
            target.createTopic(TAIL, 12);
            try (StockProducer producer = new StockProducer(target.bootstrap(), OLD)) {
                producer.send(OLD_RECORDS, OpenLoop.RECORD_BYTES);
            }
            List<Run> runs = Stream.generate(new BackgroundBenchmark(target)::measure)
                    .limit(1 + RUNS)
                    .toList()
                    .subList(1, 1 + RUNS);
            MarkdownTable table = new MarkdownTable("measure", "alone", "during a scrub", "during a replay");
            table.row(
                    "end-to-end p99 at 5,000 records/s, ms",
                    Spread.of(runs, Run::alone).toString(),
                    Spread.of(runs, Run::scrub).toString(),
                    Spread.of(runs, Run::replay).toString());
            System.out.print(table);
        }
    }

    private Run measure() {
        target.syncFileSystem();
        double alone = p99();
        return new Run(alone, duringScrub(), duringReplay());
    }

    private double p99() {
        return OpenLoop.latencies(target.bootstrap(), TAIL, RATE, RATE, 4 * RATE, 1)
                        .getValueAtPercentile(99)
                / 1e6;
    }

    private double duringScrub() {
        dropCache();
        setScrubRate(8 << 20);
        scrub();
        double p99 = p99();
        setScrubRate(1 << 30);
        Wait.until("the scrub ends", () -> scrub("--status", "--json").matches("(?s).*\"replicasLeft\"\\s*:\\s*0.*"));
        return p99;
    }

    private double duringReplay() {
        AtomicBoolean measured = new AtomicBoolean();
        CompletableFuture<Void> replay = CompletableFuture.runAsync(() -> {
            while (!measured.get()) {
                dropCache();
                ConsumeAll.seconds(target.bootstrap(), OLD, 1, OLD_RECORDS);
            }
        });
        double p99 = p99();
        measured.set(true);
        replay.join();
        return p99;
    }

    private void dropCache() {
        PageCache.drop(target.server().partitionDirectory(OLD, 0));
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
