package io.rowlock.broker.config.security;

import static io.rowlock.broker.config.definition.Importance.LOW;
import static io.rowlock.broker.config.definition.SettingType.BOOLEAN;
import static io.rowlock.broker.config.definition.SettingType.INT;
import static io.rowlock.broker.config.definition.SettingType.LIST;
import static io.rowlock.broker.config.definition.SettingType.LONG;
import static io.rowlock.broker.config.definition.SettingType.STRING;
import static io.rowlock.broker.config.definition.ValueRule.atLeast;

import io.rowlock.broker.config.SettingLayers;
import io.rowlock.broker.config.definition.Setting;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The broker settings of SASL authentication. */
public final class SaslConfigs {

    private static final String OAUTH = "sasl.oauthbearer.";

    static final Setting MAX_RECEIVE_SIZE = Setting.named("sasl.server.max.receive.size", INT, "524288")
            .validatedBy(atLeast(1024))
            .documented(
                    "The largest OAUTHBEARER request, in bytes. Other requests before authentication are also limited to"
                            + " 64 KiB.");

    /** Rowlock's own. */
    static final Setting TIMEOUT_MS = Setting.named("connection.authentication.timeout.ms", INT, "10000")
            .validatedBy(atLeast(1))
            .documented("The time in milliseconds that a new connection has to complete SASL authentication.");

    static final Setting FAILURE_DELAY_MS = Setting.named("connection.failed.authentication.delay.ms", INT, "100")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .documented("The minimum time in milliseconds before a client learns that its login failed.");

    static final Setting MAX_REAUTH_MS = Setting.named("connections.max.reauth.ms", LONG, "0")
            .documented(
                    "The time in milliseconds after which a SASL connection must authenticate again. 0 means no limit"
                            + " besides a token's expiry.");

    static final Setting JWKS_URL = Setting.named(OAUTH + "jwks.endpoint.url", STRING, null)
            .validatedBy(url -> url.matches("|https?://[^/\\s]\\S*|file:/\\S+") ? null : "an https, http or file URL")
            .documented("The URL of the JSON Web Key Set (JWKS) that verifies OAUTHBEARER tokens.");

    /** Rowlock's own. */
    static final Setting JWKS_CA_FILE = Setting.named(OAUTH + "jwks.endpoint.ca.file", STRING, null)
            .validatedBy(SaslConfigs::checkPath)
            .documented("A PEM file with the only authorities that are trusted for an https JWKS URL.");

    /** Rowlock's own. */
    static final Setting JWKS_TOKEN_FILE = Setting.named(OAUTH + "jwks.endpoint.token.file", STRING, null)
            .validatedBy(SaslConfigs::checkPath)
            .documented("A file with a bearer token that the node sends to an https JWKS URL.");

    static final Setting JWKS_REFRESH_MS = Setting.named(OAUTH + "jwks.endpoint.refresh.ms", LONG, "3600000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented("The age in milliseconds at which the next login fetches the JWKS again.");

    static final Setting JWKS_BACKOFF_MS = Setting.named(OAUTH + "jwks.endpoint.retry.backoff.ms", LONG, "100")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented(
                    "The shortest time in milliseconds between JWKS fetches. It doubles after each fetch that fails or"
                            + " finds no new key.");

    static final Setting JWKS_MAX_BACKOFF_MS = Setting.named(
                    OAUTH + "jwks.endpoint.retry.backoff.max.ms", LONG, "10000")
            .validatedBy(atLeast(1))
            .importance(LOW)
            .documented("The upper limit of that time, in milliseconds.");

    static final Setting ISSUER = Setting.named(OAUTH + "expected.issuer", STRING, null)
            .documented("The required value of a token's iss claim.");

    static final Setting ANY_ISSUER = Setting.named(OAUTH + "allow.unverified.issuer", BOOLEAN, "false")
            .importance(LOW)
            .documented("Whether tokens of any issuer are accepted when no expected issuer is set.");

    static final Setting AUDIENCE = Setting.named(OAUTH + "expected.audience", LIST, "")
            .documented("The accepted audiences. A token's aud claim must contain one of them.");

    static final Setting ANY_AUDIENCE = Setting.named(OAUTH + "allow.unverified.audience", BOOLEAN, "false")
            .importance(LOW)
            .documented("Whether tokens for any audience are accepted when no expected audience is set.");

    static final Setting SUBJECT_CLAIM = Setting.named(OAUTH + "sub.claim.name", STRING, "sub")
            .importance(LOW)
            .documented("The claim that contains the username.");

    static final Setting CLOCK_SKEW_SECONDS = Setting.named(OAUTH + "clock.skew.seconds", INT, "30")
            .validatedBy(atLeast(0))
            .importance(LOW)
            .documented("The tolerance in seconds for a token's exp and nbf claims.");

    public static final List<Setting> ALL = List.of(
            MAX_RECEIVE_SIZE,
            TIMEOUT_MS,
            FAILURE_DELAY_MS,
            MAX_REAUTH_MS,
            JWKS_URL,
            JWKS_CA_FILE,
            JWKS_TOKEN_FILE,
            JWKS_REFRESH_MS,
            JWKS_BACKOFF_MS,
            JWKS_MAX_BACKOFF_MS,
            ISSUER,
            ANY_ISSUER,
            AUDIENCE,
            ANY_AUDIENCE,
            SUBJECT_CLAIM,
            CLOCK_SKEW_SECONDS);

    private SaslConfigs() {}

    public static SaslSettings read(Function<Setting, @Nullable String> values) {
        Function<Setting, String> text = setting -> Objects.requireNonNullElse(values.apply(setting), "");
        Function<Setting, Duration> millis = setting -> Duration.ofMillis(
                Math.max(0, Math.min(SettingLayers.DURATION_MS_MAX, Long.parseLong(text.apply(setting)))));
        return new SaslSettings(
                Integer.parseInt(text.apply(MAX_RECEIVE_SIZE)),
                millis.apply(TIMEOUT_MS),
                millis.apply(FAILURE_DELAY_MS),
                millis.apply(MAX_REAUTH_MS).toMillis(),
                new SaslSettings.OAuth(
                        nullIfEmpty(text.apply(JWKS_URL)),
                        nullIfEmpty(text.apply(JWKS_CA_FILE)),
                        nullIfEmpty(text.apply(JWKS_TOKEN_FILE)),
                        millis.apply(JWKS_REFRESH_MS),
                        millis.apply(JWKS_BACKOFF_MS),
                        millis.apply(JWKS_MAX_BACKOFF_MS),
                        nullIfEmpty(text.apply(ISSUER)),
                        Boolean.parseBoolean(text.apply(ANY_ISSUER)),
                        Arrays.stream(text.apply(AUDIENCE).split(","))
                                .filter(audience -> !audience.isEmpty())
                                .toList(),
                        Boolean.parseBoolean(text.apply(ANY_AUDIENCE)),
                        text.apply(SUBJECT_CLAIM),
                        Duration.ofSeconds(Long.parseLong(text.apply(CLOCK_SKEW_SECONDS)))));
    }

    private static @Nullable String checkPath(String path) {
        return path.indexOf(0) < 0 ? null : "the path of a file";
    }

    private static @Nullable String nullIfEmpty(String value) {
        return value.isEmpty() ? null : value;
    }
}
