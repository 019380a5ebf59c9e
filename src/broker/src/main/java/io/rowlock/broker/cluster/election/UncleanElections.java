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
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives leaders to partitions whose in-sync replicas are all gone, where {@code unclean.leader.election.enable} says that going on
 * matters more than what only these had. It is asked for as soon as a node hears of such a partition: when the last in-sync
 * replica is deposed, when another replica registers, and when the setting is turned on. The first replica that can be served asks,
 * so that not all do. Thread-safe, never blocks; one question is under way at a time.
 */
public final class UncleanElections implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(UncleanElections.class.getName());
    /** In one question; the next one follows at once. */
    static final int ELECTIONS_MAX = 5_000;
    /** Before what could not be done is tried again, though nothing has changed that this node would hear of. */
    static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<BrokerSettings> settings;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    /** Looks wanted since the one under way began, and itself: only whoever raises it from 0 looks. */
    private final AtomicInteger pendingChecks = new AtomicInteger();
    /** These two belong to whoever looks. */
    private Duration backoff = INITIAL_BACKOFF;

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
        this.outage = new OutageLogger(clock, LOG, "Electing leaders that are not in sync");
    }

    /** Asks for nothing any more. */
    public void close() {
        closed = true;
    }

    /** Looks where there may be something new: mostly there is not. */
    @Override
    public void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        if (!delta.nodes().isEmpty()
                || delta.brokerOverrides() != null
                || delta.topics().stream().anyMatch(UncleanElections::isLeaderless)) {
            check();
        }
    }

    static boolean isLeaderless(TopicInfo topic) {
        for (PartitionInfo partition : topic.partitions()) {
            if (partition.leader() == PartitionInfo.NO_LEADER) {
                return true;
            }
        }
        return false;
    }

    private void check() {
        if (pendingChecks.getAndIncrement() == 0) {
            new Pass(pendingChecks.get()).electNextBatch();
        }
    }

    /** One look at all partitions, each of which is asked for once: whoever waits for something keeps no other one from its turn. */
    private final class Pass {
        private final int covered;
        private final Set<PartitionId> requested = new HashSet<>();
        private boolean complete = true;

        /** @param covered how many of the looks that are wanted this one is */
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
            retry = complete ? null : scheduler.schedule(backoff, UncleanElections.this::check);
            Duration longer = backoff.multipliedBy(2);
            backoff = complete ? INITIAL_BACKOFF : longer.compareTo(MAX_BACKOFF) < 0 ? longer : MAX_BACKOFF;
            if (pendingChecks.addAndGet(-covered) != 0) {
                new Pass(pendingChecks.get()).electNextBatch();
            }
        }
    }

    /** Returns whether each of them has a leader now, as far as this can be had. */
    private static boolean logOutcomes(Map<PartitionId, ElectionOutcome> outcomes) {
        long elected = outcomes.values().stream()
                .filter(outcome -> outcome == ElectionOutcome.ELECTED)
                .count();
        if (elected > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} partitions without any in-sync replica have leaders again that were not in sync, because"
                            + " unclean.leader.election.enable is set: what these lack is lost",
                    elected);
        }
        return !outcomes.containsValue(ElectionOutcome.NONE_ELIGIBLE);
    }

    /** The partitions that {@code self} has to ask for, without those in {@code asked}; {@value #ELECTIONS_MAX} at most. */
    static Set<PartitionId> toElect(MetadataImage now, BrokerSettings broker, int self, Set<PartitionId> asked) {
        Set<PartitionId> found = new HashSet<>();
        for (TopicInfo topic : now.topics()) {
            if (!isLeaderless(topic) || !allows(topic, broker)) {
                continue;
            }
            for (PartitionInfo partition : topic.partitions()) {
                if (found.size() == ELECTIONS_MAX) {
                    return found;
                }
                PartitionId id = new PartitionId(topic.id(), partition.index());
                if (partition.leader() == PartitionInfo.NO_LEADER
                        && firstOnlineReplica(now, partition) == self
                        && !asked.contains(id)) {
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
            // Such a topic is not served, which is told where it would be.
            return false;
        }
    }

    private static int firstOnlineReplica(MetadataImage now, PartitionInfo partition) {
        // One that is being added may have next to nothing: only an operator may want that.
        for (int replica : partition.originalReplicas()) {
            NodeInfo node = now.node(replica);
            if (node != null && node.isActive() && !partition.offlineReplicas().contains(replica)) {
                return replica;
            }
        }
        return PartitionInfo.NO_LEADER;
    }
}
