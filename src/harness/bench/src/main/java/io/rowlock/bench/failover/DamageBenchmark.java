package io.rowlock.bench.failover;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.report.Spread;
import io.rowlock.log.file.LogFiles;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Changes one byte of an old segment on a running leader, and shows what consumers then read, on Rowlock and on Apache Kafka. */
public final class DamageBenchmark {

    public static final String USAGE = """
            damage        changes one byte on a leader of Rowlock and of Kafka, and reads the partition
            """;

    private static final TopicPartition PARTITION = new TopicPartition("damage", 0);
    private static final int RECORDS = 100_000;
    private static final int RECORD_BYTES = 100;
    private static final int DAMAGED_POSITION = 500_000;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private DamageBenchmark() {}

    public static void run() {
        MarkdownTable table = new MarkdownTable(
                "broker", "wrong records without checksums", "records read with checksums", "file repaired");
        SickDiskBenchmark.onBothBrokers(target -> {
            target.servers().forEach(ServerProcess::launch);
            target.servers().forEach(ServerProcess::awaitServing);
            try {
                measure(target, table);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        System.out.print(table);
    }

    private static void measure(BenchTarget target, MarkdownTable table) throws IOException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 2, 3)))
                    .configs(Map.of("min.insync.replicas", "2", "segment.bytes", "1048576"));
            Wait.result(admin.createTopics(List.of(topic)).all().toCompletionStage());
        }
        try (StockProducer producer = new StockProducer(target.bootstrap(), PARTITION.topic())) {
            producer.send(1, RECORD_BYTES);
            producer.send(RECORDS - 1, RECORD_BYTES);
        }
        String value = read(target, true).get(0);
        Path segment = LogFiles.log(target.server().partitionDirectory(PARTITION.topic(), 0), 0);
        byte[] original = Files.readAllBytes(segment);
        int position = new String(original, StandardCharsets.ISO_8859_1).indexOf(value, DAMAGED_POSITION);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(position);
            file.write(original[position] ^ 8);
        }
        long begin = System.nanoTime();
        long wrong =
                read(target, false).stream().filter(each -> !each.equals(value)).count();
        while (!hasContent(segment, original) && System.nanoTime() - begin < PATIENCE.toNanos()) {
            SideBySide.sleep(100);
        }
        String repaired = (hasContent(segment, original) ? "within " : "not within ")
                + Spread.number((System.nanoTime() - begin) / 1e9) + " s";
        table.row(target.name(), Long.toString(wrong), read(target, true).size() + " of " + RECORDS, repaired);
    }

    private static boolean hasContent(Path file, byte[] content) throws IOException {
        try {
            return Arrays.equals(Files.readAllBytes(file), content);
        } catch (NoSuchFileException beingReplaced) {
            return false;
        }
    }

    /** Returns the values up to the first error. */
    private static List<String> read(BenchTarget target, boolean checksums) {
        List<String> values = new ArrayList<>();
        Map<String, Object> config = Map.of(
                "bootstrap.servers", target.bootstrap(), "auto.offset.reset", "earliest", "check.crcs", checksums);
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            for (int before = -1; before < values.size() && values.size() < RECORDS; ) {
                before = values.size();
                consumer.poll(PATIENCE)
                        .forEach(record -> values.add(new String(record.value(), StandardCharsets.ISO_8859_1)));
            }
        } catch (KafkaException e) {
            System.err.println(target.name() + ": " + e.getMessage());
        }
        return values;
    }
}
