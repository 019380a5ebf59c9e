package io.rowlock.connector.observability;

import io.rowlock.client.TopicPartition;
import io.rowlock.ports.SystemClock;
import io.rowlock.positions.SqlFailures;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record that a channel retries, and that the rest of its partition waits for.
 *
 * @param ownFailures the attempts that have not failed for the state of the database
 */
public record Blockage(
        TopicPartition partition, long offset, Instant since, int attempts, int ownFailures, Throwable cause) {

    /** About 6 s of backoff. */
    private static final int LASTING_ATTEMPTS = 6;

    /** Some messages contain the whole payload. */
    private static final int CAUSE_CHARS_MAX = 500;

    private static final int CAUSES_MAX = 100;

    /** Counts a failed attempt. */
    public static Blockage after(@Nullable Blockage before, TopicPartition partition, long offset, Throwable failure) {
        Throwable cause = SqlFailures.of(failure) instanceof SQLException sql
                ? sql
                : Stream.iterate(failure, Objects::nonNull, SqlFailures::causeOf)
                        .limit(CAUSES_MAX)
                        .reduce(failure, (outer, inner) -> inner);
        int own = SqlFailures.isTransient(failure) ? 0 : 1;
        return before == null || before.offset != offset
                ? new Blockage(partition, offset, Instant.ofEpochMilli(new SystemClock().wallMillis()), 1, own, cause)
                : new Blockage(partition, offset, before.since, before.attempts + 1, before.ownFailures + own, cause);
    }

    /** Returns this blockage as part of one that began earlier, with another record. */
    public Blockage following(Blockage earlier) {
        return new Blockage(partition, offset, earlier.since, earlier.attempts + 1, ownFailures, cause);
    }

    /** Names the first of several records. */
    public static String describe(List<Blockage> all) {
        return all.get(0) + (all.size() > 1 ? " (" + all.size() + " partitions are blocked)" : "");
    }

    public boolean isLasting() {
        return attempts >= LASTING_ATTEMPTS;
    }

    double seconds() {
        return Math.max(0, new SystemClock().wallMillis() - since.toEpochMilli()) / 1000.0;
    }

    /** The labels of its metric, beside the channel. */
    Map<String, String> labels() {
        return Map.of(
                "topic",
                partition.topic(),
                "partition",
                Integer.toString(partition.partition()),
                "offset",
                Long.toString(offset),
                "error.type",
                cause.getClass().getName());
    }

    @Override
    public String toString() {
        String why = cause.toString();
        return partition + " is blocked at offset " + offset + " after " + attempts + " failed attempts since " + since
                + ": " + why.substring(0, Math.min(why.length(), CAUSE_CHARS_MAX));
    }
}
