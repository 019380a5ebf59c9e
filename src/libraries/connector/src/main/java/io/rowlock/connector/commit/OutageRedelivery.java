package io.rowlock.connector.commit;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.support.Timers;
import io.rowlock.positions.Positions;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps an at-least-once channel from giving up its whole backlog while its database is down. It treats the partition as if it were
 * revoked, and assigned again after a backoff. Thread-safe.
 */
public final class OutageRedelivery implements Redelivery, RebalanceListener {

    private static final System.Logger LOG = System.getLogger(OutageRedelivery.class.getName());

    private final String channel;
    private final ChannelCommitter committer;
    private final Executor loop;
    private final Map<TopicPartition, Blockage> blockages = new ConcurrentHashMap<>();

    /** @param committer must track the acks itself, so that it knows the first unacknowledged record */
    public OutageRedelivery(String channel, ChannelCommitter committer, Executor loop) {
        this.channel = channel;
        this.committer = committer;
        this.loop = loop;
    }

    @Override
    public boolean takesOver(IncomingRecord record, Throwable reason) {
        Blockage blockage = blockages.get(record.topicPartition());
        return SqlFailures.isTransient(
                reason, blockage == null || blockage.offset() != record.offset() ? 0 : blockage.ownFailures());
    }

    @Override
    public Uni<Void> retry(Consumer consumer, DeliveredRecord delivery, IncomingRecord record, Throwable reason) {
        return Uni.createFrom().voidItem().emitOn(loop).invoke(() -> {
            delivery.release();
            if (!delivery.partition().isRevoked()) {
                Blockage blockage = Blockage.after(
                        blockages.get(record.topicPartition()), record.topicPartition(), record.offset(), reason);
                blockages.put(blockage.partition(), blockage);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Channel {0} reads {1} again: {2}",
                        channel,
                        record,
                        blockage.cause());
                rewind(consumer, delivery.partition(), blockage);
            }
        });
    }

    private void rewind(Consumer consumer, PartitionAckTracker before, Blockage blockage) {
        Set<TopicPartition> one = Set.of(blockage.partition());
        consumer.pause(one);
        // The loop of a closed channel accepts no tasks.
        Runnable later = () -> whileAssigned(
                blockage, () -> loop.execute(() -> whileAssigned(blockage, () -> resume(consumer, before, blockage))));
        committer.revoked(consumer, one).subscribe().with(committed -> {
            var unused = Timers.SCHEDULER.schedule(
                    later, Positions.backoffMillis(blockage.attempts()), TimeUnit.MILLISECONDS);
        });
    }

    private void resume(Consumer consumer, PartitionAckTracker before, Blockage blockage) {
        Set<TopicPartition> one = Set.of(blockage.partition());
        committer
                .assigned(consumer, one)
                .subscribe()
                .with(loaded -> whileAssigned(blockage, () -> {
                    consumer.seek(blockage.partition(), committer.restartOffset(before, blockage.offset()));
                    consumer.resume(one);
                }));
    }

    private void whileAssigned(Blockage blockage, Runnable step) {
        if (blockage.equals(blockages.get(blockage.partition()))) {
            step.run();
        }
    }

    /** Changes the map on the loop, where it cannot remove the blockage of a rewind that has just begun. */
    @Override
    public void passed(DeliveredRecord delivery) {
        PartitionAckTracker partition = delivery.partition();
        Blockage blockage = blockages.get(partition.id());
        if (blockage != null && delivery.offset() >= blockage.offset()) {
            loop.execute(() -> {
                if (!partition.isRevoked()) {
                    blockages.remove(partition.id());
                }
            });
        }
    }

    @Override
    public List<Blockage> blockages() {
        return List.copyOf(blockages.values());
    }

    @Override
    public Uni<Void> revoked(Consumer consumer, Set<TopicPartition> removed) {
        return lost(consumer, removed);
    }

    @Override
    public Uni<Void> lost(Consumer consumer, Set<TopicPartition> removed) {
        blockages.keySet().removeAll(removed);
        return Uni.createFrom().voidItem();
    }
}
