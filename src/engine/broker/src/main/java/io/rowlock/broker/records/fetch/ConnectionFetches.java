package io.rowlock.broker.records.fetch;

import io.rowlock.broker.partition.fetch.ReplayPacer;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.ReplicaState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions and delayed fetches of one connection. They end with the connection, and no other connection can
 * use them. Confined to the connection's event loop.
 */
final class ConnectionFetches {

    /** A client needs 1 per broker. The others are for clients that start a session without closing the old one. */
    private static final int SESSIONS_MAX = 4;

    private final Map<Integer, FetchSession> sessions = new LinkedHashMap<>();
    private final Set<DelayedFetch> delayed = new HashSet<>();
    /** A follower pipelines fetches, so that its acknowledgements need not wait. This limits the pipeline. */
    private static final int QUEUED_MAX = 4;

    private final FetchSessionQuota slots;
    private final RandomSource random;
    private final FetcherKind fetcherKind;
    private final ReplayPacer.@Nullable Reader pace;
    /** Fetches in arrival order. The first one is running. */
    private final Deque<Runnable> queued = new ArrayDeque<>();

    /** The session of the follower on this connection, if any. */
    private @Nullable FollowerSession follower;

    ConnectionFetches(
            FetchSessionQuota slots, RandomSource random, FetcherKind fetcherKind, ReplayPacer.@Nullable Reader pace) {
        this.pace = pace;
        this.slots = slots;
        this.random = random;
        this.fetcherKind = fetcherKind;
    }

    /** Null if the reads are not paced. */
    ReplayPacer.@Nullable Reader pace() {
        return pace;
    }

    @Nullable
    FetchSession session(int id) {
        return sessions.get(id);
    }

    /** Returns the follower's session, and records the time of this fetch in it. */
    FollowerSession follower(FetchRequest request, long nowNanos) {
        ReplicaState replica = request.replicaState();
        FollowerSession known = follower;
        if (request.sessionEpoch() > 0
                && known != null
                && known.belongsTo(replica.replicaId(), replica.replicaEpoch())) {
            known.fetched(nowNanos);
            return known;
        }
        FollowerSession fresh = new FollowerSession(replica.replicaId(), replica.replicaEpoch(), nowNanos);
        follower = fresh;
        return fresh;
    }

    /** Starts a session, and evicts the connection's oldest at its limit. Returns null at the node's limit. */
    @Nullable
    FetchSession startSession(boolean byTopicId) {
        if (sessions.size() == SESSIONS_MAX) {
            endSession(sessions.keySet().iterator().next());
        }
        if (!slots.tryAcquire()) {
            return null;
        }
        int id;
        do {
            id = 1 + random.nextInt(Integer.MAX_VALUE - 1);
        } while (sessions.containsKey(id));
        FetchSession session = new FetchSession(id, byTopicId, new FetchPartitionSet(slots, fetcherKind));
        sessions.put(id, session);
        return session;
    }

    void endSession(int id) {
        FetchSession session = sessions.remove(id);
        if (session != null) {
            session.partitions().clear();
            slots.release();
        }
    }

    /**
     * Starts a fetch after the earlier ones, which stop waiting for records. Call {@link #startNext} after its
     * response.
     *
     * @throws IllegalStateException if the queue is full
     */
    void enqueue(Runnable fetch) {
        if (queued.size() == QUEUED_MAX) {
            throw new IllegalStateException("a replica has more than " + QUEUED_MAX + " fetches in flight");
        }
        queued.add(fetch);
        if (queued.size() == 1) {
            fetch.run();
        } else {
            completeDelayed();
        }
    }

    void startNext() {
        queued.poll();
        Runnable next = queued.peek();
        if (next != null) {
            boolean last = queued.size() == 1;
            next.run();
            if (!last) {
                completeDelayed();
            }
        }
    }

    private void completeDelayed() {
        List.copyOf(delayed).forEach(DelayedFetch::forceComplete);
    }

    void register(DelayedFetch fetch) {
        delayed.add(fetch);
    }

    void unregister(DelayedFetch fetch) {
        delayed.remove(fetch);
    }

    /** Called when the connection has closed. */
    void close() {
        List.copyOf(delayed).forEach(DelayedFetch::cancel);
        delayed.clear();
        queued.clear();
        List.copyOf(sessions.keySet()).forEach(this::endSession);
    }
}
