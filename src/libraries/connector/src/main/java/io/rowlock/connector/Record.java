package io.rowlock.connector;

import org.jspecify.annotations.Nullable;

/**
 * A key and a payload. Methods of incoming channels can take it, and methods of outgoing channels can return it.
 *
 * @param key null for a record without a key
 * @param value null for a tombstone
 */
@SuppressWarnings("JavaLangClash") // SmallRye's connector uses this name.
public record Record<K extends @Nullable Object, V extends @Nullable Object>(
        @Nullable K key, @Nullable V value) {

    public static <K extends @Nullable Object, V extends @Nullable Object> Record<K, V> of(
            @Nullable K key, @Nullable V value) {
        return new Record<>(key, value);
    }

    public <T extends @Nullable Object> Record<T, V> withKey(@Nullable T other) {
        return new Record<>(other, value);
    }

    public <T extends @Nullable Object> Record<K, T> withValue(@Nullable T other) {
        return new Record<>(key, other);
    }
}
