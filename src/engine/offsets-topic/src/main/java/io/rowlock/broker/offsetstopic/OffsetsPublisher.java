package io.rowlock.broker.offsetstopic;

import static io.rowlock.broker.cluster.image.TopicNames.CONSUMER_OFFSETS;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.offsetstopic.PublishedOffsets.Change;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.topic.AutoTopicCreation;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code __consumer_offsets} equal to the committed offsets, while this node leads its first partition. Each update reads the log's
 * new records, scans the store, and appends the differences. Commits take no part in it. Thread-safe.
 *
 * <p>The topic is compacted, and has one partition. It gets three replicas if three nodes are up, and never fewer than
 * {@code default.replication.factor}. It includes the offsets of committed transactions, those that
 * {@code rowlock.consume} stores in the cluster's database, and those that a link has mirrored. It does not change
 * while PostgreSQL is down, and after a restore of PostgreSQL its offsets go back too.
 */
public final class OffsetsPublisher {

    /** Limits the leader's memory, which is 100 to 400 bytes for each offset. */
    private static final int OFFSETS_MAX = 250_000;

    private static final System.Logger LOG = System.getLogger(OffsetsPublisher.class.getName());

    /** Commits share the scan's connection, and wait for at most one page. */
    private static final int PAGE_OFFSETS = 500;

    /** After a scan, the connection is left to commits for this many times its duration. */
    private static final int PAUSE_FACTOR = 9;

    /** A page that takes longer has waited for the store, which must not delay the next update by minutes. */
    private static final Duration PAGE_TIME_MAX = Duration.ofMillis(100);

    /** Compaction skips the active segment, which each new leader and each monitor reads in full. */
    private static final Map<String, String> TOPIC_CONFIGS =
            Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(32 * 1024 * 1024));

    /** @param workers threads that may block on the disk */
    public record Environment(
            int nodeId,
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            GroupStore store,
            ReplicaManager partitions,
            AutoTopicCreation topics,
            Clock clock,
            Scheduler scheduler,
            Executor workers) {}

    private final Environment node;
    private final OutageLogger outage;
    private final PeriodicTask updates;

    // Used by one stage at a time.
    private @Nullable OffsetsLog log;
    private Duration scanTime = Duration.ZERO;

    public OffsetsPublisher(Environment node) {
        this.node = node;
        this.outage = new OutageLogger(node.clock(), LOG, "Publishing offsets in " + CONSUMER_OFFSETS);
        this.updates =
                new PeriodicTask(node.scheduler(), this::pause, () -> update().thenRun(outage::succeeded), failure -> {
                    if (log == null || log.isLeader()) {
                        outage.failed(failure);
                    }
                });
    }

    /** Starts the updates if they are enabled. Call it at the start, and after each change of the settings. */
    public void startIfEnabled() {
        updates.start();
    }

    public void stop() {
        updates.stop();
    }

    private boolean isEnabled() {
        return node.settings().get().offsetsTopicEnabled();
    }

    private @Nullable Duration pause() {
        if (!isEnabled()) {
            log = null;
            return null;
        }
        Duration interval = node.settings().get().offsetsTopicInterval();
        Duration pause = scanTime.multipliedBy(PAUSE_FACTOR);
        scanTime = Duration.ZERO;
        return pause.compareTo(interval) > 0 ? pause : interval;
    }

    private CompletionStage<Void> update() {
        if (!isEnabled()) {
            return CompletableFuture.completedFuture(null);
        }
        OffsetsLog led = ledLog();
        log = led;
        if (led == null) {
            return createTopicIfMissing();
        }
        return readToEnd(led)
                .thenCompose(read -> {
                    led.published().startScan();
                    return scan(led, null);
                })
                .thenComposeAsync(scanned -> led.append(led.published().removals()), node.workers())
                .thenRun(() -> requireNoneOmitted(led.published().omitted()));
    }

    private @Nullable OffsetsLog ledLog() {
        Partition partition = node.partitions().find(CONSUMER_OFFSETS, 0).partition();
        if (partition == null) {
            return null;
        }
        PartitionView view = partition.view();
        if (view.checkLeader(-1) != ErrorCode.NONE) {
            return null;
        }
        return log != null && log.describes(partition, view)
                ? log
                : new OffsetsLog(partition, view, node.clock(), OFFSETS_MAX);
    }

    private CompletionStage<Void> createTopicIfMissing() {
        MetadataImage image = node.image().get();
        int creator = image.firstActiveNode();
        if (image.topic(CONSUMER_OFFSETS) != null || creator != node.nodeId()) {
            return CompletableFuture.completedFuture(null);
        }
        return node.topics()
                .createInternal(CONSUMER_OFFSETS, TOPIC_CONFIGS, image)
                .thenAccept(rejected -> {
                    if (!rejected.isEmpty()) {
                        throw new IllegalStateException(
                                "the topic cannot be created: " + rejected.get(CONSUMER_OFFSETS));
                    }
                });
    }

    private CompletionStage<Void> readToEnd(OffsetsLog led) {
        return CompletableFuture.supplyAsync(led::readMore, node.workers())
                .thenCompose(more -> more ? readToEnd(led) : CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Void> scan(OffsetsLog led, @Nullable OffsetKey after) {
        long began = node.clock().monotonicNanos();
        return node.store()
                .scanOffsets(after, PAGE_OFFSETS)
                .thenComposeAsync(
                        page -> {
                            long nanos = node.clock().monotonicNanos() - began;
                            scanTime = scanTime.plusNanos(Math.min(nanos, PAGE_TIME_MAX.toNanos()));
                            CompletionStage<Void> appended = led.append(changes(led.published(), page));
                            return page.next() == null
                                    ? appended
                                    : appended.thenCompose(done -> scan(led, page.next()));
                        },
                        node.workers());
    }

    /** An offset whose topic this node does not know yet waits for the next update. */
    private List<Change> changes(PublishedOffsets published, OffsetPage page) {
        MetadataImage image = node.image().get();
        List<Change> changes = new ArrayList<>();
        for (OffsetPage.Entry entry : page.entries()) {
            TopicInfo topic = image.topic(entry.offset().topicId());
            Change change = topic == null ? null : published.compare(topic.name(), entry);
            if (change != null) {
                changes.add(change);
            }
        }
        return changes;
    }

    private static void requireNoneOmitted(int omitted) {
        if (omitted > 0) {
            throw new IllegalStateException("the topic has its limit of " + OFFSETS_MAX + " offsets, so it lacks "
                    + omitted + " others. Delete unused groups, or read the offsets with the admin API.");
        }
    }
}
