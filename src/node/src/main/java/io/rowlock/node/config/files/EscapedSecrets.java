package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
import io.rowlock.store.database.DatabaseUrl;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * Handles values in which Quarkus' escapes of a dollar sign make a difference. Releases up to format version 2 applied them to secrets
 * too, so a working password may be written as {@code a$$b} for {@code a$b}. That reading is used unless the database or
 * the key store accepts the password as it is written.
 */
final class EscapedSecrets {

    private static final System.Logger LOG = System.getLogger(EscapedSecrets.class.getName());
    private static final Pattern ESCAPE = Pattern.compile("[$\\\\]\\$(?!\\{)");
    private static final String PASSWORD = "password";
    private static final String LOGIN_TIMEOUT_SECONDS = "5";

    /** Above all other sources. */
    private static final int ORDINAL = 1_000;

    private final SmallRyeConfig config;
    private final Consumer<String> warnings;
    private final Map<String, String> corrected = new HashMap<>();

    private EscapedSecrets(SmallRyeConfig config, Consumer<String> warnings) {
        this.config = config;
        this.warnings = warnings;
    }

    /** Returns a source with the secrets that need the escapes, if there are any. Tries a login for each secret with two readings. */
    static List<ConfigSource> corrections(SmallRyeConfig config, Consumer<String> warnings) {
        EscapedSecrets secrets = new EscapedSecrets(config, warnings);
        KnownKeys.rowlockAndQuarkusKeys(config).forEach(secrets::check);
        return secrets.corrected.isEmpty()
                ? List.of()
                : List.of(new PropertiesConfigSource(secrets.corrected, "escaped secrets", ORDINAL));
    }

    private void check(String key) {
        String literal = SecretValues.literal(key, config::getConfigValue);
        if (literal == null || literal.indexOf('$') < 0) {
            return;
        }
        if (!SecretValues.appliesTo(key)) {
            if (ESCAPE.matcher(literal).find()) {
                warnings.accept(key + " has $$ or \\$, which is read as one $: write $$$$ for two");
            }
            return;
        }
        String escaped = withEscapes(key);
        // No release has applied the escapes to these secrets.
        if (literal.equals(escaped)
                || Stream.of(
                                NodeKeys.BUCKET_SECRET_KEY,
                                NodeKeys.OIDC_CLIENT_SECRET,
                                NodeKeys.LINK_KEY,
                                NodeKeys.LINK_PREVIOUS_KEY)
                        .anyMatch(each -> each.matches(key))) {
            return;
        }
        if (escaped != null && key.equals(NodeKeys.ADMIN_PASSWORD.name())) {
            warnings.accept(
                    key + " is taken as written. If an earlier release created the administrator, its password has"
                            + " one $ for each $$ and \\$, until you run rowlock user set-password");
        } else if (escaped == null) {
            warnings.accept(key + " is taken as written, including a ${...} that names no variable");
        } else if (!isAccepted(key, literal)) {
            corrected.put(key, escaped);
            warnings.accept(
                    key + " is read with $$ and \\$ as one $, because no database or key store accepted it as written:"
                            + " write $$$$ for two");
        }
    }

    private @Nullable String withEscapes(String key) {
        try {
            return SecretValues.withEscapes(() -> text(key));
        } catch (IllegalArgumentException | NoSuchElementException notAnExpression) {
            return null;
        }
    }

    /** Returns whether the database or key store of a setting accepts a password. False if that is unknown. */
    private boolean isAccepted(String key, String password) {
        if (!key.endsWith(PASSWORD)) {
            return false;
        }
        String prefix = key.substring(0, key.length() - PASSWORD.length());
        String url = text(prefix + (key.startsWith(NodeKeys.SOURCES) ? "url" : "jdbc.url"));
        String store = text(prefix + (prefix.endsWith("-") ? "file" : "path"));
        return (url != null && DatabaseUrl.isForPostgres(url))
                ? logsIn(url, prefix, password)
                : store != null && opens(store, password);
    }

    private boolean logsIn(String url, String prefix, String password) {
        Properties login = new Properties();
        login.putAll(DriverLogin.read(config, prefix));
        login.setProperty("loginTimeout", LOGIN_TIMEOUT_SECONDS);
        login.setProperty(PASSWORD, password);
        try (var connection = new Driver().connect(url, login)) {
            return connection != null;
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "A login to " + DatabaseUrl.withoutSecrets(url) + " failed: " + e.getSQLState());
            return false;
        }
    }

    private static boolean opens(String store, String password) {
        try {
            KeyStore.getInstance(new File(store), password.toCharArray());
            return true;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot open " + store, e);
            return false;
        }
    }

    private @Nullable String text(String key) {
        return config.getOptionalValue(key, String.class).orElse(null);
    }
}
