package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Selects and decodes rows of {@code rowlock.outbox}. An older {@code rowlock.produce} has fewer limits, and the table's owner can write
 * any row. PostgreSQL therefore measures each row, and withholds the content of one that a node should not load.
 */
final class OutboxRows {
    /** These are also the limits of {@code rowlock.produce}. */
    private static final int BYTES_MAX = 8 << 20;

    private static final int HEADERS_MAX = 100_000;

    private OutboxRows() {}

    /**
     * A query that ends with the row at which the sum of {@link OutboxRow#memoryBytes} reaches a limit, which is its first and last parameter.
     *
     * @param rows selects the columns of the outbox, and their order as {@code n}
     */
    static String selectLeading(String rows) {
        return select(rows, "memory_before < ?::bigint");
    }

    /** A query for all rows. Those after the limit in its first parameter have a defect instead of their content. */
    static String selectAll(String rows) {
        return select(rows, "true");
    }

    /**
     * OFFSET 0 makes PostgreSQL compute each measure once. The innermost ORDER BY costs nothing for rows with an ordinality, and saves
     * a sort for the window. A sum of bigints would compute with decimals.
     */
    private static String select(String rows, String condition) {
        return String.format(Locale.ROOT, """
            SELECT id, lane, millis, pg_catalog.left(role_name, 1000), pg_catalog.left(topic, 250), partition,
                CASE WHEN loaded THEN key END, CASE WHEN loaded THEN value END,
                CASE WHEN loaded THEN header_keys END, CASE WHEN loaded THEN header_values END,
                least(greatest(size, bytes), %2$d)::integer,
                CASE WHEN NOT loaded THEN bytes END, CASE WHEN NOT loaded THEN headers END, CASE WHEN NOT loaded THEN malformed END
            FROM (
                SELECT *, valid AND memory_before < ?::bigint AS loaded
                FROM (
                    SELECT *, coalesce(sum((%5$d + least(greatest(size, bytes), %2$d) + CASE WHEN valid THEN %5$d * headers ELSE 0 END)::integer)
                        OVER (ORDER BY n ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0) AS memory_before
                    FROM (
                        SELECT *, NOT malformed AND bytes <= %2$d AND headers <= %3$d AS valid
                        FROM (
                            SELECT o.*,
                                CASE WHEN isfinite(created_at) THEN floor(round(date_part('epoch', created_at) * 1e6::float8) / 1e3::float8)::bigint END AS millis,
                                coalesce(cardinality(header_keys), 0)::bigint AS headers,
                                coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0)
                                    + CASE WHEN cardinality(header_keys) <= %3$d AND cardinality(header_values) <= %3$d THEN (
                                        SELECT coalesce(sum(2::bigint + octet_length(k) + coalesce(octet_length(v), 0)), 0)::bigint
                                        FROM unnest(header_keys, header_values) AS h (k, v)) ELSE 0 END AS bytes,
                                NOT isfinite(created_at) OR octet_length(topic) > 249 OR octet_length(role_name) > 1000 OR CASE
                                    WHEN coalesce(cardinality(header_keys), 0) <> coalesce(cardinality(header_values), 0)
                                        OR array_ndims(header_keys) > 1 OR array_ndims(header_values) > 1 THEN true
                                    ELSE array_position(header_keys, NULL) IS NOT NULL END AS malformed
                            FROM (%1$s) AS o ORDER BY n OFFSET 0) AS measured) AS checked) AS counted) AS decided
            WHERE %4$s ORDER BY n""", rows, BYTES_MAX, HEADERS_MAX, condition, OutboxRow.OBJECT_BYTES);
    }

    /** @param principal null for the role that inserted the row */
    static OutboxRow decode(ResultSet row, @Nullable Principal principal) throws SQLException {
        String lane = row.getString(2);
        return new OutboxRow(
                row.getLong(1),
                lane.isEmpty() ? null : partitionOf(lane),
                row.getLong(3),
                principal == null ? Principal.user(row.getString(4)) : principal,
                row.getString(5),
                row.getObject(6, Integer.class),
                row.getBytes(7),
                row.getBytes(8),
                headers(row.getArray(9), row.getArray(10)),
                row.getInt(11),
                row.getObject(12) == null ? null : defect(row.getLong(12), row.getLong(13), row.getBoolean(14)));
    }

    private static OutboxRow.Defect defect(long bytes, long headers, boolean malformed) {
        if (malformed) {
            return new OutboxRow.Defect(
                    ParkReason.INVALID,
                    "The row has an invalid time, topic, role or header. Insert rows only with rowlock.produce");
        }
        String message;
        if (headers > HEADERS_MAX) {
            message = "The record has " + headers + " headers, but the limit is " + HEADERS_MAX;
        } else if (bytes > BYTES_MAX) {
            message = "The record has " + bytes + " bytes, but the limit of an outbox is " + BYTES_MAX;
        } else {
            message = "The unconfirmed batches exceed the relay's memory";
        }
        return new OutboxRow.Defect(ParkReason.TOO_LARGE, message);
    }

    private static List<OutboxRow.Header> headers(@Nullable Array keys, @Nullable Array values) throws SQLException {
        if (keys == null || values == null) {
            return List.of();
        }
        String[] names = (String[]) keys.getArray();
        byte[][] contents = (byte[][]) values.getArray();
        return IntStream.range(0, names.length)
                .mapToObj(i -> new OutboxRow.Header(names[i], contents[i]))
                .toList();
    }

    static String laneOf(@Nullable PartitionId partition) {
        return partition == null ? "" : partition.topicId() + ":" + partition.index();
    }

    static PartitionId partitionOf(String lane) {
        int colon = lane.indexOf(':');
        return new PartitionId(UUID.fromString(lane.substring(0, colon)), Integer.parseInt(lane.substring(colon + 1)));
    }
}
