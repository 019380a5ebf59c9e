package io.rowlock.sql;

import io.rowlock.ports.DidYouMean;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.PGProperty;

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

    private static final Pattern TLS_LIKE_PARAMETER = Pattern.compile("(?i)(?<=[?&])(ssl|channel)[\\w.-]*(?==)");
    private static final List<String> TLS_PROPERTIES = Stream.of(PGProperty.values())
            .map(PGProperty::getName)
            .filter(name -> name.startsWith("ssl") || name.equals(PGProperty.CHANNEL_BINDING.getName()))
            .toList();

    private DatabaseTls() {}

    /** Describes a parameter such as {@code sslMode}. The driver ignores it, so the connection would be less safe than its URL says. */
    public static Optional<String> misspelledParameter(String url) {
        return TLS_LIKE_PARAMETER
                .matcher(url)
                .results()
                .map(MatchResult::group)
                .filter(name -> !TLS_PROPERTIES.contains(name))
                .flatMap(name -> DidYouMean.nearest(name.toLowerCase(Locale.ROOT), TLS_PROPERTIES)
                        .map(known ->
                                "the parameter " + name + ", which the PostgreSQL driver would ignore: write " + known)
                        .stream())
                .findFirst();
    }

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
