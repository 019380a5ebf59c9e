package io.rowlock.positions;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reserved record of an {@link Inbox}.
 *
 * @param attempts the number of failed attempts so far
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record InboxRecord(
        long id,
        int partition,
        long offset,
        long timestamp,
        int attempts,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers) {

    /** A function's call completes it. This module has no JSON parser, so the headers arrive as words of the form name:value in hex, or only the name for a null value. */
    static final String RESERVED = """
            SELECT id, partition, record_offset, record_millis, attempts, key, value, (
                SELECT string_agg(concat_ws(':', encode(convert_to(h ->> 'key', 'UTF8'), 'hex'), encode(decode(h ->> 'base64', 'base64'), 'hex')), ' ')
                FROM jsonb_array_elements(headers) AS h)
            FROM rowlock.""";

    private static final int CAUSES_MAX = 5;
    private static final int CAUSE_CHARS_MAX = 500;

    /** A header of the record. */
    public record Header(String name, byte @Nullable [] value) {}

    static InboxRecord of(Object[] row) {
        HexFormat hex = HexFormat.of();
        List<Header> headers = Stream.ofNullable((String) row[7])
                .flatMap(all -> Arrays.stream(all.split(" ", -1)))
                .map(word -> word.split(":", -1))
                .map(parts -> new Header(
                        new String(hex.parseHex(parts[0]), StandardCharsets.UTF_8),
                        parts.length == 1 ? null : hex.parseHex(parts[1])))
                .toList();
        return new InboxRecord(
                (Long) row[0],
                (Integer) row[1],
                (Long) row[2],
                (Long) row[3],
                (Integer) row[4],
                (byte[]) row[5],
                (byte[]) row[6],
                headers);
    }

    /** Deletes the record in the application's transaction. Returns false if another worker has taken or tried it, and the work must not run. */
    public CompletionStage<Boolean> take(SqlSession session) {
        return session.test("SELECT rowlock.inbox_take_reserved(?, ?, ?, ?)", id, partition, offset, attempts);
    }

    /** Like {@link #take}, for records that {@link InboxReservations} has kept. Fails unless it has deleted all of them. */
    public static CompletionStage<Boolean> takeAll(SqlSession session, Inbox inbox, List<InboxRecord> records) {
        return session.test(
                        "SELECT rowlock.inbox_take_many(?, ?::text::bigint[], ?::text::integer[], ?::text::bigint[])",
                        inbox.name(),
                        array(records, InboxRecord::id),
                        array(records, InboxRecord::partition),
                        array(records, InboxRecord::offset))
                .thenApply(areTaken -> Positions.allOrNone(List.of(true, areTaken)));
    }

    static CompletionStage<Boolean> releaseAll(SqlSession session, List<InboxRecord> records) {
        return Inbox.readCommitted(session)
                .thenCompose(none -> session.test(
                        "SELECT bool_and(rowlock.inbox_release(id)) FROM unnest(?::text::bigint[]) AS id",
                        array(records, InboxRecord::id)));
    }

    private static String array(List<InboxRecord> records, Function<InboxRecord, Number> field) {
        return records.stream().map(field).map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }

    /** Counts a failed attempt, and returns the result of {@code rowlock.retry}. The stored error starts with the innermost cause. */
    public CompletionStage<String> retry(SqlSession session, Throwable failure) {
        String error = Stream.iterate(failure, Objects::nonNull, SqlFailures::causeOf)
                .limit(CAUSES_MAX)
                .map(cause -> cause.toString().replace('\0', ' '))
                .map(text -> text.substring(0, Math.min(text.length(), CAUSE_CHARS_MAX)))
                .reduce("", (outer, inner) -> outer.isEmpty() ? inner : inner + ", which caused " + outer);
        return Inbox.readCommitted(session)
                .thenCompose(none -> session.query("SELECT rowlock.retry(?, NULL, ?)", id, error))
                .thenApply(rows -> (String) rows.get(0)[0]);
    }

    /** Returns the attempt, because the record is not at fault. */
    public CompletionStage<Boolean> release(SqlSession session) {
        return Inbox.readCommitted(session).thenCompose(none -> session.test("SELECT rowlock.inbox_release(?)", id));
    }

    /** Returns null unless this is a redriven copy. */
    public @Nullable Original original(Inbox inbox) {
        return Original.ofRedriven(
                inbox.topic(),
                name -> headers.stream()
                        .filter(header -> header.name().equals(name))
                        .map(Header::value)
                        .filter(Objects::nonNull)
                        .map(value -> new String(value, StandardCharsets.UTF_8))
                        .findFirst()
                        .orElse(null));
    }
}
