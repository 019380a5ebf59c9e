package io.rowlock.positions;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The inbox from which a group's workers take the records of a topic. A worker reserves a record, takes it in the application's transaction, and
 * reports a failure after the rollback.
 *
 * @param deadLetterTopic null to hold a key after its last attempt
 */
public record Inbox(
        String group,
        String topic,
        int maxAttempts,
        int backoffMillis,
        @Nullable String deadLetterTopic) {

    public static final String MAX_ATTEMPTS = "inbox.max-attempts";
    public static final String MAX_ATTEMPTS_DEFAULT = "20";
    public static final String BACKOFF = "inbox.backoff.ms";
    public static final String BACKOFF_DEFAULT = "1000";

    private static final int BACKOFF_MAX_MILLIS = 86_400_000;
    private static final long IDLE_MIN_MILLIS = 20;
    private static final long IDLE_MAX_MILLIS = 500;

    private static final String OPEN =
            "SELECT true FROM rowlock.open_inbox(?, ?, ?, ?::integer * interval '1 ms', ?, ?, ?::text::bigint[])";

    /**
     * @param setting returns the value of a setting, or null
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Inbox of(
            String group, String topic, Function<String, @Nullable String> setting, @Nullable String deadLetterTopic) {
        return new Inbox(
                group,
                topic,
                number(
                        MAX_ATTEMPTS,
                        Objects.requireNonNullElse(setting.apply(MAX_ATTEMPTS), MAX_ATTEMPTS_DEFAULT),
                        1,
                        Integer.MAX_VALUE),
                number(
                        BACKOFF,
                        Objects.requireNonNullElse(setting.apply(BACKOFF), BACKOFF_DEFAULT),
                        0,
                        BACKOFF_MAX_MILLIS),
                deadLetterTopic);
    }

    private static int number(String name, String text, int min, int max) {
        long value = text.strip().matches("\\d{1,18}") ? Long.parseLong(text.strip()) : -1;
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    name + " must be a number from " + min + " to " + max + ", not '" + text + "'");
        }
        return (int) value;
    }

    /** The name in SQL. */
    public String name() {
        return group + "/" + topic;
    }

    /**
     * Creates the inbox at the group's positions, or updates its settings. It must be the first work of its transaction.
     *
     * @param starts by partition, the offset at which a new inbox starts if the group has no position. The default is the log start offset
     */
    public CompletionStage<Boolean> open(SqlSession session, Map<Integer, Long> starts) {
        String offsets = IntStream.rangeClosed(0, starts.isEmpty() ? -1 : Collections.max(starts.keySet()))
                .mapToObj(partition -> Objects.toString(starts.get(partition), "NULL"))
                .collect(Collectors.joining(",", "{", "}"));
        return session.query("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
                .thenCompose(none -> session.test("SELECT to_regproc('rowlock.open_inbox') IS NOT NULL"))
                .thenCompose(isInstalled -> {
                    if (!isInstalled) {
                        throw SqlFailures.raise(
                                "The database has no function rowlock.open_inbox. Install it with the node's command install-sql",
                                "42883");
                    }
                    return session.test(
                            OPEN, name(), topic, maxAttempts, backoffMillis, deadLetterTopic, group, offsets);
                });
    }

    /** Reserves a due record. It needs a transaction of its own, whose commit is not durable. */
    public CompletionStage<Optional<InboxRecord>> reserve(SqlSession session) {
        return session.query(InboxRecord.RESERVE, name())
                .thenApply(rows -> rows.stream().findFirst().map(InboxRecord::of));
    }

    /** Returns the pause after a worker has found no record, given its previous pause. */
    public static long idleMillis(long previous) {
        return Math.max(IDLE_MIN_MILLIS, Math.min(IDLE_MAX_MILLIS, 2 * previous));
    }
}
