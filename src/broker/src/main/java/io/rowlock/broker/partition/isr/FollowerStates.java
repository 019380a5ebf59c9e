package io.rowlock.broker.partition.isr;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How far a partition's followers have come, as their fetches under one leader epoch say: what they did under an earlier one
 * says nothing of their logs. Confined to the partition's owner.
 */
public final class FollowerStates {

    private static final class Follower {
        private long brokerEpoch = -1;
        private long fetchOffset = -1;
        private long logStart = -1;
        private long caughtUpNanos;
        private long lastFetchNanos;
        private long leaderEndAtLastFetch = Long.MAX_VALUE;
        /** Of which this partition is, if of any. */
        private @Nullable FollowerSession session;

        private boolean backingOff;
        private long backoffUntilNanos;
    }

    private final long leaderSinceNanos;
    private final Map<Integer, Follower> followers = new HashMap<>();
    /** How long a follower may be out of step, as of the last look at who is. */
    private long lagNanosMax = Long.MAX_VALUE;

    /** @param begunNanos when the leadership began: nobody has fallen behind it before */
    public FollowerStates(long begunNanos) {
        this.leaderSinceNanos = begunNanos;
    }

    private Follower of(int nodeId) {
        return followers.computeIfAbsent(nodeId, id -> {
            Follower fresh = new Follower();
            fresh.caughtUpNanos = leaderSinceNanos;
            fresh.lastFetchNanos = leaderSinceNanos;
            return fresh;
        });
    }

    /**
     * A follower asks for what begins at {@code offset}, and so has confirmed everything before.
     *
     * @param end of the leader's log
     * @return false if a process sent it that another has replaced since
     */
    public boolean onFetch(FollowerSession session, long offset, long end, long nowNanos) {
        long brokerEpoch = session.brokerEpoch();
        Follower follower = of(session.nodeId());
        if (brokerEpoch < follower.brokerEpoch) {
            return false;
        }
        if (brokerEpoch > follower.brokerEpoch) {
            follower.backingOff = false;
        }
        if (offset >= end) {
            follower.caughtUpNanos = nowNanos;
        } else if (offset >= follower.leaderEndAtLastFetch) {
            follower.caughtUpNanos = later(follower.caughtUpNanos, follower.lastFetchNanos);
        }
        follower.brokerEpoch = brokerEpoch;
        follower.session = session;
        // Not the largest: who lost the end of its log says so.
        follower.fetchOffset = offset;
        follower.lastFetchNanos = nowNanos;
        follower.leaderEndAtLastFetch = end;
        return true;
    }

    /** The log of a follower that has fetched begins there; returns whether that is news. */
    public boolean updateLogStart(int nodeId, long logStart) {
        Follower follower = of(nodeId);
        boolean news = follower.logStart != logStart;
        follower.logStart = logStart;
        return news;
    }

    /** Where the logs begin of those of {@code nodes} that have fetched. */
    public Map<Integer, Long> logStarts(List<Integer> nodes) {
        Map<Integer, Long> starts = new HashMap<>();
        for (int node : nodes) {
            Follower follower = followers.get(node);
            if (follower != null && follower.fetchOffset >= 0) {
                starts.put(node, follower.logStart);
            }
        }
        return starts;
    }

    /** The earliest start of a log among {@code nodes}, of which {@code leader}'s begins at {@code own}; -1 if one has not fetched yet. */
    public long lowWatermark(List<Integer> nodes, int leader, long own) {
        long lowest = own;
        for (int node : nodes) {
            if (node != leader) {
                Follower follower = followers.get(node);
                lowest = Math.min(lowest, follower == null ? -1 : follower.logStart);
            }
        }
        return lowest;
    }

    /** The follower asks for nothing here any more in that session. */
    public void onSessionLeft(FollowerSession session, long end) {
        Follower follower = followers.get(session.nodeId());
        if (follower != null && follower.session == session) {
            follower.caughtUpNanos = lastCaughtUpNanos(follower, end);
            follower.session = null;
        }
    }

    /** Everything below is confirmed by the follower; -1 if it has not fetched yet. */
    public long fetchOffset(int nodeId) {
        Follower follower = followers.get(nodeId);
        return follower == null ? -1 : follower.fetchOffset;
    }

    /** The registration under which it fetched last, or -1. */
    public long brokerEpoch(int nodeId) {
        Follower follower = followers.get(nodeId);
        return follower == null ? -1 : follower.brokerEpoch;
    }

    /** The leader's log no longer ends at {@code end}: who had all of it was in step as long as it went on fetching. */
    public void onLeaderAppend(long end) {
        followers.values().forEach(follower -> {
            if (follower.fetchOffset == end) {
                follower.caughtUpNanos = lastCaughtUpNanos(follower, end);
            }
        });
    }

    private static long lastCaughtUpNanos(Follower follower, long end) {
        FollowerSession session = follower.session;
        return session != null && follower.fetchOffset >= end
                ? later(follower.caughtUpNanos, session.lastFetchNanos())
                : follower.caughtUpNanos;
    }

    private static long later(long one, long other) {
        return other - one > 0 ? other : one;
    }

    private boolean lags(Follower follower, long end, long nowNanos) {
        return nowNanos - lastCaughtUpNanos(follower, end) > lagNanosMax;
    }

    /** Those of {@code nodes} that were not in step for longer than {@code lagMax} nanoseconds. */
    public List<Integer> lagging(List<Integer> nodes, int leader, long end, long nowNanos, long lagMax) {
        lagNanosMax = lagMax;
        List<Integer> lagging = new ArrayList<>();
        for (int node : nodes) {
            if (node != leader && lags(of(node), end, nowNanos)) {
                lagging.add(node);
            }
        }
        return lagging;
    }

    /** Those of {@code nodes} that have confirmed everything below {@code offset}, are not out of step for too long, and do not rest. */
    public List<Integer> caughtUpTo(long offset, List<Integer> nodes, int leader, long end, long nowNanos) {
        List<Integer> found = new ArrayList<>();
        for (int node : nodes) {
            Follower follower = followers.get(node);
            if (node != leader
                    && follower != null
                    && follower.fetchOffset >= offset
                    && !lags(follower, end, nowNanos)
                    && !(follower.backingOff && nowNanos - follower.backoffUntilNanos < 0)) {
                found.add(node);
            }
        }
        return found;
    }

    /** The store would not have the node in sync: it is not proposed again before that time. */
    public void backOff(int nodeId, long untilNanos) {
        Follower follower = of(nodeId);
        follower.backingOff = true;
        follower.backoffUntilNanos = untilNanos;
    }
}
