package io.rowlock.client.internal.properties;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A client's properties, or the options of a JAAS entry. An empty value counts as unset. */
public final class Options {

    private final Map<String, String> values;

    public Options(Map<String, String> values) {
        this.values = values;
    }

    Set<String> names() {
        return values.keySet();
    }

    /** Returns a value with its whitespace, as a password needs it. */
    Optional<String> exact(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    public Optional<String> text(String name) {
        return exact(name).map(String::strip).filter(value -> !value.isEmpty());
    }

    List<String> list(String name) {
        return text(name).stream()
                .flatMap(value -> Arrays.stream(value.split("\\s*,\\s*")))
                .toList();
    }

    /** @param user the setting that needs the value, for the message */
    String required(String name, String user) {
        return exact(name).orElseThrow(() -> new IllegalArgumentException(user + " needs " + name));
    }
}
