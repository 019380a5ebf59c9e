package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.OutboxSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * The connection to an application's database. Messages and {@link #toString} never include the URL, which may have a password.
 *
 * @param name the source's name in logs and metrics
 * @param principal the identity of all rows, or null for the role that inserted each row
 * @param tableOwner the login for the tables of {@code rowlock.materialize_as_owner}, or null
 * @param passwordFile replaces {@code password}, unless it is null
 */
public record SourceSettings(
        String name,
        String url,
        @Nullable String username,
        @Nullable String password,
        @Nullable Principal principal,
        @Nullable SourceSettings tableOwner,
        @Nullable PasswordFile passwordFile) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_-]{1,64}");

    /** The driver logs a URL that it cannot parse, so such a URL must not reach it. */
    private static final Pattern URL = Pattern.compile("jdbc:postgresql://[\\w.:,\\[\\]%-]*/[^/?@]*(\\?.*)?");

    /** @throws IllegalArgumentException if the name or the URL is invalid */
    public SourceSettings {
        if (!NAME.matcher(name).matches() || name.equals(OutboxSource.CLUSTER)) {
            throw new IllegalArgumentException(
                    "the name '" + name + "' is invalid: use up to 64 letters, digits, '-' and '_', but not '"
                            + OutboxSource.CLUSTER + "'");
        }
        if (!URL.matcher(url).matches() || Driver.parseURL(url, null) == null) {
            throw new IllegalArgumentException(
                    "the URL is invalid: write one such as jdbc:postgresql://host:5432/shop, and give the credentials separately");
        }
    }

    /** With a fixed password, and without a login for tables. */
    public SourceSettings(
            String name,
            String url,
            @Nullable String username,
            @Nullable String password,
            @Nullable Principal principal) {
        this(name, url, username, password, principal, null, null);
    }

    /** Empty unless the text has a type and a name, as {@code User:shop} does. */
    public static Optional<Principal> parsePrincipal(String text) {
        int colon = text.indexOf(':');
        return colon < 1 || colon == text.length() - 1
                ? Optional.empty()
                : Optional.of(new Principal(text.substring(0, colon), text.substring(colon + 1)));
    }

    /**
     * Opens a connection to the primary, with timeouts. The driver sends no {@code SET} and prepares no named statement, because a
     * pooler may share the session. {@link DirectSession} lifts the latter without a pooler. Parameters in the URL override these properties.
     */
    public Connection connect() throws SQLException {
        return connect("primary");
    }

    /** Like {@link #connect()}, but accepts a replica if the URL has no primary. */
    Connection connectToAnyServer() throws SQLException {
        return connect("preferPrimary");
    }

    private Connection connect(String serverType) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(Map.of(
                "ApplicationName", "rowlock-outbox",
                "assumeMinServerVersion", "14",
                "prepareThreshold", "0",
                "targetServerType", serverType,
                "connectTimeout", "2",
                "loginTimeout", "5",
                "socketTimeout", "30",
                "tcpKeepAlive", "true"));
        if (username != null) {
            properties.put("user", username);
        }
        if (passwordFile != null) {
            properties.put("password", passwordFile.read());
        } else if (password != null) {
            properties.put("password", password);
        }
        // DriverManager would not find the driver from every class loader.
        return JdbcHosts.connect(url, each -> {
            try {
                return Objects.requireNonNull(new Driver().connect(each, properties));
            } catch (SQLException e) {
                throw DatabaseTls.isMissing(e)
                        ? new SQLException(
                                e.getMessage() + " " + DatabaseTls.advice("the URL of the database"),
                                e.getSQLState(),
                                e)
                        : e;
            }
        });
    }

    @Override
    public String toString() {
        return "outbox " + name;
    }
}
