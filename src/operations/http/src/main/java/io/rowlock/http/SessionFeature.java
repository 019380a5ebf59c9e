package io.rowlock.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.http.json.Login;
import io.rowlock.http.json.SessionStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The console's login and logout.
 *
 * @param gateway throws an {@link HttpProblem} while the node does not serve
 * @param oidc null unless users can log in at a provider
 */
record SessionFeature(
        HttpLogins logins,
        Supplier<BrokerGateway> gateway,
        Duration lifetime,
        @Nullable OidcProvider oidc) implements HttpFeature {

    private static final System.Logger LOG = System.getLogger(SessionFeature.class.getName());
    private static final int LOGOUT_TIMEOUT_SECONDS = 5;

    @Override
    public String path() {
        return "/api/v1/session";
    }

    @Override
    public boolean isPublic() {
        return true;
    }

    @Override
    public Router createRouter(Vertx vertx) {
        Router router = Router.router(vertx);
        router.get("/").handler(this::describe);
        router.post("/").handler(this::logIn);
        router.delete("/").handler(this::logOut);
        return router;
    }

    private void describe(RoutingContext context) {
        BrokerGateway node = gateway.get();
        logins.identify(context, RequestSource.of(context.request()), node).onComplete(user -> {
            if (user.succeeded()) {
                respond(context, node, user.result());
            } else if (user.cause() instanceof HttpProblem problem && problem.status() == 401) {
                respond(context, node, null);
            } else {
                context.fail(user.cause());
            }
        });
    }

    private void logIn(RoutingContext context) {
        BrokerGateway node = gateway.get();
        if (!node.isSecured()) {
            throw new HttpProblem(409, "Security is off, so there is no login.");
        }
        Login login = login(context);
        RequestSource source = RequestSource.of(context.request());
        HttpLogins.outcome(
                        context,
                        node.logins().startSession(login.username(), login.password(), source.client(), lifetime))
                .onFailure(context::fail)
                .onSuccess(token -> {
                    context.response().addCookie(cookie(context, token));
                    respond(context, node, Principal.user(login.username()));
                });
    }

    private static Login login(RoutingContext context) {
        JsonNode body = body(context);
        String username = body.path("username").textValue();
        String password = body.path("password").textValue();
        if (username == null || password == null) {
            throw new HttpProblem(400, "The body must be a JSON object with the strings username and password.");
        }
        return new Login(username, password);
    }

    /** Returns a missing node unless the body is JSON. The parser's message would quote the password. */
    private static JsonNode body(RoutingContext context) {
        try {
            return JsonBody.parse(
                    context.body().isEmpty()
                            ? new byte[0]
                            : context.body().buffer().getBytes());
        } catch (HttpProblem malformed) {
            return MissingNode.getInstance();
        }
    }

    private void logOut(RoutingContext context) {
        Cookie session = context.request().getCookie(HttpLogins.SESSION_COOKIE);
        Future<Void> ended = session == null
                ? Future.succeededFuture()
                : Future.fromCompletionStage(
                                gateway.get().logins().endSession(logins.provider(), session.getValue()),
                                context.vertx().getOrCreateContext())
                        .timeout(LOGOUT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        ended.onComplete(outcome -> {
            context.response().addCookie(cookie(context, "").setMaxAge(0));
            if (outcome.succeeded()) {
                context.response().setStatusCode(204).end();
            } else {
                LOG.log(System.Logger.Level.WARNING, "Cannot store a logout: {0}", String.valueOf(outcome.cause()));
                context.fail(new HttpProblem(
                        503,
                        "The cookie is removed, but the logout could not be stored, so a copy of the cookie may stay valid."
                                + " To end all of your sessions, change your password."));
            }
        });
    }

    /** Behind a proxy that ends TLS, only the origin shows that the browser uses HTTPS. */
    static Cookie cookie(RoutingContext context, String value) {
        String origin = RequestSource.of(context.request()).origin();
        return Cookie.cookie(HttpLogins.SESSION_COOKIE, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(context.request().isSSL() || (origin != null && origin.startsWith("https:")));
    }

    private void respond(RoutingContext context, BrokerGateway node, @Nullable Principal user) {
        context.json(new SessionStatus(
                node.isSecured(),
                user != null && node.isSecured(),
                user == null ? null : user.toString(),
                oidc == null ? null : oidc.consoleUrl() + OidcProvider.LOGIN_PATH));
    }
}
