package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures what the survey of consumers and {@code retention.consumers} cost PostgreSQL. */
public final class ConsumersBenchmark {

    public static final String USAGE = """
            consumers     measures PostgreSQL's CPU time with 1,000 groups on 10,000 partitions, for which retention waits
            """;

    private static final int GROUPS = 1_000;
    private static final int PARTITIONS = 10;
    private static final int RECORDS = 10;
    private static final int STEPS = 6;
    private static final Duration STEP = Duration.ofSeconds(10);

    private ConsumersBenchmark() {}

    public static void run() {
        try (BenchTarget target = BenchTarget.rowlock("consumers", Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()));
                Connection database = target.postgres().orElseThrow().connect();
                Statement sql = database.createStatement()) {
            createConsumers(target, admin);
            Wait.await("a survey has found all groups").until(() -> {
                try (ResultSet row =
                        sql.executeQuery("SELECT count(*) FROM rowlock.v_consumers WHERE lag_seconds >= 0")) {
                    return row.next() && row.getInt(1) == GROUPS;
                }
            });
            MarkdownTable table = new MarkdownTable("the groups", "all of PostgreSQL, % of a core");
            table.row("are idle", Spread.number(percentOfACore(target, sql, "SELECT")));
            String move = "UPDATE rowlock.committed_offset SET committed_offset = committed_offset + 1";
            table.row("move in every partition every 10 s", Spread.number(percentOfACore(target, sql, move)));
            System.out.print(table);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The measurement was interrupted", e);
        } catch (SQLException | ExecutionException e) {
            throw new IllegalStateException("The measurement failed", e);
        }
    }

    /** Each group has a topic of its own, with the same name. */
    private static void createConsumers(BenchTarget target, Admin admin)
            throws InterruptedException, ExecutionException {
        Map<String, Object> config = Map.of("bootstrap.servers", target.bootstrap());
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<String> names = IntStream.range(0, GROUPS)
                    .mapToObj(each -> "service-" + each)
                    .toList();
            for (int from = 0; from < GROUPS; from += 100) {
                admin.createTopics(names.subList(from, from + 100).stream()
                                .map(name -> new NewTopic(name, PARTITIONS, (short) 1)
                                        .configs(Map.of("retention.consumers", name)))
                                .toList())
                        .all()
                        .get();
            }
            List<Future<?>> requests = new ArrayList<>();
            for (String name : names) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                for (int record = 0; record < PARTITIONS * RECORDS; record++) {
                    requests.add(producer.send(new ProducerRecord<>(name, record % PARTITIONS, null, new byte[100])));
                    offsets.put(new TopicPartition(name, record % PARTITIONS), new OffsetAndMetadata(0));
                }
                admin.alterConsumerGroupOffsets(name, offsets).all().get();
            }
            for (Future<?> request : requests) {
                request.get();
            }
        }
    }

    private static double percentOfACore(BenchTarget target, Statement sql, String eachStep)
            throws SQLException, InterruptedException {
        double before = target.postgresCpuSeconds();
        long began = System.nanoTime();
        for (int step = 0; step < STEPS; step++) {
            sql.execute(eachStep);
            Thread.sleep(STEP.toMillis());
        }
        return 100 * (target.postgresCpuSeconds() - before) / ((System.nanoTime() - began) / 1e9);
    }
}
