package io.rowlock.broker.partition.isr;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of each follower's progress, from its fetches in one leader epoch. Fetches in earlier epochs prove
 * nothing about its log. Confined to the partition's owner.
 */
public final class FollowerStates {

    private static final class Follower {
        private long brokerEpoch = -1;
        private long fetchOffset = -1;
        private long logStart = -1;
        private long caughtUpNanos;
        private long lastFetchNanos;
        private long leaderEndAtLastFetch = Long.MAX_VALUE;
        /** The fetch session that contains this partition, if any. */
        private @Nullable FollowerSession session;

        private boolean backingOff;
        private long backoffUntilNanos;
    }

    private final long leaderSinceNanos;
    private final Map<Integer, Follower> followers = new HashMap<>();
    /** The maximum lag time by node, as passed to the last call of {@link #lagging}. */
    private IntToLongFunction lagNanosMax = node -> Long.MAX_VALUE;

    /** @param leaderSinceNanos the start of the leader epoch, at which every follower counts as caught up */
    public FollowerStates(long leaderSinceNanos) {
        this.leaderSinceNanos = leaderSinceNanos;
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
     * Records a fetch at {@code offset}, which confirms all earlier records.
     *
     * @param leaderEnd the leader's log end offset
     * @return false if the fetch has an outdated broker epoch
     */
    public boolean onFetch(FollowerSession session, long offset, long leaderEnd, long nowNanos) {
        long brokerEpoch = session.brokerEpoch();
        Follower follower = of(session.nodeId());
        if (brokerEpoch < follower.brokerEpoch) {
            return false;
        }
        if (brokerEpoch > follower.brokerEpoch) {
            follower.backingOff = false;
        }
        if (offset >= leaderEnd) {
            follower.caughtUpNanos = nowNanos;
        } else if (offset >= follower.leaderEndAtLastFetch) {
            follower.caughtUpNanos = later(follower.caughtUpNanos, follower.lastFetchNanos);
        }
        follower.brokerEpoch = brokerEpoch;
        follower.session = session;
        // Not the maximum: a follower that lost the end of its log fetches at a lower offset.
        follower.fetchOffset = offset;
        follower.lastFetchNanos = nowNanos;
        follower.leaderEndAtLastFetch = leaderEnd;
        return true;
    }

    /** Records a follower's log start offset. Returns whether it changed. */
    public boolean updateLogStart(int nodeId, long logStart) {
        Follower follower = of(nodeId);
        boolean changed = follower.logStart != logStart;
        follower.logStart = logStart;
        return changed;
    }

    /** The log start offsets of those {@code nodes} that have fetched. */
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

    /** The lowest log start offset among {@code nodes}, or -1 if a follower has not fetched yet. */
    public long lowWatermark(List<Integer> nodes, int leader, long leaderLogStart) {
        long lowest = leaderLogStart;
        for (int node : nodes) {
            if (node != leader) {
                Follower follower = followers.get(node);
                lowest = Math.min(lowest, follower == null ? -1 : follower.logStart);
            }
        }
        return lowest;
    }

    /** Records that the follower removed this partition from {@code session}. */
    public void onSessionLeft(FollowerSession session, long leaderEnd) {
        Follower follower = followers.get(session.nodeId());
        if (follower != null && follower.session == session) {
            follower.caughtUpNanos = lastCaughtUpNanos(follower, leaderEnd);
            follower.session = null;
        }
    }

    /** The offset up to which the follower has confirmed its log, or -1 if it has not fetched yet. */
    public long fetchOffset(int nodeId) {
        Follower follower = followers.get(nodeId);
        return follower == null ? -1 : follower.fetchOffset;
    }

    /** The broker epoch of the follower's last fetch, or -1. */
    public long brokerEpoch(int nodeId) {
        Follower follower = followers.get(nodeId);
        return follower == null ? -1 : follower.brokerEpoch;
    }

    /**
     * Called when the log grows beyond {@code leaderEnd}. Followers at that offset were caught up until their session's
     * last fetch.
     */
    public void onLeaderAppend(long leaderEnd) {
        followers.values().forEach(follower -> {
            if (follower.fetchOffset == leaderEnd) {
                follower.caughtUpNanos = lastCaughtUpNanos(follower, leaderEnd);
            }
        });
    }

    private static long lastCaughtUpNanos(Follower follower, long leaderEnd) {
        FollowerSession session = follower.session;
        return session != null && follower.fetchOffset >= leaderEnd
                ? later(follower.caughtUpNanos, session.lastFetchNanos())
                : follower.caughtUpNanos;
    }

    private static long later(long one, long other) {
        return other - one > 0 ? other : one;
    }

    private boolean lags(int node, long leaderEnd, long nowNanos) {
        return nowNanos - lastCaughtUpNanos(of(node), leaderEnd) > lagNanosMax.applyAsLong(node);
    }

    /** The followers among {@code nodes} that have not been caught up for more than {@code lagMax} nanoseconds. */
    public List<Integer> lagging(
            List<Integer> nodes, int leader, long leaderEnd, long nowNanos, IntToLongFunction lagMax) {
        lagNanosMax = lagMax;
        List<Integer> lagging = new ArrayList<>();
        for (int node : nodes) {
            if (node != leader && lags(node, leaderEnd, nowNanos)) {
                lagging.add(node);
            }
        }
        return lagging;
    }

    /** The followers among {@code nodes} that have reached {@code offset}, are not lagging, and are not backing off. */
    public List<Integer> caughtUpTo(long offset, List<Integer> nodes, int leader, long leaderEnd, long nowNanos) {
        List<Integer> found = new ArrayList<>();
        for (int node : nodes) {
            Follower follower = followers.get(node);
            if (node != leader
                    && follower != null
                    && follower.fetchOffset >= offset
                    && !lags(node, leaderEnd, nowNanos)
                    && !(follower.backingOff && nowNanos - follower.backoffUntilNanos < 0)) {
                found.add(node);
            }
        }
        return found;
    }

    /**
     * Excludes a follower from {@link #caughtUpTo} until {@code untilNanos}, because the store rejected it for the ISR.
     */
    public void backOff(int nodeId, long untilNanos) {
        Follower follower = of(nodeId);
        follower.backingOff = true;
        follower.backoffUntilNanos = untilNanos;
    }
}
