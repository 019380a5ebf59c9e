package io.rowlock.node.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The validated settings of all HTTP routes except the health checks.
 *
 * @param allowRemote whether clients without a login may come from other addresses than loopback
 * @param allowedHosts host names in lower case, or {@link #ANY_HOST}
 * @param advertisedHosts those of the node's listeners, in lower case
 * @param maxRequests the limit of concurrent requests
 * @param metricsLogin whether the metrics need a login
 */
public record HttpSettings(
        boolean enabled,
        boolean allowRemote,
        Set<String> allowedHosts,
        Set<String> advertisedHosts,
        int maxBodyBytes,
        int maxRequests,
        Duration sessionLifetime,
        boolean metricsLogin) {

    public static final String ENABLED = "rowlock.http.enabled";
    public static final String ALLOW_REMOTE = "rowlock.http.allow-remote";
    public static final String ALLOWED_HOSTS = "rowlock.http.allowed-hosts";
    public static final String MAX_BODY_SIZE = "rowlock.http.max-body-size";
    public static final String MAX_REQUESTS = "rowlock.http.max-requests";
    public static final String SESSION_LIFETIME = "rowlock.http.session-lifetime";
    public static final String METRICS_LOGIN = "rowlock.http.metrics-login";
    public static final String ANY_HOST = "*";

    private static final long SMALLEST_BODY = 1 << 10;
    private static final long LARGEST_BODY = 32 << 20;
    private static final int MOST_REQUESTS = 100_000;

    private enum Flag {
        TRUE,
        FALSE
    }

    /** @throws InvalidConfigException for the first value that is wrong */
    static HttpSettings of(HttpConfig config, List<ListenerSettings> listeners) {
        long body = ValueParser.bytes(MAX_BODY_SIZE, config.maxBodySize());
        if (body < SMALLEST_BODY || body > LARGEST_BODY) {
            throw ValueParser.invalid(MAX_BODY_SIZE, config.maxBodySize(), "a size from 1K to 32M");
        }
        return new HttpSettings(
                ValueParser.oneOf(ENABLED, config.enabled(), Flag.class) == Flag.TRUE,
                ValueParser.oneOf(ALLOW_REMOTE, config.allowRemote(), Flag.class) == Flag.TRUE,
                Arrays.stream(config.allowedHosts().orElse("").split(","))
                        .map(String::strip)
                        .filter(host -> !host.isEmpty())
                        .map(HttpSettings::allowedHost)
                        .collect(Collectors.toUnmodifiableSet()),
                listeners.stream()
                        .map(listener -> listener.advertised().host().toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()),
                (int) body,
                ValueParser.wholeNumber(MAX_REQUESTS, config.maxRequests(), 1, MOST_REQUESTS),
                ValueParser.duration(
                        SESSION_LIFETIME, config.sessionLifetime(), Duration.ofMinutes(1), Duration.ofDays(30)),
                ValueParser.oneOf(METRICS_LOGIN, config.metricsLogin(), Flag.class) == Flag.TRUE);
    }

    private static String allowedHost(String host) {
        if (!host.equals(ANY_HOST) && !Hosts.isValid(host)) {
            throw ValueParser.invalid(
                    ALLOWED_HOSTS, host, "host names without a scheme or a port, separated by commas, or *");
        }
        return host.toLowerCase(Locale.ROOT);
    }
}
