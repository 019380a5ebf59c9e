package io.rowlock.broker.group.classic;

import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.EffectsBuilder;
import io.rowlock.broker.group.store.Bytes;
import io.rowlock.broker.group.store.JoinProtocol;
import io.rowlock.broker.group.store.MemberSnapshot;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One member: what it asked for, what it was given, whom it keeps waiting for an answer, and how long it may stay silent. */
public final class ClassicMember {

    /**
     * How long a member may wait for its first generation. It does not know its id yet or was never told that it is a member,
     * so it cannot show that it lives; and a client that gave up may have come back as another member.
     */
    static final Duration FIRST_JOIN_TIMEOUT = Duration.ofMinutes(5);

    /** How long an answer may be held back before the member it belongs to counts as silent all the same. */
    static final Duration DEFERRAL_TIMEOUT = Duration.ofMinutes(5);

    /** How many protocols a member may name: clients know a handful of assignors. */
    static final int PROTOCOLS_MAX = 100;

    /** The most that a member may say about itself for all of its protocols, their names included. */
    static final int METADATA_BYTES_MAX = 1 << 20;

    /** What a member costs the store, whatever it says, as so many bytes of what it says. */
    static final int BYTES = 512;

    /** What each of its protocols does. */
    static final int PROTOCOL_BYTES = 64;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final String id;
    private final @Nullable String instanceId;
    private final String clientId;
    private final String clientHost;
    private int sessionTimeoutMs;
    private int rebalanceTimeoutMs;
    private List<JoinProtocol> protocols;
    private Bytes assignment = Bytes.EMPTY;

    private @Nullable Consumer<JoinResult> joinCallback;
    private @Nullable Consumer<SyncResult> syncCallback;
    private boolean isNew;
    private boolean isSyncPending;
    private int deferredResponses;
    private long deferredSinceNanos;
    private long lastResponseNanos = NEVER;
    private long sessionDeadlineNanos;

    ClassicMember(String id, JoinCommand command) {
        this.id = id;
        this.instanceId = command.instanceId();
        this.clientId = command.clientId();
        this.clientHost = command.clientHost();
        this.sessionTimeoutMs = command.sessionTimeoutMs();
        this.rebalanceTimeoutMs = command.rebalanceTimeoutMs();
        this.protocols = command.protocols();
    }

    ClassicMember(MemberSnapshot kept) {
        this.id = kept.memberId();
        this.instanceId = kept.instanceId();
        this.clientId = kept.clientId();
        this.clientHost = kept.clientHost();
        this.sessionTimeoutMs = kept.sessionTimeoutMs();
        this.rebalanceTimeoutMs = kept.rebalanceTimeoutMs();
        this.protocols = kept.protocols();
        this.assignment = kept.assignment();
    }

    MemberSnapshot snapshot() {
        return new MemberSnapshot(
                id, instanceId, clientId, clientHost, sessionTimeoutMs, rebalanceTimeoutMs, protocols, assignment);
    }

    String id() {
        return id;
    }

    @Nullable
    String instanceId() {
        return instanceId;
    }

    List<JoinProtocol> protocols() {
        return protocols;
    }

    /** Roughly what it costs to keep it, but for its assignment. */
    long bytes() {
        return bytes(protocols);
    }

    public static long bytes(List<JoinProtocol> protocols) {
        return BYTES + (long) PROTOCOL_BYTES * protocols.size() + metadataBytes(protocols);
    }

    /** Whether a member may say so much about itself. */
    static boolean isMetadataWithinLimit(List<JoinProtocol> protocols) {
        return protocols.size() <= PROTOCOLS_MAX && metadataBytes(protocols) <= METADATA_BYTES_MAX;
    }

    private static long metadataBytes(List<JoinProtocol> protocols) {
        long said = 0;
        for (JoinProtocol protocol : protocols) {
            said += protocol.name().length() + (long) protocol.metadata().length();
        }
        return said;
    }

    int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    Bytes assignment() {
        return assignment;
    }

    void assign(Bytes share) {
        assignment = share;
    }

    /** What it said about itself for this assignor, which it supports. */
    Bytes metadata(String protocol) {
        for (JoinProtocol own : protocols) {
            if (own.name().equals(protocol)) {
                return own.metadata();
            }
        }
        throw new IllegalStateException("Member " + id + " does not support " + protocol);
    }

    /** The first of its protocols that is a candidate. */
    String vote(Set<String> candidates) {
        for (JoinProtocol own : protocols) {
            if (candidates.contains(own.name())) {
                return own.name();
            }
        }
        throw new IllegalStateException("Member " + id + " supports none of " + candidates);
    }

    /** Takes over what the member says now. {@link ClassicMembers} counts protocols, so it alone calls this. */
    void update(JoinCommand command) {
        sessionTimeoutMs = command.sessionTimeoutMs();
        rebalanceTimeoutMs = command.rebalanceTimeoutMs();
        protocols = command.protocols();
    }

    /** Takes the place of the member that had this instance id before. */
    void inheritFrom(ClassicMember predecessor) {
        assignment = predecessor.assignment;
        isSyncPending = predecessor.isSyncPending;
    }

    boolean isJoining() {
        return joinCallback != null;
    }

    boolean isSyncing() {
        return syncCallback != null;
    }

    /** Whoever waited before for the same is told to try again. {@link ClassicMembers} counts who waits, so it alone calls this. */
    void waitForJoin(EffectsBuilder turn, Consumer<JoinResult> waiter) {
        Consumer<JoinResult> older = joinCallback;
        joinCallback = waiter;
        if (older != null) {
            turn.respond(SimpleResponse.join(older, JoinResult.failure(ErrorCode.REBALANCE_IN_PROGRESS, id)));
        }
    }

    /** Answers a join that waits, if there is one. {@link ClassicMembers} counts who waits, so it alone calls this. */
    void completeJoin(EffectsBuilder turn, JoinResult answer) {
        Consumer<JoinResult> waiter = joinCallback;
        if (waiter != null) {
            joinCallback = null;
            respond(turn, SimpleResponse.join(waiter, answer));
        }
    }

    /** Whoever waited before for the same is told to join again. */
    void waitForSync(EffectsBuilder turn, Consumer<SyncResult> waiter) {
        completeSync(turn, SyncResult.failure(ErrorCode.REBALANCE_IN_PROGRESS));
        syncCallback = waiter;
    }

    /** Answers a sync that waits, if there is one. */
    void completeSync(EffectsBuilder turn, SyncResult answer) {
        Consumer<SyncResult> waiter = syncCallback;
        if (waiter != null) {
            syncCallback = null;
            respond(turn, SimpleResponse.sync(waiter, answer));
        }
    }

    /** Has the member told something at last; until it is, it cannot be expected to act. */
    void respond(EffectsBuilder turn, DeferredResponse answer) {
        if (deferredResponses++ == 0) {
            deferredSinceNanos = turn.nowNanos();
        }
        turn.respond(new DeferredResponse() {
            @Override
            public void send(long nowNanos) {
                deferredResponses--;
                lastResponseNanos = nowNanos;
                renewSession(nowNanos, Duration.ofMillis(sessionTimeoutMs));
                answer.send(nowNanos);
            }

            @Override
            public Object recipient() {
                return ClassicMember.this;
            }

            @Override
            public void fail(ErrorCode error) {
                deferredResponses--;
                answer.fail(error);
            }
        });
    }

    /** Waits for its first generation from now on. */
    void beginFirstJoin(EffectsBuilder turn) {
        isNew = true;
        renewSession(turn.nowNanos(), FIRST_JOIN_TIMEOUT);
        turn.addDeadline(sessionDeadlineNanos);
    }

    /** Belongs to a generation now. */
    void beginGeneration() {
        isNew = false;
        isSyncPending = true;
    }

    /** Whether it has never belonged to a generation. */
    boolean isNew() {
        return isNew;
    }

    /** Has shown that it lives. */
    void renewSession(EffectsBuilder turn) {
        renewSession(turn.nowNanos(), Duration.ofMillis(sessionTimeoutMs));
        turn.addDeadline(sessionDeadlineNanos);
    }

    private void renewSession(long nowNanos, Duration timeout) {
        sessionDeadlineNanos = nowNanos + timeout.toNanos();
    }

    long sessionDeadlineNanos() {
        return sessionDeadlineNanos;
    }

    /** Whether it need not show that it lives: a request of its own waits, or it has not been told yet how things stand. */
    boolean isExemptFromExpiry(long nowNanos) {
        return !isNew && (isJoining() || isSyncing() || hasDeferredResponse(nowNanos));
    }

    /** Until when it may take to act on what it was told last. */
    long rebalanceDeadlineNanos(long nowNanos) {
        long knows = hasDeferredResponse(nowNanos) ? nowNanos : lastResponseNanos;
        return knows + Duration.ofMillis(rebalanceTimeoutMs).toNanos();
    }

    private boolean hasDeferredResponse(long nowNanos) {
        return deferredResponses > 0 && nowNanos - deferredSinceNanos < DEFERRAL_TIMEOUT.toNanos();
    }

    /** Whether it has yet to ask for its assignment in this generation. */
    boolean isSyncPending() {
        return isSyncPending;
    }

    void setSyncPending(boolean owes) {
        isSyncPending = owes;
    }
}
