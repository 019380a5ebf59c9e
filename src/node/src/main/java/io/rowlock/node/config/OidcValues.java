package io.rowlock.node.config;

import io.rowlock.ports.settings.InvalidConfigException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Validates the settings {@code rowlock.http.oidc.*}. */
final class OidcValues {

    private static final int LENGTH_MAX = 500;
    private static final Pattern WORD = Pattern.compile("[!-~]{1," + LENGTH_MAX + "}");
    private static final String NO_PREFIX = "none";

    private OidcValues() {}

    /** Returns null if no issuer is set. */
    static @Nullable OidcSettings read(Config config, Remarks remarks) {
        String issuer = NodeKeys.OIDC_ISSUER.find(config).orElse(null);
        if (issuer == null) {
            if (NodeKeys.OIDC_CLIENT_ID.text(config).isPresent()) {
                remarks.unused(NodeKeys.OIDC_CLIENT_ID.name() + " would be ignored: " + NodeKeys.OIDC_ISSUER.name()
                        + " is not set");
            }
            return null;
        }
        if (issuer.startsWith("http:")) {
            remarks.warn(
                    NodeKeys.OIDC_ISSUER.name()
                            + " is an http URL, so an attacker on the network to the provider can log in as any of its users. Use https");
        }
        return new OidcSettings(
                issuer,
                required(NodeKeys.OIDC_CLIENT_ID, config),
                NodeKeys.OIDC_CLIENT_SECRET.find(config).orElse(null),
                required(NodeKeys.OIDC_CONSOLE_URL, config),
                NodeKeys.OIDC_USER_CLAIM.read(config),
                NodeKeys.OIDC_USER_PREFIX.read(config),
                NodeKeys.OIDC_SCOPES.read(config),
                NodeKeys.OIDC_TLS.find(config).orElse(null));
    }

    private static <T> T required(NodeKey<T> key, Config config) {
        return key.find(config)
                .orElseThrow(() -> new InvalidConfigException(
                        key.name() + " is not set, but " + NodeKeys.OIDC_ISSUER.name() + " is: set both, or neither."));
    }

    static String parseIssuer(String key, String value) {
        String issuer =
                parseUrl(key, value, "https://login.example.com/realms/staff").toString();
        if (issuer.contains("/.well-known/")) {
            throw ValueParser.invalid(key, value, "the issuer's URL, without /.well-known/openid-configuration");
        }
        return issuer;
    }

    static URI parseConsoleUrl(String key, String value) {
        URI url = parseUrl(key, value, "https://rowlock.example.com");
        return url.getRawPath().endsWith("/") ? url : URI.create(url + "/");
    }

    private static URI parseUrl(String key, String value, String example) {
        String expected = "an https or http URL such as " + example + ", with up to " + LENGTH_MAX
                + " characters, and without a user, a query or a fragment";
        // The message must not repeat a password in the URL.
        String shown = value.replaceFirst("//.*@", "//...@");
        URI url;
        try {
            url = new URI(value.strip());
        } catch (URISyntaxException e) {
            throw ValueParser.invalid(key, shown, expected + " (" + e.getReason() + ")");
        }
        if (!WORD.matcher(value.strip()).matches()
                || !("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                || url.getHost() == null
                || url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || url.getRawFragment() != null
                || url.getRawPath().contains(";")) {
            throw ValueParser.invalid(key, shown, expected);
        }
        return url;
    }

    static String parseWord(String key, String value) {
        if (!WORD.matcher(value.strip()).matches()) {
            throw ValueParser.invalid(key, value, "1 to " + LENGTH_MAX + " ASCII characters without spaces");
        }
        return value.strip();
    }

    static String parsePrefix(String key, String value) {
        String prefix = parseWord(key, value);
        return prefix.equals(NO_PREFIX) ? "" : prefix;
    }

    static List<String> parseScopes(String key, String value) {
        String scopes = parseWord(key, value.strip().replaceAll("[\\s,]+", ","));
        return Arrays.stream(scopes.split(","))
                .filter(scope -> !scope.isEmpty() && !scope.equals("openid"))
                .toList();
    }
}
