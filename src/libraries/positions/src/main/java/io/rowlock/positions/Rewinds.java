package io.rowlock.positions;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The statements with which a consumer follows {@code rowlock.rewind}. They do nothing in a database whose functions are too old for that. */
public final class Rewinds {

    /** How often a consumer compares its positions with the stored ones. A busy partition notices a rewind at its next record. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final String IS_INSTALLED = "SELECT to_regproc('rowlock.replay_poll') IS NOT NULL";
    private static final String POLL = "SELECT * FROM rowlock.replay_poll(?, ?, ?::text::integer[], ?::text::bigint[])";
    private static final String OFFSETS = "SELECT * FROM rowlock.replay_offsets(?, ?)";
    private static final String NOTE_FAILURE = "SELECT true FROM rowlock.replay_note_failure(?, ?, ?, ?)";
    private static final String ADMITS_COPY = "SELECT rowlock.replay_admits_copy(?, ?, ?, ?)";
    private static final String SEND_NOTHING = "SELECT set_config('rowlock.replaying', 'on', true) IS NOT NULL";

    private Rewinds() {}

    /**
     * Returns the running replays of partitions. Call it after their positions are known. With the opposite order, a rewind in between would
     * give the new position without its replay, and the consumer would send its records again.
     */
    public static CompletionStage<Map<PositionKey, Replay>> load(SqlSession session, Collection<PositionKey> keys) {
        Map<PositionKey, Replay> replays = new HashMap<>();
        return ifInstalled(
                        session,
                        () -> SqlSession.forEach(byTopic(keys), some -> {
                            PositionKey any = some.get(0);
                            return session.query(OFFSETS, any.group(), any.topic())
                                    .thenAccept(rows -> {
                                        for (Object[] row : rows) {
                                            Replay replay = replays.computeIfAbsent(
                                                    new PositionKey(any.group(), any.topic(), (Integer) row[0]),
                                                    key -> new Replay((Long) row[1], new HashSet<>()));
                                            if (row[2] != null) {
                                                replay.unsent().add((Long) row[2]);
                                            }
                                        }
                                    });
                        }))
                .thenApply(done -> replays);
    }

    /**
     * Returns the partitions whose stored position is below the one that the consumer knows. It must be the first work of its transaction.
     *
     * @param known the positions that had committed before the transaction began
     * @param logStarts the first offsets of the partitions whose leader has responded
     */
    public static CompletionStage<Set<PositionKey>> poll(
            SqlSession session, Map<PositionKey, Long> known, Map<PositionKey, Long> logStarts) {
        Set<PositionKey> rewound = new HashSet<>();
        Function<List<PositionKey>, CompletionStage<?>> pollTopic = some -> {
            PositionKey any = some.get(0);
            return session.query(
                            POLL,
                            any.group(),
                            any.topic(),
                            array(some, PositionKey::partition),
                            array(some, key -> logStarts.containsKey(key) ? logStarts.get(key) : "NULL"))
                    .thenAccept(rows -> rows.forEach(row -> {
                        PositionKey key = new PositionKey(any.group(), any.topic(), (Integer) row[0]);
                        if ((Long) row[1] < known.getOrDefault(key, 0L)) {
                            rewound.add(key);
                        }
                    }));
        };
        return Inbox.readCommitted(session)
                .thenCompose(done -> ifInstalled(session, () -> SqlSession.forEach(byTopic(known.keySet()), pollTopic)))
                .thenApply(done -> rewound);
    }

    /** Makes the outbox drop the records of this transaction from now on. */
    public static CompletionStage<Boolean> sendNothing(SqlSession session) {
        return session.test(SEND_NOTHING);
    }

    /** Notes that this transaction passes a record without processing it, because it becomes a retry or a dead letter. */
    public static CompletionStage<Boolean> noteFailure(SqlSession session, PositionKey key, long offset) {
        return ifInstalled(
                session, () -> session.query(NOTE_FAILURE, key.group(), key.topic(), key.partition(), offset));
    }

    /** Returns whether this transaction may process a copy. It must skip one whose original a replay delivers, or has delivered. */
    public static CompletionStage<Boolean> admitsCopy(SqlSession session, String group, Original original) {
        return session.test(IS_INSTALLED)
                .thenCompose(isInstalled -> isInstalled
                        ? session.test(ADMITS_COPY, group, original.topic(), original.partition(), original.offset())
                        : CompletableFuture.completedFuture(true));
    }

    private static CompletionStage<Boolean> ifInstalled(SqlSession session, Supplier<CompletionStage<?>> work) {
        return session.test(IS_INSTALLED)
                .thenCompose(isInstalled ->
                        isInstalled ? work.get().thenApply(done -> true) : CompletableFuture.completedFuture(false));
    }

    private static Collection<List<PositionKey>> byTopic(Collection<PositionKey> keys) {
        return keys.stream()
                .sorted()
                .collect(Collectors.groupingBy(PositionKey::topic, TreeMap::new, Collectors.toList()))
                .values();
    }

    private static String array(List<PositionKey> keys, Function<PositionKey, Object> element) {
        return keys.stream().map(element).map(Object::toString).collect(Collectors.joining(",", "{", "}"));
    }
}
