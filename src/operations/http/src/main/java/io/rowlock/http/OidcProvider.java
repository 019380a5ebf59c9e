package io.rowlock.http;

import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.concurrent.CompletionStage;

/**
 * An OpenID Connect provider, at which the console's users log in with the authorization code flow. A stage fails with an {@link
 * OidcFailure}. Implementations are thread-safe and do not block.
 */
public interface OidcProvider {

    /** Starts a login. Relative to {@link #consoleUrl}. */
    String LOGIN_PATH = "api/v1/session/oidc";

    /** The provider sends the browser back to this path. */
    String CALLBACK_PATH = LOGIN_PATH + "/callback";

    /** The console's address in a browser, with a trailing slash. */
    URI consoleUrl();

    /** The settings that decide who a user is, as a text that is not empty. A session ends when it changes. */
    String identity();

    /**
     * Adds a cookie with the login's state to the response, and completes with the URL of the provider's login page.
     *
     * @param stateKey encrypts that cookie, and is the same on all nodes
     */
    CompletionStage<String> begin(RoutingContext context, String stateKey);

    /** Checks a callback against the cookie, redeems its code, and completes with the user's name. */
    CompletionStage<String> finish(RoutingContext context, String stateKey);
}
