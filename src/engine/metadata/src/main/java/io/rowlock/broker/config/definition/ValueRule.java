package io.rowlock.broker.config.definition;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A constraint on the values of a setting. */
@FunctionalInterface
public interface ValueRule {

    /** Accepts every value. */
    ValueRule ANY = value -> null;

    /**
     * Returns null for a valid canonical value. Otherwise returns the expected form, to follow the word "write" in a
     * message.
     */
    @Nullable
    String violation(String value);

    static ValueRule atLeast(long min) {
        return value -> Long.parseLong(value) >= min ? null : "a number of at least " + min;
    }

    static ValueRule between(long min, long max) {
        return value -> {
            long number = Long.parseLong(value);
            return number >= min && number <= max ? null : "a number from " + min + " to " + max;
        };
    }

    /** Either {@code special} or a number in the range. */
    static ValueRule specialOrBetween(long special, long min, long max) {
        ValueRule range = between(min, max);
        return value -> {
            String instead = range.violation(value);
            return instead == null || Long.parseLong(value) == special ? null : special + ", or " + instead;
        };
    }

    static ValueRule ratio() {
        return value -> {
            double number = Double.parseDouble(value);
            return number >= 0 && number <= 1 ? null : "a number from 0 to 1";
        };
    }

    static ValueRule oneOf(String... words) {
        Set<String> allowed = Set.copyOf(Arrays.asList(words));
        return value -> allowed.contains(value) ? null : "one of " + String.join(", ", words);
    }

    /** A list of distinct {@code words}, possibly empty. */
    static ValueRule someOf(String... words) {
        Set<String> allowed = Set.copyOf(Arrays.asList(words));
        return value -> {
            List<String> items = Arrays.asList(value.split(",", -1));
            Set<String> distinct = new HashSet<>(items);
            return value.isEmpty() || (allowed.containsAll(items) && distinct.size() == items.size())
                    ? null
                    : "one or more of " + String.join(", ", words) + ", each once, separated by commas";
        };
    }

    /** Replicas as partition:node, perhaps none, or * for all. */
    static ValueRule replicaList() {
        Pattern list = Pattern.compile("\\*|([0-9]{1,9}:[0-9]{1,9}(,[0-9]{1,9}:[0-9]{1,9})*+)?");
        return value -> list.matcher(value).matches() ? null : "*, or replicas as partition:node, separated by commas";
    }
}
