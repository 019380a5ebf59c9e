package io.rowlock.broker.cluster.image;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the values of one field of a {@link Layout} to and from their stored text. */
public record FieldType<V>(Function<String, V> parser, Function<V, String> formatter) {
    public static final FieldType<String> TEXT = new FieldType<>(text -> text, text -> text);
    public static final FieldType<Integer> INT = new FieldType<>(Integer::valueOf, value -> Integer.toString(value));
    public static final FieldType<Long> LONG = new FieldType<>(Long::valueOf, value -> Long.toString(value));
    public static final FieldType<Boolean> BOOLEAN =
            new FieldType<>(Boolean::valueOf, value -> Boolean.toString(value));
    public static final FieldType<UUID> ID = new FieldType<>(UUID::fromString, UUID::toString);
    public static final FieldType<byte[]> BASE64 = new FieldType<>(
            text -> Base64.getDecoder().decode(text),
            bytes -> Base64.getEncoder().encodeToString(bytes));

    /** Stores a constant as {@code FAILED_OVER}. */
    public static <E extends Enum<E>> FieldType<E> name(Class<E> type) {
        return new FieldType<>(text -> Enum.valueOf(type, text), Enum::name);
    }

    /** Stores a constant as {@code failed-over}. */
    public static <E extends Enum<E>> FieldType<E> label(Class<E> type) {
        return new FieldType<>(
                text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT).replace('-', '_')), FieldType::labelOf);
    }

    public static String labelOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Stores several fields as one text. None may contain the separator, and the last one must not be empty. */
    public static <V> FieldType<V> joined(char separator, Layout<V> layout) {
        String between = String.valueOf(separator);
        return new FieldType<>(
                text -> layout.decode(List.of(text.split(between))),
                value -> String.join(between, layout.encode(value)));
    }

    /** Stores a list of this type with commas. */
    public FieldType<List<V>> list() {
        return new FieldType<>(
                text -> text.isEmpty()
                        ? List.of()
                        : Stream.of(text.split(",", -1)).map(parser).toList(),
                values -> values.stream().map(formatter).collect(Collectors.joining(",")));
    }

    /** Stores an absent value as an empty text. */
    public FieldType<Optional<V>> orEmpty() {
        return new FieldType<>(
                text -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text)),
                value -> value.map(formatter).orElse(""));
    }

    public V parse(String text) {
        return parser.apply(text);
    }

    public String format(V value) {
        return formatter.apply(value);
    }
}
