package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.partition.isr.FollowerStates;
import io.rowlock.broker.partition.isr.IsrChangeSender;
import io.rowlock.broker.partition.isr.IsrState;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which followers join or leave the ISR during one leader epoch, and sends those changes to the store. The
 * responses go to {@link LeaderRole#onIsrChangeResult}. Confined to the partition's owner.
 */
final class IsrProposer {

    /** The delay before a replica that the store rejected as ineligible is proposed for the ISR again. */
    private static final Duration INELIGIBLE_BACKOFF = Duration.ofSeconds(1);

    private final Partition partition;
    private final ReplicaEnvironment environment;
    private final ReplicaLog log;
    private final PublishedView published;
    private final IsrState isr;
    private final FollowerStates followers;
    private final LongSupplier epochStartOffset;
    private final int epoch;

    private PartitionInfo assignment;
    /** The topic's current {@code min.insync.replicas}, limited by {@link LeaderRole#minIsr(PartitionInfo, int)}. */
    private int minIsr;
    /**
     * The minimum ISR size in the partition's metadata. The store relies on it to decide which replicas may be elected.
     */
    private int committedMinIsr;

    /** The ELR of the partition epoch that {@link #isr} has. */
    private List<Integer> elr;

    private boolean ended;

    IsrProposer(
            Partition partition,
            ReplicaEnvironment environment,
            ReplicaLog log,
            PublishedView published,
            IsrState isr,
            FollowerStates followers,
            LongSupplier epochStartOffset,
            PartitionInfo info,
            int minIsr) {
        this.partition = partition;
        this.environment = environment;
        this.log = log;
        this.published = published;
        this.isr = isr;
        this.followers = followers;
        this.epochStartOffset = epochStartOffset;
        this.epoch = info.leaderEpoch();
        this.assignment = info;
        this.minIsr = minIsr;
        this.committedMinIsr = info.elr().minIsr();
        this.elr = info.elr().replicas();
    }

    List<Integer> replicas() {
        return assignment.replicas();
    }

    boolean hasMinIsr() {
        return isr.committedIsr().size() >= Math.max(minIsr, committedMinIsr);
    }

    void updateAssignment(PartitionInfo info, int newMinIsr) {
        assignment = info;
        minIsr = newMinIsr;
    }

    /** Proposes to add the followers that have caught up. */
    void proposeAdditions() {
        propose(caughtUpFollowers(), List.of());
    }

    /** Proposes to add the followers that have caught up, and to remove those that lag. */
    void proposeAdditionsAndRemovals(long lagNanosMax) {
        long now = partition.owner().nowNanos();
        propose(
                caughtUpFollowers(),
                followers.lagging(
                        isr.committedIsr(),
                        environment.nodeId(),
                        log.endOffset(),
                        now,
                        node -> Demotion.lagNanosMax(environment.demotion().apply(node), lagNanosMax)));
        if (assignment.isReassigning() && isr.committedIsr().containsAll(assignment.targetReplicas())) {
            // All target replicas are in the ISR, yet the reassignment is open. An ISR change makes the store check it
            // again.
            submit(isr.proposeUnchanged());
        }
    }

    private List<Integer> caughtUpFollowers() {
        long requiredOffset = Math.max(published.get().highWatermark(), epochStartOffset.getAsLong());
        List<Integer> caughtUp = followers.caughtUpTo(
                requiredOffset,
                assignment.replicas(),
                environment.nodeId(),
                log.endOffset(),
                partition.owner().nowNanos());
        caughtUp.removeAll(assignment.offlineReplicas());
        if (isr.committedIsr().size() >= Demotion.isrFloor(minIsr)) {
            // Even a proposal that the store rejects would make acknowledgements wait for the sick replica.
            List<Integer> candidates = List.copyOf(caughtUp);
            caughtUp.removeIf(node -> environment.demotion().apply(node) != null
                    && !Demotion.completesReassignment(
                            assignment,
                            node,
                            id -> candidates.contains(id) || isr.committedIsr().contains(id)));
        }
        return caughtUp;
    }

    private void propose(List<Integer> join, List<Integer> leave) {
        join.removeAll(leave);
        IsrState.Proposal proposal = isr.propose(join, leave);
        submit(proposal == null && committedMinIsr != minIsr ? isr.proposeUnchanged() : proposal);
    }

    private void submit(IsrState.@Nullable Proposal proposal) {
        if (proposal != null) {
            publishElectable();
            List<IsrChange.Member> members = proposal.members().stream()
                    .map(node -> new IsrChange.Member(
                            node,
                            isr.committedIsr().contains(node)
                                    ? IsrChange.Member.UNCHECKED
                                    : followers.brokerEpoch(node)))
                    .toList();
            IsrChange change = new IsrChange(partition.key().id(), epoch, proposal.partitionEpoch(), members, minIsr);
            // The result goes through the partition, because the leader's role may have ended by then.
            IsrChangeSender.Callback onResult = (result, responseLost) -> partition
                    .owner()
                    .execute(partition, () -> partition.onIsrChangeResult(change, result, responseLost));
            environment.isrChanges().submit(change, onResult);
        }
    }

    /** Call it after the {@link IsrState} has advanced to the partition epoch of {@code info}. */
    void onCommitted(PartitionInfo info) {
        committedMinIsr = info.elr().minIsr();
        elr = info.elr().replicas();
        publishElectable();
    }

    /** The store has rejected the change, because it adds an ineligible replica. */
    void onIneligible(IsrChange change, boolean responseLost) {
        backOffAddedReplicas(change);
        isr.onRejected(change.partitionEpoch(), responseLost);
        publishElectable();
    }

    /**
     * The store rejects a whole change for one replica. So each waits for a different time, and is then proposed alone. A dead follower
     * would otherwise keep a live one out of the ISR until it counts as lagging.
     */
    private void backOffAddedReplicas(IsrChange change) {
        List<IsrChange.Member> added = change.members().stream()
                .filter(member -> member.brokerEpoch() != IsrChange.Member.UNCHECKED)
                .toList();
        for (int i = 0; i < added.size(); i++) {
            Duration backoff =
                    INELIGIBLE_BACKOFF.plus(INELIGIBLE_BACKOFF.multipliedBy(i).dividedBy(added.size()));
            followers.backOff(added.get(i).nodeId(), partition.owner().nowNanos() + backoff.toNanos());
            // A caught-up follower sends no new fetch offset that would trigger the next proposal.
            partition.schedule(backoff, () -> {
                if (!ended) {
                    proposeAdditions();
                }
            });
        }
    }

    void publishElectable() {
        published.setElectable(
                Stream.concat(isr.maximalIsr().stream(), elr.stream()).collect(Collectors.toUnmodifiableSet()));
    }

    /** Cancels the proposals that wait for a backoff. */
    void end() {
        ended = true;
    }
}
