package io.rowlock.broker.share;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.share.deadletter.DeadLetterWriter;
import io.rowlock.broker.share.records.AcknowledgeResult;
import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.broker.share.records.DeliveryRules;
import io.rowlock.broker.share.records.InFlightRecords;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The share-partitions that this node leads. Each is loaded by its first fetch, and dropped when it is idle. Thread-safe. */
public final class SharePartitions {
    /** Bounds the memory that fetches for unknown groups can take while the store is down. */
    private static final int LOADING_MAX = 10_000;

    /**
     * The broker's services. All are thread-safe.
     *
     * @param settings supplies the latest broker settings
     * @param owner starts the store calls
     * @param readers runs blocking disk reads
     */
    public record Environment(
            ReplicaManager partitions,
            ShareStateStore store,
            DeadLetterWriter deadLetters,
            BiConsumer<SharePartitionKey, InFlightRecords.Dropped> dropped,
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            Executor owner,
            Executor readers,
            Clock clock,
            Scheduler scheduler) {}

    /** @param partition null unless {@code error} is NONE */
    public record Lookup(@Nullable SharePartition partition, ErrorCode error) {}

    private final Environment environment;
    private final ShareStoreClient store;
    private final ShareMetrics metrics = new ShareMetrics();
    private final Map<SharePartitionKey, SharePartition> cached = new ConcurrentHashMap<>();
    private final AtomicInteger loading = new AtomicInteger();
    private volatile boolean shuttingDown;

    public SharePartitions(Environment environment) {
        this.environment = environment;
        this.store = new ShareStoreClient(
                environment.store(), environment.owner(), environment.clock(), environment.scheduler());
    }

    /** Returns the share-partition, and creates it if this node leads the partition. It loads when a fetch joins it. */
    public Lookup forFetch(SharePartitionKey key) {
        PartitionLookup located = environment.partitions().find(key.topicId(), "", key.partition());
        Partition log = located.partition();
        if (log == null) {
            return new Lookup(null, located.error());
        }
        PartitionView view = log.view();
        if (view.checkLeader(-1) != ErrorCode.NONE) {
            return new Lookup(null, view.checkLeader(-1));
        }
        SharePartition found = cached.get(key);
        if (found == null && loading.get() >= LOADING_MAX) {
            return new Lookup(null, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        return new Lookup(
                found != null
                        ? found
                        : cached.computeIfAbsent(key, absent -> {
                            loading.incrementAndGet();
                            return new SharePartition(key, log, view.leaderEpoch(), this);
                        }),
                ErrorCode.NONE);
    }

    /** See {@link SharePartition#acknowledge}. */
    public CompletionStage<AcknowledgeResult> acknowledge(
            SharePartitionKey key, String memberId, List<Acknowledgement> acknowledgements) {
        SharePartition partition = cached.get(key);
        if (partition != null) {
            return partition.acknowledge(memberId, acknowledgements);
        }
        ErrorCode error = environment
                .partitions()
                .find(key.topicId(), "", key.partition())
                .checkLeader(-1);
        return CompletableFuture.completedFuture(
                AcknowledgeResult.of(error == ErrorCode.NONE ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error));
    }

    /**
     * Releases the records that a member has acquired.
     *
     * @param stopped whether the member has closed its session itself, so that their deliveries are no attempts
     */
    public void release(SharePartitionKey key, String memberId, boolean stopped) {
        SharePartition partition = cached.get(key);
        if (partition != null && (stopped || shuttingDown)) {
            partition.returnRecords(memberId);
        } else if (partition != null) {
            partition.release(memberId);
        }
    }

    /** From now on, a lost connection is this node's doing, and uses up no attempt. */
    public void beginShutdown() {
        shuttingDown = true;
    }

    public GroupSettings.Share settings(String groupId) {
        return GroupOverrides.settingsOf(
                        groupId,
                        environment.image().get(),
                        environment.settings().get())
                .share();
    }

    DeliveryRules rules(SharePartitionKey key) {
        GroupSettings.Share settings = settings(key.groupId());
        return new DeliveryRules(
                TimeUnit.MILLISECONDS.toNanos(settings.recordLockDurationMs()),
                settings.deliveryCountLimit(),
                settings.maxRecordLocks(),
                settings.renewEnabled(),
                settings.deadLetters().hasTopic(),
                settings.retryBackoff());
    }

    /** Called once for each share-partition, when it has loaded or has closed before that. */
    void onDropped(SharePartitionKey key, InFlightRecords.Dropped range) {
        environment.dropped().accept(key, range);
    }

    void onLoadEnded() {
        loading.decrementAndGet();
    }

    void onClosed(SharePartition partition) {
        cached.remove(partition.key(), partition);
    }

    ShareStoreClient store() {
        return store;
    }

    ShareMetrics metrics() {
        return metrics;
    }

    DeadLetterWriter deadLetters() {
        return environment.deadLetters();
    }

    public Executor readers() {
        return environment.readers();
    }

    public Clock clock() {
        return environment.clock();
    }

    Scheduler scheduler() {
        return environment.scheduler();
    }

    public void read(MetricSink sink) {
        metrics.read(sink);
        environment.deadLetters().read(sink);
        sink.value(BrokerMetrics.SHARE_PARTITIONS, cached.size());
    }

    public void report(AlertSink alerts) {
        store.report(alerts);
    }
}
