package io.rowlock.bench.service;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Distance;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.comparison.LoadComparison;
import io.rowlock.bench.transaction.SmallTransactions;
import io.rowlock.systemtest.process.InstalledPostgres;
import io.rowlock.systemtest.process.KafkaCluster;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares clusters whose brokers, PostgreSQL and synchronous standby are all a round trip of 1 ms apart. */
public final class DistanceBenchmark implements AutoCloseable {

    public static final String USAGE = """
            distance [--connections 1]
                          compares commits, transactions and acknowledgements on 3 nodes with Kafka, with 1 ms between
                          all servers, a synchronous standby, and that many coordinator connections on each node
            """;

    private static final int NODES = 3;
    private static final int CLIENTS = 8;
    private static final int RUNS = 5;
    private static final Map<String, String> MIN_ISR = Map.of("min.insync.replicas", "2");
    private static final String LOOPBACK = Distance.LOOPBACK;

    private final Path home = BenchTarget.freshHome("distance");
    private final Distance distance = new Distance();
    private final Deque<Runnable> stops = new ArrayDeque<>();

    private DistanceBenchmark() {}

    public static void run(String... arguments) throws IOException {
        int connections =
                NumberOptions.parse(Map.of("--connections", 1.0), arguments).integer("--connections");
        try (DistanceBenchmark servers = new DistanceBenchmark()) {
            LoadComparison brokers = new LoadComparison(servers.rowlock(connections), servers.kafka(), false);
            System.out.println(LoadComparison.HEAD);
            brokers.compare(
                    "8 groups commit after each record",
                    "commit",
                    target -> CommittingGroups.subscribing(target, CLIENTS),
                    15,
                    RUNS);
            brokers.compare(
                    "8 transactional producers", "commit", target -> new SmallTransactions(target, CLIENTS), 5, RUNS);
            brokers.compare(
                    "8 workers acknowledge each record",
                    "record",
                    target -> new AcknowledgingWorkers(target, CLIENTS),
                    10,
                    RUNS);
        }
    }

    /** Returns the delayed port of the primary. */
    private int startPostgres(Path primary) throws IOException {
        InstalledPostgres programs = new InstalledPostgres(home);
        int port = FreePorts.take();
        programs.initialize(primary);
        programs.start(primary, port, "synchronous_standby_names=walreceiver");
        stops.push(() -> programs.abort(primary));
        return distance.addStandby(home, port);
    }

    private BenchTarget rowlock(int connections) throws IOException {
        Path primary = home.resolve("primary");
        PostgresAccess postgres = new PostgresAccess(
                "jdbc:postgresql://" + LOOPBACK + ":" + startPostgres(primary) + "/postgres",
                InstalledPostgres.USER,
                "unused");
        List<RowlockProcess> nodes = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            int peerPort = FreePorts.take();
            RowlockProcess node =
                    RowlockProcess.in(home.resolve("node-" + id), BenchTarget.HEAP, postgres.nodeSettings());
            node.set("rowlock.node-id", Integer.toString(id));
            node.set("rowlock.listeners.peer.port", Integer.toString(peerPort));
            node.set("rowlock.listeners.peer.advertised-port", Integer.toString(distance.delayed(peerPort)));
            node.set("quarkus.datasource.coordinator.jdbc.max-size", Integer.toString(connections));
            nodes.add(node);
        }
        return started(
                "Rowlock",
                nodes,
                ProcessHandle.of(Long.parseLong(
                        Files.readAllLines(primary.resolve("postmaster.pid")).get(0))));
    }

    private BenchTarget kafka() {
        List<KafkaProcess> nodes = KafkaCluster.in(
                        home.resolve("kafka"),
                        NODES,
                        BenchTarget.HEAP,
                        Map.of(
                                "inter.broker.listener.name",
                                "PEER",
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,PEER:PLAINTEXT"))
                .nodes();
        for (KafkaProcess node : nodes) {
            int peerPort = FreePorts.take();
            node.addListener("PEER://" + LOOPBACK + ":" + peerPort);
            node.set(
                    "advertised.listeners",
                    "PLAINTEXT://" + node.bootstrap() + ",PEER://" + LOOPBACK + ":" + distance.delayed(peerPort));
        }
        return started("Kafka", nodes, Optional.empty());
    }

    private BenchTarget started(String name, List<? extends ServerProcess> nodes, Optional<ProcessHandle> postmaster) {
        BenchTarget target =
                new BenchTarget(name, nodes, () -> postmaster, MIN_ISR, () -> nodes.forEach(ServerProcess::close));
        stops.push(target::close);
        nodes.forEach(ServerProcess::launch);
        nodes.forEach(ServerProcess::awaitServing);
        return target;
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
        distance.close();
    }
}
