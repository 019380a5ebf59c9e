package io.rowlock.broker.api;

import io.rowlock.broker.peer.PeerService;
import io.rowlock.protocol.ApiMessage;
import java.util.function.Consumer;

/** Serves a {@link PeerService} on the peer listener. */
public record PeerServiceHandler(PeerService<ApiMessage, ApiMessage> service)
        implements ApiHandler<ApiMessage, ApiMessage> {
    @Override
    public void handle(RequestContext context, ApiMessage request, Consumer<ApiMessage> reply) {
        service.handle(request).whenComplete((response, failure) -> {
            if (failure == null) {
                reply.accept(response);
            } else {
                context.closeConnection("a request from a peer failed: " + failure);
            }
        });
    }
}
