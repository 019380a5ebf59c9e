package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.ElectionOutcome;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests unclean elections for leaderless partitions that have {@code unclean.leader.election.enable} set.
 *
 * <p>It checks when the last ISR member is fenced, when another replica registers, and when the config is turned on.
 * Only the first online replica of a partition sends the request. One request is in flight at a time. Thread-safe and
 * non-blocking.
 */
public final class UncleanElections implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(UncleanElections.class.getName());
    /** The most partitions in one request. The next request follows at once. */
    static final int ELECTIONS_MAX = 5_000;
    /** The first delay before a failed election is retried without a metadata change. */
    static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);

    private static final Backoff BACKOFF = new Backoff(INITIAL_BACKOFF, Duration.ofSeconds(10));

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    /** Counts the check in progress and those requested since. The caller that raises it from 0 runs the check. */
    private final AtomicInteger pendingChecks = new AtomicInteger();
    /** This field and the next are used only by the pass in progress. */
    private int incompletePasses;

    private Scheduler.@Nullable Timer retry;

    private volatile boolean closed;

    public UncleanElections(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            Supplier<BrokerSettings> settings,
            Clock clock,
            Scheduler scheduler) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.settings = settings;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "The unclean leader election");
    }

    /** Stops requesting elections. */
    public void close() {
        closed = true;
    }

    /** Starts a check only if the change can affect a leaderless partition. */
    @Override
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (!delta.nodes().isEmpty()
                || delta.brokerOverrides() != null
                || delta.changedPartitions().anyMatch(UncleanElections::isLeaderless)) {
            check();
        }
    }

    static boolean isLeaderless(PartitionInfo partition) {
        return partition.leader() == PartitionInfo.NO_LEADER;
    }

    private void check() {
        if (pendingChecks.getAndIncrement() == 0) {
            new Pass(pendingChecks.get()).electNextBatch();
        }
    }

    /**
     * One pass over all partitions. It requests each one once, so a partition without a candidate cannot starve the
     * others.
     */
    private final class Pass {
        private final int covered;
        private final Set<PartitionId> requested = new HashSet<>();
        private boolean complete = true;

        /** @param covered the number of pending checks that this pass satisfies */
        Pass(int covered) {
            this.covered = covered;
        }

        void electNextBatch() {
            Set<PartitionId> next =
                    closed ? Set.of() : toElect(image.get(), settings.get(), membership.nodeId(), requested);
            if (next.isEmpty()) {
                end();
                return;
            }
            store.elect(ElectionType.UNCLEAN, next).whenComplete((outcomes, failure) -> {
                if (failure != null) {
                    outage.failed(failure);
                    complete = false;
                    end();
                    return;
                }
                outage.succeeded();
                complete &= logOutcomes(outcomes);
                requested.addAll(next);
                electNextBatch();
            });
        }

        private void end() {
            Scheduler.Timer earlier = retry;
            if (earlier != null) {
                earlier.cancel();
            }
            incompletePasses = complete ? 0 : incompletePasses + 1;
            retry = complete ? null : scheduler.schedule(BACKOFF.pause(incompletePasses), UncleanElections.this::check);
            if (pendingChecks.addAndGet(-covered) != 0) {
                new Pass(pendingChecks.get()).electNextBatch();
            }
        }
    }

    /** Returns false if a partition had no candidate, and so needs a retry. */
    private static boolean logOutcomes(Map<PartitionId, ElectionOutcome> outcomes) {
        long elected = outcomes.values().stream()
                .filter(outcome -> outcome == ElectionOutcome.ELECTED)
                .count();
        if (elected > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Elected leaders from outside the ISR for {0} partitions, because"
                            + " unclean.leader.election.enable is set. Records that the new leaders lack are lost.",
                    elected);
        }
        return !outcomes.containsValue(ElectionOutcome.NONE_ELIGIBLE);
    }

    /** Up to {@value #ELECTIONS_MAX} partitions that {@code self} has to request, excluding {@code requested}. */
    static Set<PartitionId> toElect(MetadataImage image, BrokerSettings broker, int self, Set<PartitionId> requested) {
        Set<PartitionId> found = new HashSet<>();
        for (TopicInfo topic : image.topics()) {
            if (topic.partitions().stream().noneMatch(UncleanElections::isLeaderless) || !allows(topic, broker)) {
                continue;
            }
            for (PartitionInfo partition : topic.partitions()) {
                if (found.size() == ELECTIONS_MAX) {
                    return found;
                }
                PartitionId id = new PartitionId(topic.id(), partition.index());
                if (partition.leader() == PartitionInfo.NO_LEADER
                        && firstOnlineReplica(image, partition) == self
                        && !requested.contains(id)) {
                    found.add(id);
                }
            }
        }
        return found;
    }

    private static boolean allows(TopicInfo topic, BrokerSettings broker) {
        try {
            return TopicSettings.resolve(topic.configs(), broker).uncleanLeaderElectionEnable();
        } catch (InvalidSettingException e) {
            // A topic with an invalid config is not served, and its replicas log that.
            return false;
        }
    }

    private static int firstOnlineReplica(MetadataImage image, PartitionInfo partition) {
        // A replica that a reassignment is adding may be almost empty, so only an operator may elect it.
        for (int replica : partition.originalReplicas()) {
            NodeInfo node = image.node(replica);
            if (node != null && node.isActive() && !partition.offlineReplicas().contains(replica)) {
                return replica;
            }
        }
        return PartitionInfo.NO_LEADER;
    }
}
