package io.rowlock.net.peer;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a Kafka connection to another node. Requests are pipelined, and responses arrive in request order.
 * Thread-safe and non-blocking.
 */
public interface PeerConnection {

    /**
     * Sends a request, and completes with the response on the connection's event loop. The caller must not modify the
     * request until then.
     *
     * <p>Fails with a {@link PeerUnreachableException} if the connection closes, or if no response arrives within
     * {@code limit}, which closes it. The other node may have processed the request in both cases. Fails with a
     * {@link java.util.concurrent.RejectedExecutionException}, without sending, while too many requests or bytes are
     * pending.
     *
     * <p>Records in the response are slices of the receive buffer ({@code BufferRecords}). The caller must release
     * them.
     */
    CompletionStage<ApiMessage> send(ApiKey api, short version, ApiMessage request, Duration limit);

    /**
     * Returns the event loop on which responses arrive, for non-blocking work. The default runs tasks on the caller's
     * thread.
     */
    default Executor loop() {
        return Runnable::run;
    }

    default boolean isEncrypted() {
        return false;
    }

    /** Returns the server's certificate if the handshake has accepted it without a trust store, and otherwise null. */
    default @Nullable Certificate unverifiedCertificate() {
        return null;
    }

    /** Completes when the connection is closed for any reason. Never fails. */
    CompletionStage<Void> closed();

    /** Closes the connection, and fails the requests in flight. */
    void close();
}
