package io.rowlock.broker.api;

import io.rowlock.protocol.ApiMessage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Wraps a handler, and disconnects the client while this node may have been fenced. Stale metadata would direct the
 * client back to this node forever. After a disconnect, it tries another node.
 */
public final class DisconnectWhenIsolated<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {

    private final ApiHandler<Q, R> handler;
    private final Predicate<Q> shouldDisconnect;

    /** @param shouldDisconnect whether to disconnect for this request; called on any thread */
    public DisconnectWhenIsolated(ApiHandler<Q, R> handler, Predicate<Q> shouldDisconnect) {
        this.handler = handler;
        this.shouldDisconnect = shouldDisconnect;
    }

    @Override
    public void handle(RequestContext context, Q request, Consumer<R> reply) {
        if (shouldDisconnect.test(request)) {
            context.closeConnection("this node may have been fenced, so the client should use another node");
        } else {
            handler.handle(context, request, reply);
        }
    }

    @Override
    public boolean expectsResponse(Q request) {
        return handler.expectsResponse(request);
    }
}
