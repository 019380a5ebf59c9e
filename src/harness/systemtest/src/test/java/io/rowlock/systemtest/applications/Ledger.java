package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.DatabaseServer;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.SocketOwners;
import io.rowlock.systemtest.process.TcpProxy;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The two chained services of the ledger test. The debit service works in the cluster's database, and the credit service on its own
 * server. Register it before the cluster, whose nodes need {@link #nodeSettings}.
 */
@SuppressWarnings("NullAway.Init")
final class Ledger implements BeforeAllCallback, AfterAllCallback {
    static final int PARTITIONS = 6;

    private static final String CREDIT = "credit";

    private final LedgerApplication debitApplication;
    private final LedgerApplication creditApplication;
    private final List<LedgerService> services = new CopyOnWriteArrayList<>();
    private final List<TcpProxy> proxies = new ArrayList<>();
    private final Map<Integer, Link> sourceLinks = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> advertisedPorts = new ConcurrentHashMap<>();
    private DatabaseServer creditServer;
    private PostgresAccess creditOwner;

    Ledger(LedgerApplication debitApplication, LedgerApplication creditApplication) {
        this.debitApplication = debitApplication;
        this.creditApplication = creditApplication;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        createCreditDatabase(PostgresServer.start(TestServers.freshHome("ledger-credit")));
    }

    /** A test that has its own server calls this and {@link #stop} itself. */
    void createCreditDatabase(DatabaseServer server) {
        creditServer = server;
        creditOwner = OutboxDatabase.create(creditServer.access(), CREDIT).owner();
    }

    /** Attaches the credit service's database to a node, and routes the node's clients through a proxy. */
    Map<String, String> nodeSettings(int id) {
        int clientPort = FreePorts.take();
        Map<String, String> settings = new HashMap<>();
        TcpProxy toSource = new TcpProxy(creditServer::port, port -> sourceLink(id));
        TcpProxy toNode = new TcpProxy(() -> clientPort, port -> clientLink(port, id));
        proxies.addAll(List.of(toSource, toNode));
        advertisedPorts.put(id, toNode.port());
        settings.put("rowlock.listeners.client.port", Integer.toString(clientPort));
        settings.put("rowlock.listeners.client.advertised-port", Integer.toString(toNode.port()));
        settings.put(
                "rowlock.outbox.sources.credit.url", "jdbc:postgresql://127.0.0.1:" + toSource.port() + "/" + CREDIT);
        settings.put("rowlock.outbox.sources.credit.username", creditOwner.user());
        settings.put("rowlock.outbox.sources.credit.password", creditOwner.password());
        return settings;
    }

    /** The link from a node to the credit service's database. */
    Link sourceLink(int node) {
        return sourceLinks.computeIfAbsent(node, any -> new Link());
    }

    /** The test's own clients get a link that is never cut. */
    private Link clientLink(int fromPort, int node) {
        LongPredicate isOwner = SocketOwners.of(fromPort, advertisedPorts.getOrDefault(node, 0));
        return services.stream()
                .flatMap(service -> service.instances.stream())
                .filter(instance -> isOwner.test(instance.process().pid()))
                .map(instance -> instance.nodesLink)
                .findFirst()
                .orElseGet(Link::new);
    }

    /** Creates the topics, starts the services, and returns the first topic. */
    String start(Cluster cluster) {
        String transfers = topic(cluster, "transfers");
        String debited = topic(cluster, "debited");
        String credited = topic(cluster, "credited");
        services.add(new LedgerService(
                debitApplication, "debit", cluster.processes().database(), "postgres", cluster, transfers, debited));
        services.add(new LedgerService(creditApplication, CREDIT, creditServer, CREDIT, cluster, debited, credited));
        return transfers;
    }

    static String topic(Cluster cluster, String stem) {
        List<List<Integer>> replicas = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> List.of(1 + partition % 3, 1 + (partition + 1) % 3, 1 + (partition + 2) % 3))
                .toList();
        return Clients.topic(cluster, stem, replicas, Map.of("min.insync.replicas", "2"));
    }

    LedgerService debit() {
        return services.get(0);
    }

    LedgerService credit() {
        return services.get(1);
    }

    List<LedgerService> services() {
        return List.copyOf(services);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        try (DatabaseServer server = creditServer) {
            stop();
        }
    }

    void stop() {
        services.forEach(LedgerService::close);
        proxies.forEach(TcpProxy::close);
    }
}
