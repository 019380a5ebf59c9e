package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers of every kind on a real node, with an attached database of this release and one of release 0.0.2. */
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class ConsumersTest {

    private PostgresServer postgres;
    private RowlockProcess node;
    private OutboxDatabase cluster;
    private OutboxDatabase shop;
    private OutboxDatabase old;
    private Admin admin;

    @BeforeAll
    void start() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        postgres = PostgresServer.start(TestServers.freshHome("consumers-postgres"));
        shop = OutboxDatabase.create(postgres.access(), "shop");
        old = OutboxDatabase.createReleased(Release.FIFTH, postgres.access(), "old");
        Map<String, String> settings = new HashMap<>(postgres.access().nodeSettings());
        Map.of("shop", shop, "old", old).forEach((name, database) -> {
            settings.put(
                    "rowlock.outbox.sources." + name + ".url", database.owner().url());
            settings.put(
                    "rowlock.outbox.sources." + name + ".username",
                    database.owner().user());
            settings.put(
                    "rowlock.outbox.sources." + name + ".password",
                    database.owner().password());
        });
        // Shorter clocks.
        settings.put("rowlock.broker.log.initial.task.delay.ms", "0");
        settings.put("rowlock.broker.log.retention.check.interval.ms", "1000");
        settings.put("rowlock.broker.offsets.retention.check.interval.ms", "1000");
        node = TestServers.node("consumers", settings);
        node.start();
        cluster = OutboxDatabase.withApplication(postgres.access(), postgres.access(), "service");
        admin = Clients.admin(node);
    }

    @AfterAll
    void stop() {
        try (PostgresServer database = postgres;
                RowlockProcess running = node) {
            if (admin != null) {
                admin.close(Duration.ZERO);
            }
        }
    }

    /** Creates a topic with ten records. */
    private String topic(String stem, Map<String, String> configs) {
        String topic = Clients.topic(node, stem, 1, configs);
        cluster.run("SELECT rowlock.produce('" + topic + "', 'k' || i, '1') FROM generate_series(1, 10) AS i");
        cluster.awaitEmpty();
        return topic;
    }

    private void commit(String group, String topic, long offset) {
        Clients.done(admin.alterConsumerGroupOffsets(
                        group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all());
    }

    private void startQueueAt(String group, String topic, long offset) {
        Clients.done(admin.alterShareGroupOffsets(group, Map.of(new TopicPartition(topic, 0), offset))
                .all());
    }

    private static void consume(OutboxDatabase database, String group, String topic, long last) {
        database.run("SELECT rowlock.consume('%s', '%s', 0, %s)".formatted(group, topic, last));
    }

    private CommandResult rowlock(String words) {
        return TestServers.commandLine("consumers-command")
                .run((words + " --bootstrap-server " + node.bootstrap()).split(" "));
    }

    private long start(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return Clients.get(admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition))
                .offset();
    }

    @Test
    void everyKindHasItsLag() {
        String topic = topic("orders", Map.of());
        commit("plain", topic, 3);
        startQueueAt("workers", topic, 2);
        consume(cluster, "local", topic, 3);
        commit("billing", topic, 0);
        consume(shop, "billing", topic, 4);
        consume(old, "released", topic, 5);
        shop.own(
                "SELECT rowlock.open_inbox('jobs', '" + topic + "')",
                "SELECT rowlock.materialize('" + topic + "', 'public.orders')");

        cluster.await(
                "SELECT concat_ws(' ', name, kind, database, lag, lag_seconds IS NOT NULL) FROM rowlock.v_consumers WHERE topic = '"
                        + topic + "'",
                "billing position shop 5 t",
                "jobs inbox shop 10 t",
                "local position cluster 6 t",
                "plain group 7 t",
                "public.orders table shop 0 t",
                "released position old 4 t",
                "workers queue 8 t");
        assertThat(rowlock("topic describe " + topic).expectSuccess().out())
                .containsPattern("jobs +inbox +shop +\\S+ +10 ");
        assertThat(rowlock("topic trim " + topic + " --offset 4 --dry-run")
                        .expectSuccess()
                        .err())
                .contains("that this removes: 1 for the group plain, 2 for the queue workers.");
        Wait.await("the metric")
                .untilAsserted(() -> assertThat(new NodeHttp(node).metrics())
                        .containsPattern("rowlock_consumer_lag_records\\{.*consumer=\"jobs\".*} 10"));
    }

    @Test
    void retentionWaitsForEveryKind() {
        Map<String, Consumer<String>> finishes = Map.of(
                "slow-group", topic -> commit("slow-group", topic, 10),
                "slow-queue", topic -> startQueueAt("slow-queue", topic, 10),
                "slow-local", topic -> consume(cluster, "slow-local", topic, 9),
                "slow-billing", topic -> consume(shop, "slow-billing", topic, 9),
                "late-inbox", topic -> shop.own("SELECT rowlock.open_inbox('late-inbox', '" + topic + "')"));
        Map<String, String> topics = new HashMap<>();
        finishes.keySet()
                .forEach(name ->
                        topics.put(name, topic(name, Map.of("retention.ms", "1", "retention.consumers", name))));
        UnaryOperator<String> topicOf = name -> Objects.requireNonNull(topics.get(name));
        commit("slow-group", topicOf.apply("slow-group"), 9);
        commit("forgotten", topicOf.apply("slow-group"), 9);
        startQueueAt("slow-queue", topicOf.apply("slow-queue"), 9);
        consume(cluster, "slow-local", topicOf.apply("slow-local"), 8);
        consume(shop, "slow-billing", topicOf.apply("slow-billing"), 8);
        cluster.own("UPDATE rowlock.committed_offset SET committed_at = committed_at - interval '400 days'"
                + " WHERE group_id IN ('slow-group', 'forgotten')");
        cluster.await(
                "SELECT group_id FROM rowlock.v_committed_offsets WHERE group_id IN ('slow-group', 'forgotten')",
                "slow-group");

        // Its records expire only after the node has read the progress in all these topics.
        String witness = topic("witness", Map.of("retention.ms", "1", "retention.consumers", "fast"));
        commit("fast", witness, 10);
        Wait.until("retention has run", () -> start(witness) == 10);
        assertThat(topics.values())
                .allSatisfy(topic -> assertThat(start(topic)).as(topic).isZero());
        cluster.await(
                "SELECT held_by FROM rowlock.v_deletion WHERE topic = '" + topicOf.apply("slow-billing") + "'",
                "slow-billing");

        String misspelt = topic("misspelt", Map.of("retention.consumers", "biling,report-*"));
        cluster.await("SELECT held_by FROM rowlock.v_deletion WHERE topic = '" + misspelt + "'", "biling");
        Clients.done(admin.deleteTopics(List.of(misspelt)).all());

        finishes.forEach((name, finish) -> finish.accept(topicOf.apply(name)));

        topics.values().forEach(topic -> Wait.until(topic + " expires", () -> start(topic) == 10));
    }

    @Test
    void retentionWaitsForTheStoredPositionAfterAReset() {
        String topic = topic("skipped", Map.of("retention.ms", "1", "retention.consumers", "skipping"));
        consume(shop, "skipping", topic, 8);
        rowlock("group reset-offsets skipping --topic " + topic + " --to 10 --yes")
                .expectSuccess();
        assertThat(rowlock("group describe skipping").out()).contains("TOTAL-LAG  0");

        String witness = topic("reset-witness", Map.of("retention.ms", "1", "retention.consumers", "quick"));
        commit("quick", witness, 10);
        Wait.until("retention has run", () -> start(witness) == 10);
        assertThat(start(topic)).isZero();

        consume(shop, "skipping", topic, 9);
        Wait.until(topic + " expires", () -> start(topic) == 10);
    }

    private KafkaConsumer<String, String> stockConsumer(String group, String topic, Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.putAll(Map.of("bootstrap.servers", node.bootstrap(), "group.id", group));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private void trim(String topic, long before) {
        Clients.done(admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(before)))
                .all());
    }

    private static long firstOffsetOf(KafkaConsumer<String, String> consumer) {
        return Wait.await("a record")
                .pollInSameThread()
                .until(() -> consumer.poll(Duration.ofMillis(200)), records -> !records.isEmpty())
                .iterator()
                .next()
                .offset();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anOvertakenStockConsumerReadsTheRetainedRecordsAndItsLossIsListed(String protocol) {
        String topic = topic("overtaken", Map.of());
        commit("stock-" + protocol, topic, 2);
        trim(topic, 5);

        try (KafkaConsumer<String, String> consumer =
                stockConsumer("stock-" + protocol, topic, Map.of("group.protocol", protocol))) {
            assertThat(firstOffsetOf(consumer)).isEqualTo(5);
            assertThat(consumer.endOffsets(consumer.assignment())).containsValue(10L);
        }

        assertThat(rowlock("doctor").out())
                .contains("offsets 2 to 4 of partition 0. Its group: stock-" + protocol + ".");
    }

    @Test
    void aRunningConsumerIsOvertakenInTheSameWayAndOneWithoutAResetStillFails() {
        String topic = topic("paused", Map.of());
        commit("paused", topic, 10);
        commit("strict", topic, 10);
        try (KafkaConsumer<String, String> paused = stockConsumer("paused", topic, Map.of("fetch.max.wait.ms", 0))) {
            // The fetch after the pause is then an incremental one, which does not name the partition.
            Wait.await("a fetch session")
                    .pollInSameThread()
                    .until(() -> paused.poll(Duration.ofMillis(100)).isEmpty()
                            && paused.metrics().entrySet().stream()
                                    .anyMatch(each -> each.getKey().name().equals("fetch-total")
                                            && (double) each.getValue().metricValue() >= 3));
            paused.pause(paused.assignment());
            paused.poll(Duration.ofMillis(100));
            cluster.run("SELECT rowlock.produce('" + topic + "', 'k' || i, '1') FROM generate_series(1, 10) AS i");
            cluster.awaitEmpty();
            trim(topic, 14);
            paused.resume(paused.assignment());

            assertThat(firstOffsetOf(paused)).isEqualTo(14);
        }
        assertThat(rowlock("doctor").out()).contains("offsets 10 to 13 of partition 0. Its group: paused.");
        try (KafkaConsumer<String, String> strict =
                stockConsumer("strict", topic, Map.of("auto.offset.reset", "none"))) {
            assertThatThrownBy(() -> firstOffsetOf(strict)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    void aQueueWithoutDeadLettersListsWhatItGivesUp() {
        String topic = topic("jobs", Map.of());
        startQueueAt("careless", topic, 9);
        Clients.configureGroup(
                admin,
                "careless",
                Map.of(
                        "errors.deadletterqueue.topic.name",
                        "",
                        "share.delivery.count.limit",
                        "5",
                        "share.retry.backoff.ms",
                        "0"));
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "group.id",
                "careless",
                "share.acknowledgement.mode",
                "explicit");
        try (ShareConsumer<String, String> worker =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(topic));
            Wait.await("the last delivery").pollInSameThread().until(() -> {
                ConsumerRecords<String, String> records = worker.poll(Duration.ofSeconds(1));
                records.forEach(record -> worker.acknowledge(record, AcknowledgeType.RELEASE));
                worker.commitSync();
                return !records.isEmpty()
                        && records.iterator().next().deliveryCount().orElseThrow() == 5;
            });
        }

        cluster.await("SELECT count(*) FROM rowlock.entry WHERE kind = 'loss' AND '" + topic + "' = ANY (value)", "1");
        assertThat(rowlock("doctor").out())
                .contains("has given up 1 record of topic " + topic, "offset 9 of partition 0. Its group: careless.");
    }

    @Test
    void doctorListsDeadLettersUntilTheyAreRedrivenReadOrDiscarded() throws IOException, InterruptedException {
        String jobs = topic("mails", Map.of());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", node.bootstrap(), "group.id", "mailer", "share.acknowledgement.mode", "explicit");
        try (ShareConsumer<String, String> worker =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(jobs));
            Wait.await("the last job").pollInSameThread().until(() -> {
                boolean isLast = false;
                for (ConsumerRecord<String, String> job : worker.poll(Duration.ofSeconds(1))) {
                    worker.acknowledge(job, job.offset() < 3 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                    isLast = job.offset() == 9;
                }
                worker.commitSync();
                return isLast;
            });
        }
        String read = Clients.topic(node, "unpaid", 1, Map.of());
        String discarded = Clients.topic(node, "unsent", 1, Map.of());
        for (String topic : List.of(read, discarded)) {
            cluster.run(
                    "SELECT rowlock.produce('%s', 'k', 'v', '{\"dead-letter-topic\": \"%s\"}')".formatted(topic, jobs));
        }

        Wait.await("doctor lists them")
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(rowlock("doctor").out())
                        .contains(
                                "Topic dlq.mailer has 3 unhandled dead letters, starting at offset 0 of partition 0.",
                                read + " has 1 unhandled",
                                discarded + " has 1 unhandled")
                        .doesNotContain(jobs + " has"));

        rowlock("redrive dlq.mailer --offset 1").expectSuccess();
        Wait.await("doctor counts the others")
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(rowlock("doctor").out())
                        .contains("Topic dlq.mailer has 2 unhandled dead letters, starting at offset 0"));

        HttpRequest redrive = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.httpPort() + "/api/v1/topics/dlq.mailer/redrive"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"all\": true}"))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(redrive, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"redriven\":2");
        rowlock("consume " + read + " --group support --from earliest --exit").expectSuccess();
        rowlock("topic trim " + discarded + " --before latest --yes").expectSuccess();

        Wait.await("doctor lists none")
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(rowlock("doctor").out()).doesNotContain("unhandled"));
    }

    @Test
    @LongTier
    void aTopicWithTooManyOffsetsLeavesTheOthersMeasured() {
        String crowded = topic("crowded", Map.of());
        String calm = topic("calm", Map.of());
        commit("calm-reader", calm, 3);
        commit("crowd-reader", crowded, 3);
        shop.own("INSERT INTO rowlock.consumer_position (group_id, topic, partition_index, next_offset)"
                + " SELECT 'crowd-' || n / 1000, '" + crowded + "', n % 1000, 0 FROM generate_series(0, 300000) AS n");
        try {
            Wait.await("the survey")
                    .untilAsserted(() -> assertThat(rowlock("doctor").out())
                            .contains("too-many-offsets", crowded)
                            .doesNotContain("task-failing"));
            commit("calm-reader", calm, 4);
            cluster.await("SELECT lag::text FROM rowlock.v_consumers WHERE name = 'calm-reader'", "6");
            assertThat(rowlock("topic describe " + crowded).err()).contains("too many offsets");
        } finally {
            shop.own("DELETE FROM rowlock.consumer_position WHERE topic = '" + crowded + "'");
        }
        cluster.await("SELECT lag::text FROM rowlock.v_consumers WHERE name = 'crowd-reader'", "7");
    }

    @Test
    void deletesTheOffsetsOfAGroupAndOfAQueueInOneTopic() {
        String topic = topic("left", Map.of());
        commit("leaving", topic, 3);
        startQueueAt("leaving-queue", topic, 2);

        for (String group : List.of("leaving", "leaving-queue")) {
            assertThat(rowlock("group delete-offsets " + group + " --topic " + topic + " --yes")
                            .expectSuccess()
                            .out())
                    .contains("Deleted 1 offset of the group " + group);
        }

        assertThat(rowlock("topic describe " + topic).out()).doesNotContain("leaving");
    }

    @Test
    void theLagOfAStoppedConsumerFollowsAReset() {
        String topic = topic("reset", Map.of());
        consume(shop, "resetting", topic, 6);

        rowlock("group reset-offsets resetting --topic " + topic + " --to 2 --yes")
                .expectSuccess();

        assertThat(rowlock("group describe resetting").out()).contains("TOTAL-LAG  8");
        OffsetAndMetadata mirror = new OffsetAndMetadata(9, "rowlock-sql");
        Clients.done(admin.alterConsumerGroupOffsets("resetting", Map.of(new TopicPartition(topic, 0), mirror))
                .all());
        assertThat(rowlock("group describe resetting").out())
                .as("a mirrored position is no reset")
                .contains("TOTAL-LAG  3");
    }
}
