package io.rowlock.broker.partition.isr;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of the in-sync replicas under one leader epoch: the set that the metadata store has confirmed, and the
 * change that it has asked for, which may be committed without the leader knowing it. Only the leader adds members while it
 * leads, so that no set can be committed that has a member outside of {@link #maximalIsr}. Knows neither clock nor store;
 * confined to the partition's owner.
 */
public final class IsrState {

    /**
     * What the leader wants the set to be.
     *
     * @param partitionEpoch of the state it was decided on: in no other will the store commit it
     */
    public record Proposal(int partitionEpoch, List<Integer> members) {
        public Proposal {
            members = List.copyOf(members);
        }
    }

    private int partitionEpoch;
    private List<Integer> committedIsr;
    private List<Integer> maximalIsr;
    private @Nullable Proposal pending;
    /** A change that was refused may be committed all the same, by an earlier try. */
    private boolean outcomeUnknown;

    public IsrState(int partitionEpoch, List<Integer> confirmed) {
        this.partitionEpoch = partitionEpoch;
        this.committedIsr = List.copyOf(confirmed);
        this.maximalIsr = this.committedIsr;
    }

    /** The members as the store last said. */
    public List<Integer> committedIsr() {
        return committedIsr;
    }

    /**
     * All that may be members of the committed set now, or be so soon: the confirmed ones, those whose removal is not
     * confirmed among them, and those whose addition is asked for, whatever became of the question.
     */
    public List<Integer> maximalIsr() {
        return maximalIsr;
    }

    /** The change whose outcome is not known, or null. While there is one, no other is asked for. */
    @Nullable
    Proposal pending() {
        return pending;
    }

    /**
     * Decides on a change, whose outcome is open from now on; null if nothing would change, or one is open.
     *
     * @param join to be added; of them those that are members already change nothing
     * @param leave to be removed
     */
    public @Nullable Proposal propose(Collection<Integer> join, Collection<Integer> leave) {
        if (pending != null) {
            return null;
        }
        List<Integer> wanted = new ArrayList<>(committedIsr);
        wanted.removeAll(leave);
        join.stream().filter(member -> !committedIsr.contains(member)).forEach(wanted::add);
        // The same set once more ends what lingers: in a later partition epoch it cannot be committed.
        if (wanted.equals(committedIsr) && maximalIsr.equals(committedIsr)) {
            return null;
        }
        return pending(wanted);
    }

    /** Asks for the confirmed set once more; null if a change is open. */
    public @Nullable Proposal proposeUnchanged() {
        return pending == null ? pending(committedIsr) : null;
    }

    private Proposal pending(List<Integer> wanted) {
        Proposal proposal = new Proposal(partitionEpoch, wanted);
        pending = proposal;
        Set<Integer> all = new LinkedHashSet<>(maximalIsr);
        all.addAll(wanted);
        maximalIsr = List.copyOf(all);
        return proposal;
    }

    /**
     * The store has this state, by its answer or by the metadata. What is not newer than what is known says nothing. A newer one
     * settles what is open: either it is its outcome, or that can never be committed.
     *
     * @return whether it was news
     */
    public boolean update(int newPartitionEpoch, List<Integer> members) {
        if (newPartitionEpoch <= partitionEpoch) {
            return false;
        }
        partitionEpoch = newPartitionEpoch;
        committedIsr = List.copyOf(members);
        maximalIsr = committedIsr;
        pending = null;
        outcomeUnknown = false;
        return true;
    }

    /**
     * The store refused the open change, which was decided on that partition epoch.
     *
     * @param lostAnswers whether it was asked for the same before, and nobody knows what became of that: it may yet be
     *     committed, and so its members linger
     */
    public void onRejected(int decidedOn, boolean lostAnswers) {
        if (pending != null && pending.partitionEpoch() == decidedOn) {
            pending = null;
            if (!lostAnswers && !outcomeUnknown) {
                maximalIsr = committedIsr;
            }
            outcomeUnknown |= lostAnswers;
        }
    }
}
