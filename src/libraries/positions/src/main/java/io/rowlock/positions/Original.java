package io.rowlock.positions;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The record of which a retry or a redriven record is a copy. */
public record Original(String topic, int partition, long offset) {

    /**
     * Returns null unless the record is in a redrive topic. Elsewhere the headers come from a service that has passed them on.
     *
     * @param header returns the text of the record's header with a name, or null
     */
    public static @Nullable Original ofRedriven(String topic, Function<String, @Nullable String> header) {
        return topic.startsWith(RedriveTopics.PREFIX) ? of(RedriveTopics.HEADER_PREFIX, header) : null;
    }

    /** Reads the headers {@code topic}, {@code partition} and {@code offset} with a prefix. Returns null if one is missing or invalid. */
    public static @Nullable Original of(String prefix, Function<String, @Nullable String> header) {
        String topic = header.apply(prefix + "topic");
        String partition = header.apply(prefix + "partition");
        String offset = header.apply(prefix + "offset");
        return topic != null
                        && topic.matches("(?!\\.{1,2}$)[\\w.-]{1,249}")
                        && partition != null
                        && partition.matches("\\d{1,9}")
                        && offset != null
                        && offset.matches("\\d{1,18}")
                ? new Original(topic, Integer.parseInt(partition), Long.parseLong(offset))
                : null;
    }
}
