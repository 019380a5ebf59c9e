package io.rowlock.sql;

import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.TooManyOffsetsException;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;

/** Reads the columns that the queries of consumers' progress have in common. */
public final class ProgressColumns {

    private ProgressColumns() {}

    /** Reads the array of partitions in this column, and the array of their offsets in the next one. Both may be null. */
    public static Map<Integer, Long> offsets(ResultSet row, int column) throws SQLException {
        Map<Integer, Long> offsets = new TreeMap<>();
        Array partitions = row.getArray(column);
        if (partitions != null) {
            Integer[] indexes = (Integer[]) partitions.getArray();
            Long[] values = (Long[]) row.getArray(column + 1).getArray();
            for (int i = 0; i < indexes.length; i++) {
                offsets.put(indexes[i], values[i]);
            }
        }
        return offsets;
    }

    /** Rejects a result that its query's limit has cut, because retention would not wait for the omitted consumers. */
    public static void checkSize(long rows) {
        if (rows > ConsumerProgress.OFFSETS_MAX) {
            throw new TooManyOffsetsException();
        }
    }
}
