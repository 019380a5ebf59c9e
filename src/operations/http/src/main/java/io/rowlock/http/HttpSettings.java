package io.rowlock.http;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of all HTTP routes except the health checks.
 *
 * @param allowRemote whether clients without a login may come from other addresses than loopback
 * @param allowedHosts host names in lower case, or {@link #ANY_HOST}
 * @param advertisedHosts those of the node's listeners, in lower case
 * @param maxRequests the limit of concurrent requests
 * @param metricsLogin whether the metrics need a login; null if only the names in them do
 */
public record HttpSettings(
        boolean enabled,
        boolean allowRemote,
        Set<String> allowedHosts,
        Set<String> advertisedHosts,
        int maxBodyBytes,
        int maxRequests,
        Duration sessionLifetime,
        @Nullable Boolean metricsLogin,
        HttpTransport transport) {

    public static final String ENABLED = "rowlock.http.enabled";
    public static final String ALLOW_REMOTE = "rowlock.http.allow-remote";
    public static final String ALLOWED_HOSTS = "rowlock.http.allowed-hosts";
    public static final String MAX_BODY_SIZE = "rowlock.http.max-body-size";
    public static final String MAX_REQUESTS = "rowlock.http.max-requests";
    public static final String SESSION_LIFETIME = "rowlock.http.session-lifetime";
    public static final String METRICS_LOGIN = "rowlock.http.metrics-login";
    public static final String TLS_PROXY = "rowlock.http.tls-proxy";
    public static final String ANY_HOST = "*";
}
