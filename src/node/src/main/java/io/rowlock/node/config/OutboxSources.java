package io.rowlock.node.config;

import io.rowlock.broker.security.Principal;
import io.rowlock.sql.SourceSettings;
import java.util.List;
import java.util.TreeMap;

/** Validates the settings of outbox sources. */
final class OutboxSources {
    static final String PREFIX = "rowlock.outbox.sources.";

    private OutboxSources() {}

    /** Returns the sources in order of their names. */
    static List<SourceSettings> read(OutboxConfig config) {
        return new TreeMap<>(config.sources())
                .entrySet().stream()
                        .map(each -> read(each.getKey(), each.getValue()))
                        .toList();
    }

    private static SourceSettings read(String name, OutboxConfig.Source source) {
        String key = PREFIX + name;
        String url = source.url()
                .orElseThrow(() -> new InvalidConfigException(
                        key + ".url is not set: write the JDBC URL of the application's database."));
        Principal principal = source.principal()
                .map(text -> principal(key + ".principal", text))
                .orElse(null);
        try {
            return new SourceSettings(
                    name, url, source.username().orElse(null), source.password().orElse(null), principal);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException("In " + ValueParser.visible(key) + ", " + e.getMessage() + ".");
        }
    }

    private static Principal principal(String key, String text) {
        int colon = text.indexOf(':');
        if (colon < 1 || colon == text.length() - 1) {
            throw ValueParser.invalid(key, text, "a principal such as User:shop");
        }
        return new Principal(text.substring(0, colon), text.substring(colon + 1));
    }
}
