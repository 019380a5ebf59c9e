package io.rowlock.broker.api;

import io.rowlock.protocol.ApiMessage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Serves a client, but not where others may have taken this node's place without its knowledge, and do better. Clients ask whom they
 * are connected to, and would be sent back here for ever; without the connection they ask another node.
 */
public final class DisconnectWhenIsolated<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {

    private final ApiHandler<Q, R> handler;
    private final Predicate<Q> shouldDisconnect;

    /** @param othersDoBetter whether it is so for a request; any thread asks */
    public DisconnectWhenIsolated(ApiHandler<Q, R> handler, Predicate<Q> othersDoBetter) {
        this.handler = handler;
        this.shouldDisconnect = othersDoBetter;
    }

    @Override
    public void handle(RequestContext context, Q request, Consumer<R> reply) {
        if (shouldDisconnect.test(request)) {
            context.closeConnection("others may have taken this node's place, and know better whom to turn to");
        } else {
            handler.handle(context, request, reply);
        }
    }

    @Override
    public boolean expectsResponse(Q request) {
        return handler.expectsResponse(request);
    }
}
