package io.rowlock.systemtest.process;

import io.rowlock.testkit.port.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Several nodes and one PostgreSQL, each a process. Clients connect directly. Nodes have the ids from 1 on, and a rack each:
 * {@code rack-1} and so on.
 */
public final class RowlockCluster implements Brokers, AutoCloseable {
    /** The prefix of the settings for demotions. */
    public static final String DEMOTION = "rowlock.broker.demotion.";

    private final Path home;
    private final DatabaseServer postgres;
    private final List<RowlockProcess> nodes = new ArrayList<>();
    private final List<TcpProxy> proxies = new ArrayList<>();
    /** Keyed by source and target node id; 0 is PostgreSQL. */
    private final Map<List<Integer>, Link> links = new LinkedHashMap<>();

    private RowlockCluster(Path home, DatabaseServer postgres) {
        this.home = home;
        this.postgres = postgres;
    }

    /**
     * Nodes that connect to each other and to PostgreSQL as they do in production: where a node was killed, connections
     * from the others are refused. PostgreSQL runs when this returns, no node does yet.
     *
     * @param home for the data and output of all
     * @param settings of each node by its id, as on its command line
     */
    public static RowlockCluster direct(
            Path home, int size, List<String> jvmOptions, IntFunction<Map<String, String>> settings) {
        return on(PostgresServer.start(home.resolve("postgres")), home, size, jvmOptions, settings);
    }

    /** As {@link #direct}, on a running server. The cluster closes it. */
    public static RowlockCluster on(
            DatabaseServer postgres,
            Path home,
            int size,
            List<String> jvmOptions,
            IntFunction<Map<String, String>> settings) {
        RowlockCluster cluster = new RowlockCluster(home, postgres);
        for (int id = 1; id <= size; id++) {
            cluster.add(id, jvmOptions, new LinkedHashMap<>(settings.apply(id)));
        }
        return cluster;
    }

    /**
     * As {@link #direct}, but traffic between nodes and to PostgreSQL goes over links that can be cut, delayed and
     * healed.
     */
    public static RowlockCluster linked(
            Path home, int size, List<String> jvmOptions, IntFunction<Map<String, String>> settings) {
        RowlockCluster cluster = new RowlockCluster(home, PostgresServer.start(home.resolve("postgres")));
        for (int id = 1; id <= size; id++) {
            Map<String, String> all = new LinkedHashMap<>(settings.apply(id));
            cluster.link(id, all);
            cluster.add(id, jvmOptions, all);
        }
        return cluster;
    }

    private void link(int id, Map<String, String> settings) {
        int peerPort = FreePorts.take();
        TcpProxy toPostgres = new TcpProxy(postgres::port, port -> link(id, 0));
        TcpProxy toPeer = new TcpProxy(() -> peerPort, port -> link(whoConnects(port, id), id));
        proxies.add(toPostgres);
        proxies.add(toPeer);
        settings.put("rowlock.listeners.peer.port", Integer.toString(peerPort));
        settings.put("rowlock.listeners.peer.advertised-port", Integer.toString(toPeer.port()));
        settings.put("quarkus.datasource.jdbc.url", "jdbc:postgresql://127.0.0.1:" + toPostgres.port() + "/postgres");
    }

    /** Adds a node that connects directly, with the next id. It does not run yet. */
    public RowlockProcess addNode(List<String> jvmOptions, Map<String, String> settings) {
        add(nodes.size() + 1, jvmOptions, new LinkedHashMap<>(settings));
        return node(nodes.size());
    }

    private void add(int id, List<String> jvmOptions, Map<String, String> settings) {
        settings.put("rowlock.node-id", Integer.toString(id));
        settings.put("rowlock.rack", "rack-" + id);
        postgres.access().nodeSettings().forEach(settings::putIfAbsent);
        RowlockProcess node = RowlockProcess.in(home.resolve("node-" + id), jvmOptions, settings);
        ImageRuntime.ofThisTier().ifPresent(node::useRuntime);
        nodes.add(node);
    }

    /**
     * Finds the node whose connection to node {@code to} comes from that port. A connection that closes before it is
     * identified is harmless.
     */
    private int whoConnects(int port, int to) {
        int proxy = Integer.parseInt(node(to).setting("rowlock.listeners.peer.advertised-port"));
        LongPredicate isOwner = SocketOwners.of(port, proxy);
        for (int id = 1; id <= nodes.size(); id++) {
            if (node(id).isAlive() && isOwner.test(node(id).pid())) {
                return id;
            }
        }
        return -1;
    }

    /**
     * The link from one node to another: of the connections that {@code from} opens. Without effect where none is
     * {@link #linked}.
     */
    public Link link(int from, int to) {
        synchronized (links) {
            return links.computeIfAbsent(List.of(from, to), ends -> new Link());
        }
    }

    /** The link from a node to PostgreSQL. */
    public Link postgresLink(int from) {
        return link(from, 0);
    }

    /** Cuts a node off from all others; PostgreSQL and clients still reach it. */
    public void isolate(int id) {
        for (int other = 1; other <= nodes.size(); other++) {
            if (other != id) {
                link(id, other).cut();
                link(other, id).cut();
            }
        }
    }

    /** Heals all links. */
    public void heal() {
        synchronized (links) {
            links.values().forEach(Link::heal);
        }
    }

    /** By its id, from 1 on. */
    public RowlockProcess node(int id) {
        return nodes.get(id - 1);
    }

    public List<RowlockProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** Where the data and the output of all are. */
    public Path home() {
        return home;
    }

    public DatabaseServer database() {
        return postgres;
    }

    /** The standalone server that this cluster has started. */
    public PostgresServer postgres() {
        return (PostgresServer) postgres;
    }

    /** Starts all nodes at once, and returns when all serve. */
    public void start() {
        nodes.forEach(ServerProcess::launch);
        nodes.forEach(ServerProcess::awaitServing);
    }

    @Override
    public String bootstrap() {
        return nodes.stream().map(ServerProcess::bootstrap).collect(Collectors.joining(","));
    }

    /** The last output of every node, for a failure message. */
    public String output() {
        return nodes.stream().map(ServerProcess::output).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        nodes.forEach(ServerProcess::close);
        proxies.forEach(TcpProxy::close);
        postgres.close();
    }
}
