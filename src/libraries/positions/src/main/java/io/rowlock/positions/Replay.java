package io.rowlock.positions;

import java.util.Set;

/**
 * The records of a partition whose outgoing records were sent before a {@code rowlock.rewind}. A transaction sends the outgoing records of all
 * its records or of none, so it must not have records of both kinds.
 *
 * @param end the position before the rewind
 * @param unsent the earlier offsets that had become retries or dead letters, and so have sent nothing
 */
public record Replay(long end, Set<Long> unsent) {

    public static final Replay NONE = new Replay(0, Set.of());

    public boolean hasSent(long offset) {
        return offset < end && !unsent.contains(offset);
    }
}
