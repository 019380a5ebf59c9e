package io.rowlock.net.server;

/** Handles the requests of one connection. Called only on the connection's event loop. */
public interface RequestHandler {

    /**
     * Handles a request. Any thread may respond through {@code exchange}, now or later. The frame is valid until this
     * method returns, unless it is retained. An exception closes the connection.
     */
    void handle(Exchange exchange);

    /** Called after a disconnect. Responses to requests in flight are dropped. */
    default void closed() {}
}
