package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.Bytes;
import io.rowlock.broker.group.store.ClassicGroupState;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The way from one generation to the next: members are asked to join again; when all have, or their time is up, a leader is
 * told who they are; when it has assigned, everybody is told its share.
 */
final class Rebalance {

    private static final System.Logger LOG = System.getLogger(Rebalance.class.getName());

    private final ClassicGroupMetadata state;
    private final ClassicMembers members;
    private final Duration initialRebalanceDelay;
    private @Nullable InitialRebalanceDelay initialDelay;
    private long joinDeadlineNanos = Long.MAX_VALUE;
    private long syncDeadlineNanos = Long.MAX_VALUE;

    Rebalance(ClassicGroupMetadata state, Duration initialRebalanceDelay) {
        this.state = state;
        this.members = state.members();
        this.initialRebalanceDelay = initialRebalanceDelay;
    }

    /** Goes on where the group was kept: whoever has yet to join or to sync gets the whole time for it. */
    void resume(EffectsBuilder turn) {
        switch (state.phase()) {
            case PREPARING_REBALANCE -> awaitJoins(turn);
            case COMPLETING_REBALANCE -> {
                members.all().forEach(member -> member.setSyncPending(true));
                awaitSyncs(turn);
            }
            case EMPTY, STABLE, DEAD -> {}
        }
    }

    /** A member came or changed: begins a rebalance, or ends the running one if it was the last to wait for. */
    void beginOrComplete(EffectsBuilder turn, String reason) {
        if (state.phase() == ClassicGroupState.PREPARING_REBALANCE) {
            completeIfAllJoined(turn);
        } else {
            begin(turn, reason);
        }
    }

    /** Not to be called while one is running. */
    void begin(EffectsBuilder turn, String reason) {
        LOG.log(System.Logger.Level.DEBUG, "Group {0} rebalances: {1}", state.groupId(), reason);
        if (state.phase() == ClassicGroupState.COMPLETING_REBALANCE) {
            members.all().forEach(member -> {
                member.assign(Bytes.EMPTY);
                member.completeSync(turn, SyncResult.failure(ErrorCode.REBALANCE_IN_PROGRESS));
            });
        }
        clearPendingSyncs();
        boolean initial = state.phase() == ClassicGroupState.EMPTY;
        state.transitionTo(turn, ClassicGroupState.PREPARING_REBALANCE);
        if (initial) {
            initialDelay = new InitialRebalanceDelay(turn.nowNanos(), initialRebalanceDelay, rebalanceTimeout());
            setJoinDeadline(turn, turn.nowNanos() + initialRebalanceDelay.toNanos());
        } else if (allJoined()) {
            complete(turn);
        } else {
            awaitJoins(turn);
        }
    }

    /** A member is new: the first rebalance of a group waits for more. */
    void onMemberAdded() {
        if (initialDelay != null) {
            initialDelay.memberAdded();
        }
    }

    void completeIfAllJoined(EffectsBuilder turn) {
        if (state.phase() == ClassicGroupState.PREPARING_REBALANCE && initialDelay == null && allJoined()) {
            complete(turn);
        }
    }

    /** Those who were invited are waited for, but not if everybody else has gone. */
    private boolean allJoined() {
        return members.allJoining() && (members.isEmpty() || state.pending().isEmpty());
    }

    /** The next generation: those who wait for it. Static members belong to it even if they are away (KIP-345). */
    private void complete(EffectsBuilder turn) {
        joinDeadlineNanos = Long.MAX_VALUE;
        initialDelay = null;
        members.all().stream()
                .filter(member -> !member.isJoining() && member.instanceId() == null)
                .toList()
                .forEach(absent -> state.remove(turn, absent));
        if (members.joining() == 0 && !members.isEmpty()) {
            // Nobody could assign. Whoever does not come back ends with its session.
            awaitJoins(turn);
            return;
        }
        state.maybeElectJoinedLeader();
        state.initNextGeneration();
        if (members.isEmpty()) {
            state.transitionTo(turn, ClassicGroupState.EMPTY);
            return;
        }
        state.transitionTo(turn, ClassicGroupState.COMPLETING_REBALANCE);
        for (ClassicMember member : members.all()) {
            member.beginGeneration();
            member.renewSession(turn);
            members.completeJoin(turn, member, state.joinResultFor(member));
        }
        awaitSyncs(turn);
    }

    /** The leader has assigned. A member that it left out gets nothing. */
    void assign(EffectsBuilder turn, Map<String, Bytes> assignments) {
        state.transitionTo(turn, ClassicGroupState.STABLE);
        for (ClassicMember member : members.all()) {
            member.assign(assignments.getOrDefault(member.id(), Bytes.EMPTY));
            if (member.isSyncing()) {
                member.renewSession(turn);
                member.completeSync(turn, state.syncResultFor(member));
            }
        }
    }

    /** A member has asked for its assignment. */
    void onMemberSynced(ClassicMember member) {
        member.setSyncPending(false);
        if (members.all().stream().noneMatch(ClassicMember::isSyncPending)) {
            syncDeadlineNanos = Long.MAX_VALUE;
        }
    }

    void onTimer(EffectsBuilder turn) {
        if (joinDeadlineNanos <= turn.nowNanos()) {
            onJoinTimeout(turn);
        }
        if (syncDeadlineNanos <= turn.nowNanos()) {
            onSyncTimeout(turn);
        }
    }

    private void onJoinTimeout(EffectsBuilder turn) {
        long end = initialDelay == null ? latestJoinDeadline(turn.nowNanos()) : initialDelay.endNanos(turn.nowNanos());
        if (end > turn.nowNanos()) {
            setJoinDeadline(turn, end);
        } else {
            complete(turn);
        }
    }

    private long latestJoinDeadline(long nowNanos) {
        return members.all().stream()
                .filter(member -> !member.isJoining())
                .mapToLong(member -> member.rebalanceDeadlineNanos(nowNanos))
                .max()
                .orElse(nowNanos);
    }

    private void onSyncTimeout(EffectsBuilder turn) {
        syncDeadlineNanos = Long.MAX_VALUE;
        List<ClassicMember> owing =
                members.all().stream().filter(ClassicMember::isSyncPending).toList();
        for (ClassicMember member : owing) {
            long end = member.rebalanceDeadlineNanos(turn.nowNanos());
            if (end > turn.nowNanos()) {
                setSyncDeadline(turn, Math.min(syncDeadlineNanos, end));
            } else {
                state.remove(turn, member);
            }
        }
        if (owing.stream().anyMatch(member -> members.get(member.id()) == null)) {
            begin(turn, "members did not ask for their assignments");
        }
    }

    private void awaitJoins(EffectsBuilder turn) {
        setJoinDeadline(turn, turn.nowNanos() + rebalanceTimeout().toNanos());
    }

    private void setJoinDeadline(EffectsBuilder turn, long nanos) {
        joinDeadlineNanos = nanos;
        turn.addDeadline(nanos);
    }

    private void awaitSyncs(EffectsBuilder turn) {
        setSyncDeadline(turn, turn.nowNanos() + rebalanceTimeout().toNanos());
    }

    private void setSyncDeadline(EffectsBuilder turn, long nanos) {
        syncDeadlineNanos = nanos;
        turn.addDeadline(nanos);
    }

    private void clearPendingSyncs() {
        members.all().forEach(member -> member.setSyncPending(false));
        syncDeadlineNanos = Long.MAX_VALUE;
    }

    private Duration rebalanceTimeout() {
        return Duration.ofMillis(members.rebalanceTimeoutMs());
    }

    long nextDueNanos() {
        return Math.min(joinDeadlineNanos, syncDeadlineNanos);
    }
}
