package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Brings leaderships back to the node that is to have them, after it came back itself: each node asks for its own, so that no
 * two ask for the same. As Kafka's {@code auto.leader.rebalance.enable}. Thread-safe, never blocks.
 */
public final class PreferredLeaderElections {

    private static final System.Logger LOG = System.getLogger(PreferredLeaderElections.class.getName());
    /** As Kafka's controller has it. */
    public static final int BATCH_SIZE_MAX = 1_000;

    private static final int JITTER_PERCENT = 10;
    /** After a full round, for this node to hear of what it brought. */
    public static final Duration NEXT_BATCH_DELAY = Duration.ofSeconds(2);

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
        this.outage = new OutageLogger(clock, LOG, "Bringing leaderships back to this node");
    }

    /** Begins to look now and then. Call once. */
    public void start() {
        checks.start();
    }

    /** Asks for nothing any more. */
    public void close() {
        checks.close();
    }

    private void check() {
        BrokerSettings.LeaderRebalanceValues values = settings.get().leaderRebalance();
        if (values.enabled() && membership.isHeld() && !checks.isClosed()) {
            Set<PartitionId> wanted = toElect(image.get(), membership.nodeId());
            if (!wanted.isEmpty()) {
                elect(wanted);
            }
        }
    }

    /** The partitions that {@code self} is to lead and can lead, but does not; {@value #BATCH_SIZE_MAX} at most. */
    public static Set<PartitionId> toElect(MetadataImage now, int self) {
        Set<PartitionId> wanted = new HashSet<>();
        for (TopicInfo topic : now.topics()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (wanted.size() == BATCH_SIZE_MAX) {
                    return wanted;
                }
                if (partition.replicas().get(0) == self
                        && partition.leader() != self
                        && partition.inSyncReplicas().contains(self)
                        && !partition.offlineReplicas().contains(self)) {
                    wanted.add(new PartitionId(topic.id(), partition.index()));
                }
            }
        }
        return wanted;
    }

    private void elect(Set<PartitionId> wanted) {
        store.elect(ElectionType.PREFERRED, wanted).whenComplete((outcomes, failure) -> {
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
                    "{0} of {1} partitions that this node is to lead were brought back to it",
                    elected,
                    wanted.size());
            if (elected > 0 && wanted.size() == BATCH_SIZE_MAX) {
                scheduler.schedule(NEXT_BATCH_DELAY, this::check);
            }
        });
    }
}
