package io.rowlock.broker.config;

import io.rowlock.broker.config.definition.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A setting's effective value and its sources.
 *
 * @param value in canonical form; null where nothing is set and the setting has no default of its own
 * @param candidates the values under all of its names and sources. The first one wins
 */
public record SettingValue(Setting setting, @Nullable String value, List<Candidate> candidates) {

    /** A value that is set, or is the default, under one of a setting's names. */
    public record Candidate(String name, String value, SettingSource source) {}

    public SettingValue {
        candidates = List.copyOf(candidates);
    }

    public SettingSource source() {
        return candidates.isEmpty()
                ? SettingSource.DEFAULT_CONFIG
                : candidates.get(0).source();
    }
}
