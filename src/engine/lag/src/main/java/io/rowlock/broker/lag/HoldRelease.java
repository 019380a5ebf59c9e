package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeDiskRequest;
import io.rowlock.protocol.message.DescribeDiskResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends the wait for consumers that no setting names, in the partitions that this node leads, when the disk of one of their replicas runs
 * short. It begins with the largest partitions. {@link ConsumerMonitor} then lists the losses. Thread-safe.
 */
public final class HoldRelease {

    private static final System.Logger LOG = System.getLogger(HoldRelease.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int REPLICAS_MAX = 1_000;

    /** Deleted segments keep their space for a minute by default, so a release shows its effect only afterwards. */
    private static final Duration STEP = Duration.ofSeconds(75);

    private enum Space {
        ENOUGH,
        SHORT,
        NONE
    }

    private final int nodeId;
    private final ReplicaManager partitions;
    private final DiskReserve reserve;
    private final ConsumerSurvey survey;
    private final Runnable retentionRound;
    private final PeriodicTask checks;

    /** The partitions in which the wait may keep expired records. Guarded by itself. */
    private final Set<Partition> delayed = new LinkedHashSet<>();

    /** Used by one check at a time. */
    private long nextStepNanos;

    public HoldRelease(
            int nodeId,
            ReplicaManager partitions,
            DiskReserve reserve,
            ConsumerSurvey survey,
            Runnable retentionRound,
            Scheduler scheduler) {
        this.nodeId = nodeId;
        this.partitions = partitions;
        this.reserve = reserve;
        this.survey = survey;
        this.retentionRound = retentionRound;
        this.nextStepNanos = survey.clock().monotonicNanos();
        OutageLogger outage = new OutageLogger(
                        survey.clock(), LOG, "Checking the space for records that wait for consumers")
                .periodic();
        this.checks = new PeriodicTask(
                scheduler, () -> isIdle() ? null : INTERVAL, () -> check().thenRun(outage::succeeded), outage::failed);
    }

    public void stop() {
        checks.stop();
    }

    void setDelayed(Partition partition, boolean isDelayed) {
        boolean counts = isDelayed && needsLocalSpace(partition);
        synchronized (delayed) {
            if (counts) {
                delayed.add(partition);
            } else {
                delayed.remove(partition);
            }
        }
        if (counts) {
            checks.start();
        }
    }

    /** The records of a tiered topic wait in the bucket. */
    private static boolean needsLocalSpace(Partition partition) {
        PartitionSettings settings = partition.settings();
        return settings.consumers().allDelayRecords()
                && partition.view().status() == PartitionView.Status.LEADING
                && (!settings.remote().tiered() || settings.remote().copyDisabled());
    }

    private boolean isIdle() {
        synchronized (delayed) {
            return delayed.isEmpty();
        }
    }

    private CompletionStage<Void> check() {
        List<Partition> candidates;
        synchronized (delayed) {
            delayed.removeIf(each -> !needsLocalSpace(each));
            candidates = List.copyOf(delayed);
        }
        Map<Integer, Space> disks = new ConcurrentHashMap<>();
        Set<Integer> nodes = candidates.stream().flatMap(this::nodesOf).collect(Collectors.toCollection(TreeSet::new));
        return Stages.forEach(nodes, node -> spaceOf(node).thenAccept(space -> disks.put(node, space)))
                .thenRunAsync(() -> release(candidates, disks), survey.thread());
    }

    private Stream<Integer> nodesOf(Partition partition) {
        TopicInfo topic = survey.image().get().topic(partition.key().id().topicId());
        PartitionInfo info =
                topic == null ? null : topic.partition(partition.key().index());
        return info == null ? Stream.empty() : info.replicas().stream();
    }

    private CompletionStage<Space> spaceOf(int node) {
        if (node == nodeId) {
            boolean isShort = reserve.isShort(
                    partitions.all().mapToLong(HoldRelease::bytesOf).sum());
            return CompletableFuture.completedFuture(
                    reserve.lacksSpace() ? Space.NONE : isShort ? Space.SHORT : Space.ENOUGH);
        }
        MetadataImage image = survey.image().get();
        if (Demotion.causeOf(image, node) == Demotion.Cause.FULL_DISK) {
            return CompletableFuture.completedFuture(Space.NONE);
        }
        DescribeDiskRequest request = new DescribeDiskRequest().setReplicasMax(REPLICAS_MAX);
        return survey.peers()
                .send(node, ApiKey.DESCRIBE_DISK, request, DescribeDiskResponse.class, TIMEOUT)
                .thenApply(disk -> disk.errorCode() == ErrorCode.NONE.code()
                                && reserve.isShort(
                                        disk.usableBytes(),
                                        disk.replicas().stream()
                                                .mapToLong(DescribeDiskResponse.ReplicaSize::bytes)
                                                .sum())
                        ? Space.SHORT
                        : Space.ENOUGH)
                .exceptionally(failure -> {
                    LOG.log(System.Logger.Level.DEBUG, "Node " + node + " does not describe its disk", failure);
                    return Space.ENOUGH;
                });
    }

    private static long bytesOf(Partition partition) {
        LogSnapshot log = partition.view().snapshot();
        return log == null ? 0 : log.sizeInBytes();
    }

    private void release(List<Partition> candidates, Map<Integer, Space> disks) {
        List<Partition> released = new ArrayList<>();
        Map<Partition, Long> onShortDisks = new LinkedHashMap<>();
        for (Partition each : candidates) {
            Space space = nodesOf(each)
                    .map(node -> disks.getOrDefault(node, Space.ENOUGH))
                    .max(Comparator.naturalOrder())
                    .orElse(Space.ENOUGH);
            if (space == Space.NONE) {
                released.add(each);
            } else if (space == Space.SHORT) {
                onShortDisks.put(each, bytesOf(each));
            }
        }
        long now = survey.clock().monotonicNanos();
        if (!onShortDisks.isEmpty() && now - nextStepNanos >= 0) {
            nextStepNanos = now + STEP.toNanos();
            released.addAll(largerHalf(onShortDisks));
        }
        if (!released.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A disk is short of space, so retention no longer waits for the consumers of {0} partitions, such as {1}. "
                            + "Add space. rowlock doctor lists the records that consumers lose.",
                    released.size(),
                    released.get(0).key());
            released.forEach(each -> {
                each.consumed().release();
                setDelayed(each, false);
            });
            retentionRound.run();
        }
    }

    /** The largest partitions, which together have at least half of the bytes. */
    private static List<Partition> largerHalf(Map<Partition, Long> bytes) {
        long missing = bytes.values().stream().mapToLong(Long::longValue).sum() / 2;
        List<Partition> largest = new ArrayList<>();
        for (Map.Entry<Partition, Long> each : bytes.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList()) {
            largest.add(each.getKey());
            missing -= each.getValue();
            if (missing <= 0) {
                break;
            }
        }
        return largest;
    }
}
