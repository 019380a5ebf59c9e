package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Delays a controlled shutdown while it would leave a partition below {@code min.insync.replicas}. The node stays active
 * meanwhile. The check that passes also begins the shutdown in the store. Thread-safe and non-blocking.
 */
public final class MinIsrWait {

    private static final System.Logger LOG = System.getLogger(MinIsrWait.class.getName());

    static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** The log repeats the reason every 10 s. */
    private static final int POLLS_PER_LOG_LINE = 20;

    private static final int LOGGED_PARTITIONS_MAX = 10;

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final Scheduler scheduler;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private volatile String reason = "the metadata store has not responded";

    public MinIsrWait(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            Scheduler scheduler) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.settings = settings;
        this.scheduler = scheduler;
    }

    /** Call once. Never fails, and takes at most {@link BrokerSettings#shutdownMinIsrWait}, even if the store is down. */
    public CompletionStage<Void> begin() {
        Duration limit = settings.get().shutdownMinIsrWait();
        if (limit.isZero() || !hasPartitionWithSpareReplica()) {
            return CompletableFuture.completedFuture(null);
        }
        Scheduler.Timer timeout = scheduler.schedule(limit, () -> {
            if (!done.isDone()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Controlled shutdown continues after controlled.shutdown.min.isr.wait.ms=" + limit.toMillis()
                                + ", although " + reason);
                done.complete(null);
            }
        });
        poll(0);
        return done.thenRun(timeout::cancel);
    }

    private void poll(int earlierPolls) {
        if (done.isDone()) {
            return;
        }
        Stages.call(() -> store.tryControlledShutdown(membership.nodeId(), membership.brokerEpoch(), minIsrByTopic()))
                .whenComplete((needing, failure) -> {
                    if (failure == null && needing.isEmpty()) {
                        done.complete(null);
                    } else if (!done.isDone()) {
                        reason = failure == null
                                ? describe(needing)
                                : "the ISRs cannot be checked: " + OutageLogger.reason(failure);
                        if (earlierPolls % POLLS_PER_LOG_LINE == 0) {
                            LOG.log(System.Logger.Level.INFO, "Controlled shutdown waits, because " + reason);
                        }
                        scheduler.schedule(POLL_INTERVAL, () -> poll(earlierPolls + 1));
                    }
                });
    }

    /** Without such a partition there is nothing to wait for, so the store need not be reachable. */
    private boolean hasPartitionWithSpareReplica() {
        return image.get().topics().stream().anyMatch(topic -> {
            int minIsr = minIsr(topic);
            return topic.partitions().stream()
                    .anyMatch(p -> p.replicas().contains(membership.nodeId())
                            && p.replicationFactor() > Redundancy.minIsr(minIsr, p.replicationFactor()));
        });
    }

    private Map<UUID, Integer> minIsrByTopic() {
        return image.get().topics().stream().collect(Collectors.toMap(TopicInfo::id, this::minIsr));
    }

    private int minIsr(TopicInfo topic) {
        return settings.get().explicitMinIsr(topic.configs());
    }

    private String describe(List<PartitionId> needing) {
        MetadataImage current = image.get();
        String names = needing.stream()
                .map(id -> {
                    TopicInfo topic = current.topic(id.topicId());
                    return (topic == null ? id.topicId().toString() : topic.name()) + "-" + id.index();
                })
                .sorted()
                .limit(LOGGED_PARTITIONS_MAX)
                .collect(Collectors.joining(", "));
        int more = needing.size() - LOGGED_PARTITIONS_MAX;
        return "these partitions would be below min.insync.replicas without this node: " + names
                + (more > 0 ? " and " + more + " more" : "");
    }
}
