package io.rowlock.broker.group.epoch;

import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.Group;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member of an epoch-based group: its persisted state, and its timeouts. Confined to the group's owner. */
public final class EpochMember {

    /** The epoch with which a member joins. */
    public static final int JOIN_EPOCH = 0;
    /** The epoch with which a member leaves. */
    public static final int LEAVE_EPOCH = -1;
    /** The epoch of a static member that has left. Its partitions stay reserved until its session expires. */
    public static final int STATIC_LEAVE_EPOCH = -2;

    /** The longest time for which a response that waits for the store postpones the member's timeouts. */
    private static final long GRACE_NANOS = Duration.ofMinutes(5).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private EpochMemberSnapshot snapshot;
    /** The state that the last response described. It is persisted. */
    private @Nullable EpochMemberSnapshot delivered;

    private long renewedNanos;
    private long sessionDueNanos = NEVER;
    private long rebalanceDueNanos = NEVER;
    /** Whether no response has been sent since the rebalance timeout started. */
    private boolean rebalanceUnannounced;

    private int waitingResponses;
    private long graceEndNanos;
    /** Whether the assignment may contain partitions that the member no longer subscribes to. */
    boolean subscriptionChanged = true;

    EpochMember(EpochMemberSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    public EpochMemberSnapshot snapshot() {
        return snapshot;
    }

    void set(EpochMemberSnapshot next) {
        snapshot = next;
    }

    public String id() {
        return metadata().memberId();
    }

    public int epoch() {
        return current().epoch();
    }

    public MemberMetadata metadata() {
        return snapshot.metadata();
    }

    public CurrentAssignment current() {
        return snapshot.current();
    }

    /** Whether this coordinator has not sent the member its assigned partitions yet. */
    @SuppressWarnings("ReferenceEquality")
    public boolean hasUndeliveredAssignment() {
        return delivered == null
                || (delivered.current() != current()
                        && !delivered
                                .current()
                                .assigned()
                                .keySet()
                                .equals(current().assigned().keySet()));
    }

    /**
     * Checks the epoch of a heartbeat. A member may rejoin with epoch 0 at any time.
     *
     * @param ownsOnlyAssigned whether the member owns nothing beyond its assigned partitions
     * @return false if the member missed the last response. It must receive that state before it is reconciled further
     * @throws GroupException FENCED_MEMBER_EPOCH
     */
    public boolean checkEpoch(int received, BooleanSupplier ownsOnlyAssigned) {
        if (received == JOIN_EPOCH || received == epoch()) {
            return true;
        }
        if (received < epoch() && received == current().previousEpoch() && ownsOnlyAssigned.getAsBoolean()) {
            return false;
        }
        throw new GroupException(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "Member " + id() + " sent epoch " + received + ", but has epoch " + epoch()
                        + ". It must give up its partitions and rejoin.");
    }

    // Timeouts

    public void renewSession(Effects.Builder effects) {
        restartSession(effects.nowNanos());
        effects.addDeadline(sessionDueNanos);
    }

    private void restartSession(long nowNanos) {
        renewedNanos = nowNanos;
        sessionDueNanos = after(nowNanos, metadata().sessionTimeoutMs());
    }

    /** Returns the session's new end. See {@link Group#onDisconnected}. */
    long shortenSession(Effects.Builder effects, int heartbeatIntervalMs) {
        long heartbeatDueNanos = Math.max(effects.nowNanos(), after(renewedNanos, heartbeatIntervalMs));
        sessionDueNanos = Math.min(sessionDueNanos, heartbeatDueNanos + Group.RECONNECT_TIME.toNanos());
        effects.addDeadline(sessionDueNanos);
        return sessionDueNanos;
    }

    /** Starts the rebalance timeout, unless it is running. The member is removed when it expires. */
    public void startRebalanceTimeout(Effects.Builder effects) {
        if (rebalanceDueNanos == NEVER) {
            rebalanceDueNanos = after(effects.nowNanos(), metadata().rebalanceTimeoutMs());
            rebalanceUnannounced = true;
            effects.addDeadline(rebalanceDueNanos);
        }
    }

    public void cancelRebalanceTimeout() {
        rebalanceDueNanos = NEVER;
        rebalanceUnannounced = false;
    }

    /** Returns the name of the timeout that has expired, or null. */
    @Nullable
    String expiredTimeout(long nowNanos) {
        if (waitingResponses > 0 && nowNanos < graceEndNanos) {
            restartTimeouts(nowNanos);
        }
        if (sessionDueNanos <= nowNanos) {
            return "session";
        }
        return rebalanceDueNanos <= nowNanos ? "rebalance" : null;
    }

    private void restartTimeouts(long nowNanos) {
        restartSession(nowNanos);
        if (rebalanceUnannounced) {
            rebalanceDueNanos = after(nowNanos, metadata().rebalanceTimeoutMs());
        }
    }

    long nextDueNanos() {
        return Math.min(sessionDueNanos, rebalanceDueNanos);
    }

    private static long after(long nowNanos, int millis) {
        return nowNanos + TimeUnit.MILLISECONDS.toNanos(Math.max(1, millis));
    }

    // Responses

    /**
     * Renews the session, and responds once the member's present state is persisted. If it already is, the response does
     * not wait for the changes of other members.
     *
     * @param failure builds the response if the state cannot be persisted, or if the member sends a newer request first
     */
    @SuppressWarnings("ReferenceEquality")
    public <R> void respond(Effects.Builder effects, Consumer<R> callback, R result, Function<ErrorCode, R> failure) {
        renewSession(effects);
        EpochMemberSnapshot described = snapshot;
        boolean persisted = delivered != null && delivered.current() == current() && delivered.metadata() == metadata();
        waitingResponses++;
        graceEndNanos = effects.nowNanos() + GRACE_NANOS;
        effects.respond(new DeferredResponse() {
            @Override
            public void send(long nowNanos) {
                waitingResponses--;
                delivered = described;
                restartTimeouts(nowNanos);
                rebalanceUnannounced &= described.current() != current();
                callback.accept(result);
            }

            @Override
            public boolean awaitsPendingWrite() {
                return !persisted;
            }

            @Override
            public Object recipient() {
                return EpochMember.this;
            }

            @Override
            public void fail(ErrorCode error) {
                waitingResponses--;
                boolean superseded = error == ErrorCode.REBALANCE_IN_PROGRESS
                        && !described.metadata().isClassic();
                callback.accept(failure.apply(superseded ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : error));
            }
        });
    }
}
