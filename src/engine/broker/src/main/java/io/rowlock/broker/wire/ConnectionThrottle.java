package io.rowlock.broker.wire;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.quota.QuotaManager;
import io.rowlock.broker.access.quota.RequestMeter;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.protocol.ApiKey;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Applies quotas to one client connection. While the client is throttled, no request is read (KIP-219). Confined to the event loop. */
final class ConnectionThrottle {

    private final ServerConnection connection;
    private final QuotaManager quotas;

    /** Charges the connection to the quota of its address. */
    ConnectionThrottle(ServerConnection connection, QuotaManager quotas) {
        this.connection = connection;
        this.quotas = quotas;
        InetSocketAddress client = connection.remoteAddress();
        long waitNanos = client == null ? 0 : quotas.admitConnection(client.getAddress());
        if (waitNanos != 0) {
            // The connection is still being constructed. The task runs before its first read.
            connection.loop().execute(waitNanos < 0 ? connection::close : () -> mute(Duration.ofNanos(waitNanos)));
        }
    }

    /** Null if no quota applies. The requests that precede authentication have no user yet. */
    @Nullable
    RequestMeter meter(ApiKey api, Principal principal, @Nullable String clientId) {
        return api == ApiKey.API_VERSIONS || api == ApiKey.SASL_HANDSHAKE || api == ApiKey.SASL_AUTHENTICATE
                ? null
                : quotas.meter(principal, clientId);
    }

    /** A wait below the timers' resolution stays in the bucket, and adds to a later one. */
    void mute(Duration time) {
        if (time.toMillis() > 0) {
            connection.mute(time);
        }
    }
}
