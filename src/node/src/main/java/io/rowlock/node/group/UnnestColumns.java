package io.rowlock.node.group;

import io.rowlock.broker.group.store.StoredText;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Converts rows into one array for each column, as parameters of SQL's {@code unnest}. */
public final class UnnestColumns {

    private UnnestColumns() {}

    /** Returns the {@linkplain StoredText stored forms}. Group ids need {@link #groupIds}. */
    public static <T> String[] texts(Collection<T> rows, Function<T, @Nullable String> property) {
        return rows.stream()
                .map(row -> StoredText.encodeNullable(property.apply(row)))
                .toArray(String[]::new);
    }

    public static <T> String[] groupIds(Collection<T> rows, Function<T, String> property) {
        return rows.stream().map(property).map(StoredText::encodeGroupId).toArray(String[]::new);
    }

    public static <T> int[] ints(Collection<T> rows, ToIntFunction<T> property) {
        return rows.stream().mapToInt(property).toArray();
    }

    public static <T> long[] longs(Collection<T> rows, ToLongFunction<T> property) {
        return rows.stream().mapToLong(property).toArray();
    }

    public static short[] shorts(Collection<Integer> numbers) {
        return shorts(List.copyOf(numbers), number -> number);
    }

    public static <T> short[] shorts(Collection<T> rows, ToIntFunction<T> property) {
        short[] column = new short[rows.size()];
        int i = 0;
        for (T row : rows) {
            column[i++] = (short) property.applyAsInt(row);
        }
        return column;
    }
}
