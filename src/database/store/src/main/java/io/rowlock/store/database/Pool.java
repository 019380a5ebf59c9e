package io.rowlock.store.database;

import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The node's four datasources, with their default timeouts. */
public enum Pool {

    /** The default datasource. A node that hangs inside a transaction must not block the metadata changes of other nodes. */
    METADATA(5, 12, Map.of("statement_timeout", "10s")),

    /** Separate, so that a slow query cannot make the lease lapse. */
    LEASE(2, 3, Map.of("statement_timeout", "2s")),

    /** Group statements are planned once for any batch, perhaps while the tables are empty. The planner must still use indexes. */
    COORDINATOR(
            2,
            7,
            Map.of(
                    "statement_timeout", "5s",
                    "lock_timeout", "1s",
                    "plan_cache_mode", "force_generic_plan",
                    "enable_seqscan", "off",
                    "jit", "off")),

    /** The LISTEN connection. */
    ANNOUNCEMENTS(2, 3, Map.of("statement_timeout", "2s"));

    /** The default number of connections of each datasource. */
    static final int SIZE = 1;

    private final int loginSeconds;
    private final int socketSeconds;

    @SuppressWarnings("ImmutableEnumChecker") // Made by Map.of.
    private final Map<String, String> sessionDefaults;

    Pool(int loginSeconds, int socketSeconds, Map<String, String> sessionDefaults) {
        this.loginSeconds = loginSeconds;
        this.socketSeconds = socketSeconds;
        this.sessionDefaults = sessionDefaults;
    }

    /** The name in configuration keys and messages. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The configuration key of one of this datasource's settings, such as {@code jdbc.url}. */
    String key(String setting) {
        return "quarkus.datasource." + (this == METADATA ? "" : label() + ".") + setting;
    }

    /** The configuration key of one of this datasource's driver properties. */
    String propertyKey(String property) {
        return key("jdbc.additional-jdbc-properties." + property);
    }

    /** Threads share the metadata and coordinator connections. Waiting for another thread's statement is not an outage. */
    Duration acquisitionTimeout() {
        return Duration.ofSeconds(this == METADATA || this == COORDINATOR ? socketSeconds : loginSeconds);
    }

    Map<String, String> driverDefaults() {
        return Map.of(
                "ApplicationName",
                this == METADATA ? "rowlock" : "rowlock-" + label(),
                "targetServerType",
                "primary",
                "connectTimeout",
                Integer.toString(loginSeconds / 2),
                "loginTimeout",
                Integer.toString(loginSeconds),
                "socketTimeout",
                Integer.toString(socketSeconds),
                "tcpKeepAlive",
                "true",
                "prepareThreshold",
                this == COORDINATOR ? "1" : "5");
    }

    /** The server settings that an operator may change for this datasource. */
    Map<String, String> sessionDefaults() {
        Map<String, String> settings =
                new HashMap<>(Map.of("lock_timeout", "0", "idle_in_transaction_session_timeout", "5s"));
        settings.putAll(sessionDefaults);
        return settings;
    }
}
