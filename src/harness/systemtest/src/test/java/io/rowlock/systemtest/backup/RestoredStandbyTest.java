package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A standby is lost, restored from its bucket, and later takes over. */
@LongTier
class RestoredStandbyTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "queue");
    private static final String RESET = "share.auto.offset.reset";
    private static final String OFFSETS = """
        SELECT group_id || '=' || committed_offset FROM rowlock.committed_offset
        UNION ALL SELECT group_id || '=' || start_offset FROM rowlock.share_partition""";

    private final Path bucket = TestServers.freshHome("restored-standby-bucket");
    private final Map<String, String> settings =
            Map.of("rowlock.object-storage.url", "file://" + bucket, "rowlock.object-storage.backup-interval", "1s");
    private final RowlockProcess primary = TestServers.node("restored-standby-primary", Map.of());
    private final RowlockProcess standby = TestServers.node("restored-standby-original", settings);
    private final RowlockProcess restored = TestServers.node("restored-standby", settings);

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(primary, standby, restored);

    @AfterEach
    void close() {
        try (primary;
                standby) {
            restored.close();
        } finally {
            ServerProcess.deleteTree(bucket);
        }
    }

    @Test
    void copiedOffsetsFollowAgainAndLocalOnesAreKept() {
        primary.launch();
        standby.start();
        primary.awaitServing();
        try (Admin admin = Clients.admin(primary)) {
            Clients.done(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all());
        }
        advancePrimary(10, "latest");
        link(standby, "create", "dr", "--source", primary.bootstrap(), "--topic", ORDERS.topic());
        awaitRows(standby, OFFSETS, "billing=10", "audit=10", "queue=10");
        commit(standby, "audit", 7);
        BackupWait.awaitCurrent(standby.postgres());
        standby.kill();

        advancePrimary(900, "earliest");
        restored.run("restore", "--from", "file://" + bucket).expectSuccess();
        restored.start();
        link(restored, "resume", "dr");

        awaitRows(restored, OFFSETS, "billing=900", "audit=7", "queue=900");
        awaitRows(restored, "SELECT split_part(unnest(problems), ':', 1) FROM rowlock.v_links", "uncopied group audit");
        try (Admin admin = Clients.admin(restored)) {
            assertThat(Clients.get(admin.describeConfigs(List.of(QUEUE)).all()).values())
                    .map(config ->
                            config.get(RESET).value() + " " + config.get(RESET).source())
                    .containsExactly("earliest DYNAMIC_GROUP_CONFIG");
        }
        primary.kill();
        assertThat(link(restored, "failover", "dr", "--yes"))
                .contains("group audit")
                .doesNotContain("group billing");
        awaitRows(restored, OFFSETS, "billing=900", "audit=7", "queue=900");
    }

    private void advancePrimary(long offset, String reset) {
        try (Producer<byte[], byte[]> producer = Clients.producer(primary, Map.of());
                Admin admin = Clients.admin(primary)) {
            LongStream.range(0, offset)
                    .mapToObj(any -> producer.send(new ProducerRecord<>(ORDERS.topic(), new byte[1])))
                    .toList()
                    .forEach(Clients::done);
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(RESET, reset), AlterConfigOp.OpType.SET);
            Clients.done(admin.incrementalAlterConfigs(Map.of(QUEUE, List.of(change)))
                    .all());
            Clients.done(admin.alterShareGroupOffsets(QUEUE.name(), Map.of(ORDERS, offset))
                    .all());
        }
        commit(primary, "billing", offset);
        commit(primary, "audit", offset);
    }

    private static void commit(RowlockProcess node, String group, long offset) {
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all());
        }
    }

    private static String link(RowlockProcess node, String... arguments) {
        CommandResult result = node.run(Stream.concat(Stream.of("-b", node.bootstrap(), "link"), Stream.of(arguments))
                        .toArray(String[]::new))
                .expectSuccess();
        return result.out() + result.err();
    }

    private static void awaitRows(RowlockProcess node, String sql, String... rows) {
        OutboxDatabase database = new OutboxDatabase(node.postgres(), node.postgres());
        Wait.await(sql)
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(database.query(sql)).containsExactlyInAnyOrder(rows));
    }
}
