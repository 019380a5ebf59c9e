package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.replication.LeaderRebalanceValues;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Moves leaderships back to this node where it is the preferred leader, for {@code auto.leader.rebalance.enable}. Each
 * node requests only its own partitions, so no two nodes request the same one. Thread-safe and non-blocking.
 */
public final class PreferredLeaderElections {

    private static final System.Logger LOG = System.getLogger(PreferredLeaderElections.class.getName());
    /** The same limit as in Kafka's controller. */
    static final int BATCH_SIZE_MAX = 1_000;

    private static final int JITTER_PERCENT = 10;
    /** The pause after a full batch, so that this node's image can show its result. */
    static final Duration NEXT_BATCH_DELAY = Duration.ofSeconds(2);

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final Scheduler scheduler;
    private final JitteredTask checks;
    private final OutageLogger outage;

    public PreferredLeaderElections(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            Clock clock,
            Scheduler scheduler,
            RandomSource random) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.settings = settings;
        this.scheduler = scheduler;
        this.checks = new JitteredTask(
                () -> settings.get().leaderRebalance().interval(), JITTER_PERCENT, this::check, scheduler, random);
        this.outage = new OutageLogger(clock, LOG, "The preferred leader election");
    }

    /** Starts the periodic checks. Call once. */
    public void start() {
        checks.start();
    }

    /** Stops requesting elections. */
    public void close() {
        checks.close();
    }

    private void check() {
        LeaderRebalanceValues values = settings.get().leaderRebalance();
        if (values.enabled() && membership.isHeld() && !checks.isClosed()) {
            Set<PartitionId> partitions = toElect(image.get(), membership.nodeId());
            if (!partitions.isEmpty()) {
                elect(partitions);
            }
        }
    }

    /**
     * Up to {@value #BATCH_SIZE_MAX} partitions whose preferred leader is {@code self}, and that it could lead but does
     * not.
     */
    static Set<PartitionId> toElect(MetadataImage image, int self) {
        Set<PartitionId> partitions = new HashSet<>();
        for (TopicInfo topic : image.topics()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partitions.size() == BATCH_SIZE_MAX) {
                    return partitions;
                }
                if (partition.replicas().get(0) == self
                        && partition.leader() != self
                        && partition.inSyncReplicas().contains(self)
                        && !partition.offlineReplicas().contains(self)) {
                    partitions.add(new PartitionId(topic.id(), partition.index()));
                }
            }
        }
        return partitions;
    }

    private void elect(Set<PartitionId> partitions) {
        store.elect(ElectionType.PREFERRED, partitions).whenComplete((outcomes, failure) -> {
            if (failure != null) {
                outage.failed(failure);
                return;
            }
            outage.succeeded();
            long elected = outcomes.values().stream()
                    .filter(outcome -> outcome == ElectionOutcome.ELECTED)
                    .count();
            LOG.log(
                    System.Logger.Level.INFO,
                    "The preferred leader election moved {0} of {1} partitions back to this node",
                    elected,
                    partitions.size());
            if (elected > 0 && partitions.size() == BATCH_SIZE_MAX) {
                scheduler.schedule(NEXT_BATCH_DELAY, this::check);
            }
        });
    }
}
