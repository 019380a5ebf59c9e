package io.rowlock.broker.telemetry;

import io.rowlock.broker.api.ClientText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The name and the labels of a pushed metric, in a form that is valid for Prometheus. Two series are equal if and only if Prometheus
 * takes them for the same.
 *
 * @param name starts with {@link #PREFIX}
 * @param labels ordered by name; without empty values, and without the labels that identify the client
 */
public record Series(String name, Map<String, String> labels) {

    /** No metric of the node itself starts with it. */
    public static final String PREFIX = "client_";

    /** The labels that the node adds to each series. */
    public static final List<String> CLIENT_LABELS = List.of("client_id", "client_instance_id", "principal");

    static final int MAX_LABELS = 16;

    /** For the name, the label names and the label values together. */
    static final int MAX_LENGTH = 512;

    /** These have a meaning for Prometheus. */
    private static final Set<String> RESERVED_LABELS = Set.of("instance", "job", "le", "quantile");

    /** Returns null if the series has no name, exceeds a limit or repeats a label. */
    static @Nullable Series of(String name, List<Map.Entry<String, String>> attributes) {
        if (name.isEmpty() || attributes.size() > MAX_LABELS) {
            return null;
        }
        int length = name.length();
        for (Map.Entry<String, String> attribute : attributes) {
            length += attribute.getKey().length() + attribute.getValue().length();
        }
        if (length > MAX_LENGTH) {
            return null;
        }
        Map<String, String> labels = new TreeMap<>();
        for (Map.Entry<String, String> attribute : attributes) {
            if (!attribute.getValue().isEmpty()
                    && labels.put(labelName(attribute.getKey()), ClientText.withoutControls(attribute.getValue()))
                            != null) {
                return null;
            }
        }
        return new Series(PREFIX + identifier(name), Collections.unmodifiableMap(labels));
    }

    private static String labelName(String key) {
        String name = identifier(key);
        boolean usable = !name.isEmpty()
                && Character.isLetter(name.charAt(0))
                && !CLIENT_LABELS.contains(name)
                && !RESERVED_LABELS.contains(name);
        return usable ? name : "pushed_" + name;
    }

    private static String identifier(String text) {
        return replace(text, c -> c > 'z' || !Character.isLetterOrDigit(c), '_');
    }

    private static String replace(String text, IntPredicate unwanted, char replacement) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (unwanted.test(characters[i])) {
                characters[i] = replacement;
            }
        }
        return new String(characters);
    }
}
