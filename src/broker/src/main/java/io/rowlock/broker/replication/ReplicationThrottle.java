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
 * Limits the replication rate of throttled replicas on this node, on either the leader or the follower side (KIP-73).
 * Replicas in the ISR are neither throttled nor counted. Thread-safe, never blocks.
 */
public final class ReplicationThrottle {

    /** Unused quota expires after this time. */
    private static final double BURST_SECONDS = 1;
    /** The longest pause, after which the caller checks again, because the rate may have changed. */
    private static final double PAUSE_SECONDS_MAX = 1;

    private static final double NANOS_PER_SECOND = 1e9;

    private static final String ALL = "*";
    private static final int LISTS_MAX = 1_000;

    private final String topicSetting;
    private final LongSupplier bytesPerSecond;
    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final Clock clock;
    /** The throttled partitions on this node, cached by the text of the topic setting. */
    private final Map<String, Set<Integer>> lists = new ConcurrentHashMap<>();

    /** The bytes copied beyond the rate, or the allowed burst if negative. Guarded by this. */
    private double debt;

    private long countedNanos;

    /**
     * @param topicSetting the name of the topic setting that lists the throttled replicas
     * @param bytesPerSecond supplies the rate, or {@link Long#MAX_VALUE} for no limit
     * @param image supplies the latest metadata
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

    /** Zero if {@code follower} may fetch the partition now, otherwise the delay before the caller checks again. */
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

    /** Counts the bytes of the partition that {@code follower} fetched. */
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
        String replicaList = topic == null ? null : topic.configs().get(topicSetting);
        if (topic == null
                || replicaList == null
                || replicaList.isEmpty()
                || partition.index() >= topic.partitions().size()
                || topic.partitions().get(partition.index()).inSyncReplicas().contains(follower)) {
            return false;
        }
        return replicaList.equals(ALL) || localPartitions(replicaList).contains(partition.index());
    }

    private Set<Integer> localPartitions(String replicaList) {
        if (lists.size() > LISTS_MAX) {
            lists.clear();
        }
        return lists.computeIfAbsent(
                replicaList,
                text -> Stream.of(text.split(","))
                        .map(replica -> replica.split(":"))
                        .filter(replica -> Integer.parseInt(replica[1].trim()) == nodeId)
                        .map(replica -> Integer.parseInt(replica[0].trim()))
                        .collect(Collectors.toSet()));
    }
}
