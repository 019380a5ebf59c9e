package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * What release 1.2.0 stores about consumers: the readers of a deleted topic, the consumers that retention waits for, an inbox's replay,
 * and a role's groups. It has a node and an application database of its own.
 */
final class SampleConsumers {
    static final String APPLICATION = "ledger";

    private static final TopicPartition CONTINUED = new TopicPartition("continued", 0);
    private static final TopicPartition HELD = new TopicPartition("held", 0);
    private static final String SQL_GROUP = "billing";
    private static final String LIBRARY_GROUP = "shipping";
    private static final List<String> VALUES = List.of("a", "b", "c");

    private final RowlockProcess node;
    private final OutboxDatabase cluster;
    private final OutboxDatabase application;

    /** Gives the node its settings. */
    SampleConsumers(RowlockProcess node, PostgresAccess cluster, OutboxDatabase application) {
        this.node = node;
        this.cluster = new OutboxDatabase(cluster, cluster);
        this.application = application;
        SampleState.outboxSettings(application).forEach(node::set);
        SampleData.BROKER_SETTINGS.forEach((name, value) -> node.set("rowlock.broker." + name, value));
    }

    /** Starts the node, and kills it. */
    void write() throws ExecutionException, InterruptedException {
        node.start();
        application.own(
                "SELECT rowlock.restrict_groups('" + application.application().user() + "', '{" + SQL_GROUP + "}')");
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.createTopic(admin, CONTINUED.topic());
            SampleData.createTopic(admin, HELD.topic(), Map.of("retention.consumers", LIBRARY_GROUP));
            for (TopicPartition each : List.of(CONTINUED, HELD)) {
                SampleData.append(node.bootstrap(), each, VALUES);
                admin.alterConsumerGroupOffsets(LIBRARY_GROUP, Map.of(each, new OffsetAndMetadata(1, "rowlock-keep")))
                        .all()
                        .get();
            }
            application.run(consume(SQL_GROUP, VALUES.size() - 1));
            application.own("SELECT rowlock.open_inbox('work', '" + HELD.topic() + "', 1)");
            assertInboxDeliversAll();
            awaitLag(2);
            admin.deleteTopics(List.of(CONTINUED.topic())).all().get();
        }
        node.kill();
        application.own("SELECT rowlock.replay_inbox('work', start_time => 'epoch')");
    }

    /** Starts the node on what {@link #write} has left. */
    void assertContinues() throws ExecutionException, InterruptedException {
        node.start();
        assertInboxDeliversAll();
        SampleData.append(node.bootstrap(), HELD, List.of("d"));
        awaitLag(3);
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.createTopic(admin, CONTINUED.topic());
            assertThat(Clients.committed(admin, LIBRARY_GROUP)).containsEntry(CONTINUED, 3L);
        }
        SampleData.append(node.bootstrap(), CONTINUED, List.of("d"));
        SampleData.awaitValues(node.bootstrap(), CONTINUED, List.of("d"));
        cluster.await("SELECT lag FROM rowlock.v_consumers WHERE name = '" + SQL_GROUP + "'", "1");
        assertThatThrownBy(() -> application.run(consume("another", 3))).hasMessageContaining("may not use group");
    }

    private static String consume(String group, long offset) {
        return "SELECT rowlock.consume('" + group + "', '" + CONTINUED.topic() + "', 0, " + offset + ")";
    }

    private void awaitLag(int records) {
        cluster.await(
                "SELECT lag FROM rowlock.v_consumers WHERE holds_retention AND kind = 'group' AND topic = '"
                        + HELD.topic() + "'",
                Integer.toString(records));
    }

    private void assertInboxDeliversAll() {
        List<String> taken = new ArrayList<>();
        Wait.until(
                "all records are taken",
                () -> taken.addAll(application.query("SELECT convert_from(value, 'UTF8') FROM rowlock.take('work')"))
                        && taken.size() >= VALUES.size());
        assertThat(taken).containsExactlyInAnyOrderElementsOf(VALUES);
    }
}
