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

/** A member of a group that notes what it reads and hears, and commits what it has read when it gives partitions up. */
class Member implements RebalanceListener {

    /** What a listener heard. */
    record Event(String what, Set<TopicPartition> partitions) {}

    final Consumer consumer;
    final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final Queue<IncomingRecord> records = new ConcurrentLinkedQueue<>();
    private final Map<TopicPartition, OffsetAndMetadata> done = new ConcurrentHashMap<>();
    private volatile @Nullable Throwable failure;

    Member(RowlockClient client, GroupConfig group, Subscription subscription) {
        ConsumerConfig config = ConsumerConfig.defaults()
                .withGroup(group)
                .withAutoOffsetReset(OffsetReset.EARLIEST)
                .withApiTimeout(SteadyStream.PATIENCE);
        this.consumer = client.consumer(config, subscription, this);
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

    /** The numbers of a {@link SteadyStream} that came. */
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
