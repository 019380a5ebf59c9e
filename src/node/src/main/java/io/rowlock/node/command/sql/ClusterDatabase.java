package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.postgres.EmbeddedLogin;
import io.rowlock.postgres.EmbeddedPostgresException;
import io.rowlock.sql.JdbcHosts;
import io.rowlock.sql.PasswordFile;
import io.rowlock.store.database.DatabaseUrl;
import io.rowlock.store.database.PasswordFilePlugin;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/** The database of a node's settings, and the node's login to it. */
final class ClusterDatabase {

    /** A user's tables are created in the first schema. Rowlock's views need no prefix. */
    private static final String SEARCH_PATH = "public,rowlock";

    /** Before Quarkus configures logging, every level is on. The driver then adds the server's source location to errors. */
    private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");

    private final String url;
    private final Properties properties = new Properties();

    private ClusterDatabase(String url, Map<String, String> login) {
        this.url = url;
        properties.putAll(Map.of("targetServerType", "primary", "connectTimeout", "5", "loginTimeout", "20"));
        properties.putAll(login);
        // The node's limits on a query's time do not suit a user's statements.
        properties.putAll(Map.of(
                "ApplicationName", "rowlock-sql",
                "socketTimeout", "0",
                "maxResultBuffer", Integer.toString(SqlResult.BYTES_MAX)));
    }

    static ClusterDatabase of(NodeConfigReader.Result config) {
        DRIVER_LOG.setLevel(Level.SEVERE);
        String url = config.settings().databaseUrl();
        if (url != null) {
            return new ClusterDatabase(url, config.databaseLogin().get());
        }
        try {
            EmbeddedLogin login = EmbeddedLogin.read(config.settings().dataDir());
            return new ClusterDatabase(login.jdbcUrl(), Map.of("user", login.username(), "password", login.password()));
        } catch (EmbeddedPostgresException e) {
            throw new CommandException(CommandException.Reason.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** The same database, with another login. */
    ClusterDatabase as(String username, @Nullable String password) {
        Map<String, String> login = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> login.put(name, properties.getProperty(name)));
        login.keySet().removeAll(List.of("password", "authenticationPluginClassName"));
        login.put("user", username);
        if (password != null) {
            login.put("password", password);
        }
        return new ClusterDatabase(withoutLogin(url), login);
    }

    /** A login in a URL would override that in the driver's properties. */
    static String withoutLogin(String url) {
        return url.replaceAll("(?<=[?&])(user|password)=[^&]*&?", "");
    }

    Connection connect() {
        try {
            Connection connection =
                    JdbcHosts.connect(url, each -> Objects.requireNonNull(new Driver().connect(each, properties)));
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET search_path = " + SEARCH_PATH);
            }
            return connection;
        } catch (SQLException e) {
            throw new CommandException(
                    CommandException.Reason.UNAVAILABLE,
                    "Cannot connect to " + DatabaseUrl.withoutSecrets(url) + ": " + e.getMessage(),
                    e);
        }
    }

    /** Returns shell commands that set the variables of {@code psql} and of most drivers. */
    String exports() {
        Properties parsed = Objects.requireNonNull(Driver.parseURL(url, properties));
        String passwordFile = properties.getProperty(PasswordFilePlugin.SETTING);
        if (passwordFile != null) {
            parsed.setProperty("password", readPassword(passwordFile));
        }
        Map<String, String> variables = new LinkedHashMap<>();
        for (String name : new String[] {"host", "port", "database", "user", "password", "sslmode", "sslrootcert"}) {
            String value = parsed.getProperty(
                    switch (name) {
                        case "host" -> "PGHOST";
                        case "port" -> "PGPORT";
                        case "database" -> "PGDBNAME";
                        default -> name;
                    });
            if (value != null) {
                variables.put("PG" + name.toUpperCase(Locale.ROOT), value);
            }
        }
        variables.put("PGOPTIONS", "-csearch_path=" + SEARCH_PATH);
        StringBuilder script = new StringBuilder();
        variables.forEach(
                (name, value) -> script.append("export " + name + "='" + value.replace("'", "'\\''") + "'\n"));
        return script.toString();
    }

    private static String readPassword(String file) {
        try {
            return new PasswordFile(Path.of(file)).read();
        } catch (SQLException e) {
            throw new CommandException(CommandException.Reason.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }
}
