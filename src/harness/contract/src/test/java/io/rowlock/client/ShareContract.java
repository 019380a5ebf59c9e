package io.rowlock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.client.share.ShareOffset;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The contract of share consumers, among themselves and together with Kafka's. */
abstract class ShareContract extends BrokerContract {

    private final List<ShareConsumer> consumers = new ArrayList<>();

    private ShareConsumerConfig config() {
        return ShareConsumerConfig.inGroup("queue-of-" + topic)
                .withAutoOffsetReset(OffsetReset.EARLIEST)
                .withFetch(FetchConfig.defaults().withMaxWait(Duration.ofMillis(50)));
    }

    private ShareConsumer consumer(ShareConsumerConfig config) {
        ShareConsumer consumer = client.shareConsumer(config, List.of(topic));
        consumers.add(consumer);
        return consumer;
    }

    private static AssertSubscriber<AcquiredRecord> read(ShareConsumer consumer, long demand) {
        return consumer.records().subscribe().withSubscriber(AssertSubscriber.create(demand));
    }

    @AfterEach
    final void closeConsumers() {
        consumers.forEach(consumer -> await(consumer.close(Duration.ZERO)));
        consumers.clear();
    }

    private static <T> T await(Uni<T> result) {
        return result.await().atMost(PATIENCE);
    }

    private void write(int count, CompressionType compression) {
        Producer producer = client.producer(ProducerConfig.defaults().withCompression(compression));
        await(producer.sendAll(
                        Multi.createFrom().range(0, count).map(number -> OutgoingRecord.of(topic, null, bytes(number))))
                .collect()
                .last());
        await(producer.close(PATIENCE));
    }

    private static List<AcquiredRecord> awaitRecords(AssertSubscriber<AcquiredRecord> subscriber, int count) {
        Wait.until(count + " records arrive", () -> {
            assertThat(subscriber.getFailure()).isNull();
            return subscriber.getItems().size() >= count;
        });
        return List.copyOf(subscriber.getItems());
    }

    private static String value(AcquiredRecord acquired) {
        return new String(Objects.requireNonNull(acquired.record().value()), UTF_8);
    }

    private static String valueAndCount(AcquiredRecord acquired) {
        return value(acquired) + "#" + acquired.deliveryCount();
    }

    private void awaitNoLag(ShareConsumer consumer) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Wait.await("the queue is empty")
                .until(
                        () -> await(consumer.offsets(Set.of(partition))).values().stream()
                                .map(ShareOffset::lag)
                                .toList(),
                        List.of(0L)::equals);
    }

    @Test
    final void onlyAReleasedRecordIsDeliveredAgain() {
        create(1, Map.of());
        write(3, CompressionType.ZSTD);
        ShareConsumer consumer = consumer(config());
        AssertSubscriber<AcquiredRecord> subscriber = read(consumer, Long.MAX_VALUE);
        List<AcquiredRecord> first = awaitRecords(subscriber, 3);
        await(first.get(0).renew());
        await(first.get(0).accept());
        await(first.get(1).reject());
        await(first.get(2).release());
        await(awaitRecords(subscriber, 4).get(3).accept());
        awaitNoLag(consumer);
        assertThat(subscriber.getItems())
                .extracting(ShareContract::valueAndCount)
                .containsExactly("0#1", "1#1", "2#1", "2#2");
        assertThatThrownBy(() -> await(first.get(0).renew())).hasMessageContaining("acknowledged");
    }

    @Test
    final void demandAndTheLimitBoundTheAcquiredRecordsAndClosingReleasesThem() {
        create(1, Map.of());
        write(10, CompressionType.NONE);
        ShareConsumer slow = consumer(config());
        AssertSubscriber<AcquiredRecord> two = read(slow, 2);
        List<AcquiredRecord> held = awaitRecords(two, 2);
        awaitRecords(read(consumer(config().withAcquiredMax(3)), Long.MAX_VALUE), 3);
        AssertSubscriber<AcquiredRecord> rest = read(consumer(config()), Long.MAX_VALUE);
        assertThat(awaitRecords(rest, 5))
                .extracting(ShareContract::valueAndCount)
                .containsExactly("5#1", "6#1", "7#1", "8#1", "9#1");

        await(slow.close(Duration.ZERO));

        two.assertCompleted();
        assertThat(awaitRecords(rest, 7).subList(5, 7))
                .extracting(ShareContract::valueAndCount)
                .containsExactly("0#2", "1#2");
        assertThatThrownBy(() -> await(held.get(0).accept())).hasMessageContaining("no longer locked");
    }

    @Test
    final void skipsAbortedRecordsAndTransactionMarkers() {
        create(1, Map.of());
        TransactionalProducer producer =
                client.transactionalProducer(ProducerConfig.defaults(), TransactionConfig.of(topic));
        Transaction aborted = await(producer.begin());
        await(aborted.send(OutgoingRecord.of(topic, null, bytes("aborted"))));
        await(aborted.abort());
        await(producer.withTransaction(tx -> tx.send(OutgoingRecord.of(topic, null, bytes("committed")))));
        await(producer.close(PATIENCE));
        ShareConsumer consumer = consumer(config().withIsolationLevel(IsolationLevel.READ_COMMITTED));
        AssertSubscriber<AcquiredRecord> subscriber = read(consumer, Long.MAX_VALUE);
        await(awaitRecords(subscriber, 1).get(0).accept());
        awaitNoLag(consumer);
        assertThat(subscriber.getItems()).extracting(ShareContract::value).containsExactly("committed");
    }

    @Test
    @LongTier
    final void sharesAPartitionWithAStockConsumer() {
        create(1, Map.of());
        write(100, CompressionType.NONE);
        ShareConsumer ours = consumer(config());
        List<AcquiredRecord> held = awaitRecords(read(ours, 10), 10);
        List<String> values =
                new ArrayList<>(held.stream().map(ShareContract::value).toList());
        try (KafkaShareConsumer<String, String> stock = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap(), "group.id", config().groupId()),
                new StringDeserializer(),
                new StringDeserializer())) {
            stock.subscribe(List.of(topic));
            Wait.until("the stock consumer has the other records", () -> {
                stock.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= 100;
            });
            stock.commitSync();
        }
        await(Uni.join().all(held.stream().map(AcquiredRecord::accept).toList()).andFailFast());
        awaitNoLag(ours);
        assertThat(values)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 100).mapToObj(Integer::toString).toList());
    }

    @Test
    @LongTier
    final void aRecordIsDeliveredAgainAfterItsLeaderRestarts() {
        create(1, Map.of());
        write(1, CompressionType.NONE);
        AssertSubscriber<AcquiredRecord> subscriber = read(consumer(config()), Long.MAX_VALUE);
        AcquiredRecord before = awaitRecords(subscriber, 1).get(0);
        restart();
        AcquiredRecord after = awaitRecords(subscriber, 2).get(1);
        assertThat(value(after)).isEqualTo("0");
        assertThatThrownBy(() -> await(before.accept())).hasMessageContaining("may be delivered again");
        await(after.accept());
    }
}
