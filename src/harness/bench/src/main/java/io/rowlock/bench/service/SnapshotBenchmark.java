package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Measures commits while a session holds a snapshot, as {@code pg_dump} does, so that PostgreSQL keeps every old row version. */
public final class SnapshotBenchmark {

    public static final String USAGE = """
            snapshot      measures PostgreSQL's CPU time for a commit of 20 partitions under an open snapshot
            """;

    private static final int PARTITIONS = 20;
    private static final int COMMITS = 3_000;
    private static final int MEASURED = 500;

    private final BenchTarget target;
    private long commits;

    private SnapshotBenchmark(BenchTarget target) {
        this.target = target;
    }

    public static void run() {
        try (BenchTarget target = BenchTarget.rowlock("snapshot", Map.of())) {
            MarkdownTable table = new MarkdownTable(
                    "partitions that move", "without a snapshot, µs", "after 3,000 commits under one, µs", "ratio");
            for (int moving : List.of(1, PARTITIONS)) {
                new SnapshotBenchmark(target).measure(moving, table);
            }
            System.out.print(table);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot open a snapshot", e);
        }
    }

    private void measure(int moving, MarkdownTable table) throws SQLException {
        String name = "moving-" + moving;
        target.createTopic(name, PARTITIONS);
        Map<String, Object> config =
                Map.of("bootstrap.servers", target.bootstrap(), "group.id", name, "enable.auto.commit", false);
        try (Consumer<byte[], byte[]> consumer =
                        new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                Connection reader = target.postgres().orElseThrow().connect();
                Statement statement = reader.createStatement()) {
            consumer.subscribe(List.of(name));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            commit(consumer, moving, COMMITS);
            double before = commit(consumer, moving, COMMITS);
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            commit(consumer, moving, COMMITS);
            double after = commit(consumer, moving, MEASURED);
            table.row(
                    Integer.toString(moving),
                    Spread.number(before),
                    Spread.number(after),
                    Spread.number(after / before));
        }
    }

    /** Returns PostgreSQL's CPU microseconds for each commit. */
    private double commit(Consumer<byte[], byte[]> consumer, int moving, int count) {
        double before = target.postgresCpuSeconds();
        for (int i = 0; i < count; i++) {
            commits++;
            consumer.commitSync(consumer.assignment().stream()
                    .collect(Collectors.toMap(
                            Function.identity(),
                            each -> new OffsetAndMetadata(each.partition() < moving ? commits : 0))));
        }
        return (target.postgresCpuSeconds() - before) * 1e6 / count;
    }
}
