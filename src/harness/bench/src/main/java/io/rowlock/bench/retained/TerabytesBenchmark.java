package io.rowlock.bench.retained;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.measure.ProcessMemory;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Measures a node with the segments and indexes of 0.2 TB, and one with those of 2 TB. All are in one partition, which is the worst case. */
public final class TerabytesBenchmark {

    public static final String USAGE = """
            terabytes     measures heap, seeks and the start after kill -9, with 0.2 TB and 2 TB in sparse files
            """;

    private static final TopicPartition PARTITION = new TopicPartition("retained", 0);
    private static final int SEGMENTS_PER_TERABYTE = 932;
    private static final int SEEKS = 150;
    private static final int RUNS = 3;

    private final Map<String, Spread> results = new LinkedHashMap<>();
    private final long firstTimestamp =
            System.currentTimeMillis() - Duration.ofDays(2).toMillis();
    private final int segments;

    private TerabytesBenchmark(double terabytes) {
        segments = (int) (terabytes * SEGMENTS_PER_TERABYTE);
    }

    public static void run() throws IOException {
        Map<String, Spread> small = new TerabytesBenchmark(0.2).measure();
        Map<String, Spread> large = new TerabytesBenchmark(2).measure();
        MarkdownTable table = new MarkdownTable("measure", "0.2 TB", "2 TB", "ratio");
        small.forEach((measure, before) -> {
            Spread after = Objects.requireNonNull(large.get(measure));
            table.row(measure, before.toString(), after.toString(), Spread.number(after.median() / before.median()));
        });
        System.out.print(table);
    }

    private Map<String, Spread> measure() throws IOException {
        // The scrub would report the holes as damage.
        try (BenchTarget target =
                BenchTarget.rowlock("terabytes", Map.of("rowlock.broker.log.scrub.interval.ms", "0"))) {
            ServerProcess node = target.server();
            fill(target);
            measureSeeks(target.bootstrap());
            record("live heap, MiB", RUNS, run -> ProcessMemory.liveHeap(node.pid()) / (1 << 20));
            record(
                    "from kill -9 to the next acknowledged record, ms",
                    RUNS,
                    run -> millis(() -> {
                        node.kill();
                        node.start();
                        target.writeToEach(PARTITION.topic(), 1);
                    }));
        }
        return results;
    }

    private void fill(BenchTarget target) throws IOException {
        ServerProcess node = target.server();
        target.createTopic(PARTITION.topic(), 1);
        target.writeToEach(PARTITION.topic(), 1);
        node.stop();
        new SparseLog(node.partitionDirectory(PARTITION.topic(), 0), firstTimestamp).write(segments);
        Files.writeString(
                node.dataDirectory().resolve("recovery-point-offset-checkpoint"),
                "0\n1\n" + PARTITION.topic() + " 0 " + (long) segments * SparseLog.SEGMENT_RECORDS + "\n");
        target.syncFileSystem();
        node.start();
    }

    private void measureSeeks(String bootstrap) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "max.partition.fetch.bytes", 1);
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            recordSeeks("seek by offset, ms", offset -> {
                consumer.seek(PARTITION, offset);
                return consumer.poll(Duration.ofSeconds(10)).iterator().next().offset();
            });
            recordSeeks(
                    "seek by time, ms",
                    offset -> Objects.requireNonNull(
                                    consumer.offsetsForTimes(Map.of(PARTITION, firstTimestamp + offset))
                                            .get(PARTITION))
                            .offset());
        }
    }

    private void recordSeeks(String measure, LongUnaryOperator seek) {
        Random random = new Random(1);
        record(
                measure,
                SEEKS,
                run -> millis(() -> {
                    long offset = SparseLog.middleOf(random.nextInt(segments));
                    if (seek.applyAsLong(offset) != offset) {
                        throw new IllegalStateException("a seek has missed offset " + offset);
                    }
                }));
    }

    private void record(String measure, int runs, IntToDoubleFunction run) {
        results.put(
                measure,
                Spread.of(IntStream.range(0, runs).mapToDouble(run).boxed().toList(), Double::doubleValue));
    }

    private static double millis(Runnable work) {
        long begin = System.nanoTime();
        work.run();
        return (System.nanoTime() - begin) / 1e6;
    }
}
