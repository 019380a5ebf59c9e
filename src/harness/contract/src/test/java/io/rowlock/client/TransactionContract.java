package io.rowlock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.Test;

/** The behaviour of the transactional producer, and of consumers of its records, on any broker. */
abstract class TransactionContract extends BrokerContract {

    private static final ConsumerConfig COMMITTED =
            ConsumerConfig.defaults().withIsolationLevel(IsolationLevel.READ_COMMITTED);

    /** Sets {@code transaction.version} to 1, and returns the server. */
    static TestServer withProtocolV1(TestServer server, FeatureUpdate.UpgradeType change) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            FeatureUpdate update = new FeatureUpdate((short) 1, change);
            admin.updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            Wait.until(
                    "the broker has the level",
                    () -> admin.describeFeatures().featureMetadata().get().finalizedFeatures().entrySet().stream()
                            .anyMatch(feature -> feature.getKey().equals("transaction.version")
                                    && feature.getValue().maxVersionLevel() == 1));
        }
        return server;
    }

    private TransactionalProducer producer() {
        return client.transactionalProducer(ProducerConfig.defaults(), TransactionConfig.of(topic));
    }

    private OutgoingRecord record(int partition, Object value) {
        return new OutgoingRecord(topic, partition, null, null, bytes(value), List.of());
    }

    private static <T> T await(Uni<T> result) {
        return result.await().atMost(PATIENCE);
    }

    private static String text(IncomingRecord record) {
        return new String(Objects.requireNonNull(record.value()), UTF_8);
    }

    /** Returns a partition's committed values, up to and without a last one that this method commits. */
    final List<String> committedValues(int partition) {
        TransactionalProducer last =
                client.transactionalProducer(ProducerConfig.defaults(), TransactionConfig.of(topic + "-end"));
        await(last.withTransaction(tx -> tx.send(record(partition, "end"))));
        Consumer consumer = client.consumer(
                COMMITTED,
                Subscription.partitions(Map.of(new TopicPartition(topic, partition), StartOffset.earliest())));
        List<String> values = await(consumer.records()
                .map(TransactionContract::text)
                .select()
                .first(value -> !value.equals("end"))
                .collect()
                .asList());
        await(consumer.close(PATIENCE));
        return values;
    }

    private Consumer member(String source) {
        return client.consumer(
                COMMITTED.withGroup(GroupConfig.of(topic)).withAutoOffsetReset(OffsetReset.EARLIEST),
                Subscription.topics(List.of(source)));
    }

    @Test
    void commitsAndAbortsSpanPartitions() {
        create(2, Map.of());
        TransactionalProducer producer = producer();
        for (int i = 0; i < 6; i++) {
            Transaction tx = await(producer.begin());
            await(tx.sendAll(Multi.createFrom().items(record(0, i), record(1, i)))
                    .collect()
                    .last());
            await(i % 3 == 1 ? tx.abort() : tx.commit());
        }
        assertThat(committedValues(0)).containsExactly("0", "2", "3", "5");
        assertThat(committedValues(1)).containsExactly("0", "2", "3", "5");
    }

    @Test
    void aReadCommittedConsumerPassesMarkersAndStopsAtAnOpenTransaction() {
        create(1, Map.of());
        TransactionalProducer producer = producer();
        await(producer.withTransaction(tx -> tx.send(record(0, "committed"))));
        Transaction aborted = await(producer.begin());
        await(aborted.send(record(0, "aborted")).call(aborted::abort));
        Transaction open = await(producer.begin());
        long first = await(open.send(record(0, "open"))).offset();
        TopicPartition partition = new TopicPartition(topic, 0);
        Consumer consumer =
                client.consumer(COMMITTED, Subscription.partitions(Map.of(partition, StartOffset.earliest())));
        Received received = new Received(consumer);
        Wait.until(
                "the abort marker is passed", () -> await(consumer.positions()).equals(Map.of(partition, first)));
        assertThat(received.all()).map(TransactionContract::text).containsExactly("committed");
        await(open.commit());
        assertThat(received.await(2)).map(TransactionContract::text).containsExactly("committed", "open");
        await(consumer.close(PATIENCE));
    }

    @Test
    void failedOrCancelledWorkIsAborted() {
        create(1, Map.of());
        TransactionalProducer producer = producer();
        RuntimeException failure = new IllegalArgumentException("work failed");
        assertThatThrownBy(() -> await(producer.withTransaction(
                        tx -> tx.send(record(0, "failed")).onItem().failWith(sent -> failure))))
                .isSameAs(failure);
        AtomicBoolean isSent = new AtomicBoolean();
        var running = producer.withTransaction(tx -> tx.send(record(0, "cancelled"))
                        .chain(() -> Uni.createFrom().nothing().onSubscription().invoke(() -> isSent.set(true))))
                .subscribe()
                .with(never -> {});
        Wait.until("the record is sent", isSent::get);
        running.cancel();
        await(producer.withTransaction(tx -> tx.send(record(0, "next"))));
        assertThat(committedValues(0)).containsExactly("next");
    }

    @Test
    void aRejectedRecordAbortsTheTransactionButNotTheProducer() {
        create(1, Map.of("max.message.bytes", "1000"));
        TransactionalProducer producer = producer();
        Transaction tx = await(producer.begin());
        await(tx.send(record(0, "small")));
        assertThatThrownBy(() -> await(tx.send(record(0, "x".repeat(2_000))))).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> await(tx.commit()))
                .isInstanceOf(TransactionAbortedException.class)
                .hasCauseInstanceOf(RefusedException.class);
        await(producer.withTransaction(next -> next.send(record(0, "next"))));
        assertThat(committedValues(0)).containsExactly("next");
    }

    @Test
    void aNewProducerFencesTheOldOne() {
        create(1, Map.of());
        TransactionalProducer old = producer();
        Transaction open = await(old.begin());
        await(open.send(record(0, "old")));
        TransactionalProducer successor = producer();
        await(successor.init());
        assertThatThrownBy(() -> await(open.commit())).isInstanceOf(ProducerFencedException.class);
        assertThatThrownBy(() -> await(old.begin())).isInstanceOf(ProducerFencedException.class);
        await(successor.withTransaction(tx -> tx.send(record(0, "new"))));
        assertThat(committedValues(0)).containsExactly("new");
    }

    @Test
    void misuseIsRejectedAndClosingAborts() {
        create(1, Map.of());
        TransactionalProducer producer = producer();
        Transaction empty = await(producer.begin());
        assertThatThrownBy(() -> await(producer.begin())).isInstanceOf(IllegalStateException.class);
        await(empty.commit());
        assertThatThrownBy(() -> await(empty.send(record(0, "late")))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> await(empty.abort())).isInstanceOf(IllegalStateException.class);
        await(producer.begin().call(tx -> tx.send(record(0, "open"))));
        await(producer.close(PATIENCE));
        assertThatThrownBy(() -> await(producer.begin())).hasMessage("the producer is closed");
        assertThat(committedValues(0)).isEmpty();
    }

    @Test
    void offsetsCommitAndAbortWithTheirTransaction() {
        create(1, Map.of());
        TransactionalProducer producer = producer();
        await(producer.withTransaction(tx -> tx.send(record(0, "a")).call(() -> tx.send(record(0, "b")))));
        Consumer consumer = member(topic);
        Received received = new Received(consumer);
        List<IncomingRecord> records = received.await(2);
        TopicPartition partition = new TopicPartition(topic, 0);
        GroupMetadata group = consumer.groupMetadata();
        await(producer.withTransaction(
                tx -> tx.sendOffsets(Map.of(partition, OffsetAndMetadata.after(records.get(0))), group)));
        Transaction aborted = await(producer.begin());
        await(aborted.sendOffsets(Map.of(partition, OffsetAndMetadata.after(records.get(1))), group)
                .call(aborted::abort));
        await(consumer.seekToCommitted());
        assertThat(received.await(3)).map(TransactionContract::text).containsExactly("a", "b", "b");

        Transaction pending = await(producer.begin());
        await(pending.sendOffsets(Map.of(partition, OffsetAndMetadata.of(2)), group));
        var stable = consumer.committed(Set.of(partition)).subscribeAsCompletionStage();
        await(pending.send(record(0, "c")).call(pending::commit));
        assertThat(await(Uni.createFrom().completionStage(stable))).containsEntry(partition, OffsetAndMetadata.of(2));

        GroupMetadata stale = new GroupMetadata(topic, group.generation() + 1, group.memberId(), null);
        assertThatThrownBy(() -> await(producer.withTransaction(
                        tx -> tx.sendOffsets(Map.of(partition, OffsetAndMetadata.of(3)), stale))))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        why -> assertThat(why.errorCode()).isEqualTo(ErrorCode.ILLEGAL_GENERATION));
        await(producer.withTransaction(tx -> tx.send(record(0, "d"))));
        await(consumer.close(PATIENCE));
    }

    @Test
    void aTransactionSurvivesARestartOfItsCoordinator() {
        create(1, Map.of());
        Transaction tx = await(producer().begin());
        await(tx.send(record(0, "before")));
        restart();
        await(tx.send(record(0, "after")).call(tx::commit));
        assertThat(committedValues(0)).containsExactly("before", "after");
    }
}
