package io.rowlock.broker.replication;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How fast replicas are copied that are not in sync yet, at one end of the copying (KIP-73): of the replicas of this node that their
 * topics name. What is in sync is never held back and not counted. Thread-safe, never blocks.
 */
public final class ReplicationThrottle {

    /** What was not used within this time is lost. */
    private static final double BURST_SECONDS = 1;
    /** Another look after so long at the latest: the rate may have changed. */
    private static final double PAUSE_SECONDS_MAX = 1;

    private static final double NANOS_PER_SECOND = 1e9;

    private static final String ALL = "*";
    private static final int LISTS_MAX = 1_000;

    private final String topicSetting;
    private final LongSupplier bytesPerSecond;
    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final Clock clock;
    /** By the text of the setting: the partitions whose replica on this node is in it. */
    private final Map<String, Set<Integer>> lists = new ConcurrentHashMap<>();

    /** Guarded by this: bytes copied beyond the rate; below 0 what may be copied at once. */
    private double debt;

    private long countedNanos;

    /**
     * @param topicSetting that names the replicas
     * @param bytesPerSecond {@link Long#MAX_VALUE} for no bound
     * @param image the newest
     * @param nodeId this node
     */
    public ReplicationThrottle(
            String topicSetting, LongSupplier bytesPerSecond, Supplier<MetadataImage> image, int nodeId, Clock clock) {
        this.topicSetting = topicSetting;
        this.bytesPerSecond = bytesPerSecond;
        this.image = image;
        this.nodeId = nodeId;
        this.clock = clock;
        this.countedNanos = clock.monotonicNanos();
    }

    /** How long to wait before {@code follower} copies more of the partition, or before asking again; zero if it may now. */
    public Duration pause(PartitionId partition, int follower) {
        long rate = bytesPerSecond.getAsLong();
        if (rate == Long.MAX_VALUE || !isThrottled(partition, follower)) {
            return Duration.ZERO;
        }
        synchronized (this) {
            updateDebt(rate);
            if (debt <= 0 && rate > 0) {
                return Duration.ZERO;
            }
            double seconds = rate == 0 ? PAUSE_SECONDS_MAX : Math.min(PAUSE_SECONDS_MAX, debt / rate);
            return Duration.ofNanos(1 + (long) (seconds * NANOS_PER_SECOND));
        }
    }

    /** {@code follower} copies so much of the partition. */
    public void record(PartitionId partition, int follower, int bytes) {
        long rate = bytesPerSecond.getAsLong();
        if (rate == Long.MAX_VALUE || bytes == 0 || !isThrottled(partition, follower)) {
            return;
        }
        synchronized (this) {
            updateDebt(rate);
            debt += bytes;
        }
    }

    private void updateDebt(long rate) {
        long now = clock.monotonicNanos();
        double paid = (now - countedNanos) / NANOS_PER_SECOND * rate;
        debt = Math.max(-rate * BURST_SECONDS, debt - paid);
        countedNanos = now;
    }

    private boolean isThrottled(PartitionId partition, int follower) {
        TopicInfo topic = image.get().topic(partition.topicId());
        String named = topic == null ? null : topic.configs().get(topicSetting);
        if (topic == null
                || named == null
                || named.isEmpty()
                || partition.index() >= topic.partitions().size()
                || topic.partitions().get(partition.index()).inSyncReplicas().contains(follower)) {
            return false;
        }
        return named.equals(ALL) || localPartitions(named).contains(partition.index());
    }

    private Set<Integer> localPartitions(String named) {
        if (lists.size() > LISTS_MAX) {
            lists.clear();
        }
        return lists.computeIfAbsent(
                named,
                text -> Stream.of(text.split(","))
                        .map(replica -> replica.split(":"))
                        .filter(replica -> Integer.parseInt(replica[1].trim()) == nodeId)
                        .map(replica -> Integer.parseInt(replica[0].trim()))
                        .collect(Collectors.toSet()));
    }
}
