package io.rowlock.bench.latency;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.machine.LimitedVolume;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

/** Measures a stock producer's throughput on a volume that limits it, while segments roll and retention deletes them. */
public final class VolumeBenchmark {
    public static final String USAGE = """
            volume [--seconds 300]  measures the throughput of Rowlock and Apache Kafka on a volume of 125 MB/s. It needs root
            """;

    /** The throughput of the cheapest volumes of the large clouds. */
    private static final LatencyCase LOAD = new LatencyCase(125, 12, 1, null);

    private static final int GIGABYTES = 40;
    private static final String TOPIC = "volume";

    private VolumeBenchmark() {}

    public static void run(String... arguments) throws IOException {
        int seconds = NumberOptions.parse(Map.of("--seconds", 300.0), arguments).integer("--seconds");
        Map<String, String> settings = LatencyTrial.BROKER_SETTINGS;
        double ours = megabytesPerSecond(
                seconds,
                () -> BenchTarget.rowlock(TOPIC, 1, ProjectLayout.nodeJar(), BenchTarget.asNodeSettings(settings)));
        double theirs = megabytesPerSecond(seconds, () -> BenchTarget.kafka(TOPIC, 1, settings));
        MarkdownTable table = new MarkdownTable("measure", "Rowlock", "Kafka", "ratio");
        table.row("throughput, MB/s", Spread.number(ours), Spread.number(theirs), Spread.number(ours / theirs));
        System.out.print(table);
    }

    /** Sends what the volume can write in that time. The time ends when the records are on the volume. */
    private static double megabytesPerSecond(int seconds, Supplier<BenchTarget> broker) throws IOException {
        try (LimitedVolume volume = new LimitedVolume(BenchTarget.HOMES, GIGABYTES, LOAD.megabytesPerSecond());
                BenchTarget target = broker.get()) {
            target.createTopic(TOPIC, LOAD.partitions());
            target.setTopicConfigs(TOPIC, LOAD.topicConfigs());
            target.syncFileSystem();
            int records = Math.multiplyExact(LOAD.recordsPerSecond(), seconds);
            try (StockProducer producer = new StockProducer(target.bootstrap(), TOPIC)) {
                long begin = System.nanoTime();
                producer.send(records, OpenLoop.RECORD_BYTES);
                target.syncFileSystem();
                double rate = records * (OpenLoop.RECORD_BYTES * 1e3) / (double) (System.nanoTime() - begin);
                System.err.println(target.name() + ": " + Spread.number(rate) + " MB/s");
                return rate;
            }
        }
    }
}
