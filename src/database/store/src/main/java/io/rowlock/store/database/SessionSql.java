package io.rowlock.store.database;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the SQL that runs first on each connection, in one round trip. {@code SET} overrides the defaults of the server, the
 * database and the role. The {@code options} startup parameter would too, but PgBouncer rejects it.
 */
final class SessionSql {

    /** Settings that the node's SQL depends on. */
    private static final Map<String, String> REQUIRED = new TreeMap<>(Map.of(
            // Each writer locks the cluster's row and then reads the latest committed rows.
            "default_transaction_isolation",
            "read committed",
            // A cancelled wait for the standby is only a warning.
            "client_min_messages",
            "warning",
            "search_path",
            "rowlock",
            "standard_conforming_strings",
            "on",
            "array_nulls",
            "on",
            "bytea_output",
            "hex",
            "intervalstyle",
            "postgres"));

    /** These would end idle pooled connections and long migrations. Older servers lack them. */
    private static final List<String> DISABLED_TIMEOUTS = List.of("idle_session_timeout", "transaction_timeout");

    /** Only {@code remote_apply} is stronger than {@code on}. Setting it also protects the session from a later reload. */
    private static final String DURABLE_COMMITS = "SELECT set_config('synchronous_commit',"
            + " CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)";

    /** {@code -c name=value}, {@code -cname=value} or {@code --name=value}. A backslash escapes the next character. */
    private static final Pattern OPTION = Pattern.compile("(?<!\\S)(?:-c\\s*|--)([\\w.-]+)=((?:\\\\.|[^\\s\\\\])*+)");

    private SessionSql() {}

    /**
     * @param tunable settings that {@code userSql} may change
     * @param userSql the operator's {@code new-connection-sql}, or an empty string
     */
    static String build(Map<String, String> tunable, String userSql) {
        List<String> statements = new ArrayList<>();
        // Descending, so that statement_timeout is first: the role's default may be too short for the other statements.
        new TreeMap<>(tunable).descendingMap().forEach((name, value) -> statements.add(set(name, value)));
        if (!userSql.isBlank()) {
            // The line break ends a trailing comment.
            statements.add(userSql + "\n");
        }
        REQUIRED.forEach((name, value) -> statements.add(set(name, value)));
        for (String name : DISABLED_TIMEOUTS) {
            statements.add("SELECT set_config('%1$s', '0', false) WHERE current_setting('%1$s', true) IS NOT NULL"
                    .formatted(name));
        }
        statements.add(DURABLE_COMMITS);
        return String.join("; ", statements);
    }

    /** Names the session's node, which has its own lock while it waits for the standby. */
    static String identify(String nodeId) {
        return set("rowlock.node_id", nodeId);
    }

    private static String set(String name, String value) {
        return "SET " + name + " = '" + value.replace("'", "''") + "'";
    }

    /** Whether {@link #build} replaces this value in every session. */
    static boolean overrides(String name, String value) {
        if (name.equals("synchronous_commit")) {
            return !Set.of("on", "remote_apply").contains(value.toLowerCase(Locale.ROOT));
        }
        if (DISABLED_TIMEOUTS.contains(name)) {
            return !value.equals("0");
        }
        return !REQUIRED.getOrDefault(name, value).equalsIgnoreCase(value);
    }

    /** The server settings in an {@code options} startup parameter, by lower-case name. */
    static Map<String, String> parseOptions(String options) {
        Map<String, String> settings = new LinkedHashMap<>();
        Matcher option = OPTION.matcher(options);
        while (option.find()) {
            settings.put(
                    option.group(1).toLowerCase(Locale.ROOT).replace('-', '_'),
                    option.group(2).replaceAll("\\\\(.)", "$1"));
        }
        return settings;
    }
}
