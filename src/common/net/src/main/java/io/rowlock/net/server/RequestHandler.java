package io.rowlock.net.server;

import javax.net.ssl.SSLSession;

/** Handles the requests of one connection. Called only on the connection's event loop. */
public interface RequestHandler {

    /**
     * Handles a request. Any thread may respond through {@code exchange}, now or later. The frame is valid until this
     * method returns, unless it is retained. An exception closes the connection.
     */
    void handle(Exchange exchange);

    /** Called on a TLS connection when its handshake is complete, before the first request. */
    default void handshakeCompleted(SSLSession session) {}

    /** Called instead if TLS is optional, and the client does without it. */
    default void handshakeSkipped() {}

    /** Called when a TLS handshake fails, unless the client only disconnected. The connection closes by itself. */
    default void handshakeFailed(String reason) {}

    /** Called after a disconnect. Responses to requests in flight are dropped. */
    default void closed() {}
}
