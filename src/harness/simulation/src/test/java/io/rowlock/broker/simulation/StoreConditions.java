package io.rowlock.broker.simulation;

import io.rowlock.testkit.SimRandom;
import java.util.HashSet;
import java.util.Set;

/** The store's current outages, stalls and loss rates. */
public final class StoreConditions {
    private static final int STALL_MILLIS_MAX = 3_000;
    private static final int LATE_PER_MILLE = 200;

    private final Set<Integer> cutOff = new HashSet<>();
    private final Set<Integer> withoutLateRequests = new HashSet<>();
    private boolean away;
    private int stallsPerMille;
    private int lostPerMille;

    /** Makes the store unreachable for all nodes. */
    public void setDown(boolean isAway) {
        away = isAway;
    }

    /** Makes the store unreachable for one node. */
    public void cutOff(int nodeId) {
        cutOff.add(nodeId);
    }

    /** Like {@link #cutOff}, but none of the node's further requests runs late either. */
    public void cutOffCompletely(int nodeId) {
        cutOff(nodeId);
        withoutLateRequests.add(nodeId);
    }

    public void reach(int nodeId) {
        withoutLateRequests.remove(nodeId);
        cutOff.remove(nodeId);
    }

    void setStalls(int perMille) {
        stallsPerMille = perMille;
    }

    void setLosses(int perMille) {
        lostPerMille = perMille;
    }

    public void clear() {
        away = false;
        cutOff.clear();
        withoutLateRequests.clear();
        stallsPerMille = 0;
        lostPerMille = 0;
    }

    boolean isUnreachableFrom(int nodeId) {
        return away || cutOff.contains(nodeId);
    }

    int lostRequestsPerMille() {
        return lostPerMille;
    }

    int lostResponsesPerMille() {
        return lostPerMille;
    }

    /** Whether a request of a disconnected caller still runs, as after it waited for a lock. */
    boolean isLate(int nodeId, SimRandom random) {
        return random.chance(LATE_PER_MILLE) && !withoutLateRequests.contains(nodeId);
    }

    /** The extra latency of this request. */
    long stallMillis(SimRandom random) {
        return random.chance(stallsPerMille) ? 1 + random.nextInt(STALL_MILLIS_MAX) : 0;
    }
}
