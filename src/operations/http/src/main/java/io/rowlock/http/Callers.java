package io.rowlock.http;

import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.security.Credential;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;

/** Gives a feature the sender of a request. */
public final class Callers {
    private static final String KEY = Callers.class.getName();
    private static final String CREDENTIAL = Credential.class.getName();

    private Callers() {}

    /** The caller that the guards admitted. With security off, its principal is {@code User:ANONYMOUS}. */
    public static Caller of(RoutingContext context) {
        return Objects.requireNonNull(context.get(KEY), "a public feature has no caller");
    }

    /** The credential with which the caller has logged in. */
    public static Credential credential(RoutingContext context) {
        return context.get(CREDENTIAL, Credential.IRREVOCABLE);
    }

    static void setCredential(RoutingContext context, Credential credential) {
        context.put(CREDENTIAL, credential);
    }

    /** The response to a request that has outlasted its credential. */
    public static HttpProblem loginEnded() {
        return new HttpProblem(401, "The password, token or session of this request is no longer valid. Log in again.");
    }

    /** Sets the caller. Only the guards and tests call it. */
    public static void set(RoutingContext context, Caller caller) {
        context.put(KEY, caller);
    }
}
