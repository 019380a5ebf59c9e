package io.rowlock.quarkus.runtime.sql;

import io.quarkus.dev.console.DevConsoleManager;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Installs Rowlock's SQL in a channel's datasource, and attaches it to the Dev Service's relay, in dev mode and tests. */
public final class DevDatabase {

    /** The install script. The build creates this resource only for dev mode and tests. */
    public static final String SCRIPT = "META-INF/rowlock/install.sql";

    /** Returns no row if the functions are missing, and otherwise whether this is an application's database. */
    static final String FIND =
            "SELECT to_regclass('rowlock.cluster') IS NULL WHERE to_regproc('rowlock.consume') IS NOT NULL";

    /** Runs the script if the functions are missing. Returns false for a cluster's database. */
    interface Installer {
        boolean install(String script) throws SQLException;
    }

    /** The applications' databases among the datasources of the running application. An empty name is the default datasource. */
    static final Set<Optional<String>> PREPARED = ConcurrentHashMap.newKeySet();

    private DevDatabase() {}

    public static Set<Optional<String>> prepared() {
        return Set.copyOf(PREPARED);
    }

    /** @param name null for the default datasource */
    static void prepare(@Nullable String name, DataSource source) {
        prepare(name, script -> install(source.getConnection(), script));
    }

    static void prepare(@Nullable String name, Installer installer) {
        try (InputStream script = Thread.currentThread().getContextClassLoader().getResourceAsStream(SCRIPT)) {
            if (script != null && installer.install(new String(script.readAllBytes(), StandardCharsets.UTF_8))) {
                attach(name);
                PREPARED.add(Optional.ofNullable(name));
            }
        } catch (IOException | SQLException | RuntimeException e) {
            throw new IllegalStateException(
                    "Cannot install Rowlock's SQL functions in "
                            + (name == null ? "the default datasource" : "datasource " + name)
                            + ". It must be PostgreSQL, and its user must own the schema rowlock or be able to create it",
                    e);
        }
    }

    /**
     * Prepares a JDBC datasource before its pool exists, and so before anything can migrate it. Does nothing unless the configuration
     * has its URL and its login.
     */
    static void prepareEarly(@Nullable String name) {
        String url = setting(name, "jdbc.url").orElse("");
        if (url.startsWith("jdbc:postgresql:")
                && setting(name, "credentials-provider").isEmpty()
                && !setting(name, "active").equals(Optional.of("false"))) {
            prepare(name, script -> install(connect(name, url), script));
        }
    }

    private static Connection connect(@Nullable String name, String url) throws SQLException {
        Properties login = new Properties();
        setting(name, "username").ifPresent(value -> login.setProperty("user", value));
        setting(name, "password").ifPresent(value -> login.setProperty("password", value));
        // DriverManager looks for drivers only once, and each start of the application may have another class loader.
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url)) {
                return driver.connect(url, login);
            }
        }
        throw new SQLException("No JDBC driver accepts the datasource's URL");
    }

    private static Optional<String> setting(@Nullable String name, String setting) {
        return (name == null ? Stream.of("") : Stream.of(name + ".", '"' + name + "\"."))
                .flatMap(prefix ->
                        ConfigProvider.getConfig()
                                .getOptionalValue("quarkus.datasource." + prefix + setting, String.class)
                                .stream())
                .findFirst();
    }

    private static void attach(@Nullable String name) {
        // The Dev Service's BrokerService sets this key.
        Consumer<Properties> relay = DevConsoleManager.getGlobal("rowlock-relay "
                + ConfigProvider.getConfig()
                        .getOptionalValue("kafka.bootstrap.servers", String.class)
                        .orElse(""));
        if (relay == null) {
            return;
        }
        Properties source = new Properties();
        Map.of("url", "jdbc.url", "reactive", "reactive.url", "username", "username", "password", "password")
                .forEach((key, setting) -> setting(name, setting).ifPresent(value -> source.setProperty(key, value)));
        if (source.remove("reactive") instanceof String reactive) {
            source.computeIfAbsent("url", any -> jdbcUrl(reactive));
        }
        relay.accept(source);
    }

    /** Converts the first URL of a reactive datasource, because the relay uses JDBC. */
    private static String jdbcUrl(String reactiveUrls) {
        URI url = URI.create(reactiveUrls.split(",", -1)[0].replaceFirst("^vertx-reactive:", ""));
        List<String> parameters = new ArrayList<>();
        if (url.getRawUserInfo() != null) {
            parameters.add("user=" + url.getRawUserInfo().replaceFirst(":", "&password="));
        }
        if (url.getRawQuery() != null) {
            parameters.add(url.getRawQuery());
        }
        String server =
                Objects.requireNonNullElse(url.getRawAuthority(), "localhost").replaceFirst(".*@", "");
        return "jdbc:postgresql://" + server + url.getRawPath() + "?" + String.join("&", parameters);
    }

    /**
     * Leaves a database alone if it has the functions, because its user may lack the right to replace them. Returns false for a
     * cluster's database, which its own nodes relay.
     */
    private static boolean install(Connection connection, String script) throws SQLException {
        try (connection;
                Statement statement = connection.createStatement()) {
            try (ResultSet found = statement.executeQuery(FIND)) {
                if (found.next()) {
                    return found.getBoolean(1);
                }
            }
            statement.setEscapeProcessing(false);
            statement.execute(script);
            return true;
        }
    }
}
