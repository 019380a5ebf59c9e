package io.rowlock.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.gateway.CallerLogins;
import io.rowlock.broker.gateway.LoginFailedException;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.concurrent.CompletionStage;

/**
 * Finds the principal of a request.
 *
 * @param provider the {@link OidcProvider#identity}, or empty without single sign-on
 */
record HttpLogins(SourcePolicy sources, String provider) {

    static final String SESSION_COOKIE = "rowlock_session";

    private static final String LOGIN_REQUIRED = "Log in: send a username and password with Basic authentication.";

    /** Completes on the request's event loop. Fails with an {@link HttpProblem} if the request is not admitted. */
    Future<Principal> identify(RoutingContext context, RequestSource source, BrokerGateway gateway) {
        // A login replaces this credential.
        Callers.setCredential(context, gateway::admitsAnonymous);
        if (!gateway.isSecured()) {
            String rejection = sources.checkAnonymous(source);
            return rejection == null ? Future.succeededFuture(Principal.ANONYMOUS) : failure(403, rejection);
        }
        String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        if (authorization != null) {
            return withHeader(context, source, gateway.logins(), authorization);
        }
        Cookie session = context.request().getCookie(SESSION_COOKIE);
        Principal user = session == null ? null : gateway.logins().withSession(provider, session.getValue());
        if (session != null && user != null) {
            String token = session.getValue();
            Callers.setCredential(context, () -> gateway.logins().withSession(provider, token) != null);
            return Future.succeededFuture(user);
        }
        if (!gateway.admitsAnonymous()) {
            return failure(401, session == null ? LOGIN_REQUIRED : "The session has ended. Log in again.");
        }
        String rejection = sources.checkAnonymous(source);
        return rejection == null
                ? Future.succeededFuture(Principal.ANONYMOUS)
                : failure(401, LOGIN_REQUIRED + " " + rejection);
    }

    private static Future<Principal> withHeader(
            RoutingContext context, RequestSource source, CallerLogins logins, String header) {
        String[] parts = header.strip().split(" +", 2);
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
            return logins.acceptsBearerTokens()
                    ? principal(context, logins.withBearerToken(parts[1], source.client()))
                    : failure(
                            401,
                            "This node accepts no bearer tokens. Use Basic authentication, or add OAUTHBEARER to"
                                    + " rowlock.listeners.<name>.sasl-mechanisms.");
        }
        String[] credentials =
                parts.length == 2 && parts[0].equalsIgnoreCase("Basic") ? decodeBasic(parts[1]) : new String[0];
        return credentials.length == 2
                ? principal(context, logins.withPassword(credentials[0], credentials[1], source.client()))
                : failure(401, "The Authorization header must be Basic with username:password in Base64, or Bearer.");
    }

    private static Future<Principal> principal(RoutingContext context, CompletionStage<CallerLogins.Accepted> login) {
        return outcome(context, login).map(accepted -> {
            Callers.setCredential(context, accepted.credential());
            return accepted.principal();
        });
    }

    private static String[] decodeBasic(String encoded) {
        try {
            return new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2);
        } catch (IllegalArgumentException notBase64) {
            return new String[0];
        }
    }

    /** Returns to the request's event loop, and turns a failed login into its response. */
    static <T> Future<T> outcome(RoutingContext context, CompletionStage<T> login) {
        return Future.fromCompletionStage(login, context.vertx().getOrCreateContext())
                .recover(failure -> {
                    Throwable cause = ErrorResponses.unwrap(failure);
                    return cause instanceof LoginFailedException
                            ? failure(401, cause.getMessage() + ".")
                            : failure(503, "The login could not be checked at the moment. Try again.");
                });
    }

    private static <T> Future<T> failure(int status, String detail) {
        return Future.failedFuture(new HttpProblem(status, detail));
    }

    /**
     * The {@code WWW-Authenticate} header of a 401. A browser would show its own dialog for Basic. It sends {@code Sec-Fetch-Mode}
     * only over HTTPS and to loopback, so its other marks count too.
     */
    static String challenge(HttpServerRequest request) {
        boolean browser = request.headers().contains("Sec-Fetch-Mode")
                || request.headers().contains(HttpHeaders.ORIGIN)
                || request.headers().contains(HttpHeaders.REFERER)
                || request.getCookie(SESSION_COOKIE) != null;
        return browser ? "Session realm=\"Rowlock\"" : "Basic realm=\"Rowlock\", charset=\"UTF-8\"";
    }
}
