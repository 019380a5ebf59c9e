package io.rowlock.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.net.credentials.KeyStores;
import io.rowlock.net.http.HttpCall;
import io.rowlock.ports.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;

/**
 * Reads a JSON Web Key Set from an https, http or file URL. It blocks, with bounds on time and size, and follows no redirect. Each
 * call reads the files with the authorities and the bearer token again, because Kubernetes replaces both.
 */
record JwksEndpoint(SaslSettings.OAuth settings, Clock clock) implements Callable<List<JsonWebKey>> {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final int MAX_BYTES = 1 << 20;

    @Override
    public List<JsonWebKey> call() throws IOException, GeneralSecurityException, JoseException {
        URI url = URI.create(Objects.requireNonNull(settings.jwksUrl()));
        String body = url.getScheme().equalsIgnoreCase("file") ? new String(read(url), UTF_8) : download(url);
        if (body.contains("\"jwks_uri\"") && !body.contains("\"keys\"")) {
            throw new IOException("the URL is that of a discovery document: use its jwks_uri");
        }
        return List.copyOf(new JsonWebKeySet(body).getJsonWebKeys());
    }

    private String token(String file) throws IOException {
        String token = new String(read(Path.of(file).toUri()), UTF_8).strip();
        // The JDK's exception for an invalid header would quote the token.
        if (!token.matches("[!-~]+")) {
            throw new IOException("the token in " + file + " is empty, or has a space or control character");
        }
        return token;
    }

    private String download(URI url) throws IOException, GeneralSecurityException {
        boolean isTls = url.getScheme().equalsIgnoreCase("https");
        String caFile = settings.jwksCaFile();
        String tokenFile = settings.jwksTokenFile();
        HttpCall.Response response = new HttpCall(
                        url, isTls && caFile != null ? trusting(caFile) : null, clock, TIMEOUT, TIMEOUT)
                .header("Accept", "application/json, application/jwk-set+json")
                .header("Authorization", isTls && tokenFile != null ? "Bearer " + token(tokenFile) : null)
                .send("GET", null, MAX_BYTES);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException("HTTP status " + response.status());
        }
        return response.body().toString();
    }

    private static SSLSocketFactory trusting(String file) throws IOException, GeneralSecurityException {
        Collection<? extends Certificate> authorities = CertificateFactory.getInstance("X.509")
                .generateCertificates(
                        new ByteArrayInputStream(read(Path.of(file).toUri())));
        if (authorities.isEmpty()) {
            throw new IOException(file + " has no certificate");
        }
        return KeyStores.sockets(KeyStores.trustManagers(authorities));
    }

    private static byte[] read(URI file) throws IOException {
        try (InputStream in = file.toURL().openStream()) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException(file.getPath() + " exceeds " + MAX_BYTES + " bytes");
            }
            return content;
        }
    }
}
