package io.rowlock.broker.cluster.image;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The named fields of an entry's key or value, from which its encoder and its decoder are derived. Immutable.
 *
 * <p>A declaration is a function that builds the object from its fields:
 *
 * <pre>{@code
 * Layout<PartitionId> layout = Layout.of(f -> new PartitionId(
 *         f.field("topicId", ID, PartitionId::topicId),
 *         f.field("partition", INT, PartitionId::index)));
 * }</pre>
 *
 * <p>The decoder runs it with calls that parse the next stored text. The encoder runs it with calls that store the getter's value, and
 * discards the result. <b>The order of the calls is therefore the stored order</b>, on which older releases and the SQL views depend.
 * Append a new field as {@linkplain Fields#optional optional}: a decoder ignores the fields after those that it knows.
 */
public final class Layout<T> {
    private final Function<Fields<T>, T> declaration;

    private Layout(Function<Fields<T>, T> declaration) {
        this.declaration = declaration;
    }

    public static <T> Layout<T> of(Function<Fields<T>, T> declaration) {
        return new Layout<>(declaration);
    }

    /** Has a single field. */
    public static <V> Layout<V> of(String name, FieldType<V> type) {
        return of(f -> f.field(name, type, value -> value));
    }

    public static <K, V> Layout<Map.Entry<K, V>> pair(
            String first, FieldType<K> firstType, String second, FieldType<V> secondType) {
        return of(f -> Map.entry(
                f.field(first, firstType, Map.Entry::getKey), f.field(second, secondType, Map.Entry::getValue)));
    }

    /** @throws IndexOutOfBoundsException if a required field is missing */
    public T decode(List<String> stored) {
        return decode(List.of(), stored);
    }

    /** Decodes a value whose object also has the {@linkplain Fields#key entry's key}. */
    public T decode(List<String> key, List<String> stored) {
        return declaration.apply(new Fields<>(null, new Row(key, stored)));
    }

    /** Decodes all entries of a kind, in no particular order. */
    public <K> Map<K, T> decodeAll(Layout<K> keys, Map<List<String>, List<String>> rows) {
        Map<K, T> all = new HashMap<>();
        rows.forEach((key, value) -> all.put(keys.decode(key), decode(key, value)));
        return Collections.unmodifiableMap(all);
    }

    /** Like {@link #decodeAll}, in the order of the keys. */
    public <K extends Comparable<K>> SortedMap<K, T> decodeSorted(
            Layout<K> keys, Map<List<String>, List<String>> rows) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(decodeAll(keys, rows)));
    }

    /** Decodes the entry with this key, if there is one. */
    public Optional<T> find(Map<List<String>, List<String>> rows, List<String> key) {
        return Optional.ofNullable(rows.get(key)).map(value -> decode(key, value));
    }

    public List<String> encode(T object) {
        return List.copyOf(write(object).texts);
    }

    /** Encodes objects that have their {@linkplain Fields#key keys}. */
    public Map<List<String>, List<String>> encodeAll(Collection<T> objects) {
        Map<List<String>, List<String>> rows = new HashMap<>();
        objects.stream().map(this::write).forEach(row -> rows.put(row.key, List.copyOf(row.texts)));
        return rows;
    }

    /** The name of each field that {@link #encode} returns. */
    public List<String> names(T object) {
        return List.copyOf(write(object).names);
    }

    private Row write(T object) {
        Row row = new Row(List.of(), new ArrayList<>());
        T unused = declaration.apply(new Fields<>(object, row));
        return row;
    }

    /** The entry that is being encoded or decoded. */
    private static final class Row {
        final List<String> texts;
        final List<String> names = new ArrayList<>();
        List<String> key;
        int position;

        Row(List<String> key, List<String> texts) {
            this.key = key;
            this.texts = texts;
        }

        int remaining() {
            return texts.size() - position;
        }
    }

    /** The calls with which a declaration names its fields. Each takes a getter for the encoder, and returns the field's value. */
    public static final class Fields<T> {
        /** The object to encode. Null while decoding. */
        private final @Nullable T source;

        private final Row row;

        private Fields(@Nullable T source, Row row) {
            this.source = source;
            this.row = row;
        }

        /** The part of the object that is stored as the entry's key. */
        public <K> K key(Layout<K> layout, Function<T, K> getter) {
            if (source == null) {
                return layout.decode(row.key);
            }
            K key = getter.apply(source);
            row.key = layout.encode(key);
            return key;
        }

        public <V> V field(String name, FieldType<V> type, Function<T, V> getter) {
            if (source != null) {
                V value = getter.apply(source);
                row.names.add(name);
                row.texts.add(type.format(value));
                return value;
            }
            if (row.remaining() == 0) {
                throw new IndexOutOfBoundsException("A stored entry ends before its field " + name);
            }
            return type.parse(row.texts.get(row.position++));
        }

        /** A field that the entries of older releases lack. */
        public <V> V optional(String name, FieldType<V> type, Function<T, V> getter, V absent) {
            return source == null && row.remaining() == 0 ? absent : field(name, type, getter);
        }

        /** All remaining fields. No field can be appended after them. */
        public <V> List<V> rest(String name, FieldType<V> type, Function<T, Collection<V>> getter) {
            return groups(Layout.of(name, type), getter);
        }

        /** All remaining fields, as repetitions of a group. */
        public <V> List<V> groups(Layout<V> group, Function<T, Collection<V>> getter) {
            return repeat(group, getter, decoded -> row.remaining() > 0);
        }

        /** Like {@link #groups}, for groups of two fields. It ignores a single field at the end. */
        public <V> List<V> pairs(Layout<V> pair, Function<T, Collection<V>> getter) {
            return repeat(pair, getter, decoded -> row.remaining() >= 2);
        }

        /** Like {@link #groups}, as a map in the stored order. */
        public <K, V> Map<K, V> map(Layout<Map.Entry<K, V>> pair, Function<T, Map<K, V>> getter) {
            Map<K, V> map = new LinkedHashMap<>();
            groups(pair, object -> getter.apply(object).entrySet())
                    .forEach(each -> map.put(each.getKey(), each.getValue()));
            return map;
        }

        /** A field with the size of a list, followed by its elements. */
        public <V> List<V> counted(String name, Layout<V> element, Function<T, Collection<V>> getter) {
            int count =
                    field(name, FieldType.INT, object -> getter.apply(object).size());
            return repeat(element, getter, decoded -> decoded < count);
        }

        private <V> List<V> repeat(Layout<V> group, Function<T, Collection<V>> getter, IntPredicate hasNext) {
            List<V> values = new ArrayList<>();
            if (source != null) {
                getter.apply(source).forEach(each -> values.add(group.declaration.apply(new Fields<>(each, row))));
            } else {
                while (hasNext.test(values.size())) {
                    values.add(group.declaration.apply(new Fields<>(null, row)));
                }
            }
            return List.copyOf(values);
        }
    }
}
