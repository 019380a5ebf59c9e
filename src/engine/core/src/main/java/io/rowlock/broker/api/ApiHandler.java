package io.rowlock.broker.api;

import io.rowlock.protocol.ApiMessage;
import java.util.function.Consumer;

/**
 * Handles one Kafka API, in all of its served versions.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public interface ApiHandler<Q extends ApiMessage, R extends ApiMessage> {

    /**
     * Handles a request. Runs on the connection's event loop, so it must not block. An exception closes the connection.
     * Records in {@code request} are slices of the frame: retain them to use them after this method returns.
     *
     * @param reply call it exactly once with the response, on any thread. It takes over the references of the
     *     response's records
     */
    void handle(RequestContext context, Q request, Consumer<R> reply);

    /**
     * Whether the client expects a response. If not, {@code reply} only marks the end of the request. An error in that
     * response closes the connection, which is the only way to signal it.
     */
    default boolean expectsResponse(Q request) {
        return true;
    }
}
