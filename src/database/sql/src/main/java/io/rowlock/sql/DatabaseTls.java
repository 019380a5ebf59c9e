package io.rowlock.sql;

import java.sql.SQLException;
import java.util.Collection;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which connections to PostgreSQL a node must encrypt once its clients use TLS. The driver's default would fall back to plaintext. */
public final class DatabaseTls {

    /** A system property that is {@code true} if the rule applies to the datasources of this process. */
    public static final String ENFORCED = "io.rowlock.database-tls";

    public static final String MODE = "sslmode";
    public static final String REQUIRE = "require";

    /** A service's definition may have its own mode. */
    private static final Pattern MODE_PROPERTY = Pattern.compile("(?i)ssl[._-]?mode|ssl|service");

    private static final Pattern MODE_PARAMETER = Pattern.compile("[?&](sslmode|ssl|service)(=|&|$)");
    private static final Pattern HOST_PARAMETER = Pattern.compile("(?i)(?<=[?&](pg)?host=)[^&]*");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])?(:\\d+)?");

    private DatabaseTls() {}

    /**
     * Whether a server is on another machine, and the operator has chosen no mode.
     *
     * @param properties the names of the driver's properties beside the URL
     */
    public static boolean isNeeded(String url, Collection<String> properties) {
        return !MODE_PARAMETER.matcher(url).find()
                && properties.stream().noneMatch(MODE_PROPERTY.asMatchPredicate())
                && !Stream.concat(
                                JdbcHosts.split(url).keySet().stream(),
                                HOST_PARAMETER.matcher(url).results().map(MatchResult::group))
                        .allMatch(LOOPBACK.asMatchPredicate());
    }

    /** Adds the mode to a URL that {@linkplain #isNeeded needs} it. */
    public static String require(String url) {
        return url + (url.contains("?") ? "&" : "?") + MODE + "=" + REQUIRE;
    }

    /** Whether a connection failed because the server has no TLS. The driver translates its message, but not that word. */
    public static boolean isMissing(SQLException failure) {
        return "08004".equals(failure.getSQLState())
                && String.valueOf(failure.getMessage()).contains("SSL");
    }

    /** @param place where the operator sets the mode */
    public static String advice(String place) {
        return "A node with TLS for its clients requires TLS to PostgreSQL, unless sslmode is set. Set ssl=on in the server or"
                + " its pooler. To send names and records unencrypted instead, add sslmode=disable to " + place + ".";
    }
}
