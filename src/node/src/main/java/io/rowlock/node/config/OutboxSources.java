package io.rowlock.node.config;

import io.rowlock.broker.access.Principal;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.sql.DatabaseTls;
import io.rowlock.sql.PasswordFile;
import io.rowlock.sql.SourceSettings;
import java.util.List;
import org.eclipse.microprofile.config.Config;

/** Validates the settings of outbox sources. */
final class OutboxSources {

    private OutboxSources() {}

    /** Returns the sources in order of their names. */
    static List<SourceSettings> read(Config config, boolean clientsUseTls) {
        return NodeKeys.namesBelow(NodeKeys.SOURCES, config).entrySet().stream()
                .map(source -> read(config, source.getKey(), source.getValue(), clientsUseTls))
                .toList();
    }

    private static SourceSettings read(Config config, String name, String segment, boolean clientsUseTls) {
        String key = NodeKeys.SOURCES + name;
        String url = NodeKeys.SOURCE_URL
                .of(segment)
                .find(config)
                .map(written -> ValueParser.withKnownTlsParameters(key + ".url", written))
                .map(written -> clientsUseTls && DatabaseTls.isNeeded(written, List.of())
                        ? DatabaseTls.require(written)
                        : written)
                .orElseThrow(() -> new InvalidConfigException(
                        key + ".url is not set: write the JDBC URL of the application's database."));
        String username = NodeKeys.SOURCE_USERNAME.of(segment).find(config).orElse(null);
        String password = NodeKeys.SOURCE_PASSWORD.of(segment).find(config).orElse(null);
        Principal principal = NodeKeys.SOURCE_PRINCIPAL.of(segment).find(config).orElse(null);
        String owner = NodeKeys.SOURCE_TABLE_OWNER.of(segment).find(config).orElse(null);
        String ownerPassword =
                NodeKeys.SOURCE_TABLE_OWNER_PASSWORD.of(segment).find(config).orElse(null);
        if (owner != null && url.matches(".*[?&](user|password)=.*")) {
            throw new InvalidConfigException(
                    key
                            + ".url has credentials, which would replace those of table-owner: move them to username and password.");
        }
        PasswordFile file =
                NodeKeys.SOURCE_PASSWORD_FILE.of(segment).find(config).orElse(null);
        PasswordFile ownerFile = NodeKeys.SOURCE_TABLE_OWNER_PASSWORD_FILE
                .of(segment)
                .find(config)
                .orElse(null);
        if (file != null && url.matches(".*[?&]password=.*")) {
            throw new InvalidConfigException(
                    key + ".url has a password, which would replace that of password-file: remove it.");
        }
        try {
            SourceSettings tableOwner = owner == null
                    ? null
                    : new SourceSettings(name, url, owner, ownerPassword, principal, null, ownerFile);
            return new SourceSettings(name, url, username, password, principal, tableOwner, file);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException("In " + ValueParser.visible(key) + ", " + e.getMessage() + ".");
        }
    }

    static Principal parsePrincipal(String key, String text) {
        return SourceSettings.parsePrincipal(text)
                .orElseThrow(() -> ValueParser.invalid(key, text, "a principal such as User:shop"));
    }
}
