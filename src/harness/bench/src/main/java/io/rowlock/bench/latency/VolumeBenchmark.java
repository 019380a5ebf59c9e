package io.rowlock.bench.latency;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import java.util.Map;

/** Measures a stock producer's throughput on a volume that limits it, while segments roll and retention deletes them. */
public final class VolumeBenchmark {
    public static final String USAGE = """
            volume [--seconds 300]  measures the throughput of Rowlock and Apache Kafka on a volume of 125 MB/s
            """;

    /** The throughput of the cheapest volumes of the large clouds. */
    private static final LatencyCase LOAD = new LatencyCase(125, 12, 1, null);

    /** Fills the page cache, which would otherwise add to the throughput. */
    private static final int WARM_UP_SECONDS = 20;

    private static final String TOPIC = "volume";

    private VolumeBenchmark() {}

    public static void run(String... arguments) {
        int seconds = NumberOptions.parse(Map.of("--seconds", 300.0), arguments).integer("--seconds");
        Map<String, String> settings = LatencyTrial.BROKER_SETTINGS;
        double ours = megabytesPerSecond(seconds, BenchTarget.rowlockOnLimitedVolume(TOPIC, settings));
        System.err.println("Rowlock: " + Spread.number(ours) + " MB/s");
        double theirs = megabytesPerSecond(seconds, BenchTarget.kafkaOnLimitedVolume(TOPIC, settings));
        MarkdownTable table = new MarkdownTable("measure", "Rowlock", "Kafka", "ratio");
        table.row("throughput, MB/s", Spread.number(ours), Spread.number(theirs), Spread.number(ours / theirs));
        System.out.print(table);
    }

    /** Sends what the volume can write in that time, and closes the target. */
    private static double megabytesPerSecond(int seconds, BenchTarget target) {
        try (target) {
            target.createTopic(TOPIC, LOAD.partitions());
            target.setTopicConfigs(TOPIC, LOAD.topicConfigs());
            int records = Math.multiplyExact(LOAD.recordsPerSecond(), seconds);
            try (StockProducer producer = new StockProducer(target.bootstrap(), TOPIC)) {
                producer.send(LOAD.recordsPerSecond() * WARM_UP_SECONDS, OpenLoop.RECORD_BYTES);
                return records * (OpenLoop.RECORD_BYTES / 1e6) / producer.send(records, OpenLoop.RECORD_BYTES);
            } finally {
                target.deleteTopic(TOPIC);
            }
        }
    }
}
