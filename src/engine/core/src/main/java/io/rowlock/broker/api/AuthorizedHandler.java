package io.rowlock.broker.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.protocol.ApiMessage;
import java.util.function.Consumer;

/** Puts an API's authorization rule in front of its handler. */
record AuthorizedHandler<Q extends ApiMessage, R extends ApiMessage>(
        AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) implements ApiHandler<Q, R> {

    @Override
    public void handle(RequestContext context, Q request, Consumer<R> reply) {
        if (context.access() == Access.UNRESTRICTED) {
            handler.handle(context, request, reply);
        } else {
            rule.apply(context, request, reply, handler);
        }
    }

    @Override
    public boolean expectsResponse(Q request) {
        return handler.expectsResponse(request);
    }
}
