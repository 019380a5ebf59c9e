package io.rowlock.sql;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tries the hosts of a JDBC URL one by one, because the driver reports only the failure of the last. */
public final class JdbcHosts {

    private static final Pattern HOSTS = Pattern.compile("([^/?]*//)([^/?]*)(.*)");
    private static final String CANNOT_CONNECT = "08001";

    private JdbcHosts() {}

    /** By host and port, the URL with only that host. */
    public static Map<String, String> split(String url) {
        Matcher parts = HOSTS.matcher(url);
        if (!parts.matches()) {
            return Map.of("localhost", url);
        }
        Map<String, String> urls = new LinkedHashMap<>();
        for (String host : parts.group(2).split(",", -1)) {
            urls.put(host, parts.group(1) + host + parts.group(3));
        }
        return urls;
    }

    /** Opens a connection. A failure names the cause for each host. */
    public static Connection connect(String url, SqlFunction<String, Connection> driver) throws SQLException {
        try {
            return driver.apply(url);
        } catch (SQLException last) {
            Map<String, String> hosts = split(url);
            if (hosts.size() == 1) {
                throw last;
            }
            Map<String, SQLException> failures = new LinkedHashMap<>();
            for (Map.Entry<String, String> host : hosts.entrySet()) {
                try {
                    return driver.apply(host.getValue());
                } catch (SQLException e) {
                    failures.put(host.getKey(), e);
                }
            }
            throw combine(failures);
        }
    }

    /** Returns a one-line failure for all hosts, with the SQLSTATE of the first that has rejected the login. */
    public static SQLException combine(Map<String, SQLException> byHost) {
        String message = byHost.entrySet().stream()
                .map(each -> each.getKey() + ": " + describe(each.getValue()))
                .collect(Collectors.joining("; "));
        String state = byHost.values().stream()
                .map(SQLException::getSQLState)
                .filter(each -> each != null && !each.equals(CANNOT_CONNECT))
                .findFirst()
                .orElse(CANNOT_CONNECT);
        return new SQLException(message, state);
    }

    /** The first line of the message, with the cause if the network has failed. */
    static String describe(SQLException failure) {
        String line = String.valueOf(failure.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("\\.$", "");
        return failure.getCause() instanceof IOException cause ? line + " (" + cause + ")" : line;
    }
}
