package io.rowlock.broker.api;

import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The authorization of one API. {@link ApiTable} serves no API without one, and applies it to every request of a principal whose
 * rights are restricted.
 *
 * @param <Q> the request
 * @param <R> the response
 */
@FunctionalInterface
public interface AuthorizationRule<Q extends ApiMessage, R extends ApiMessage> {

    /**
     * Checks {@link RequestContext#access()}. Then either replies with an error, or passes the permitted part of the request to
     * the handler and adds errors for the rest to its response. May modify {@code request}.
     */
    void apply(RequestContext context, Q request, Consumer<R> reply, ApiHandler<Q, R> handler);

    /** Needs no right. Only for APIs that a client uses before it has authenticated, or to push its own metrics. */
    static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> open() {
        return (context, request, reply, handler) -> handler.handle(context, request, reply);
    }

    /** The handler checks {@link RequestContext#access()} itself, because only it knows the resources. */
    static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> inHandler() {
        return open();
    }

    /** For the peer listener, where nodes authenticate each other and ACLs do not apply. */
    static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> peersOnly() {
        return (context, request, reply, handler) -> context.closeConnection("only peers may use this API");
    }

    /**
     * Needs one operation on the cluster.
     *
     * @param denied builds the response to a denied request, with the given error
     */
    static <Q extends ApiMessage, R extends ApiMessage> AuthorizationRule<Q, R> cluster(
            AclOperation operation, BiFunction<Q, ErrorCode, R> denied) {
        return (context, request, reply, handler) -> {
            if (context.access().authorizeCluster(operation)) {
                handler.handle(context, request, reply);
            } else {
                reply.accept(denied.apply(request, ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
            }
        };
    }
}
