package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.HistoryChecker;
import io.rowlock.systemtest.Moves;
import io.rowlock.systemtest.NumberedRecords;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests restoring PostgreSQL from a backup taken before leaders and ISRs changed. No acknowledged record is lost or
 * duplicated, and the cluster recovers by itself.
 */
@SafetyTier
class RestoredPostgresTest {
    private static final List<List<Integer>> REPLICAS = List.of(
            List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 3, 2), List.of(2, 1, 3), List.of(3, 2, 1));

    private static final List<List<Integer>> BEFORE_THE_MOVE =
            List.of(List.of(1), List.of(2), List.of(3), List.of(1), List.of(2), List.of(3));
    private static final List<List<Integer>> AFTER_THE_MOVE =
            List.of(List.of(2), List.of(3), List.of(1), List.of(3), List.of(1), List.of(2));

    private static final int RECORDS = 100;
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");

    @RegisterExtension
    static final Cluster cluster = Cluster.linked("restored");

    /** An idempotent producer with clients' default retries: nothing that it sends may fail. */
    private static final class Writer implements AutoCloseable {
        private final String topic;
        private final NumberedRecords records;
        private final HistoryChecker checker = new HistoryChecker();
        private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(REPLICAS.size());
        private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private final Thread thread = new Thread(this::write, "writer");
        private volatile int next;
        private volatile boolean ended;

        Writer(String topic) {
            this.topic = topic;
            this.records = new NumberedRecords(topic, REPLICAS.size());
            thread.start();
        }

        private void write() {
            // All nodes restart, which takes a busy machine longer than clients wait by default.
            Map<String, Object> patient =
                    Map.of("acks", "all", "linger.ms", 2, "delivery.timeout.ms", 600_000, "max.block.ms", 600_000);
            try (Producer<byte[], byte[]> client = Clients.producer(cluster, patient)) {
                for (int n = 0; !ended && failures.isEmpty(); n++) {
                    int number = n;
                    next = n;
                    var unused = client.send(records.record(0, n), (metadata, failure) -> {
                        if (failure == null) {
                            TopicPartition partition = new TopicPartition(topic, metadata.partition());
                            checker.acknowledged(0, number, partition, metadata.offset());
                            acknowledged.set(metadata.partition(), number);
                        } else {
                            failures.add(failure);
                        }
                    });
                    if (n % 10 == 9) {
                        Thread.sleep(10);
                    }
                }
            } catch (RuntimeException | InterruptedException e) {
                failures.add(e);
            }
        }

        /** Returns when records that are sent from now on are acknowledged in every partition. */
        void awaitProgress() {
            int sent = next;
            Wait.until("every partition takes records", () -> {
                assertThat(failures).isEmpty();
                for (int partition = 0; partition < acknowledged.length(); partition++) {
                    if (acknowledged.get(partition) <= sent) {
                        return false;
                    }
                }
                return true;
            });
        }

        @Override
        public void close() throws InterruptedException {
            ended = true;
            thread.join();
        }

        void check() throws InterruptedException {
            close();
            assertThat(failures).isEmpty();
            for (ConsumerRecord<byte[], byte[]> record :
                    Clients.readAll(cluster, Clients.partitions(topic, REPLICAS.size()), Map.of())) {
                checker.inLog(
                        new TopicPartition(topic, record.partition()),
                        record.offset(),
                        NumberedRecords.producer(record),
                        NumberedRecords.number(record));
            }
            assertThat(checker.violations(false)).isEmpty();
        }
    }

    private static void restart(int node) {
        cluster.node(node).kill();
        cluster.awaitDeposed(node);
        cluster.node(node).start();
    }

    @Test
    void nothingAcknowledgedIsLostWhenABackupIsRestored() throws Exception {
        PostgresServer postgres = cluster.processes().postgres();
        Path copy = TestServers.freshHome("restored-copy");
        String topic = Clients.topic(cluster, "restored", REPLICAS, TWO_IN_SYNC);
        try (Writer writer = new Writer(topic)) {
            writer.awaitProgress();
            postgres.stop();
            postgres.copyTo(copy);
            postgres.startAgain();
            writer.awaitProgress();
            restart(1);
            writer.awaitProgress();
            restart(2);
            writer.awaitProgress();

            String former = history();
            long stopped = System.nanoTime();
            postgres.stop();
            postgres.putBack(copy);
            postgres.startAgain();
            // Until a node is connected again and has noticed, the old leaders continue as if nothing had happened.
            Wait.until("a new history has begun", () -> !history().equals(former));
            requireNoticed();
            writer.awaitProgress();
            System.out.println("PostgreSQL was put back: every partition takes records again after "
                    + (System.nanoTime() - stopped) / 1_000_000 + " ms");
            writer.check();
        }
        requireNoticed();
    }

    private static String history() {
        return cluster.queryText("SELECT history_id FROM rowlock.cluster").get(0);
    }

    /** Requires that a node has reported the restore, and that nothing waits for any node. */
    private static void requireNoticed() {
        // The new history can be visible in PostgreSQL before a node has logged it.
        Wait.await("a node logs the restore")
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(cluster.processes().nodes())
                        .extracting(node -> node.standardOutput() + node.standardError())
                        .anyMatch(output -> output.contains("PostgreSQL was restored to an older state: ")));
        Wait.until(
                "no partition recovers",
                () -> cluster.query("SELECT 1 FROM rowlock.v_recovering").isEmpty());
    }

    /** After the restart no process knows where the partitions moved; only their directories show it. */
    @Test
    void partitionsThatMovedSinceAreFoundThoughAllNodesRestart() throws Exception {
        PostgresServer postgres = cluster.processes().postgres();
        Path copy = TestServers.freshHome("moved-copy");
        String topic = Clients.topic(cluster, "moved", BEFORE_THE_MOVE, Map.of());
        try (Writer writer = new Writer(topic);
                Admin admin = Clients.admin(cluster)) {
            writer.awaitProgress();
            postgres.stop();
            postgres.copyTo(copy);
            postgres.startAgain();
            Moves.move(admin, topic, AFTER_THE_MOVE);
            Moves.awaitMoved(admin, topic, AFTER_THE_MOVE);
            writer.awaitProgress();

            cluster.processes().nodes().forEach(ServerProcess::kill);
            postgres.stop();
            postgres.putBack(copy);
            postgres.startAgain();
            cluster.processes().start();
            writer.awaitProgress();
            Moves.awaitMoved(admin, topic, BEFORE_THE_MOVE);
            writer.awaitProgress();
            writer.check();
        }
        requireNoticed();
    }

    private static int nodesKnown(Admin admin) {
        return Clients.get(admin.describeCluster().nodes()).size();
    }

    /** Only the operator can know whether the missing node has records that the others lack. */
    @Test
    void aMissingNodeIsNamedAndCanBeGivenUp() throws Exception {
        PostgresServer postgres = cluster.processes().postgres();
        Path copy = TestServers.freshHome("missing-copy");
        String topic = Clients.topic(cluster, "orders", List.of(List.of(1, 2, 3)), TWO_IN_SYNC);
        List<TopicPartition> only = Clients.partitions(topic, 1);
        Clients.fill(cluster, only, RECORDS);
        postgres.stop();
        postgres.copyTo(copy);
        postgres.startAgain();
        cluster.node(3).kill();
        cluster.awaitDeposed(3);
        // The loss of a change can be detected only if a node has received that change.
        try (Admin admin = Clients.admin(cluster)) {
            Wait.until("a node has heard of it", () -> nodesKnown(admin) < Cluster.NODES);
        }
        postgres.stop();
        postgres.putBack(copy);
        postgres.startAgain();
        String missing =
                "SELECT 1 FROM rowlock.v_recovering WHERE topic = '%s' AND reported = '{1,2}' AND waits_for = '{3}'";
        Wait.until(
                "the others have said what they have",
                () -> !cluster.query(missing.formatted(topic)).isEmpty());

        // The restore brought back its lease. Until that expires, the node may still return.
        cluster.awaitDeposed(3);
        cluster.query("SELECT 1 FROM rowlock.go_on_without(3)");
        // Partitions of other tests may have no other replica.
        String waiting = "SELECT 1 FROM rowlock.v_recovering WHERE topic = '%s'";
        Wait.until(
                "it waits for nobody",
                () -> cluster.query(waiting.formatted(topic)).isEmpty());
        Clients.fill(cluster, only, RECORDS);
        assertThat(Clients.readAll(cluster, only, Map.of())).hasSize(2 * RECORDS);
        cluster.node(3).start();
        cluster.awaitInSync(topic);
    }
}
