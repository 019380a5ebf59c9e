package io.rowlock.node.link;

import io.rowlock.broker.link.source.LinkException;
import io.rowlock.net.credentials.KeyStores;
import io.rowlock.net.http.HttpCall;
import io.rowlock.net.tls.PemKeys;
import io.rowlock.net.tls.TlsFailures;
import io.rowlock.ports.Clock;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.registry.rest.ExportJson;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.schema.source.SourceApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends GET requests to the registry of a link's source. It follows no redirect, which would pass the login on. Its errors are
 * {@link LinkException}s, and quote neither the login nor a response. Thread-safe and blocking.
 */
final class RegistryHttp implements SourceApi {

    static final int RESPONSE_BYTES_MAX = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The registry limits the rate of requests. Repeat the request after the delay. */
    static final class ThrottledException extends RuntimeException {
        private static final long serialVersionUID = 1;
        final long delayNanos;

        ThrottledException(long delayNanos) {
            super(null, null, false, false);
            this.delayNanos = delayNanos;
        }
    }

    private final String url;
    private final @Nullable String authorization;
    private final @Nullable SSLSocketFactory tls;
    private final Clock clock;
    private final GrowingTimeout timeout;
    private final AtomicLong throttledUntilNanos;

    /** @param settings those of a link that has a registry */
    RegistryHttp(Map<String, String> settings, Clock clock) {
        this.url = checked(Objects.requireNonNull(settings.get(LinkSettingNames.REGISTRY_URL)));
        this.clock = clock;
        this.timeout = new GrowingTimeout(clock);
        this.throttledUntilNanos =
                new AtomicLong(clock.monotonicNanos() - Duration.ofDays(1).toNanos());
        String login = settings.get(LinkSettingNames.REGISTRY_LOGIN);
        if (login != null && !login.contains(":")) {
            throw LinkException.invalid(LinkSettingNames.REGISTRY_LOGIN + " must have the form USER:PASSWORD");
        }
        this.authorization = login == null
                ? null
                : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        String certificates = settings.get(LinkSettingNames.REGISTRY_CERTIFICATES);
        this.tls = certificates == null ? null : trusting(certificates);
    }

    private static String checked(String url) {
        String problem =
                LinkSettingNames.REGISTRY_URL + " must be one http or https URL, without a login or a query. Put"
                        + " the login into " + LinkSettingNames.REGISTRY_LOGIN;
        try {
            URI uri = new URI(url.strip());
            if (!String.valueOf(uri.getScheme()).matches("https?")
                    || uri.getHost() == null
                    || uri.getPort() > 65_535
                    || uri.getUserInfo() != null
                    || uri.getQuery() != null
                    || uri.getFragment() != null) {
                throw LinkException.invalid(problem);
            }
            return uri.toASCIIString().replaceFirst("/$", "");
        } catch (URISyntaxException mayQuoteASecret) {
            throw LinkException.invalid(problem);
        }
    }

    private static SSLSocketFactory trusting(String certificates) {
        try {
            return KeyStores.sockets(KeyStores.trustManagers(PemKeys.certificates(certificates)));
        } catch (GeneralSecurityException | IOException e) {
            throw LinkException.invalid(
                    LinkSettingNames.REGISTRY_CERTIFICATES + " must be certificates as PEM text: " + e.getMessage());
        }
    }

    /** Returns a JSON object or array, or empty for the status 404. Throws a {@link ThrottledException} until a {@code Retry-After} has passed. */
    <T> Optional<T> get(String path, Class<T> type) {
        long start = clock.monotonicNanos();
        Duration limit = timeout.limit(TIMEOUT);
        try {
            return body(path, start, limit).map(body -> ExportJson.parse(body, type));
        } catch (RegistryException e) {
            throw failure(path, e.getMessage() + " Check " + LinkSettingNames.REGISTRY_URL);
        } catch (SSLException e) {
            throw failure(
                    path,
                    "The TLS handshake failed: " + TlsFailures.describe(e, "the registry") + ". Check the URL and "
                            + LinkSettingNames.REGISTRY_CERTIFICATES);
        } catch (HttpCall.TooLargeException e) {
            throw failure(path, "The response has more than " + RESPONSE_BYTES_MAX + " bytes");
        } catch (IOException e) {
            throw failure(path, e + ". Check " + LinkSettingNames.REGISTRY_URL);
        } finally {
            timeout.onEnd(start, limit);
        }
    }

    @Override
    public Optional<List<String>> subjects(String path) {
        return list(path, element -> {
            if (!(element instanceof String name)) {
                throw failure(path, "The response is not a list of subjects");
            }
            return name;
        });
    }

    @Override
    public Optional<List<Version>> versions(String path) {
        return list(path, element -> {
            if (element instanceof JsonObject json
                    && json.getValue("subject") instanceof String subject
                    && json.getValue("version") instanceof Integer number
                    && number > 0) {
                return new Version(subject, number);
            }
            throw failure(path, "The response is not a list of subjects and versions");
        });
    }

    private <T> Optional<List<T>> list(String path, Function<Object, T> reader) {
        return get(path, JsonArray.class).map(array -> {
            List<T> items = new ArrayList<>();
            for (Object element : array) {
                items.add(reader.apply(element));
            }
            return items;
        });
    }

    @Override
    public Optional<Integer> maxId(String path) {
        return get(path, JsonObject.class).map(json -> json.getValue("maxId") instanceof Integer id ? id : 0);
    }

    boolean wasThrottledSince(long nanos) {
        return throttledUntilNanos.get() - nanos > 0;
    }

    LinkException failure(String path, String cause) {
        return LinkException.unavailable("cannot read " + url + path + ". " + cause);
    }

    private Optional<byte[]> body(String path, long start, Duration limit) throws IOException {
        if (throttledUntilNanos.get() - start > 0) {
            throw new ThrottledException(throttledUntilNanos.get() - start);
        }
        HttpCall.Response response = new HttpCall(URI.create(url + path), tls, clock, TIMEOUT, limit)
                .header("Accept", "application/vnd.schemaregistry.v1+json, application/json")
                // Without this header, registries leave out the GUID.
                .header("Confluent-Accept-Unknown-Properties", "true")
                .header("Authorization", authorization)
                .send("GET", null, RESPONSE_BYTES_MAX);
        int status = response.status();
        response.retryAfter().ifPresent(delay -> {
            throttledUntilNanos.accumulateAndGet(
                    clock.monotonicNanos() + delay.toNanos(), (known, next) -> next - known > 0 ? next : known);
            throw new ThrottledException(delay.toNanos());
        });
        if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_NOT_FOUND) {
            throw failure(path, "The registry responded with status " + status + advice(status));
        }
        return status == HttpURLConnection.HTTP_OK ? Optional.of(response.body().getBytes()) : Optional.empty();
    }

    private static String advice(int status) {
        return switch (status) {
            case HttpURLConnection.HTTP_UNAUTHORIZED -> ". Check the login in " + LinkSettingNames.REGISTRY_LOGIN;
            case HttpURLConnection.HTTP_FORBIDDEN -> ". Let the link's user read all subjects and configs";
            default -> status / 100 == 3 ? ". A link follows no redirect. Set the URL that it leads to" : "";
        };
    }
}
