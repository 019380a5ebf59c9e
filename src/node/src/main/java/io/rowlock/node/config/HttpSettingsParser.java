package io.rowlock.node.config;

import io.rowlock.http.HttpSettings;
import io.rowlock.http.HttpTransport;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;

/** Validates the settings {@code rowlock.http.*}. */
final class HttpSettingsParser {

    private HttpSettingsParser() {}

    /** @throws io.rowlock.ports.settings.InvalidConfigException for the first value that is wrong */
    static HttpSettings parse(Config config, List<ListenerSettings> listeners, HttpServerSettings server) {
        int bodySize = NodeKeys.HTTP_MAX_BODY_SIZE.read(config).intValue();
        boolean proxied = NodeKeys.HTTP_TLS_PROXY.read(config);
        boolean clientsUseTls = listeners.stream()
                .anyMatch(listener ->
                        !listener.isForPeers() && listener.protocol().usesTls());
        return new HttpSettings(
                NodeKeys.HTTP_ENABLED.read(config),
                NodeKeys.HTTP_ALLOW_REMOTE.read(config),
                allowedHosts(NodeKeys.HTTP_ALLOWED_HOSTS.read(config)),
                listeners.stream()
                        .map(listener -> listener.advertised().host().toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()),
                bodySize,
                NodeKeys.HTTP_MAX_REQUESTS.read(config),
                NodeKeys.HTTP_SESSION_LIFETIME.read(config),
                NodeKeys.HTTP_METRICS_LOGIN.find(config).orElse(null),
                new HttpTransport(clientsUseTls && !proxied, server.httpsPort(), !Hosts.isWildcard(server.host())));
    }

    private static Set<String> allowedHosts(String value) {
        return Arrays.stream(value.split(","))
                .map(String::strip)
                .filter(host -> !host.isEmpty())
                .map(HttpSettingsParser::allowedHost)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static String allowedHost(String host) {
        if (!host.equals(HttpSettings.ANY_HOST) && !Hosts.isValid(host)) {
            throw ValueParser.invalid(
                    HttpSettings.ALLOWED_HOSTS,
                    host,
                    "host names without a scheme or a port, separated by commas, or *");
        }
        return host.toLowerCase(Locale.ROOT);
    }
}
