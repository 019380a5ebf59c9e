package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.broker.share.api.fetch.ShareSession.Member;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The share sessions of a node. A session ends with its final request or its connection, which releases the member's records. An
 * unused one expires when the node needs its place. Thread-safe.
 */
public final class ShareSessions {
    static final int INITIAL_EPOCH = 0;
    static final int FINAL_EPOCH = -1;

    /** The limit for all sessions together. */
    private static final int PARTITIONS_MAX = 500_000;

    /** A session expires this long after any lock of its member must have. */
    private static final Duration EXPIRY_MARGIN = Duration.ofMinutes(2);

    /** @param partitions the partitions to fetch, each with whether it is new in the session */
    record Update(ErrorCode error, Map<PartitionId, Boolean> partitions) {
        static Update failed(ErrorCode error) {
            return new Update(error, Map.of());
        }
    }

    /** The attachment of a connection. */
    private record OfConnection(Set<ShareSession> sessions) {}

    private final SharePartitions partitions;

    // Guarded by this.
    private final Map<Member, ShareSession> sessions = new LinkedHashMap<>();
    private int partitionCount;

    public ShareSessions(SharePartitions partitions) {
        this.partitions = partitions;
    }

    /** Opens a session. It replaces the member's earlier one, whose records stay acquired. Event loop only. */
    ErrorCode open(RequestContext context, Member member) {
        OfConnection connection = context.attachment(OfConnection.class, () -> {
            OfConnection created = new OfConnection(new LinkedHashSet<>());
            context.onClose(() -> closeAll(created));
            return created;
        });
        int max = partitions.settings(member.groupId()).maxShareSessions();
        synchronized (this) {
            ShareSession earlier = sessions.get(member);
            if (earlier != null) {
                remove(earlier);
            }
            if (sessions.size() >= max) {
                closeExpired();
            }
            if (sessions.size() >= max) {
                return ErrorCode.SHARE_SESSION_LIMIT_REACHED;
            }
            ShareSession session = new ShareSession(member, connection.sessions());
            session.usedAtNanos = partitions.clock().monotonicNanos();
            sessions.put(member, session);
            connection.sessions().add(session);
            return ErrorCode.NONE;
        }
    }

    /** Checks the epoch of a request in an open session, and expects the next one. The final epoch is always valid. */
    synchronized ErrorCode advance(Member member, int epoch) {
        ShareSession session = sessions.get(member);
        if (session == null) {
            return ErrorCode.SHARE_SESSION_NOT_FOUND;
        }
        if (epoch == session.nextEpoch) {
            session.nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
            session.usedAtNanos = partitions.clock().monotonicNanos();
        } else if (epoch != FINAL_EPOCH) {
            return ErrorCode.INVALID_SHARE_SESSION_EPOCH;
        }
        return ErrorCode.NONE;
    }

    /**
     * Changes a session's partitions for a fetch, and ends the previous fetch. The order rotates, so that every partition gets to
     * fill a response.
     *
     * @param abort ends this fetch. Must not block
     */
    synchronized Update update(Member member, Set<PartitionId> added, List<PartitionId> forgotten, Runnable abort) {
        ShareSession session = sessions.get(member);
        if (session == null) {
            return Update.failed(ErrorCode.SHARE_SESSION_NOT_FOUND);
        }
        session.abortFetch.run();
        session.abortFetch = abort;
        Map<PartitionId, Boolean> held = session.partitions;
        partitionCount -= held.size();
        added.forEach(id -> held.putIfAbsent(id, true));
        forgotten.forEach(held::remove);
        partitionCount += held.size();
        if (partitionCount > PARTITIONS_MAX) {
            close(session, false);
            return Update.failed(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
        }
        Update update = new Update(ErrorCode.NONE, new LinkedHashMap<>(held));
        if (!held.isEmpty()) {
            PartitionId first = held.keySet().iterator().next();
            held.remove(first);
            held.replaceAll((id, isNew) -> false);
            held.put(first, false);
        }
        return update;
    }

    /** Closes a session at its member's request, and releases its records. */
    synchronized void close(Member member) {
        ShareSession session = sessions.get(member);
        if (session != null) {
            close(session, true);
        }
    }

    private synchronized void closeAll(OfConnection connection) {
        List.copyOf(connection.sessions()).forEach(session -> close(session, false));
    }

    private void closeExpired() {
        long now = partitions.clock().monotonicNanos();
        for (ShareSession session : List.copyOf(sessions.values())) {
            int lockMs = partitions.settings(session.member.groupId()).recordLockDurationMs();
            if (now - session.usedAtNanos > EXPIRY_MARGIN.plusMillis(lockMs).toNanos()) {
                close(session, false);
            }
        }
    }

    private void close(ShareSession session, boolean stopped) {
        remove(session);
        Member member = session.member;
        session.partitions.keySet().forEach(id -> partitions.release(member.keyOf(id), member.memberId(), stopped));
    }

    private void remove(ShareSession session) {
        sessions.remove(session.member);
        session.siblings.remove(session);
        partitionCount -= session.partitions.size();
        session.abortFetch.run();
    }

    public synchronized void read(MetricSink sink) {
        sink.value(BrokerMetrics.SHARE_SESSIONS, sessions.size());
    }
}
