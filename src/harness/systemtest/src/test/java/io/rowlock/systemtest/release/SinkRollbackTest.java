package io.rowlock.systemtest.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that 1.0.0 continues a table whose position has only an upper bound of its leader epoch. That release stores no bounds. */
@LongTier
class SinkRollbackTest {
    private static final String POSITION =
            "SELECT next_offset || CASE WHEN leader_epoch < -1 THEN ' bound' ELSE '' END FROM rowlock.sink_position";
    private static final String ROWS = "SELECT key FROM public.payment ORDER BY record_offset";

    @RegisterExtension
    final Cluster cluster = Cluster.direct("sink-rollback", 1);

    @AfterEach
    void stop() {
        cluster.stop();
    }

    @Test
    @Timeout(1800)
    void aTableGetsEachRecordOnceAcrossARollback() throws SQLException {
        cluster.start(() -> ReleasedNode.jar(Release.THIRD));
        Wait.await("sinks are on")
                .until(() -> cluster.query(
                                "SELECT level FROM rowlock.v_features WHERE feature = 'rowlock.sink.version'")
                        .contains(1));
        OutboxDatabase shop = attachDatabase();
        restart(ReleasedNode.jar(Release.THIRD));
        String topic = Clients.topic(cluster, "payments", List.of(List.of(1)), Map.of());
        send(topic, "deleted");
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
                    .all());
        }
        shop.own("SELECT rowlock.materialize('" + topic + "', 'public.payment', 'all')");
        shop.await(POSITION, "1");

        restart(ProjectLayout.nodeJar());
        shop.await(POSITION, "1 bound");

        restart(ReleasedNode.jar(Release.THIRD));
        send(topic, "rolled back");
        shop.await(ROWS, "rolled back");
        shop.await(POSITION, "2");

        restart(ProjectLayout.nodeJar());
        send(topic, "upgraded");
        shop.await(ROWS, "rolled back", "upgraded");
        assertThat(shop.query("SELECT message FROM rowlock.v_sink_parked")).isEmpty();
    }

    private void restart(Path jar) {
        RowlockProcess node = cluster.node(1);
        assertThat(node.stop()).isEqualTo(143);
        node.set("rowlock.feature-upgrade", "manual");
        node.useJar(jar);
        node.start();
    }

    private void send(String topic, String key) {
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of())) {
            Clients.get(producer.send(new ProducerRecord<>(topic, key.getBytes(UTF_8), "{}".getBytes(UTF_8))));
        }
    }

    /** Takes effect at the node's next start. The application's role is the owner, so that it can read the positions. */
    private OutboxDatabase attachDatabase() {
        PostgresAccess owner = OutboxDatabase.createWithFirstSinks(
                        cluster.processes().database().access(), "shop")
                .owner();
        RowlockProcess node = cluster.node(1);
        node.set("rowlock.outbox.sources.shop.url", owner.url());
        node.set("rowlock.outbox.sources.shop.username", owner.user());
        node.set("rowlock.outbox.sources.shop.password", owner.password());
        return new OutboxDatabase(owner, owner);
    }
}
