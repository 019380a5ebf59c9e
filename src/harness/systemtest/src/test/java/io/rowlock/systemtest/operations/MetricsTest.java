package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.Scraped;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the Prometheus metrics of three nodes after some traffic, and the alerts and dashboards that use them.
 * Also compares the metrics of groups with the SQL views.
 */
@ExtendWith(SharedBroker.class)
class MetricsTest {
    private static final int RECORDS = 200;
    private static final int RECORD_BYTES = 1_000;
    /** The labels that Prometheus adds itself. */
    private static final Set<String> OF_PROMETHEUS = Set.of("instance", "job");

    private static final Pattern ALERT =
            Pattern.compile("- alert: (\\w+)\\n +expr: (?:>-\\n)?(.*?)\\n +(?:for|labels):", Pattern.DOTALL);
    private static final Pattern PANEL = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("metrics", settings());

    private static Scraped seen = new Scraped();
    private static String topic = "";
    private static String group = "";

    /** Only a node with a TLS listener reports the expiry of a certificate, and only one with a bucket reports the backup. */
    private static Map<String, String> settings() {
        Map<String, String> settings =
                new HashMap<>(PemFiles.peerSettings(TestServers.freshHome("metrics-certificates")));
        settings.put(
                "rowlock.object-storage.url",
                TestServers.freshHome("metrics-bucket").toUri().toString());
        return settings;
    }

    @BeforeAll
    static void work(ServerProcess source) {
        link(source);
        topic = Clients.topic(cluster, "measured", List.of(List.of(1, 2, 3), List.of(2, 3, 1)), Map.of());
        group = Clients.uniqueName("measured");
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of("linger.ms", 0))) {
            for (int i = 0; i < RECORDS; i++) {
                Clients.done(producer.send(new ProducerRecord<>(topic, i % 2, null, new byte[RECORD_BYTES])));
            }
        }
        consumeHalf();
        try (Admin admin = Clients.admin(cluster)) {
            assertThat(Clients.failure(
                            admin.deleteTopics(List.of("there-is-none")).all()))
                    .isNotNull();
        }
        String lag = "rowlock_group_lag_records{group=" + group + "}";
        Wait.await("all nodes hold their leases, and one reports the lag of the group")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    seen = scrape();
                    assertThat(seen.sum(lag)).as(lag).isEqualTo(RECORDS / 2.0);
                    assertThat(seen.sum("rowlock_lease_held")).as("leases").isEqualTo(Cluster.NODES);
                    // These have samples, and so labels, only after a periodic task has run.
                    assertThat(seen.names())
                            .contains(
                                    "rowlock_link_lag_seconds",
                                    "rowlock_consumer_lag_records",
                                    "rowlock_consumer_lag_seconds");
                });
    }

    /** A link has metrics even if it copies nothing, and then it changes no other metric. */
    private static void link(ServerProcess source) {
        String line = "link create idle --topic none-.+ --group none --no-acls --source %s --bootstrap-server %s";
        cluster.node(1)
                .run(line.formatted(source.bootstrap(), cluster.bootstrap()).split(" "))
                .expectSuccess();
    }

    private static void consumeHalf() {
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(
                cluster, Map.of("group.id", group, "auto.offset.reset", "earliest", "max.poll.records", 1))) {
            consumer.subscribe(List.of(topic));
            AtomicInteger read = new AtomicInteger();
            Wait.await("half of the records are read")
                    .until(() ->
                            read.addAndGet(consumer.poll(Duration.ofMillis(100)).count()) >= RECORDS / 2);
            // All may have come from one partition, and the other is committed only once it has a position.
            consumer.assignment().forEach(consumer::position);
            consumer.commitSync();
        }
    }

    private static Scraped scrape() {
        Scraped now = new Scraped();
        cluster.processes().nodes().forEach(node -> now.add(new NodeHttp(node).metrics()));
        return now;
    }

    @Test
    void theMetricsMatchTheTraffic() {
        assertThat(seen.sum("rowlock_topic_received_records_total{topic=" + topic + "}"))
                .isEqualTo(RECORDS);
        assertThat(seen.sum("rowlock_topic_received_bytes_total{topic=" + topic + "}"))
                .isBetween(1.0 * RECORDS * RECORD_BYTES, 1.2 * RECORDS * RECORD_BYTES);
        assertThat(seen.sum("rowlock_topic_sent_bytes_total{topic=" + topic + "}"))
                .isGreaterThanOrEqualTo(RECORDS / 2.0 * RECORD_BYTES);
        // Each has two followers.
        assertThat(seen.sum("rowlock_replication_received_bytes_total"))
                .isEqualTo(2 * seen.sum("rowlock_topic_received_bytes_total"));
        assertThat(seen.sum("rowlock_replication_sent_bytes_total"))
                .isGreaterThanOrEqualTo(seen.sum("rowlock_replication_received_bytes_total"));
        assertThat(seen.sum("rowlock_requests_total{api=Produce}")).isGreaterThanOrEqualTo(RECORDS);
        assertThat(seen.sum("rowlock_request_seconds_count{api=Produce}")).isBetween(RECORDS / 32.0, RECORDS / 8.0);
        assertThat(seen.sum("rowlock_produce_phase_seconds_count{phase=replicas}"))
                .isBetween(RECORDS / 32.0, RECORDS / 8.0);
        // Followers wait for the next record.
        assertThat(seen.sum("rowlock_request_wait_seconds_count{listener=peer}"))
                .isPositive();
        assertThat(seen.sum("rowlock_request_errors_total{error=UNKNOWN_TOPIC_OR_PARTITION}"))
                .isPositive();
        assertThat(seen.sum("rowlock_partitions{role=leader}")).isEqualTo(2);
        assertThat(seen.sum("rowlock_partitions{role=follower}")).isEqualTo(4);
        assertThat(seen.sum("rowlock_partitions_without_leader")).isZero();
        assertThat(seen.sum("rowlock_group_rebalances_total")).isPositive();
        assertThat(seen.sum("rowlock_lease_held")).isEqualTo(Cluster.NODES);
        assertThat(seen.sum("rowlock_lease_renewals_total{outcome=confirmed}")).isPositive();
        assertThat(seen.sum("rowlock_log_sync_seconds_count")).isPositive();
        assertThat(seen.sum("rowlock_sql_seconds_count")).isPositive();
        assertThat(seen.sum("rowlock_sql_connections")).isPositive();
        assertThat(seen.sum("rowlock_event_loop_delay_seconds_count")).isPositive();
        assertThat(seen.sum("rowlock_direct_memory_bytes")).isPositive();
    }

    @Test
    void theViewsAndMetricsShowAShareGroup() {
        String jobs = Clients.topic(cluster, "jobs", List.of(List.of(1, 2, 3)), Map.of());
        String deadLetters = Clients.topic(
                cluster, "dlq.jobs", List.of(List.of(2, 3, 1)), Map.of("errors.deadletterqueue.group.enable", "true"));
        configureGroup("workers", "errors.deadletterqueue.topic.name", deadLetters);
        configureGroup("workers", "share.auto.offset.reset", "earliest");
        Clients.fill(cluster, Clients.partitions(jobs, 1), 10);
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit");
        try (ShareConsumer<byte[], byte[]> worker =
                new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(jobs));
            Map<Long, AcknowledgeType> failures = Map.of(3L, AcknowledgeType.REJECT, 7L, AcknowledgeType.RELEASE);
            Set<Long> received = new HashSet<>();
            Wait.until("the worker has received all records", () -> {
                for (ConsumerRecord<byte[], byte[]> job : worker.poll(Duration.ofMillis(100))) {
                    received.add(job.offset());
                    worker.acknowledge(job, failures.getOrDefault(job.offset(), AcknowledgeType.ACCEPT));
                }
                return received.size() == 10;
            });
            assertThat(worker.commitSync().values()).containsExactly(Optional.empty());
            Clients.fill(cluster, Clients.partitions(jobs, 1), 5);

            // Offset 7 and the 5 new records remain.
            awaitMetrics(Map.of(
                    "rowlock_group_lag_records{group=workers}", 6,
                    "rowlock_groups_by_type{type=share}", 1,
                    "rowlock_group_members{type=share}", 1,
                    "rowlock_share_dead_letters_total", 1));
            assertThat(rows(
                            "v_share_partitions",
                            "workers",
                            "topic, start_offset, completed_records, high_watermark, lag"))
                    .containsExactly(jobs + " 7 2 15 6");
            assertSoleMember("workers", "share", jobs);
            assertThat(rows("v_group_configs", "workers", "key, value"))
                    .containsExactly(
                            "errors.deadletterqueue.topic.name " + deadLetters, "share.auto.offset.reset earliest");
        }
    }

    @Test
    void theViewsAndMetricsShowAGroupWithTheConsumerProtocol() {
        String orders = Clients.topic(cluster, "orders", List.of(List.of(3, 1, 2)), Map.of());
        Clients.fill(cluster, Clients.partitions(orders, 1), 10);
        try (Consumer<byte[], byte[]> consumer = Clients.consumer(
                cluster,
                Map.of("group.id", "billing", "group.protocol", "consumer", "auto.offset.reset", "earliest"))) {
            consumer.subscribe(List.of(orders));
            Clients.pollCount(consumer, 10);
            consumer.commitSync();
            Clients.fill(cluster, Clients.partitions(orders, 1), 5);

            awaitMetrics(Map.of(
                    "rowlock_group_lag_records{group=billing}", 5,
                    "rowlock_groups_by_type{type=consumer}", 1,
                    "rowlock_group_members{type=consumer}", 1));
            assertThat(rows("v_lag", "billing", "committed_offset, lag")).containsExactly("10 5");
            assertSoleMember("billing", "consumer", orders);
        }
    }

    @Test
    @LongTier
    void theViewsAndMetricsFlagAnOffsetBeyondTheEnd() {
        TopicPartition partition =
                new TopicPartition(Clients.topic(cluster, "short", List.of(List.of(1, 2, 3)), Map.of()), 0);
        try (Admin admin = Clients.admin(cluster)) {
            Wait.await("the coordinator knows the topic")
                    .untilAsserted(() -> Clients.done(
                            admin.alterConsumerGroupOffsets("ahead", Map.of(partition, new OffsetAndMetadata(4711)))
                                    .all()));
        }

        awaitMetrics(Map.of("rowlock_group_offsets_beyond_end{group=ahead}", 1));
        assertThat(scrape().sum("rowlock_group_offsets_beyond_end{group=" + group + "}"))
                .isZero();
        assertThat(rows("v_lag", "ahead", "lag, beyond_end")).containsExactly("0 t");
    }

    @Test
    void theLagOfAGroupWithOnePositionCoversAllPartitions() {
        String returns = Clients.topic(cluster, "returns", List.of(List.of(1, 2, 3), List.of(2, 3, 1)), Map.of());
        Clients.fill(cluster, Clients.partitions(returns, 2), 10);

        cluster.queryText("SELECT rowlock.consume('refunds', '" + returns + "', 0, 3)");

        awaitMetrics(Map.of("rowlock_group_lag_records{group=refunds}", 16));
    }

    private static void configureGroup(String groupId, String key, String value) {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId), List.of(set)))
                    .all());
        }
    }

    private static void awaitMetrics(Map<String, Integer> expected) {
        Wait.await("the metrics show the group")
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    Scraped now = scrape();
                    expected.forEach((series, value) ->
                            assertThat(now.sum(series)).as(series).isEqualTo(value.doubleValue()));
                });
    }

    private static void assertSoleMember(String groupId, String type, String subscribed) {
        assertThat(rows("v_groups", groupId, "group_type, phase, members, generation = assignment_epoch"))
                .containsExactly(type + " Stable 1 t");
        assertThat(
                        rows(
                                "v_group_members",
                                groupId,
                                "leads, member_epoch > 0, subscribed_topics, assigned_partitions, assigned_partitions = target_partitions"))
                .containsExactly("f t {%s} {\"%1$s\": [0]} t".formatted(subscribed));
    }

    private static List<String> rows(String view, String groupId, String columns) {
        return cluster.queryText(
                "SELECT concat_ws(' ', %s) FROM rowlock.%s WHERE group_id = '%s'".formatted(columns, view, groupId));
    }

    /** Each line of the file has a name, a type and the labels. */
    @Test
    void releasedMetricsKeepTheirTypesAndLabels() {
        assertThat(Release.newest().lines("metrics.txt")).allSatisfy(line -> {
            List<String> words = List.of(line.split(" "));
            assertThat(seen.types()).containsEntry(words.get(0), words.get(1));
            assertThat(labels(words.get(0), words.get(1)))
                    .containsExactlyInAnyOrderElementsOf(words.subList(2, words.size()));
        });
    }

    private static Set<String> labels(String name, String type) {
        return seen.labels(type.equals("histogram") ? name + "_count" : name);
    }

    @Test
    void alertsQueryExistingMetricsAndAreExplained() throws IOException {
        String alerts = read("docker/prometheus/alerts.yaml");
        String monitoring = read("docs/manage/monitoring.md");
        Matcher alert = ALERT.matcher(alerts);
        int found = 0;
        for (; alert.find(); found++) {
            check(alert.group(1), alert.group(2));
            assertThat(monitoring).contains("`" + alert.group(1) + "`");
        }
        assertThat(found).isEqualTo(alerts.split("- alert: ", -1).length - 1).isPositive();
    }

    @Test
    void dashboardsQueryExistingMetrics() throws IOException {
        List<String> expressions = new ArrayList<>();
        Matcher panel = PANEL.matcher(read("docker/grafana/dashboards/rowlock.json"));
        while (panel.find()) {
            expressions.add(panel.group(1).replace("\\\"", "\""));
        }
        if (cluster.processes().nodes().get(0).isNative()) {
            // A native executable sends no notifications of its garbage collections.
            expressions.removeIf(expression -> expression.contains("jvm_gc_pause_seconds"));
        }
        assertThat(expressions).isNotEmpty().allSatisfy(expression -> check("the dashboard", expression));
    }

    private static void check(String where, String expression) {
        PromQl asked = new PromQl(expression);
        assertThat(asked.selectors()).as(expression).isNotEmpty();
        Set<String> known = new HashSet<>(OF_PROMETHEUS);
        asked.selectors().forEach((metric, labels) -> {
            if (!metric.equals("up")) {
                assertThat(seen.names()).as(where).contains(metric);
            }
            known.addAll(seen.labels(metric));
            Set<String> matched = new HashSet<>(labels);
            matched.removeAll(OF_PROMETHEUS);
            assertThat(seen.labels(metric)).as(where + ": " + metric).containsAll(matched);
        });
        assertThat(known).as(where + ": " + expression).containsAll(asked.groupings());
    }

    private static String read(String path) throws IOException {
        return Files.readString(ProjectLayout.root().resolve(Path.of(path)));
    }
}
