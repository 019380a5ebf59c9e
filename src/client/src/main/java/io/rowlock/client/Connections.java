package io.rowlock.client;

import io.rowlock.net.PeerNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** One connection for each address and lane. Confined but for {@link #areOpen}. */
final class Connections {

    private record Way(Address address, Lane lane) {}

    private final ClientConfig config;
    private final PeerNetwork network;
    private final ClientLoop loop;
    private final Map<Way, BrokerConnection> all = new HashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final Set<Address> failing = new HashSet<>();

    private final OutageLog outages;
    private Runnable lost = () -> {};
    private boolean closed;

    Connections(ClientConfig config, PeerNetwork network, ClientLoop loop) {
        this.config = config;
        this.network = network;
        this.loop = loop;
        this.outages = new OutageLog(config, loop, () -> open.get() > 0);
    }

    /** Has {@code task} run whenever a connection broke that was open. */
    void whenLost(Runnable task) {
        lost = task;
    }

    BrokerConnection to(Address address, Lane lane) {
        return all.computeIfAbsent(new Way(address, lane), any -> {
            BrokerConnection connection =
                    new BrokerConnection(address, config, network, loop, open, failing, outages, () -> lost.run());
            if (closed) {
                connection.close();
            }
            return connection;
        });
    }

    /** Whether any connection is open. Any thread. */
    boolean areOpen() {
        return open.get() > 0;
    }

    /** Closes those to brokers that are not in the cluster any more. */
    void keep(Set<Address> wanted) {
        failing.retainAll(wanted);
        closeIf(way -> !wanted.contains(way.address()));
    }

    /** Closes those of a lane. */
    void close(Lane lane) {
        closeIf(way -> way.lane() == lane);
    }

    private void closeIf(Predicate<Way> unwanted) {
        all.entrySet().removeIf(each -> {
            if (!unwanted.test(each.getKey())) {
                return false;
            }
            each.getValue().close();
            return true;
        });
    }

    /** For good: none is made any more. */
    void close() {
        closed = true;
        outages.close();
        closeIf(any -> true);
    }
}
