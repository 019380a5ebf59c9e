package io.rowlock.cli.registry;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.CommandException.Reason;
import io.rowlock.cli.session.Connection;
import io.rowlock.net.http.HttpCall;
import io.rowlock.ports.SystemClock;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Blocking requests to the registry.  */
final class RegistryHttp {

    private static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final int RESPONSE_BYTES_MAX = 32 << 20;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final JsonProvider json = JsonProvider.provider();
    private final String urlOption;
    private final String trustOption;
    private final String url;
    private final @Nullable String authorization;
    private final boolean withholdsLogin;
    private final @Nullable SSLSocketFactory tls;
    private final Duration timeout;
    private boolean hasResponded;
    private boolean isRegistry;
    private Duration pause = RETRY_PAUSE;

    RegistryHttp(Connection connection) {
        this(connection, "--registry-url", "--tls-ca");
    }

    /** Messages name the two options that set the URL and the trusted certificates. */
    RegistryHttp(Connection connection, String urlOption, String trustOption) {
        this.urlOption = urlOption;
        this.trustOption = trustOption;
        url = RegistryEndpoint.url(connection);
        authorization = RegistryEndpoint.authorization(connection.properties(), url);
        withholdsLogin = RegistryEndpoint.withholdsLogin(connection.properties(), url);
        tls = url.startsWith("https:") ? RegistryEndpoint.tlsSockets(connection.properties()) : null;
        timeout = connection.timeout();
    }

    /**
     * Sends a request, and retries it until the timeout. A wrong address fails at once.
     *
     * @param body null for a GET request
     */
    <T> T send(String path, @Nullable String body, Function<JsonValue, T> reader) throws RegistryException {
        return send(body == null ? "GET" : "POST", path, body, reader);
    }

    <T> T send(String method, String path, @Nullable String body, Function<JsonValue, T> reader)
            throws RegistryException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return exchange(method, path, body, reader);
            } catch (RegistryException e) {
                if (!e.isRetriable() || System.nanoTime() + pause.toNanos() - deadline > 0) {
                    throw e;
                }
            } catch (IOException e) {
                if (!hasResponded || System.nanoTime() - deadline > 0) {
                    throw new CommandException(
                            e instanceof SSLException ? Reason.DENIED : Reason.UNAVAILABLE,
                            "Cannot use the schema registry at " + url + ": " + e + ". Check " + urlOption
                                    + (url.startsWith("https:") ? " and " + trustOption + "." : "."),
                            e);
                }
            }
            AdminSession.pause(pause);
        }
    }

    private <T> T exchange(String method, String path, @Nullable String body, Function<JsonValue, T> reader)
            throws IOException, RegistryException {
        HttpCall.Response response = new HttpCall(URI.create(url + path), tls, new SystemClock(), timeout, timeout)
                .header("Accept", CONTENT_TYPE + ", application/json")
                .header("Authorization", authorization)
                .header("Content-Type", body == null ? null : CONTENT_TYPE)
                .send(method, body, RESPONSE_BYTES_MAX);
        int status = response.status();
        hasResponded = true;
        if (withholdsLogin && status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new CommandException(
                    Reason.DENIED,
                    "The schema registry at " + url + " needs a login, which plain HTTP would expose. Give " + urlOption
                            + " an https URL. To send a login anyway, set basic.auth.user.info in the properties file.",
                    null);
        }
        Optional<Duration> retryAfter = response.retryAfter();
        pause = retryAfter.orElse(RETRY_PAUSE);
        try (JsonReader parser =
                json.createReader(new StringReader(response.body().toString()))) {
            if (status == HttpURLConnection.HTTP_OK) {
                T result = reader.apply(parser.readValue());
                isRegistry = true;
                return result;
            }
            JsonObject error = parser.readObject();
            throw new RegistryException(status, error.getInt("error_code"), error.getString("message"));
        } catch (RuntimeException notTheRegistrysJson) {
            if (retryAfter.isPresent()) {
                throw new RegistryException(
                        status,
                        status,
                        "The registry responded with status " + status + ", and takes no request for "
                                + pause.toSeconds() + " s. Raise --timeout.");
            }
            if (isRegistry && status == HttpURLConnection.HTTP_NOT_FOUND && path.startsWith("/schemas/ids/")) {
                // A registry that lacks a route may respond with the error page of its web server.
                throw new RegistryException(status, status, "The registry has no resource " + path + ".");
            }
            throw new CommandException(
                    status >= 500 ? Reason.UNAVAILABLE : Reason.FAILED,
                    "The response of " + url + " has status " + status + ", and is not from a schema registry."
                            + " Check " + urlOption + ": a node's ends with /registry.",
                    notTheRegistrysJson);
        }
    }
}
