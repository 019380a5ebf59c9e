package io.rowlock.positions;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * The positions of some partitions as they were read at one time, which decide where consumption starts.
 *
 * <p>A position moves to the id of a re-created topic only for a record of that topic, and only if it is not above the
 * log start offset. Otherwise a restore of the deleted topic would lack the position, or a promoted topic would skip
 * records.
 *
 * @param <P> the Kafka client's type for a partition
 * @param <O> its type for a committed offset
 */
public final class StoredPositions<P, O> {

    /** Converts the types of a Kafka client, for one group. */
    public interface ClientTypes<P, O> {

        PositionKey key(P partition);

        long offset(O committed);

        String metadata(O committed);

        /** Returns an offset with the metadata {@link Positions#TAG}. An unknown epoch is -1. */
        O tagged(long offset, int leaderEpoch);
    }

    private static final String FUNCTIONS = """
            SELECT to_regproc('rowlock.consume') IS NOT NULL, to_regproc('rowlock.stored_position') IS NOT NULL, current_database()
            """;
    private static final String READ =
            "SELECT next_offset, coalesce(leader_epoch, -1), version FROM rowlock.stored_position(?, ?, ?)";
    private static final String RESET = "SELECT rowlock.reset_position(?, ?, ?, ?, ?)";

    private final ClientTypes<P, O> types;
    private final boolean isMirrored;
    private final Map<P, O> offsets = new HashMap<>();
    private final Map<P, Long> versions = new HashMap<>();
    private final Map<P, Long> moved = new HashMap<>();

    private StoredPositions(ClientTypes<P, O> types, boolean isMirrored) {
        this.types = types;
        this.isMirrored = isMirrored;
    }

    public static <P, O> CompletionStage<StoredPositions<P, O>> read(
            SqlSession session, ClientTypes<P, O> types, Collection<P> partitions) {
        return session.query(FUNCTIONS).thenCompose(rows -> {
            Object[] found = rows.get(0);
            if (!(Boolean) found[0]) {
                throw SqlFailures.raise(
                        "Database " + found[2]
                                + " has no function rowlock.consume. Install it with the node's command install-sql",
                        "42883");
            }
            StoredPositions<P, O> stored = new StoredPositions<>(types, (Boolean) found[1]);
            return SqlSession.forEach(stored.isMirrored ? partitions : List.<P>of(), each -> stored.add(session, each))
                    .thenApply(done -> stored);
        });
    }

    private CompletionStage<?> add(SqlSession session, P partition) {
        PositionKey key = types.key(partition);
        return session.query(READ, key.group(), key.topic(), key.partition()).thenAccept(rows -> {
            for (Object[] row : rows) {
                offsets.put(partition, types.tagged((Long) row[0], (Integer) row[1]));
                versions.put(partition, (Long) row[2]);
            }
        });
    }

    /** False in the cluster's database, where the positions are the committed offsets and this object has none. */
    public boolean isMirrored() {
        return isMirrored;
    }

    public boolean has(P partition) {
        return offsets.containsKey(partition);
    }

    /**
     * Lets {@link #applyResets} move positions of another topic id to the current topic, if they cover none of its records. That holds for a
     * re-created topic which continues its offsets.
     */
    public void moveIfNotBeyond(Map<P, Long> logStarts) {
        offsets.forEach((partition, position) -> {
            if (types.offset(position) <= logStarts.getOrDefault(partition, -1L)) {
                moved.put(partition, types.offset(position));
            }
        });
    }

    /**
     * Stores first offsets and an operator's resets in an application's database, and returns where consumption starts. Fails if a
     * position has changed since it was read, because its owner may have stored the same reset and consumed from there.
     *
     * @param committed the group's offsets, fetched after the positions were read, and the first offsets of new partitions
     */
    public CompletionStage<Map<P, O>> applyResets(SqlSession session, Map<P, O> committed) {
        Map<P, O> starts = new HashMap<>(offsets);
        Map<P, Long> resets = new TreeMap<>(Comparator.comparing(types::key));
        resets.putAll(moved);
        committed.forEach((partition, offset) -> {
            if (!has(partition) || !types.metadata(offset).equals(Positions.TAG)) {
                resets.put(partition, types.offset(offset));
            }
        });
        // Version 0 is the start that a rewind gives a partition without a position. The group's offset there is from
        // before the rewind.
        versions.forEach((partition, version) -> {
            if (version == 0) {
                resets.put(partition, 0L);
            }
        });
        resets.forEach((partition, offset) -> starts.put(partition, types.tagged(offset, -1)));
        return SqlSession.forEach(resets.entrySet(), each -> reset(session, each.getKey(), each.getValue()))
                .thenApply(done -> starts);
    }

    private CompletionStage<?> reset(SqlSession session, P partition, long offset) {
        PositionKey key = types.key(partition);
        return session.test(
                        RESET, key.group(), key.topic(), key.partition(), offset, versions.getOrDefault(partition, 0L))
                .thenAccept(isReset -> {
                    if (!isReset) {
                        throw SqlFailures.raise("The position of " + partition + " changed during its reset", "40001");
                    }
                });
    }
}
