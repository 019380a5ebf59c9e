package io.rowlock.node.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.oidc.OidcTenantConfig;
import io.quarkus.oidc.OidcTenantConfigBuilder;
import io.quarkus.oidc.runtime.OidcTenantConfig.ApplicationType;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.rowlock.http.OidcFailure;
import io.rowlock.http.OidcFailure.Kind;
import io.rowlock.http.OidcProvider;
import io.rowlock.node.config.OidcSettings;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Runs the authorization code flow with PKCE, state and nonce in Quarkus' OIDC extension. The extension sees only the two requests of
 * a login, and keeps no session: its cookie with the provider's tokens never reaches the browser. Thread-safe.
 */
public final class QuarkusOidcProvider implements OidcProvider {

    /** For all requests to the provider that one step of a login needs. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration LOGIN_TIME_MAX = Duration.ofMinutes(10);
    private static final Duration KEY_FETCH_PAUSE = Duration.ofSeconds(10);
    private static final int CLOCK_SKEW_SECONDS = 30;
    private static final String EXTENSION_SESSION_COOKIE = "q_session";

    private record Tenant(String stateKey, OidcTenantConfig config) {}

    private final OidcSettings settings;
    private final HttpAuthenticator authenticator;

    /** Guarded by this object's lock. */
    private @Nullable Tenant tenant;

    public QuarkusOidcProvider(OidcSettings settings, HttpAuthenticator authenticator) {
        this.settings = settings;
        this.authenticator = authenticator;
    }

    @Override
    public URI consoleUrl() {
        return settings.consoleUrl();
    }

    @Override
    public String identity() {
        return String.join("\n", settings.issuer(), settings.clientId(), settings.userClaim(), settings.userPrefix());
    }

    @Override
    public CompletionStage<String> begin(RoutingContext context, String stateKey) {
        return run(context, stateKey, () -> authenticator.getChallenge(context).map(QuarkusOidcProvider::location));
    }

    private static String location(ChallengeData challenge) {
        return challenge.getHeaders().entrySet().stream()
                .filter(header -> "location".equalsIgnoreCase(header.getKey().toString()))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    @Override
    public CompletionStage<String> finish(RoutingContext context, String stateKey) {
        return run(
                context,
                stateKey,
                () -> authenticator.attemptAuthentication(context).map(this::userName));
    }

    private CompletionStage<String> run(RoutingContext context, String stateKey, Supplier<Uni<? extends String>> step) {
        // With such a cookie in the request, the extension would skip the check of the state.
        dropExtensionSession(context);
        LoginTenants.attach(context, tenant(stateKey));
        return Uni.createFrom()
                .deferred(step)
                .ifNoItem()
                .after(TIMEOUT)
                .fail()
                .onFailure()
                .transform(failure -> LoginFailures.explain(failure, context))
                .eventually(() -> dropExtensionSession(context))
                .subscribeAsCompletionStage();
    }

    /** Vert.x keeps the cookies of the request and those of the response in one set. */
    private static void dropExtensionSession(RoutingContext context) {
        context.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(EXTENSION_SESSION_COOKIE))
                .toList()
                .forEach(name -> context.response().removeCookies(name, false));
    }

    private String userName(@Nullable SecurityIdentity identity) {
        if (identity == null) {
            throw new OidcFailure(Kind.STATE, "the browser sent no cookie of a running login");
        }
        JsonWebToken token = (JsonWebToken) identity.getPrincipal();
        String claim = settings.userClaim();
        if (!(token.getClaim(claim) instanceof String name) || name.isBlank()) {
            throw new OidcFailure(Kind.NAME, "the ID token has no " + claim + " claim with a text");
        }
        if (claim.equals("email")
                && String.valueOf(token.<Object>getClaim("email_verified")).equals("false")) {
            throw new OidcFailure(Kind.NAME, "the provider has not verified the email address " + name);
        }
        return settings.userPrefix() + name;
    }

    private synchronized OidcTenantConfig tenant(String stateKey) {
        if (tenant == null || !tenant.stateKey().equals(stateKey)) {
            tenant = new Tenant(stateKey, configure(stateKey));
        }
        return tenant.config();
    }

    /** The extension keeps the first key of each tenant id. So the id changes with the key, when the cluster secret is rotated. */
    private OidcTenantConfig configure(String stateKey) {
        String id = UUID.nameUUIDFromBytes(stateKey.getBytes(UTF_8)).toString().substring(0, 8);
        OidcTenantConfigBuilder builder = OidcTenantConfig.builder()
                .tenantId("rowlock-" + id)
                .applicationType(ApplicationType.WEB_APP)
                .authServerUrl(settings.issuer())
                .clientId(settings.clientId())
                .connectionTimeout(TIMEOUT);
        if (settings.clientSecret() != null) {
            builder.credentials(settings.clientSecret());
        }
        if (settings.tlsConfigurationName() != null) {
            builder.tlsConfigurationName(settings.tlsConfigurationName());
        }
        builder.authentication()
                .redirectPath(consoleUrl() + CALLBACK_PATH)
                .scopes(settings.scopes())
                .pkceRequired()
                .nonceRequired()
                .stateSecret(stateKey)
                .stateCookieAge(LOGIN_TIME_MAX)
                .allowMultipleCodeFlows(false)
                .cookiePath(consoleUrl().getRawPath() + LOGIN_PATH)
                .cookieForceSecure(consoleUrl().getScheme().equals("https"))
                .removeRedirectParameters(false)
                .end();
        builder.token()
                .issuer(settings.issuer())
                .subjectRequired()
                .lifespanGrace(CLOCK_SKEW_SECONDS)
                .forcedJwkRefreshInterval(KEY_FETCH_PAUSE)
                .allowJwtIntrospection(false)
                .allowOpaqueTokenIntrospection(false)
                .end();
        return builder.tokenStateManager().encryptionSecret(stateKey).end().build();
    }
}
