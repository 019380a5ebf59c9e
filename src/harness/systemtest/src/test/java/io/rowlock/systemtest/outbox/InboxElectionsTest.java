package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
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

/** Tests an inbox while two replicas with different records win unclean elections in turn. */
@LongTier
@Timeout(900)
class InboxElectionsTest {
    private static final String VALUES = "SELECT DISTINCT encode(value, 'escape') FROM rowlock.inbox_record ORDER BY 1";
    private static final String NOTICES = "SELECT message FROM rowlock.v_sink_parked ORDER BY id";
    private static final String LOSS =
            "The sink had read up to offset \\d+, but the partition has lost its records from offset ";

    @RegisterExtension
    final Cluster cluster = Cluster.direct("inbox-elections");

    @AfterEach
    void stop() {
        cluster.stop();
    }

    /** Returns a topic with two records. Node 2 is down, and lacks the second one. */
    private String startWithALaggingReplica() {
        cluster.start(ProjectLayout::nodeJar);
        String topic = Clients.topic(
                cluster, "orders", List.of(List.of(1, 2)), Map.of("unclean.leader.election.enable", "true"));
        send(topic, "common");
        await("SELECT cardinality(in_sync_replicas) FROM rowlock.topic_partition", "2");
        kill(2);
        send(topic, "only on 1");
        return topic;
    }

    @Test
    void anInboxThatHasReadNoRecordNoticesATruncation() {
        String topic = startWithALaggingReplica();
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(2)))
                    .all());
        }
        open(topic);
        await("SELECT next_offset FROM rowlock.sink_position", "2");
        cluster.query("SELECT 1 FROM rowlock.close_inbox('orders')");
        replace(1, 2);
        send(topic, "new 1");
        send(topic, "new 2");

        open(topic);

        await(VALUES, "new 1", "new 2");
        assertThat(cluster.queryText(NOTICES)).singleElement().asString().matches(LOSS + "1 on.*");
    }

    /** A start offset has no leader epoch, like a position in a promoted or restored topic. */
    @Test
    void aPositionWithoutAnEpochSkipsNoNewRecord() {
        String topic = startWithALaggingReplica();
        replace(1, 2);
        send(topic, "new 1");
        send(topic, "new 2");

        cluster.query("SELECT 1 FROM rowlock.open_inbox('orders', '" + topic + "', start_offsets => '{2}')");

        await(VALUES, "new 1", "new 2");
    }

    @Test
    void aSkippedRecordAndTheNextTruncationAreReported() {
        String topic = startWithALaggingReplica();
        replace(1, 2);
        send(topic, "only on 2");
        open(topic);
        await(VALUES, "common", "only on 2");

        replace(2, 1);
        String skip = LOSS
                + "2 on. The loss may begin earlier, so the sink may have skipped the last records before offset 2";
        await("SELECT count(*) FROM rowlock.v_sink_parked WHERE message ~ '" + skip + "'", "1");

        // The inbox has read nothing since, so only the epoch of its position reveals the next truncation.
        replace(1, 2);
        send(topic, "recent");
        await(VALUES, "common", "only on 2", "recent");
        assertThat(cluster.queryText(NOTICES)).hasSize(2).last().asString().matches(LOSS + "1000002 on.*");
    }

    private void open(String topic) {
        cluster.query("SELECT 1 FROM rowlock.open_inbox('orders', '" + topic + "')");
    }

    private void replace(int leader, int successor) {
        kill(leader);
        cluster.node(successor).start();
    }

    private void kill(int node) {
        cluster.node(node).kill();
        cluster.awaitDeposed(node);
    }

    private void send(String topic, String value) {
        try (Producer<byte[], byte[]> producer = Clients.producer(cluster, Map.of())) {
            Clients.get(producer.send(new ProducerRecord<>(topic, value.getBytes(UTF_8))));
        }
    }

    private void await(String sql, String... expected) {
        Wait.await(sql)
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(cluster.queryText(sql)).containsExactly(expected));
    }
}
