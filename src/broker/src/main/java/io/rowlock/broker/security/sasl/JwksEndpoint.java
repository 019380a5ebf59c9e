package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.ports.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;

/** Reads a JSON Web Key Set from an https, http or file URL. It blocks, with bounds on time and size, and follows no redirect. */
record JwksEndpoint(String url, Clock clock) implements Callable<List<JsonWebKey>> {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final int MAX_BYTES = 1 << 20;

    @Override
    public List<JsonWebKey> call() throws IOException, JoseException {
        long start = clock.monotonicNanos();
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setConnectTimeout((int) TIMEOUT.toMillis());
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        if (connection instanceof HttpURLConnection http) {
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Accept", "application/json, application/jwk-set+json");
            int status = http.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                http.disconnect();
                throw new IOException("HTTP status " + status);
            }
        }
        try (InputStream in = connection.getInputStream()) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                body.write(buffer, 0, count);
                if (body.size() > MAX_BYTES || clock.monotonicNanos() - start > TIMEOUT.toNanos()) {
                    throw new IOException(
                            "the response exceeds " + MAX_BYTES + " bytes or " + TIMEOUT.toSeconds() + " s");
                }
            }
            return List.copyOf(new JsonWebKeySet(body.toString(UTF_8)).getJsonWebKeys());
        }
    }
}
