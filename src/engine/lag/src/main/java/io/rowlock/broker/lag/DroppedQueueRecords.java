package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.share.records.InFlightRecords;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Collects the records that this node's share-partitions drop, and lists them as losses every few seconds. Thread-safe. */
public final class DroppedQueueRecords {

    private static final System.Logger LOG = System.getLogger(DroppedQueueRecords.class.getName());
    private static final Duration DELAY = Duration.ofSeconds(2);

    /** A loss names fewer. */
    private static final int RANGES_MAX = 100;

    private record Key(String group, UUID topicId, boolean deleted) {}

    private record Batch(long records, List<Assessment.Skipped> ranges) {
        Batch plus(Batch later) {
            return new Batch(
                    records + later.records,
                    ranges.size() >= RANGES_MAX
                            ? ranges
                            : Stream.concat(ranges.stream(), later.ranges.stream())
                                    .toList());
        }
    }

    private final MetadataAccess metadata;
    private final PeriodicTask reports;

    /** Guarded by itself. */
    private final Map<Key, Batch> pending = new LinkedHashMap<>();

    public DroppedQueueRecords(MetadataAccess metadata, Clock clock, Scheduler scheduler) {
        this.metadata = metadata;
        OutageLogger outage = new OutageLogger(clock, LOG, "Listing the records that queues have dropped");
        this.reports = new PeriodicTask(
                scheduler, () -> isEmpty() ? null : DELAY, () -> report().thenRun(outage::succeeded), outage::failed);
    }

    public void add(SharePartitionKey key, InFlightRecords.Dropped range) {
        Assessment.Skipped offsets =
                new Assessment.Skipped(key.partition(), range.firstOffset(), range.lastOffset() + 1);
        add(
                new Key(key.groupId(), key.topicId(), range.deleted()),
                new Batch(offsets.end() - offsets.first(), List.of(offsets)));
        reports.start();
    }

    private void add(Key key, Batch batch) {
        synchronized (pending) {
            pending.merge(key, batch, Batch::plus);
        }
    }

    private boolean isEmpty() {
        synchronized (pending) {
            return pending.isEmpty();
        }
    }

    private CompletionStage<Void> report() {
        Map<Key, Batch> taken;
        synchronized (pending) {
            taken = new LinkedHashMap<>(pending);
            pending.clear();
        }
        List<Loss> losses = new ArrayList<>();
        taken.forEach((key, batch) -> {
            TopicInfo topic = metadata.cache().image().topic(key.topicId());
            if (topic != null) {
                losses.add(ConsumerLosses.of(key.group(), topic.name(), event(key, topic, batch), batch.ranges()));
            }
        });
        return ConsumerLosses.report(metadata, losses).whenComplete((stored, failure) -> {
            if (failure != null) {
                taken.forEach(this::add);
            }
        });
    }

    private static String event(Key key, TopicInfo topic, Batch batch) {
        String records = ConsumerLosses.count(batch.records()) + " of topic " + topic.name();
        return key.deleted()
                ? "A queue has lost up to " + records + ", which were deleted before it finished them"
                : "A queue without a dead-letter topic has given up " + records
                        + ", after a rejection or the last delivery";
    }

    /** Tries once more to list what is left. */
    public void stop() {
        reports.stop();
        report().whenComplete((stored, failure) -> {
            if (failure != null) {
                LOG.log(System.Logger.Level.WARNING, "Cannot list the records that queues have dropped", failure);
            }
        });
    }
}
