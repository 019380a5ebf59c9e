package io.rowlock.broker.replication;

import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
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
 * {@link ReassignmentConfigs#THROTTLED_RATE} is a second limit, for the replicas that reassignments add. While it is not set, the
 * balancer's rate limits the balancer's moves, and those that raise a replication factor without any throttle.
 * Replicas in the ISR are neither throttled nor counted. Thread-safe, never blocks.
 */
public final class ReplicationThrottle {

    private static final String ALL = "*";
    private static final int LISTS_MAX = 1_000;

    private final String topicSetting;
    private final LongSupplier bytesPerSecond;
    private final LongSupplier balancerRate;
    private final Supplier<MetadataImage> image;
    private final int nodeId;
    private final ByteRate listedReplicas;
    private final ByteRate addedReplicas;
    /** The throttled partitions on this node, cached by the text of the topic setting. */
    private final Map<String, Set<Integer>> lists = new ConcurrentHashMap<>();

    /**
     * @param topicSetting the name of the topic setting that lists the throttled replicas
     * @param bytesPerSecond supplies the rate, or {@link Long#MAX_VALUE} for no limit
     * @param image supplies the latest metadata
     * @param nodeId this node
     */
    public ReplicationThrottle(
            String topicSetting,
            LongSupplier bytesPerSecond,
            LongSupplier balancerRate,
            Supplier<MetadataImage> image,
            int nodeId,
            Clock clock) {
        this.topicSetting = topicSetting;
        this.bytesPerSecond = bytesPerSecond;
        this.balancerRate = balancerRate;
        this.image = image;
        this.nodeId = nodeId;
        this.listedReplicas = new ByteRate(clock);
        this.addedReplicas = new ByteRate(clock);
    }

    /** Zero if {@code follower} may fetch the partition now, otherwise the delay before the caller checks again. */
    public Duration pause(PartitionId partition, int follower) {
        long rate = bytesPerSecond.getAsLong();
        Duration listed =
                rate != Long.MAX_VALUE && isThrottled(partition, follower) ? listedReplicas.pause(rate) : Duration.ZERO;
        long addedRate = rateIfAdded(partition, follower);
        Duration added = addedRate == Long.MAX_VALUE ? Duration.ZERO : addedReplicas.pause(addedRate);
        return listed.compareTo(added) > 0 ? listed : added;
    }

    /** Counts the bytes of the partition that {@code follower} fetched. */
    public void record(PartitionId partition, int follower, int bytes) {
        if (bytes == 0) {
            return;
        }
        long rate = bytesPerSecond.getAsLong();
        if (rate != Long.MAX_VALUE && isThrottled(partition, follower)) {
            listedReplicas.record(rate, bytes);
        }
        long addedRate = rateIfAdded(partition, follower);
        if (addedRate != Long.MAX_VALUE) {
            addedReplicas.record(addedRate, bytes);
        }
    }

    /** Returns the rate of reassignments if one is adding this replica, otherwise {@link Long#MAX_VALUE}. */
    private long rateIfAdded(PartitionId partition, int follower) {
        MetadataImage now = image.get();
        PartitionInfo info = now.partition(partition);
        if (info == null
                || !info.addingReplicas().contains(follower)
                || info.inSyncReplicas().contains(follower)) {
            return Long.MAX_VALUE;
        }
        long rate = ReassignmentConfigs.throttledRate(now.brokerOverrides().allNodes());
        if (rate != Long.MAX_VALUE) {
            return rate;
        }
        boolean raisesFactor =
                info.targetReplicas().size() > info.originalReplicas().size();
        return BalancerState.in(now).owns(partition, info)
                        || (raisesFactor && bytesPerSecond.getAsLong() == Long.MAX_VALUE)
                ? balancerRate.getAsLong()
                : Long.MAX_VALUE;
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
