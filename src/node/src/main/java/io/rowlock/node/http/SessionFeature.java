package io.rowlock.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.security.Principal;
import io.vertx.core.Vertx;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The console's login and logout.
 *
 * @param gateway throws an {@link HttpProblem} while the node does not serve
 */
record SessionFeature(HttpLogins logins, Supplier<BrokerGateway> gateway, Duration lifetime) implements HttpFeature {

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
        router.delete("/").handler(SessionFeature::logOut);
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
        JsonNode body = body(context);
        String username = body.path("username").textValue();
        String password = body.path("password").textValue();
        if (username == null || password == null) {
            throw new HttpProblem(400, "The body must be a JSON object with the strings username and password.");
        }
        RequestSource source = RequestSource.of(context.request());
        HttpLogins.outcome(context, node.logins().startSession(username, password, source.client(), lifetime))
                .onFailure(context::fail)
                .onSuccess(token -> {
                    context.response().addCookie(cookie(context, token));
                    respond(context, node, Principal.user(username));
                });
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

    private static void logOut(RoutingContext context) {
        context.response()
                .addCookie(cookie(context, "").setMaxAge(0))
                .setStatusCode(204)
                .end();
    }

    /** Behind a proxy that ends TLS, only the origin shows that the browser uses HTTPS. */
    private static Cookie cookie(RoutingContext context, String value) {
        String origin = RequestSource.of(context.request()).origin();
        return Cookie.cookie(HttpLogins.SESSION_COOKIE, value)
                .setPath("/")
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(context.request().isSSL() || (origin != null && origin.startsWith("https:")));
    }

    private static void respond(RoutingContext context, BrokerGateway node, @Nullable Principal user) {
        context.json(new JsonObject()
                .put("secured", node.isSecured())
                .put("authenticated", user != null && node.isSecured())
                .put("user", user == null ? null : user.toString()));
    }
}
