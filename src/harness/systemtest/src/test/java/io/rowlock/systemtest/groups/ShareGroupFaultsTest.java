package io.rowlock.systemtest.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.group.MemberEvent;
import io.rowlock.systemtest.group.MemberEvent.Kind;
import io.rowlock.systemtest.group.ShareWorkerApp;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests share groups on 3 nodes under kill -9. Each record must be processed at least once, and must not be delivered
 * after its acknowledgement was confirmed.
 */
@Proves(
        client = "kafka-clients",
        version = "4.4.0",
        what = "`KafkaShareConsumer` with delivery limits and dead letters;"
                + " leader, coordinator, worker and PostgreSQL are killed")
@LongTier
class ShareGroupFaultsTest {
    private static final int LEADER = 1;
    private static final int COORDINATOR = 2;
    private static final List<Integer> REPLICAS = List.of(LEADER, 3, COORDINATOR);
    private static final Duration SHORT_WORK = Duration.ofMillis(50);

    @RegisterExtension
    static final Cluster cluster = Cluster.direct(
            "share-groups",
            Map.of(
                    "rowlock.broker.group.share.min.heartbeat.interval.ms", "500",
                    "rowlock.broker.group.share.heartbeat.interval.ms", "500"));

    private final String group = cluster.groupOf(COORDINATOR);
    private final Admin admin = Clients.admin(cluster);

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void workersContinueWhenTheCoordinatorTheLeaderAndPostgresAreKilled() throws IOException {
        try (GroupWork work = new GroupWork(cluster, group, List.of(REPLICAS, REPLICAS))) {
            Runnable awaitProgress = () -> work.awaitProgress(Kind.CONFIRMED);
            start(work, "first", SHORT_WORK);
            start(work, "second", SHORT_WORK);
            awaitProgress.run();

            cluster.killCoordinator(group, () -> {
                start(work, "third", SHORT_WORK);
                awaitProgress.run();
            });
            cluster.kill(LEADER, awaitProgress);
            cluster.awaitInSync(work.topic());
            cluster.electPreferredLeaders(work.topic());
            awaitProgress.run();

            cluster.processes().postgres().crash();
            awaitProgress.run();
            // The next leader has only the state that survived the crash of PostgreSQL.
            cluster.kill(LEADER, awaitProgress);
            finish(work);
        }
    }

    @Test
    void aLockedRowIsAProblem() throws IOException, SQLException {
        try (GroupWork work = new GroupWork(cluster, group, List.of(REPLICAS));
                Connection sql = cluster.processes().postgres().access().connect();
                Statement statement = sql.createStatement()) {
            start(work, "worker", SHORT_WORK);
            work.awaitProgress(Kind.CONFIRMED);
            statement.execute("BEGIN; SELECT FROM rowlock.share_partition FOR UPDATE");
            Wait.until(
                    "doctor lists it",
                    () -> cluster.node(LEADER)
                            .run("doctor", "-b", cluster.bootstrap())
                            .out()
                            .contains("locks a row"));
            statement.execute("ROLLBACK");
            finish(work);
        }
    }

    @Test
    void theRecordsOfAKilledWorkerGoToAnother() throws IOException {
        try (GroupWork work = new GroupWork(cluster, group, List.of(REPLICAS))) {
            start(work, "stuck", Duration.ofHours(1));
            work.awaitProgress(Kind.RECEIVED);
            start(work, "survivor", SHORT_WORK);
            work.await("the survivor works", events -> assertThat(events).anyMatch(e -> e.kind() == Kind.CONFIRMED));

            work.kill("stuck");
            finish(work);
            MemberEvent held = work.history().get(0);
            assertThat(work.history())
                    .contains(new MemberEvent("survivor", Kind.CONFIRMED, held.partition(), held.offset(), 2));
        }
    }

    @Test
    void deliveryCountsSurviveTheLeaderAndEndInDeadLetters() {
        String topic = Clients.topic(cluster, "jobs", List.of(REPLICAS), Map.of());
        String deadLetters = Clients.topic(
                cluster,
                "dlq.jobs",
                List.of(List.of(COORDINATOR, 3, LEADER)),
                Map.of("errors.deadletterqueue.group.enable", "true"));
        Clients.configureGroup(
                admin,
                group,
                Map.of(
                        "share.delivery.count.limit", "3",
                        "errors.deadletterqueue.topic.name", deadLetters,
                        "errors.deadletterqueue.copy.record.enable", "true"));
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrap(), "group.id", group, "share.acknowledgement.mode", "explicit");
        List<Integer> counts = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of());
                ShareConsumer<String, String> consumer =
                        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Clients.done(producer.send(new ProducerRecord<>(topic, "fails".getBytes(UTF_8))));
            counts.add(acknowledgeNext(consumer, AcknowledgeType.RELEASE));
            cluster.kill(LEADER, () -> {
                while (!counts.contains(3)) {
                    counts.add(acknowledgeNext(consumer, AcknowledgeType.RELEASE));
                }
                Clients.done(producer.send(new ProducerRecord<>(topic, "invalid".getBytes(UTF_8))));
                assertThat(acknowledgeNext(consumer, AcknowledgeType.REJECT)).isOne();
                awaitNoLag();
            });
        }
        // The old leader may have delivered the record a second time, which it does not persist.
        assertThat(counts).isSorted().containsOnly(1, 2, 3).containsOnlyOnce(1, 3);
        assertThat(Clients.readAll(cluster, Clients.partitions(deadLetters, 1), Map.of()))
                .extracting(
                        letter -> new String(letter.value(), UTF_8),
                        letter -> header(letter, "offset"),
                        letter -> header(letter, "delivery.count"))
                .containsOnly(tuple("fails", "0", "3"), tuple("invalid", "1", "1"));
    }

    /** Returns the record's delivery count. */
    private static int acknowledgeNext(ShareConsumer<String, String> consumer, AcknowledgeType type) {
        ConsumerRecord<String, String> record = Wait.await("a record is delivered")
                .until(() -> consumer.poll(Duration.ofSeconds(1)), records -> !records.isEmpty())
                .iterator()
                .next();
        consumer.acknowledge(record, type);
        consumer.commitSync();
        return record.deliveryCount().orElseThrow();
    }

    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), UTF_8);
    }

    private static void start(GroupWork work, String name, Duration workTime) {
        work.start(
                name,
                KafkaTool.application(ShareWorkerApp.class, List.of()),
                work.topic(),
                ShareWorkerApp.WORK_MS + "=" + workTime.toMillis());
    }

    private void finish(GroupWork work) {
        work.drain(Kind.PROCESSED);
        awaitNoLag();
        assertThat(GroupChecker.redeliveries(work.history())).isEmpty();
    }

    private void awaitNoLag() {
        Wait.await("the group has no lag")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(
                                Clients.get(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                                        .partitionsToOffsetInfo(group)))
                        .isNotEmpty()
                        .allSatisfy((partition, offsets) ->
                                assertThat(offsets.lag()).isEqualTo(Optional.of(0L))));
    }
}
