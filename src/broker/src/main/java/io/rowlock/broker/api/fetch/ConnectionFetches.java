package io.rowlock.broker.api.fetch;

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
 * The fetches of one connection: its sessions, and what is under way. All end with the connection, so no other reaches its
 * sessions and none outlives its client. Confined to the connection's event loop.
 */
final class ConnectionFetches {

    /** A client has one per broker; the rest is for those that start anew without ending the old one. */
    private static final int SESSIONS_MAX = 4;

    private final Map<Integer, FetchSession> sessions = new LinkedHashMap<>();
    private final Set<DelayedFetch> delayed = new HashSet<>();
    /** A replica asks again before it is answered, so that what it acknowledges need not wait, but not again and again. */
    private static final int QUEUED_MAX = 4;

    private final FetchSessionQuota slots;
    private final RandomSource random;
    private final FetcherKind audience;
    /** Fetches in their order, the first of which is under way. */
    private final Deque<Runnable> queued = new ArrayDeque<>();

    /** Of the replica at the other end, if it is one. */
    private @Nullable FollowerSession follower;

    ConnectionFetches(FetchSessionQuota slots, RandomSource random, FetcherKind audience) {
        this.slots = slots;
        this.random = random;
        this.audience = audience;
    }

    @Nullable
    FetchSession session(int id) {
        return sessions.get(id);
    }

    /** The session of a replica's request, which counts as its newest sign of life. */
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

    /** Starts a session, ending the connection's oldest if it has too many; null if the node has too many. */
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
        FetchSession session = new FetchSession(id, byTopicId, new FetchPartitionSet(slots, audience));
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
     * Starts a fetch once those before it are answered, which wait for nothing more; {@link #startNext} must follow when it is
     * answered.
     *
     * @throws IllegalStateException if too many wait
     */
    void enqueue(Runnable fetch) {
        if (queued.size() == QUEUED_MAX) {
            throw new IllegalStateException("a replica has more than " + QUEUED_MAX + " fetches under way");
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

    /** The connection is gone. */
    void close() {
        List.copyOf(delayed).forEach(DelayedFetch::cancel);
        delayed.clear();
        queued.clear();
        List.copyOf(sessions.keySet()).forEach(this::endSession);
    }
}
