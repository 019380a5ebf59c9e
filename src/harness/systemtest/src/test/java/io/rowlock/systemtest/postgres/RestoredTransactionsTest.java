package io.rowlock.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restores PostgreSQL to before a commit whose marker has reached only one of its two partitions. */
@SafetyTier
class RestoredTransactionsTest {

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("restored-transactions");

    private static Producer<byte[], byte[]> producer(String id) {
        return Clients.producer(
                cluster, Map.of("transactional.id", id, "transaction.timeout.ms", 900_000, "max.block.ms", 300_000));
    }

    private static void send(Producer<byte[], byte[]> producer, String topic, String value) {
        producer.initTransactions();
        producer.beginTransaction();
        for (int partition = 0; partition < 2; partition++) {
            Clients.done(producer.send(
                    new ProducerRecord<>(topic, partition, null, value.getBytes(StandardCharsets.UTF_8))));
        }
    }

    private static List<String> read(TopicPartition partition) {
        return Clients.readAll(cluster, List.of(partition), Map.of("isolation.level", "read_committed")).stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void theCommitIsCompletedAndTheUndecidedTransactionIsListed() {
        PostgresServer postgres = cluster.processes().postgres();
        Path copy = TestServers.freshHome("transactions-copy");
        String topic = Clients.topic(cluster, "torn", List.of(List.of(1), List.of(3)), Map.of());
        Producer<byte[], byte[]> undecided = producer("undecided");
        try (Producer<byte[], byte[]> committer = producer("committer")) {
            send(committer, topic, "committed");
            send(undecided, topic, "undecided");
            postgres.stop();
            postgres.copyTo(copy);
            postgres.startAgain();
            cluster.node(3).kill();
            cluster.awaitDeposed(3);
            committer.commitTransaction();
            Wait.until(
                    "the first partition has the marker",
                    () -> read(new TopicPartition(topic, 0)).contains("committed"));
            postgres.stop();
            postgres.putBack(copy);
            postgres.startAgain();
        } finally {
            // A graceful close would abort the transaction.
            undecided.close(Duration.ZERO);
        }
        cluster.awaitDeposed(3);
        cluster.node(3).start();
        try (Producer<byte[], byte[]> successor = producer("committer")) {
            send(successor, topic, "later");
            successor.commitTransaction();
        }
        for (TopicPartition partition : Clients.partitions(topic, 2)) {
            Wait.until("the last stable offset advances", () -> read(partition).contains("later"));
            assertThat(read(partition)).containsExactly("committed", "later");
        }
        assertThat(
                        cluster.queryText(
                                "SELECT concat_ws(' ', transactional_id, partition, outcome, possibly_partial) FROM rowlock.v_restored_transactions"))
                .containsExactlyInAnyOrder("committer 1 COMMITTED f", "undecided 0 ABORTED t", "undecided 1 ABORTED t");
    }
}
