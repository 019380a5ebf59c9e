package io.rowlock.broker.group.classic;

import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.Group;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member of a classic group, with its protocols, assignment, waiting requests and session deadline. */
public final class ClassicMember {

    /**
     * How long a new member may wait for its first generation. It cannot send heartbeats yet, and its client may have
     * given up and joined again as another member.
     */
    static final Duration FIRST_JOIN_TIMEOUT = Duration.ofMinutes(5);

    /** How long a deferred response keeps its member's session from expiring. */
    static final Duration DEFERRAL_TIMEOUT = Duration.ofMinutes(5);

    /** The limit on a member's protocols. Real clients offer only a few assignors. */
    static final int PROTOCOLS_MAX = 100;

    /** The limit on the total size of a member's protocol names and metadata. */
    static final int METADATA_BYTES_MAX = 1 << 20;

    /** The fixed cost of storing a member, in bytes of metadata. */
    static final int BYTES = 512;

    /** The fixed cost of storing each of its protocols. */
    static final int PROTOCOL_BYTES = 64;

    /** The default of Kafka's clients. */
    private static final long HEARTBEAT_INTERVAL_MIN_NANOS =
            Duration.ofSeconds(3).toNanos();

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
    private long lastHeartbeatNanos = NEVER;
    /** The protocol does not state it, so it follows the longest recent time between two heartbeats. */
    private long heartbeatIntervalNanos = HEARTBEAT_INTERVAL_MIN_NANOS;
    /** Whether a connection of the member has closed since its last request. */
    private boolean isDisconnected;

    ClassicMember(String id, JoinCommand command) {
        this.id = id;
        this.instanceId = command.instanceId();
        this.clientId = command.clientId();
        this.clientHost = command.clientHost();
        this.sessionTimeoutMs = command.sessionTimeoutMs();
        this.rebalanceTimeoutMs = command.rebalanceTimeoutMs();
        this.protocols = command.protocols();
    }

    ClassicMember(MemberSnapshot persisted) {
        this.id = persisted.memberId();
        this.instanceId = persisted.instanceId();
        this.clientId = persisted.clientId();
        this.clientHost = persisted.clientHost();
        this.sessionTimeoutMs = persisted.sessionTimeoutMs();
        this.rebalanceTimeoutMs = persisted.rebalanceTimeoutMs();
        this.protocols = persisted.protocols();
        this.assignment = persisted.assignment();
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

    /** Estimates the stored size, without the assignment. */
    long bytes() {
        return bytes(protocols);
    }

    public static long bytes(List<JoinProtocol> protocols) {
        return BYTES + (long) PROTOCOL_BYTES * protocols.size() + metadataBytes(protocols);
    }

    /** Whether the number and size of the protocols are within the limits. */
    static boolean isMetadataWithinLimit(List<JoinProtocol> protocols) {
        return protocols.size() <= PROTOCOLS_MAX && metadataBytes(protocols) <= METADATA_BYTES_MAX;
    }

    private static long metadataBytes(List<JoinProtocol> protocols) {
        long total = 0;
        for (JoinProtocol protocol : protocols) {
            total += protocol.name().length() + (long) protocol.metadata().length();
        }
        return total;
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

    /** Returns the member's metadata for a protocol that it supports. */
    Bytes metadata(String protocol) {
        for (JoinProtocol own : protocols) {
            if (own.name().equals(protocol)) {
                return own.metadata();
            }
        }
        throw new IllegalStateException("Member " + id + " does not support " + protocol);
    }

    /** Returns the member's most preferred protocol among the candidates. */
    String vote(Set<String> candidates) {
        for (JoinProtocol own : protocols) {
            if (candidates.contains(own.name())) {
                return own.name();
            }
        }
        throw new IllegalStateException("Member " + id + " supports none of " + candidates);
    }

    /** Applies a rejoin. Only {@link ClassicMembers} calls this, because it counts the protocols. */
    void update(JoinCommand command) {
        sessionTimeoutMs = command.sessionTimeoutMs();
        rebalanceTimeoutMs = command.rebalanceTimeoutMs();
        protocols = command.protocols();
    }

    /** Inherits the state of the previous member with this instance id. */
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

    /**
     * Parks a JoinGroup request, and fails an older one with a retriable error. Only {@link ClassicMembers} calls this,
     * because it counts the joining members.
     */
    void waitForJoin(Effects.Builder effects, Consumer<JoinResult> callback) {
        Consumer<JoinResult> older = joinCallback;
        joinCallback = callback;
        if (older != null) {
            effects.respond(SimpleResponse.join(older, JoinResult.failure(ErrorCode.REBALANCE_IN_PROGRESS, id)));
        }
    }

    /**
     * Completes the waiting JoinGroup request, if any. Only {@link ClassicMembers} calls this, because it counts the
     * joining members.
     */
    void completeJoin(Effects.Builder effects, JoinResult result) {
        Consumer<JoinResult> callback = joinCallback;
        if (callback != null) {
            joinCallback = null;
            respond(effects, SimpleResponse.join(callback, result));
        }
    }

    /** Parks a SyncGroup request, and fails an older one with REBALANCE_IN_PROGRESS. */
    void waitForSync(Effects.Builder effects, Consumer<SyncResult> callback) {
        completeSync(effects, SyncResult.failure(ErrorCode.REBALANCE_IN_PROGRESS));
        syncCallback = callback;
    }

    /** Completes the waiting SyncGroup request, if any. */
    void completeSync(Effects.Builder effects, SyncResult result) {
        Consumer<SyncResult> callback = syncCallback;
        if (callback != null) {
            syncCallback = null;
            respond(effects, SimpleResponse.sync(callback, result));
        }
    }

    /**
     * Adds a response for this member. Its timeouts restart when the response is sent, because it cannot act earlier.
     */
    void respond(Effects.Builder effects, DeferredResponse response) {
        if (deferredResponses++ == 0) {
            deferredSinceNanos = effects.nowNanos();
        }
        effects.respond(new DeferredResponse() {
            @Override
            public void send(long nowNanos) {
                deferredResponses--;
                lastResponseNanos = nowNanos;
                renewSession(nowNanos, sessionTimeout());
                response.send(nowNanos);
            }

            @Override
            public Object recipient() {
                return ClassicMember.this;
            }

            @Override
            public void fail(ErrorCode error) {
                deferredResponses--;
                response.fail(error);
            }
        });
    }

    /** Starts the wait for the member's first generation. */
    void beginFirstJoin(Effects.Builder effects) {
        isNew = true;
        renewSession(effects.nowNanos(), FIRST_JOIN_TIMEOUT);
        effects.addDeadline(sessionDeadlineNanos);
    }

    /** Records that the member is part of the new generation. */
    void beginGeneration() {
        isNew = false;
        isSyncPending = true;
    }

    /** Whether it has never belonged to a generation. */
    boolean isNew() {
        return isNew;
    }

    /** Restarts the session timeout. */
    void renewSession(Effects.Builder effects) {
        renewSession(effects.nowNanos(), sessionTimeout());
        effects.addDeadline(sessionDeadlineNanos);
    }

    private Duration sessionTimeout() {
        Duration requested = Duration.ofMillis(sessionTimeoutMs);
        return isDisconnected
                ? Collections.min(List.of(requested, Group.RECONNECT_TIME.plusNanos(heartbeatIntervalNanos)))
                : requested;
    }

    /** Call it for each request of the member, before its session is renewed. */
    void onRequest() {
        isDisconnected = false;
    }

    void onHeartbeat(long nowNanos) {
        long lastContactNanos = lastContactNanos();
        if (lastContactNanos != NEVER) {
            heartbeatIntervalNanos = Math.max(
                    Math.max(HEARTBEAT_INTERVAL_MIN_NANOS, heartbeatIntervalNanos / 8 * 7),
                    nowNanos - lastContactNanos);
        }
        lastHeartbeatNanos = nowNanos;
    }

    private long lastContactNanos() {
        return Math.max(lastHeartbeatNanos, lastResponseNanos);
    }

    /** See {@link Group#onDisconnected}. The session also stays short after the response to a waiting request. */
    void onDisconnected(Effects.Builder effects) {
        isDisconnected = true;
        if (!isNew && lastContactNanos() != NEVER) {
            long heartbeatDueNanos = Math.max(effects.nowNanos(), lastContactNanos() + heartbeatIntervalNanos);
            sessionDeadlineNanos = Math.min(sessionDeadlineNanos, heartbeatDueNanos + Group.RECONNECT_TIME.toNanos());
            effects.addDeadline(sessionDeadlineNanos);
        }
    }

    private void renewSession(long nowNanos, Duration timeout) {
        sessionDeadlineNanos = nowNanos + timeout.toNanos();
    }

    long sessionDeadlineNanos() {
        return sessionDeadlineNanos;
    }

    /** Whether the session cannot expire now, because a request of the member is parked or its response is deferred. */
    boolean isExemptFromExpiry(long nowNanos) {
        return !isNew && (isJoining() || isSyncing() || hasDeferredResponse(nowNanos));
    }

    /** Returns the deadline for the member to act on its latest response. */
    long rebalanceDeadlineNanos(long nowNanos) {
        long knows = hasDeferredResponse(nowNanos) ? nowNanos : lastResponseNanos;
        return knows + Duration.ofMillis(rebalanceTimeoutMs).toNanos();
    }

    private boolean hasDeferredResponse(long nowNanos) {
        return deferredResponses > 0 && nowNanos - deferredSinceNanos < DEFERRAL_TIMEOUT.toNanos();
    }

    /** Whether the member has yet to send SyncGroup in this generation. */
    boolean isSyncPending() {
        return isSyncPending;
    }

    void setSyncPending(boolean owes) {
        isSyncPending = owes;
    }
}
