package io.rowlock.store.database;

import io.rowlock.ports.DidYouMean;
import io.rowlock.sql.DatabaseTls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.postgresql.PGProperty;

/**
 * The URL, driver properties and session SQL of one datasource. A named datasource inherits them from the default datasource,
 * except for query timeouts. Those differ between datasources, so only a datasource's own keys change them.
 */
final class ConnectionSettings {

    /**
     * The values under one datasource's configuration keys.
     *
     * @param sql {@code new-connection-sql}, or an empty string
     */
    record Configured(String url, Map<String, String> properties, String sql) {}

    private static final String OPTIONS = "options";

    /** Driver properties that bound the wait for a response. */
    private static final Set<String> PER_POOL = Set.of("socketTimeout", "queryTimeout", "tcpKeepAlive");

    /** Driver properties that change the meaning of the node's SQL, with their harmless values. */
    private static final Map<String, String> FIXED = Map.of(
            "readOnly", "false",
            "currentSchema", "rowlock",
            "autosave", "never",
            "stringtype", "varchar",
            "preferQueryMode", "extended",
            "replication", "false");

    /** The driver reads these from a URL only. */
    private static final Set<String> URL_ONLY = Set.of("host", "port", "dbname");

    private static final Map<String, String> DRIVER_NAMES = Arrays.stream(PGProperty.values())
            .map(PGProperty::getName)
            .collect(Collectors.toUnmodifiableMap(ConnectionSettings::fold, Function.identity()));

    private final Pool pool;
    private final JdbcUrl url;
    private final Map<String, String> properties;
    private final Map<String, String> session;
    private final String userSql;
    private final List<String> warnings = new ArrayList<>();

    /** @param shared the default datasource's values; the same as {@code own} for that datasource */
    ConnectionSettings(Pool pool, Configured shared, Configured own) {
        this.pool = pool;
        this.url = new JdbcUrl(own.url());
        this.properties = new HashMap<>(pool.driverDefaults());
        if (RecordingSocketFactory.isVisibleToDriver()) {
            properties.put("socketFactory", RecordingSocketFactory.class.getName());
        }
        this.session = pool.sessionDefaults();
        this.userSql = own.sql().isBlank() ? shared.sql() : own.sql();
        boolean inherits = pool != Pool.METADATA;
        if (inherits) {
            addProperties(Pool.METADATA, shared.properties());
        }
        addUrlParameters(inherits && !own.url().equals(shared.url()));
        addProperties(pool, own.properties());
        if ("0".equals(url.parameters().getOrDefault("socketTimeout", properties.get("socketTimeout")))) {
            warnings.add("The " + pool.label() + " datasource has socketTimeout=0, so it waits forever for a server"
                    + " that has crashed. Remove that setting.");
        }
    }

    private void addProperties(Pool from, Map<String, String> configured) {
        new TreeMap<>(configured).forEach((written, value) -> {
            // The name of an environment variable has lost its case.
            String name = DRIVER_NAMES.getOrDefault(fold(written), written);
            String source = from.propertyKey(written);
            if (name.equals(OPTIONS)) {
                addOptions(value, source, from == pool);
            } else if (accepts(name, value, source) && (from == pool || !PER_POOL.contains(name))) {
                properties.put(name, value);
            }
        });
    }

    /** @param ownUrl whether only this datasource uses the URL */
    private void addUrlParameters(boolean ownUrl) {
        String source = (ownUrl ? pool : Pool.METADATA).key("jdbc.url");
        url.parameters().forEach((name, value) -> {
            if (name.equals(OPTIONS)) {
                url.remove(name);
                addOptions(value, source, ownUrl);
                if (!ownUrl) {
                    warnAboutTimeouts(value, source);
                }
            } else if (PER_POOL.contains(name) && !ownUrl) {
                url.remove(name);
                if (!(name.equals("tcpKeepAlive") && Boolean.parseBoolean(value))) {
                    warnings.add(perPoolWarning(name, value, source, name));
                }
            } else if (!URL_ONLY.contains(name) && !accepts(name, value, source)) {
                url.remove(name);
            }
        });
    }

    private void warnAboutTimeouts(String options, String source) {
        // The coordinator has every tunable setting.
        Set<String> tunable = Pool.COORDINATOR.sessionDefaults().keySet();
        SessionSql.parseOptions(options).forEach((name, value) -> {
            if (tunable.contains(name) && name.endsWith("_timeout")) {
                warnings.add(perPoolWarning(name, value, source, OPTIONS));
            }
        });
    }

    private static String perPoolWarning(String name, String value, String source, String property) {
        return "Ignoring " + name + "=" + value + " in " + source
                + ": each datasource has its own value. To change one,"
                + " set " + Pool.METADATA.propertyKey(property) + ", or the same key of the lease, coordinator or"
                + " announcements datasource.";
    }

    /** An unknown property is passed on, because socket factories and authentication plugins have properties of their own. */
    private boolean accepts(String name, String value, String source) {
        if (FIXED.containsKey(name)) {
            if (!FIXED.get(name).equalsIgnoreCase(value)) {
                warnings.add(overrideWarning(name, value, source));
            }
            return false;
        }
        if (!DRIVER_NAMES.containsValue(name)) {
            // An unencoded & in a password makes a parameter name of the password's remainder. Name only likely typos.
            String hint = DidYouMean.hint(name, DRIVER_NAMES.values());
            warnings.add(
                    hint.isEmpty()
                            ? source + " has a property that the PostgreSQL driver does not know. Check its name."
                            : "The PostgreSQL driver does not know the property " + name + " in " + source + hint);
        }
        return true;
    }

    private void addOptions(String options, String source, boolean own) {
        if (!options.isBlank()) {
            properties.merge(OPTIONS, options, (earlier, later) -> earlier + " " + later);
        }
        SessionSql.parseOptions(options).forEach((name, value) -> {
            if (SessionSql.overrides(name, value)) {
                warnings.add(overrideWarning(name, value, source));
            } else if (own) {
                session.replace(name, value);
            }
        });
    }

    private static String overrideWarning(String name, String value, String source) {
        return "Ignoring " + name + "=" + value + " in " + source + ": Rowlock depends on its own value. Remove it.";
    }

    private static String fold(String name) {
        return name.replaceAll("[._-]", "").toLowerCase(Locale.ROOT);
    }

    /** Requires TLS to a server on another machine, unless the operator has chosen a mode. */
    void requireTls() {
        if (DatabaseTls.isNeeded(url.text(), properties.keySet())) {
            properties.put(DatabaseTls.MODE, DatabaseTls.REQUIRE);
        }
    }

    String url() {
        return url.text();
    }

    Map<String, String> properties() {
        return properties;
    }

    String initialSql() {
        return SessionSql.build(session, userSql);
    }

    /** One message for each configured value that has no effect or is dangerous. */
    List<String> warnings() {
        return warnings;
    }
}
