package io.rowlock.systemtest.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.conventions.QuickstartTest;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the commands of docs/deploy/standby-cluster.md on two clusters of one node each. */
@SafetyTier
class StandbyClusterTest {
    private static final String ORDERS = "orders";
    private static final TopicPartition FIRST = new TopicPartition(ORDERS, 0);
    private static final int RECORDS = 10;

    private final RowlockProcess primary = TestServers.node("primary", Map.of());
    private final RowlockProcess standby = TestServers.node("standby", Map.of());
    private final Path backup = TestServers.freshHome("standby-backup");
    private int written;

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(primary, standby);

    @AfterEach
    void close() {
        try (primary;
                standby) {
            ServerProcess.deleteTree(backup);
        }
    }

    @Test
    @Timeout(900)
    void topicsMoveToTheStandbyAndBack() throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        primary.launch();
        standby.start();
        primary.awaitServing();
        createTheLink();
        switchOver();
        restoreTheStandbysDatabase();
        switchBack();
        List<String> tail = failOver();
        returnAfterTheFailover(tail);
    }

    private void createTheLink() throws IOException, SQLException {
        try (Admin admin = Clients.admin(primary)) {
            Clients.done(admin.createTopics(List.of(new NewTopic(ORDERS, 2, (short) 1)))
                    .all());
        }
        write(primary);
        commit(primary, 3);
        assertThat(run("Create the link", 0)).contains(ORDERS);
        awaitRows(
                standby,
                "SELECT (link, state, topics, lag_records, groups, problems) FROM rowlock.v_links",
                "(dr,running,1,0,1,{})");
        awaitCopy(primary, standby);
        awaitCommitted(standby, 3);
        assertThat(query(standby, block("Create the link", "sql", 0))).containsExactly("dr");
        assertThatThrownBy(() -> write(standby)).hasCauseInstanceOf(PolicyViolationException.class);

        standby.stop();
        ServerProcess.copyTree(database(standby), backup);
        standby.start();
    }

    private void switchOver() throws IOException {
        write(primary);
        commit(primary, 15);
        run("Switch over", 0);
        assertThat(records(standby)).isEqualTo(records(primary));
        assertThat(committed(standby)).containsEntry(FIRST, 15L);
        assertThatThrownBy(() -> write(primary)).hasCauseInstanceOf(PolicyViolationException.class);
        assertThat(write(standby)).as("the first offset after the boundary").isEqualTo(2 * RECORDS + 1);
        awaitState("promoted");
    }

    /** The node is down during the restore, so only its files can show that the topic was promoted. */
    private void restoreTheStandbysDatabase() throws IOException {
        List<String> before = records(standby);
        for (boolean hasSnapshot : List.of(true, false)) {
            standby.stop();
            ServerProcess.deleteTree(database(standby));
            ServerProcess.copyTree(backup, database(standby));
            if (!hasSnapshot) {
                Files.delete(standby.dataDirectory().resolve("metadata-snapshot.json"));
            }
            standby.start();
            // The logs show only that the copy has ended.
            awaitState(hasSnapshot ? "promoted" : "failed-over");
        }
        assertThat(records(standby)).isEqualTo(before);
        assertThat(write(standby)).isEqualTo(3 * RECORDS + 1);
    }

    private void awaitState(String state) {
        awaitRows(standby, "SELECT (state, boundaries) FROM rowlock.v_link_topics", "(" + state + ",\"{20,20}\")");
    }

    private void switchBack() throws IOException, SQLException {
        String topicId = "SELECT topic_id FROM rowlock.v_topics WHERE topic = 'orders'";
        List<String> original = query(primary, topicId);
        commit(standby, 35);
        run("Switch back", 0);
        awaitCopy(standby, primary);
        run("Switch back", 1);
        assertThat(query(primary, topicId))
                .as("the topic was not copied afresh")
                .isEqualTo(original);
        assertThat(committed(primary)).containsEntry(FIRST, 35L);
        assertThat(query(primary, "SELECT link FROM rowlock.v_links")).isEmpty();
        write(primary);
        run("Create the link", 0);
        awaitCopy(primary, standby);
    }

    /** Returns the records of partition 0 that only the primary has. */
    private List<String> failOver() throws IOException, SQLException {
        shell("rowlock -b $STANDBY link pause dr");
        List<String> copied = records(standby);
        long firstLost = write(primary);
        List<String> tail = values(primary, FIRST, firstLost);
        awaitRows(standby, "SELECT lag_records FROM rowlock.v_links", Integer.toString(2 * RECORDS));
        primary.kill();

        assertThat(run("Fail over", 0)).contains(ORDERS, Long.toString(firstLost));
        String lost = "(failed-over," + firstLost + "," + RECORDS + ")";
        awaitRows(standby, "SELECT (state, copied_end, lag_records) FROM rowlock.v_link_partitions", lost, lost);
        assertThat(query(standby, block("Fail over", "sql", 0))).containsExactly(ORDERS, ORDERS);
        assertThat(records(standby)).isEqualTo(copied);
        assertThat(write(standby)).isEqualTo(firstLost + RECORDS + OffsetGap.MARGIN);

        OutboxDatabase shop = OutboxDatabase.create(standby.postgres(), "shop");
        shop.run(
                "SELECT rowlock.consume('g', 'orders', 0, 999), rowlock.consume('g', 'orders', 1, 2), rowlock.consume('g', 'orders', 5, 2)");
        assertThat(shop.movePositions(standby, "--yes").err())
                .contains("is lowered from 1000", "rowlock.reset_position");
        assertThat(shop.query(
                        "SELECT next_offset FROM rowlock.v_positions WHERE topic_id IS NOT NULL ORDER BY partition"))
                .containsExactly(Long.toString(firstLost), "3", "0");
        return tail;
    }

    private void returnAfterTheFailover(List<String> tail) throws IOException, SQLException {
        String copiedEnd = query(standby, "SELECT copied_end FROM rowlock.v_link_partitions WHERE partition = 0")
                .get(0);
        primary.start();
        List<String> before = records(primary);
        run("Return after a failover", 0);
        Wait.await("the link names the extra tail")
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(query(primary, "SELECT problems FROM rowlock.v_links")
                                .toString())
                        .contains(ORDERS, copiedEnd));
        assertThat(records(primary)).isEqualTo(before);

        shell(block("Return after a failover", "sh", 1).replace("--from 42", "--from " + copiedEnd));
        assertThat(values(primary, new TopicPartition("orders-tail", 0), 0))
                .hasSize(RECORDS)
                .isEqualTo(tail);
        awaitRows(primary, "SELECT (topics, problems) FROM rowlock.v_links", "(1,{})");
        awaitCopy(standby, primary);
        aRightThatTheStandbyLacksHoldsThePromotionBack();
        run("Switch back", 1);
        write(primary);
    }

    private void aRightThatTheStandbyLacksHoldsThePromotionBack() {
        try (Admin admin = Clients.admin(primary)) {
            AclBinding revoked = Rights.allow("carol", AclOperation.READ, ResourceType.TOPIC, ORDERS);
            Clients.done(admin.createAcls(List.of(revoked)).all());
            Wait.until(
                    "the promotion names the ACL",
                    () -> shell("rowlock -b $PRIMARY link promote back --yes --wait 3s 2>&1 || true")
                            .contains("User:carol"));
            awaitRows(primary, "SELECT state FROM rowlock.v_link_topics", "copying");
            Clients.done(admin.deleteAcls(List.of(revoked.toFilter())).all());
        }
    }

    private static String block(String section, String language, int index) throws IOException {
        String page = Files.readString(ProjectLayout.root().resolve("docs/deploy/standby-cluster.md"));
        String text = page.split("\n## " + section + "\n", 2)[1].split("\n## ", 2)[0];
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(text)
                .results()
                .toList()
                .get(index)
                .group(1);
    }

    private String run(String section, int index) throws IOException {
        return shell(block(section, "sh", index));
    }

    private String shell(String script) {
        String variables = "PRIMARY=" + primary.bootstrap() + "\nSTANDBY=" + standby.bootstrap() + "\n";
        return CommandResult.of(
                        List.of(
                                "bash",
                                "-eo",
                                "pipefail",
                                "-c",
                                QuickstartTest.definitions(primary) + variables + script),
                        "")
                .expectSuccess()
                .out();
    }

    /** Writes numbered records to both partitions, and returns the first offset in partition 0. */
    private long write(RowlockProcess node) {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = Clients.producer(node, Map.of())) {
            for (int i = 0; i < 2 * RECORDS; i++) {
                byte[] value = Integer.toString(written++).getBytes(StandardCharsets.UTF_8);
                results.add(producer.send(new ProducerRecord<>(ORDERS, i % 2, null, value)));
            }
        }
        results.forEach(Clients::done);
        return Clients.get(results.get(0)).offset();
    }

    private static List<String> records(RowlockProcess node) {
        return Clients.readAll(node, Clients.partitions(ORDERS, 2), Map.of()).stream()
                .map(each ->
                        each.partition() + "@" + each.offset() + "=" + new String(each.value(), StandardCharsets.UTF_8))
                .sorted()
                .toList();
    }

    private static List<String> values(RowlockProcess node, TopicPartition partition, long from) {
        return Clients.readAll(node, List.of(partition), Map.of()).stream()
                .filter(each -> each.offset() >= from)
                .map(each -> new String(each.value(), StandardCharsets.UTF_8))
                .toList();
    }

    private static void awaitCopy(RowlockProcess source, RowlockProcess copy) {
        List<String> expected = records(source);
        Wait.await("the copy is complete")
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(records(copy)).isEqualTo(expected));
    }

    private static void commit(RowlockProcess node, long offset) {
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.alterConsumerGroupOffsets("billing", Map.of(FIRST, new OffsetAndMetadata(offset)))
                    .all());
        }
    }

    private static Map<TopicPartition, Long> committed(RowlockProcess node) {
        try (Admin admin = Clients.admin(node)) {
            return Clients.committed(admin, "billing");
        }
    }

    private static void awaitCommitted(RowlockProcess node, long offset) {
        Wait.until("the group has offset " + offset, () -> committed(node).equals(Map.of(FIRST, offset)));
    }

    private static Path database(RowlockProcess node) {
        return node.dataDirectory().resolve("postgresql/data");
    }

    private static List<String> query(RowlockProcess node, String sql) throws SQLException {
        return new OutboxDatabase(node.postgres(), node.postgres()).query(sql);
    }

    private static void awaitRows(RowlockProcess node, String sql, String... rows) {
        Wait.await(sql)
                .pollInterval(Cluster.QUERY_INTERVAL)
                .untilAsserted(() -> assertThat(query(node, sql)).containsExactly(rows));
    }
}
