package io.rowlock.systemtest.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Scraped;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.StoredLevels;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator finds and aborts a blocking transaction of a stock producer, in both versions of the protocol. */
@LongTier
class TransactionOperationsTest {

    private static final RowlockProcess node = TestServers.node("transaction-operations", Map.of());

    @RegisterExtension
    static final OutputOnFailure OUTPUT = new OutputOnFailure(node);

    @BeforeAll
    static void start() {
        assumeTrue(Target.current() == Target.ROWLOCK);
        node.start();
        StoredLevels.forget(node, "transaction.version");
    }

    @AfterAll
    static void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, 2})
    void anAbortInSqlEndsOnlyTheNamedTransaction(short version) throws SQLException {
        raiseTransactionVersion(version);
        String id = Clients.topic(node, "orders", 1, Map.of());
        TopicPartition partition = new TopicPartition(id, 0);
        try (Admin admin = Clients.admin(node);
                Producer<byte[], byte[]> producer =
                        Clients.producer(node, Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
                Consumer<byte[], byte[]> consumer =
                        Clients.consumer(node, Map.of("group.id", "billing", "isolation.level", "read_committed"))) {
            producer.initTransactions();
            begin(producer, consumer, partition, 1);
            producer.commitTransaction();
            begin(producer, consumer, partition, 2);
            Clients.fill(node, List.of(partition), 1);

            // Only version 2 bumps the epoch with each transaction.
            assertThat(query("SELECT concat_ws(' ', transaction_number, state, timeout, partitions, groups,"
                            + " producer_epoch, coordinator, age < '15 min', abort_requested_at)"
                            + " FROM rowlock.v_transactions"))
                    .isEqualTo("2 Ongoing 00:15:00 {" + partition + "} {billing} " + (version - 1) + " 1 t");
            Wait.until("the metrics show it", () -> metric("rowlock_transactions_open") == 1);
            assertThat(metric("rowlock_last_stable_offset_lag_records")).isEqualTo(2);

            assertThat(abort("unknown", 2)).isFalse();
            assertThat(abort(id, 1)).isFalse();
            assertThat(abort(id, 2)).isTrue();

            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThat(Clients.pollCount(consumer, 2))
                    .extracting(ConsumerRecord::offset)
                    .containsExactly(0L, 3L);
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
            assertThat(Clients.committed(admin, "billing")).containsEntry(partition, 1L);
            assertThat(abort(id, 2)).isFalse();
            assertThat(metric("rowlock_transaction_aborts_total{reason=operator}"))
                    .isEqualTo(version);
            Wait.until(
                    "the view is empty",
                    () -> query("SELECT count(*) FROM rowlock.v_transactions").equals("0"));
        }
    }

    private static void raiseTransactionVersion(short version) {
        try (Admin admin = Clients.admin(node)) {
            FeatureUpdate upgrade = new FeatureUpdate(version, FeatureUpdate.UpgradeType.UPGRADE);
            Clients.done(admin.updateFeatures(Map.of("transaction.version", upgrade), new UpdateFeaturesOptions())
                    .all());
        }
    }

    private static void begin(
            Producer<byte[], byte[]> producer,
            Consumer<byte[], byte[]> consumer,
            TopicPartition partition,
            long offset) {
        producer.beginTransaction();
        Clients.done(producer.send(new ProducerRecord<>(partition.topic(), new byte[1])));
        producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(offset)), consumer.groupMetadata());
    }

    private static double metric(String series) {
        Scraped scraped = new Scraped();
        scraped.add(new NodeHttp(node).metrics());
        return scraped.sum(series);
    }

    private static boolean abort(String id, long number) throws SQLException {
        return query("SELECT rowlock.abort_transaction('" + id + "', " + number + ")")
                .equals("t");
    }

    private static String query(String select) throws SQLException {
        try (Connection sql = node.postgres().connect();
                Statement statement = sql.createStatement();
                ResultSet row = statement.executeQuery(select)) {
            assertThat(row.next()).as(select).isTrue();
            return row.getString(1);
        }
    }
}
