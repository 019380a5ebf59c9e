package io.rowlock.broker.cluster.rollcall;

import java.time.Instant;

/**
 * One run of one database server on one copy of the data. No commit is lost within an incarnation.
 *
 * @param origin differs after a dump or a branch of Neon was restored
 * @param walTimeline differs after a promotion; empty if the server does not show it
 * @param synchronous whether commits wait for a standby. This can change within the incarnation
 */
public record Incarnation(String origin, String walTimeline, Instant startedAt, boolean synchronous) {

    public boolean isSameAs(Incarnation other) {
        return origin.equals(other.origin)
                && walTimeline.equals(other.walTimeline)
                && startedAt.equals(other.startedAt);
    }
}
