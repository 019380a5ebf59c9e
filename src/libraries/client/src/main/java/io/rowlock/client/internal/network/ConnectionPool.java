package io.rowlock.client.internal.network;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.security.Mechanism;
import io.rowlock.net.peer.PeerNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds one connection per address and tag. Confined to the client's event loop, except for {@link #hasOpenConnection}.
 */
public final class ConnectionPool {

    private record Key(BrokerAddress address, ConnectionTag tag) {}

    private final ClientConfig config;
    private final PeerNetwork network;
    private final @Nullable Mechanism sasl;
    private final ClientLoop loop;
    private final Map<Key, BrokerConnection> all = new HashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final Set<BrokerAddress> failing = new HashSet<>();

    private final OutageLog outages;
    private Runnable disconnectListener = () -> {};
    private boolean closed;

    public ConnectionPool(ClientConfig config, PeerNetwork network, ClientLoop loop) {
        this(config, network, null, loop);
    }

    /** @param sasl null for connections without a login */
    public ConnectionPool(ClientConfig config, PeerNetwork network, @Nullable Mechanism sasl, ClientLoop loop) {
        this.sasl = sasl;
        this.config = config;
        this.network = network;
        this.loop = loop;
        this.outages = new OutageLog(config, loop, () -> open.get() > 0);
    }

    /** Sets the task that runs whenever an open connection breaks. */
    public void onDisconnect(Runnable task) {
        disconnectListener = task;
    }

    public BrokerConnection get(BrokerAddress address, ConnectionTag tag) {
        loop.assertOwned();
        return all.computeIfAbsent(new Key(address, tag), any -> {
            BrokerConnection connection = new BrokerConnection(
                    address, config, network, sasl, loop, open, failing, outages, () -> disconnectListener.run());
            if (closed) {
                connection.close();
            }
            return connection;
        });
    }

    /** Thread-safe. */
    public boolean hasOpenConnection() {
        return open.get() > 0;
    }

    /** Closes the connections to all other addresses. */
    public void retainOnly(Set<BrokerAddress> wanted) {
        failing.retainAll(wanted);
        closeIf(key -> !wanted.contains(key.address()));
    }

    /** Closes the connections with this tag. */
    public void close(ConnectionTag tag) {
        closeIf(key -> key.tag() == tag);
    }

    private void closeIf(Predicate<Key> unwanted) {
        loop.assertOwned();
        all.entrySet().removeIf(each -> {
            if (!unwanted.test(each.getKey())) {
                return false;
            }
            each.getValue().close();
            return true;
        });
    }

    /** Closes all connections, and opens no new ones. */
    public void close() {
        closed = true;
        outages.close();
        closeIf(any -> true);
    }
}
