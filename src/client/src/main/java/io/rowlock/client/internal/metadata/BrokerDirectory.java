package io.rowlock.client.internal.metadata;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.internal.network.BrokerAddress;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.client.internal.network.ConnectionTag;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where the brokers of a cluster are, and which of them is asked what any of them may answer. Confined. */
final class BrokerDirectory {

    private final ClientConfig config;
    private final ConnectionPool connections;
    private final Map<Integer, BrokerAddress> known = new HashMap<>();
    private int cursor;

    BrokerDirectory(ClientConfig config, ConnectionPool connections) {
        this.config = config;
        this.connections = connections;
    }

    /** These are all that there are; closes the connections to others. */
    void replaceAll(Map<Integer, BrokerAddress> all) {
        known.clear();
        known.putAll(all);
        Set<BrokerAddress> alive = new HashSet<>(all.values());
        alive.addAll(config.bootstrap());
        connections.retainOnly(alive);
    }

    /** There is one more, or it is elsewhere. */
    void add(int id, BrokerAddress address) {
        known.put(id, address);
    }

    boolean contains(int id) {
        return known.containsKey(id);
    }

    /** Null for one that is not known (any more). */
    @Nullable
    BrokerConnection get(int id, ConnectionTag lane) {
        BrokerAddress address = known.get(id);
        return address == null ? null : connections.get(address, lane);
    }

    /** Any of them, a reachable one if possible; the same one until it is to be {@linkplain #avoid avoided}. */
    BrokerConnection any() {
        List<BrokerConnection> candidates = all();
        List<BrokerConnection> reachable =
                candidates.stream().filter(each -> !each.isFailing()).toList();
        List<BrokerConnection> choice = reachable.isEmpty() ? candidates : reachable;
        return choice.get(Math.floorMod(cursor, choice.size()));
    }

    private List<BrokerConnection> all() {
        Set<BrokerAddress> all = new LinkedHashSet<>(known.values());
        all.addAll(config.bootstrap());
        return all.stream()
                .map(address -> connections.get(address, ConnectionTag.SHARED))
                .toList();
    }

    /**
     * Has another one asked next, if there is one. A broker may answer and yet be of no use, as one that is cut off from where the
     * cluster keeps its metadata. However many requests it failed together, they count once. Those that could not be reached have
     * their turn only once they can: waiting for them would hold up whoever asks.
     */
    void avoid(BrokerConnection useless) {
        if (any() == useless) {
            cursor++;
            all().stream().filter(BrokerConnection::isFailing).forEach(BrokerConnection::probe);
        }
    }
}
