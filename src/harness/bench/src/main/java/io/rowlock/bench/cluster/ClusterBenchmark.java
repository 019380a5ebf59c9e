package io.rowlock.bench.cluster;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.cluster.RackMain.Command;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.measure.ProcessMemory;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Measures a large cluster without client traffic: idle, after a kill, during a rolling restart and after the loss of a rack. */
public final class ClusterBenchmark {

    public static final String USAGE = """
            cluster [--brokers 100] [--partitions 100000] [--restarts 2] [--idle-seconds 20] [--fetch-wait-ms 2000]
                              measures many brokers in 3 racks on one PostgreSQL: idle, failovers and a rolling restart
            """;

    static final String TOPIC_PREFIX = "topic-";

    private static final Map<String, Double> DEFAULTS = Map.of(
            "--brokers", 100.0,
            "--partitions", 100_000.0,
            "--restarts", 2.0,
            "--idle-seconds", 20.0,
            "--fetch-wait-ms", 2_000.0);

    private static final int CONNECTIONS_PER_NODE = 4;
    private static final int PARTITIONS_PER_TOPIC = 100;
    private static final int PARTITIONS_PER_REQUEST = 2_000;

    /** In a real cluster each broker has its own disk. One shared disk would decide the results. */
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Lets the brokers finish the previous phase before a kill. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private static final double SPARE_SHARE = 0.1;
    private static final Duration CPU_SAMPLE = Duration.ofMillis(300);
    private static final int CPU_SAMPLES_MAX = 100;

    private final NumberOptions options;
    private final ClusterLayout layout;
    private final MeasuredPostgres postgres;
    private final RowlockProcess node;
    private final List<RackProcess> racks = new ArrayList<>();

    private ClusterBenchmark(NumberOptions options, ClusterLayout layout, MeasuredPostgres postgres, Path home) {
        this.options = options;
        this.layout = layout;
        this.postgres = postgres;
        Map<String, String> settings = new HashMap<>(layout.database().nodeSettings());
        layout.brokerSettings().forEach((name, value) -> settings.put("rowlock.broker." + name, value));
        settings.put("rowlock.node-id", Integer.toString(ClusterLayout.PACKAGED_NODE));
        settings.put("rowlock.rack", ClusterLayout.rackName(ClusterLayout.PACKAGED_NODE));
        settings.put(
                "rowlock.data-dir",
                layout.dataDirectory(ClusterLayout.PACKAGED_NODE).toString());
        this.node = RowlockProcess.in(home.resolve("node"), List.of("-Xmx512m"), settings);
    }

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(DEFAULTS, arguments);
        int brokers = options.integer("--brokers");
        if (brokers <= ClusterLayout.RACKS || options.integer("--restarts") >= brokers) {
            throw new UsageException("--brokers must be at least 4, and more than --restarts");
        }
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/cluster");
        ServerProcess.deleteTree(home);
        Path data = Files.createTempDirectory(MEMORY, "rowlock-cluster");
        try (WarmMemory memory = WarmMemory.of(2_048 + options.integer("--partitions") / 12);
                MeasuredPostgres postgres =
                        new MeasuredPostgres(home.resolve("postgres"), CONNECTIONS_PER_NODE * brokers)) {
            ClusterLayout layout = new ClusterLayout(
                    postgres.access(),
                    data,
                    brokers,
                    options.integer("--restarts"),
                    options.integer("--fetch-wait-ms"));
            new ClusterBenchmark(options, layout, postgres, home).measure(home);
        } catch (SQLException | ExecutionException e) {
            throw new IllegalStateException("The benchmark failed. The logs are in " + home, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The benchmark was interrupted", e);
        } finally {
            ServerProcess.deleteTree(data);
        }
    }

    private void measure(Path home) throws IOException, SQLException, ExecutionException, InterruptedException {
        try {
            startBrokers(home);
            createTopics();
            idle();
            killNode();
            rollingRestart();
            killRack();
        } finally {
            racks.forEach(RackProcess::close);
            node.close();
        }
    }

    /** The packaged node starts first, because it creates the schema. */
    private void startBrokers(Path home) throws IOException, SQLException, InterruptedException {
        postgres.beginPhase();
        node.start();
        for (int rack = 0; rack < ClusterLayout.RACKS; rack++) {
            racks.add(new RackProcess(layout, rack, home));
        }
        onAllRacks(Command.START, List.of());
        awaitSpareCpu();
        print("| phase | result | PostgreSQL |%n| --- | --- | --- |");
        print("| start %d brokers | | %s |", layout.brokers(), postgres.endPhase());
    }

    private void createTopics() throws IOException, SQLException, ExecutionException, InterruptedException {
        int partitions = options.integer("--partitions");
        postgres.beginPhase();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            for (int first = 0; first < partitions; first += PARTITIONS_PER_REQUEST) {
                List<NewTopic> topics = topics(first, Math.min(partitions, first + PARTITIONS_PER_REQUEST));
                admin.createTopics(topics).all().get();
                awaitSpareCpu();
            }
        }
        awaitFullIsrs();
        onAllRacks(Command.AWAIT_LOGS, List.of());
        awaitSpareCpu();
        print("| create %,d partitions | | %s |", partitions, postgres.endPhase());
    }

    /** Returns the topics that hold a range of the cluster's partitions. */
    private List<NewTopic> topics(int from, int to) {
        List<NewTopic> topics = new ArrayList<>();
        for (int first = from; first < to; first += PARTITIONS_PER_TOPIC) {
            List<Integer> brokers = new ArrayList<>(layout.replicasOf(first / PARTITIONS_PER_TOPIC));
            Map<Integer, List<Integer>> replicas = new HashMap<>();
            for (int partition = first; partition < Math.min(to, first + PARTITIONS_PER_TOPIC); partition++) {
                replicas.put(partition - first, List.copyOf(brokers));
                Collections.rotate(brokers, 1);
            }
            topics.add(new NewTopic(TOPIC_PREFIX + first / PARTITIONS_PER_TOPIC, replicas));
        }
        return topics;
    }

    /** The first period lets idle connections and threads end. */
    private void idle() throws IOException, SQLException, InterruptedException {
        long millis = options.integer("--idle-seconds") * 1_000L;
        Thread.sleep(millis);
        double brokerCpu = brokerCpuSeconds();
        postgres.beginPhase();
        Thread.sleep(millis);
        MeasuredPostgres.Usage usage = postgres.endPhase();
        print(
                "| idle | all brokers use %.0f%% of a core | %.1f%% of a core, %.0f statements/s, %.0f rows/s, %d connections |",
                100 * (brokerCpuSeconds() - brokerCpu) / usage.seconds(),
                100 * usage.cpuSeconds() / usage.seconds(),
                usage.statements() / usage.seconds(),
                usage.rows() / usage.seconds(),
                postgres.connections());
        print(
                "Coordinators: %d nodes hold %d slots.",
                postgres.number("SELECT count(DISTINCT node_id) FROM rowlock.coordinator_slot"),
                postgres.number("SELECT count(node_id) FROM rowlock.coordinator_slot"));
        print(
                "Node %d: %d threads, %d sockets, %.0f MB resident, %.0f MB of live heap.",
                ClusterLayout.PACKAGED_NODE,
                procEntries("task").size(),
                procEntries("fd").stream().filter(ClusterBenchmark::isSocket).count(),
                ProcessMemory.resident(node.pid()) / 1e6,
                ProcessMemory.liveHeap(node.pid()) / 1e6);
    }

    private void killNode() throws IOException, SQLException, InterruptedException {
        failover("kill 1 node", List.of(ClusterLayout.PACKAGED_NODE), node::kill);
        postgres.beginPhase();
        node.start();
        awaitFullIsrs();
        print("| that node starts, and joins all its ISRs | | %s |", postgres.endPhase());
    }

    private void rollingRestart() throws IOException, SQLException {
        int restarts = layout.restarts();
        postgres.beginPhase();
        for (int id = ClusterLayout.PACKAGED_NODE + 1; id <= ClusterLayout.PACKAGED_NODE + restarts; id++) {
            RackProcess rack = racks.get(ClusterLayout.rackOf(id));
            rack.send(Command.RESTART, List.of(id));
            List<Long> millis = rack.receive();
            print(
                    "  node %d: stopped after %,d ms, serving after %,d ms, in all ISRs after %,d ms",
                    id, millis.get(0), millis.get(1), millis.get(2));
        }
        awaitFullIsrs();
        print("| rolling restart | %d of the nodes | %s |", restarts, postgres.endPhase());
    }

    private void killRack() throws IOException, SQLException, InterruptedException {
        int last = ClusterLayout.RACKS - 1;
        List<Integer> ids = layout.hostedIn(last);
        failover("kill a rack of " + ids.size(), ids, () -> racks.remove(last).close());
        print(
                "Fencings: %d in %d transactions, %d of them by an expired lease. %d nodes were killed.",
                postgres.number("SELECT count(*) FROM rowlock.deposition"),
                postgres.number("SELECT count(DISTINCT version) FROM rowlock.deposition"),
                postgres.number("SELECT count(*) FROM rowlock.deposition WHERE cause = 'LEASE'"),
                ids.size() + 1);
    }

    private void failover(String title, List<Integer> ids, Runnable kill)
            throws IOException, SQLException, InterruptedException {
        long led =
                postgres.number("SELECT count(*) FROM rowlock.topic_partition WHERE leader = ANY (ARRAY" + ids + ")");
        Thread.sleep(PAUSE.toMillis());
        awaitSpareCpu();
        postgres.beginPhase();
        long killedAt = System.currentTimeMillis();
        kill.run();
        List<Long> millis = onAllRacks(Command.AWAIT_LEADERS, ids).stream()
                .map(at -> at - killedAt)
                .sorted()
                .toList();
        onAllRacks(Command.CHECK_LEADERS, ids);
        print(
                "| %s that leads %,d partitions | new leaders on the first node after %,d ms, on half after %,d ms, on all after %,d ms | %s |",
                title,
                led,
                millis.get(0),
                millis.get(millis.size() / 2),
                millis.get(millis.size() - 1),
                postgres.endPhase());
    }

    private void awaitFullIsrs() throws IOException {
        onAllRacks(Command.AWAIT_PARTITIONS, List.of(options.integer("--partitions")));
    }

    private List<Long> onAllRacks(Command command, List<Integer> numbers) throws IOException {
        for (RackProcess rack : racks) {
            rack.send(command, numbers);
        }
        List<Long> results = new ArrayList<>();
        for (RackProcess rack : racks) {
            results.addAll(rack.receive());
        }
        return results;
    }

    /** Waits until part of the machine is idle, so that work does not pile up. */
    private static void awaitSpareCpu() throws IOException, InterruptedException {
        double spare = SPARE_SHARE * Runtime.getRuntime().availableProcessors() * CPU_SAMPLE.toMillis() / 1e3;
        for (int sample = 0; sample < CPU_SAMPLES_MAX; sample++) {
            double before = idleSeconds();
            Thread.sleep(CPU_SAMPLE.toMillis());
            if (idleSeconds() - before >= spare) {
                return;
            }
        }
    }

    private static double idleSeconds() throws IOException {
        return Double.parseDouble(
                Files.readString(Path.of("/proc/uptime")).strip().split(" ", -1)[1]);
    }

    private double brokerCpuSeconds() {
        return CpuTime.ofProcess(node.pid())
                + racks.stream()
                        .mapToDouble(rack -> CpuTime.ofProcess(rack.pid()))
                        .sum();
    }

    private List<Path> procEntries(String directory) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(node.pid()), directory))) {
            return entries.toList();
        }
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
