package io.rowlock.http;

import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.gateway.CallerLogins;
import io.rowlock.broker.gateway.LoginFailedException;
import io.rowlock.http.OidcFailure.Kind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The console's login at an OpenID Connect provider, which ends in the same session cookie as a login with a password. No request
 * chooses the target of a redirect: it is the provider's login page or the configured console. Thread-safe.
 */
final class OidcLoginFeature implements HttpFeature {

    /** These requests need no login, so strangers could otherwise queue any number of requests to the provider. */
    static final int WAITING_MAX = 32;

    /** A step that failed at the provider keeps its slot this long. That limits the requests and connections that strangers can cause. */
    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(5);

    private final OidcProvider provider;
    private final Supplier<BrokerGateway> gateway;
    private final Duration lifetime;
    private final Semaphore slots = new Semaphore(WAITING_MAX);

    /** @param gateway throws an {@link HttpProblem} while the node does not serve */
    OidcLoginFeature(OidcProvider provider, Supplier<BrokerGateway> gateway, Duration lifetime) {
        this.provider = provider;
        this.gateway = gateway;
        this.lifetime = lifetime;
    }

    @Override
    public String path() {
        return "/" + OidcProvider.LOGIN_PATH;
    }

    @Override
    public boolean isPublic() {
        return true;
    }

    @Override
    public Router createRouter(Vertx vertx) {
        Router router = Router.router(vertx);
        router.get("/").handler(context -> call(context, logins(), provider::begin, url -> redirect(context, url)));
        router.get("/callback").handler(context -> {
            CallerLogins logins = logins();
            call(context, logins, provider::finish, user -> startSession(context, logins, user));
        });
        return router;
    }

    private CallerLogins logins() {
        BrokerGateway node = gateway.get();
        if (!node.isSecured()) {
            throw new HttpProblem(409, "Security is off, so there is no login.");
        }
        return node.logins();
    }

    private void call(
            RoutingContext context,
            CallerLogins logins,
            BiFunction<RoutingContext, String, CompletionStage<String>> step,
            Consumer<String> next) {
        if (!slots.tryAcquire()) {
            String reason = WAITING_MAX + " logins are waiting for the provider, or have just failed there";
            reject(context, logins, null, new OidcFailure(Kind.UNAVAILABLE, reason));
            return;
        }
        Future.succeededFuture()
                .compose(any -> Future.fromCompletionStage(
                        step.apply(context, logins.externalLoginKey()),
                        context.vertx().getOrCreateContext()))
                .andThen(outcome -> release(context.vertx(), outcome.cause()))
                .map(result -> {
                    next.accept(result);
                    return result;
                })
                .onFailure(failure -> {
                    if (ErrorResponses.unwrap(failure) instanceof OidcFailure known) {
                        reject(context, logins, null, known);
                    } else {
                        context.fail(failure);
                    }
                });
    }

    private void release(Vertx vertx, @Nullable Throwable failure) {
        if (failure == null
                || (ErrorResponses.unwrap(failure) instanceof OidcFailure known && known.kind() == Kind.STATE)) {
            slots.release();
        } else {
            vertx.setTimer(FAILURE_PAUSE.toMillis(), timer -> slots.release());
        }
    }

    private void startSession(RoutingContext context, CallerLogins logins, String user) {
        String token;
        try {
            token = logins.startExternalSession(provider.identity(), user, lifetime);
        } catch (LoginFailedException rejected) {
            reject(context, logins, user, new OidcFailure(Kind.NAME, String.valueOf(rejected.getMessage())));
            return;
        }
        boolean secure = provider.consoleUrl().getScheme().equals("https");
        context.response().addCookie(SessionFeature.cookie(context, token).setSecure(secure));
        redirect(context, provider.consoleUrl().toString());
    }

    /** The URL carries only the kind of failure, so that a link cannot put its own text on the login form. */
    private void reject(RoutingContext context, CallerLogins logins, @Nullable String user, OidcFailure failure) {
        logins.externalLoginFailed(
                user,
                "OIDC: " + failure.getMessage(),
                RequestSource.of(context.request()).client());
        redirect(
                context,
                provider.consoleUrl() + "?login-failure="
                        + failure.kind().name().toLowerCase(Locale.ROOT));
    }

    private static void redirect(RoutingContext context, String url) {
        context.response()
                .setStatusCode(303)
                .putHeader(HttpHeaders.LOCATION, url)
                .end();
    }
}
