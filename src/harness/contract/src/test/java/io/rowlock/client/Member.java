package io.rowlock.client;

import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** A group member that records what it reads and its rebalance events, and commits when partitions are revoked. */
class Member implements RebalanceListener {

    /** A rebalance callback. */
    record Event(String what, Set<TopicPartition> partitions) {}

    final Consumer consumer;
    final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final Queue<IncomingRecord> records = new ConcurrentLinkedQueue<>();
    private final Map<TopicPartition, OffsetAndMetadata> done = new ConcurrentHashMap<>();
    private volatile @Nullable Throwable failure;

    Member(RowlockClient client, GroupConfig group, Subscription subscription) {
        this(client, group, subscription, GroupProtocol.classic());
    }

    Member(RowlockClient client, GroupConfig group, Subscription subscription, GroupProtocol protocol) {
        ConsumerConfig config = ConsumerConfig.defaults()
                .withGroup(group)
                .withAutoOffsetReset(OffsetReset.EARLIEST)
                // The tests check the offsets that they commit themselves.
                .withCommitsResets(false)
                .withApiTimeout(SteadyStream.PATIENCE);
        this.consumer = client.consumer(config, subscription, this, protocol);
    }

    Member begin() {
        consumer.records().subscribe().with(this::read, why -> failure = why);
        return this;
    }

    private void read(IncomingRecord record) {
        records.add(record);
        done.put(record.topicPartition(), OffsetAndMetadata.after(record));
    }

    @Override
    public Uni<Void> assigned(Consumer self, Set<TopicPartition> partitions) {
        events.add(new Event("assigned", partitions));
        return Uni.createFrom().voidItem();
    }

    @Override
    public Uni<Void> revoked(Consumer self, Set<TopicPartition> partitions) {
        events.add(new Event("revoked", partitions));
        Map<TopicPartition, OffsetAndMetadata> last = new HashMap<>(done);
        last.keySet().retainAll(partitions);
        done.keySet().removeAll(partitions);
        return self.commit(last);
    }

    @Override
    public Uni<Void> lost(Consumer self, Set<TopicPartition> partitions) {
        events.add(new Event("lost", partitions));
        done.keySet().removeAll(partitions);
        return Uni.createFrom().voidItem();
    }

    private void requireNoFailure() {
        Throwable why = failure;
        if (why != null) {
            throw new AssertionError(why);
        }
    }

    List<IncomingRecord> records() {
        requireNoFailure();
        return List.copyOf(records);
    }

    /** Returns the received numbers of a {@link SteadyStream}. */
    List<Integer> numbers() {
        return records().stream()
                .map(record ->
                        ByteBuffer.wrap(Objects.requireNonNull(record.value())).getInt())
                .toList();
    }

    void awaitPartitions(int count) {
        Wait.until("a member has " + count + " partitions", () -> {
            requireNoFailure();
            return consumer.assignment().size() == count;
        });
    }

    void close() {
        consumer.close(BrokerContract.PATIENCE).await().atMost(BrokerContract.PATIENCE);
    }
}
