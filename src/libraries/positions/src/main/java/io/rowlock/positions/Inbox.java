package io.rowlock.positions;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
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

    private static final String WAS_CREATED = "SELECT pg_stat_get_xact_tuples_inserted('rowlock.inbox'::regclass) > 0";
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
        return readCommitted(session)
                // The offsets are only a default, so the warning that they have no effect does not apply.
                .thenCompose(none -> session.query("SET LOCAL client_min_messages = error"))
                .thenCompose(none -> session.test("SELECT to_regproc('rowlock.open_inbox') IS NOT NULL"))
                .thenCompose(isInstalled -> {
                    if (!isInstalled) {
                        throw SqlFailures.raise(
                                "The database has no function rowlock.open_inbox. Install it with the node's command install-sql",
                                "42883");
                    }
                    return session.test(
                            OPEN, name(), topic, maxAttempts, backoffMillis, deadLetterTopic, group, offsets);
                })
                .thenCompose(opened -> session.test(WAS_CREATED))
                .thenApply(isNew -> {
                    if (isNew && starts.values().stream().anyMatch(offset -> offset > 0)) {
                        System.getLogger(Inbox.class.getName())
                                .log(
                                        System.Logger.Level.WARNING,
                                        "Inbox " + name()
                                                + " is new. It leaves out the records before its group's positions, or else before these offsets, by partition: "
                                                + offsets);
                    }
                    return true;
                });
    }

    /** The payload with which a node announces its records. */
    String payload() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(name().getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }

    /** Returns the pause after a worker has found no record, given its previous pause. */
    public static long idleMillis(long previous) {
        return Math.max(IDLE_MIN_MILLIS, Math.min(IDLE_MAX_MILLIS, 2 * previous));
    }

    /** Under the application's isolation level, the workers' bookkeeping would conflict. */
    static CompletionStage<?> readCommitted(SqlSession session) {
        return session.query("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    }
}
