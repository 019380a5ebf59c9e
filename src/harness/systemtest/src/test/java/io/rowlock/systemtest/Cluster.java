package io.rowlock.systemtest;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.Brokers;
import io.rowlock.systemtest.process.DatabaseServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.SickDisk;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * A cluster of nodes (3 by default) and a PostgreSQL that the tests of a class share. Their output is added to failure
 * reports. The tests are skipped when the target is Apache Kafka, which has no equivalent.
 */
public final class Cluster implements Brokers, BeforeAllCallback, AfterAllCallback, TestExecutionExceptionHandler {
    public static final int NODES = 3;
    private static final int SLOTS = 64;
    /** Each query opens a connection, for which PostgreSQL starts a process. */
    public static final Duration QUERY_INTERVAL = Duration.ofMillis(100);

    private final String name;
    private final boolean linked;
    private final int size;
    private final IntFunction<Map<String, String>> ownSettings;
    private final List<SickDisk> sickDisks = new ArrayList<>();
    private boolean hasSickDisks;
    private boolean sharedByTests;
    private IntPredicate demotable = id -> true;
    private @Nullable RowlockCluster processes;

    private Cluster(String name, boolean linked, int size, IntFunction<Map<String, String>> ownSettings) {
        this.name = name;
        this.linked = linked;
        this.size = size;
        this.ownSettings = ownSettings;
    }

    /** A cluster whose nodes connect to each other and to PostgreSQL directly; {@code name} names its directory. */
    public static Cluster direct(String name) {
        return direct(name, Map.of());
    }

    /** As {@link #direct(String)}, with more settings for every node. */
    public static Cluster direct(String name, Map<String, String> settings) {
        return new Cluster(name, false, NODES, id -> settings);
    }

    /** As {@link #direct(String)}, with the settings of each node by its id. */
    public static Cluster direct(String name, IntFunction<Map<String, String>> ownSettings) {
        return new Cluster(name, false, NODES, ownSettings);
    }

    /** As {@link #direct(String)}, with another number of nodes. */
    public static Cluster direct(String name, int size) {
        return new Cluster(name, false, size, id -> Map.of());
    }

    /**
     * A cluster whose nodes reach each other and PostgreSQL over links that can be cut; {@code name} names its
     * directory.
     */
    public static Cluster linked(String name) {
        return linked(name, id -> Map.of());
    }

    /** As {@link #linked(String)}; {@code ownSettings} of each node by its id are evaluated when the nodes start. */
    public static Cluster linked(String name, IntFunction<Map<String, String>> ownSettings) {
        return new Cluster(name, true, NODES, ownSettings);
    }

    /** Gives the nodes {@link #sickDisks} and a short probation. */
    public Cluster withSickDisks() {
        hasSickDisks = true;
        return this;
    }

    /** Like {@link #withSickDisks}, for a test that expects only this node to be demoted. The other disks never count as slow. */
    public Cluster withSickDiskAt(int node) {
        demotable = id -> id == node;
        return withSickDisks();
    }

    /** In the order of the nodes. Empty without {@link #withSickDisks}, or if this machine does not support them. */
    public List<SickDisk> sickDisks() {
        return List.copyOf(sickDisks);
    }

    public void awaitNoDemotion() {
        Wait.await("no node is demoted")
                .pollInterval(QUERY_INTERVAL)
                .until(() -> query("SELECT 1 FROM rowlock.entry WHERE kind = 'demotion' AND value[3] = 'true'")
                        .isEmpty());
    }

    private void prepareForSickness(RowlockProcess node) {
        RequiredTool.warnUnlessThere(SickDisk.isSupported(), "cc on Linux", "apt-get install gcc");
        if (SickDisk.isSupported()) {
            sickDisks.add(new SickDisk(node));
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        sharedByTests = true;
        start(ProjectLayout::nodeJar);
    }

    /** Starts the nodes from this jar. A test calls this and {@link #stop} itself if its cluster is not in a static field. */
    public void start(Supplier<Path> jar) {
        assumeTrue(Target.current() == Target.ROWLOCK);
        Path firstJar = jar.get();
        processes = linked
                ? RowlockCluster.linked(TestServers.freshHome(name), size, TestServers.nodeOptions(), this::settings)
                : RowlockCluster.direct(TestServers.freshHome(name), size, TestServers.nodeOptions(), this::settings);
        processes.nodes().forEach(node -> node.useJar(firstJar));
        if (hasSickDisks) {
            processes.nodes().forEach(this::prepareForSickness);
            for (int id = 1; id <= size; id++) {
                if (!demotable.test(id)) {
                    // The node still probes its disk, which its peers need for their comparison.
                    node(id).set(RowlockCluster.DEMOTION + "disk.latency.ms", "600000");
                }
            }
        }
        startNodes(processes);
    }

    /** Starts the nodes on a running server, which {@link #stop} closes. They connect directly. */
    public void startOn(DatabaseServer database) {
        processes = RowlockCluster.on(
                database, TestServers.freshHome(name), size, TestServers.nodeOptions(), this::settings);
        startNodes(processes);
    }

    private void startNodes(RowlockCluster processes) {
        try {
            processes.start();
            awaitSpread();
            awaitKnownToAll();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(processes.output(), e);
        }
    }

    /** A node rejects a replica assignment that names a node it does not know yet. */
    private void awaitKnownToAll() {
        MetadataRequest request = new MetadataRequest.Builder(List.of(), false).build();
        for (RowlockProcess node : processes().nodes()) {
            try (RawRequests requests = new RawRequests(node)) {
                Wait.until(
                        "every node lists all nodes",
                        () -> requests.ask(ApiKeys.METADATA, request, MetadataResponse.class)
                                        .brokers()
                                        .size()
                                == size);
            }
        }
    }

    private Map<String, String> settings(int id) {
        Map<String, String> all = new HashMap<>(ownSettings.apply(id));
        // Shorter clocks: a new group does not wait for more members, and a test can choose a short session.
        all.put("rowlock.broker.group.initial.rebalance.delay.ms", "0");
        all.put("rowlock.broker.group.min.session.timeout.ms", "500");
        if (sharedByTests || hasSickDisks) {
            // A node's fifth kill demotes it for 30 s, and its seventh for 2 minutes, which is longer than a test
            // waits.
            all.putIfAbsent(RowlockCluster.DEMOTION + "probation.ms", "1000");
        }
        return all;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        stop();
    }

    public void stop() {
        if (processes != null) {
            processes.close();
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (processes == null) {
            throw failure;
        }
        new OutputOnFailure(processes.nodes()).handleTestExecutionException(context, failure);
    }

    public RowlockCluster processes() {
        return Objects.requireNonNull(processes, "the cluster has not started");
    }

    /** By its id, from 1 on. */
    public RowlockProcess node(int id) {
        return processes().node(id);
    }

    @Override
    public String bootstrap() {
        return processes().bootstrap();
    }

    /** Returns when the nodes that run share the slots of groups evenly. */
    public void awaitSpread() {
        long running =
                processes().nodes().stream().filter(ServerProcess::isAlive).count();
        Wait.await("slots are spread over " + running + " nodes")
                .pollInterval(QUERY_INTERVAL)
                .until(() -> {
                    Map<Integer, Integer> shares = new HashMap<>();
                    holders().forEach(node -> shares.merge(node, 1, Integer::sum));
                    return !shares.containsKey(0)
                            && shares.size() == running
                            && Collections.max(shares.values()) - Collections.min(shares.values()) <= 1;
                });
    }

    /** Kills a node with SIGKILL, runs the action, and returns when the restarted node has its share of the slots. */
    public void kill(int id, Runnable whileDown) {
        node(id).kill();
        try {
            whileDown.run();
        } finally {
            node(id).start();
        }
        awaitSpread();
    }

    /** As {@link #kill}, for the node that coordinates the group. */
    public void killCoordinator(String group, Runnable whileDown) {
        kill(holders().get(slotOf(group)), whileDown);
    }

    private static int slotOf(String group) {
        return Math.floorMod(group.hashCode(), SLOTS);
    }

    /** Returns when every replica is back in the ISR, as any client sees it. */
    public void awaitInSync(String topic) {
        try (Admin admin = Clients.admin(this)) {
            Wait.await("all replicas are in sync")
                    // The node that responds may not know a new topic yet.
                    .ignoreExceptionsMatching(e -> e.getCause() instanceof UnknownTopicOrPartitionException)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        TopicDescription description = Clients.get(admin.describeTopics(List.of(topic))
                                .topicNameValues()
                                .get(topic));
                        return description.partitions().stream()
                                .allMatch(partition -> partition.isr().size() == NODES && partition.leader() != null);
                    });
        }
    }

    /** Returns when the first replica of each partition leads it. All replicas must be in the ISR. */
    public void electPreferredLeaders(String topic) {
        try (Admin admin = Clients.admin(this)) {
            Wait.await("the preferred replicas lead")
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        Clients.done(
                                admin.electLeaders(ElectionType.PREFERRED, null).partitions());
                        return Clients.get(admin.describeTopics(List.of(topic))
                                        .topicNameValues()
                                        .get(topic))
                                .partitions()
                                .stream()
                                .allMatch(
                                        partition -> partition.replicas().get(0).equals(partition.leader()));
                    });
        }
    }

    /** Returns when the other nodes have fenced the node. */
    public void awaitDeposed(int id) {
        Wait.await("node " + id + " is fenced")
                .pollInterval(QUERY_INTERVAL)
                .until(() -> query("SELECT node_id FROM rowlock.node WHERE state = 'FENCED'")
                        .contains(id));
    }

    /** The node that has each slot, as PostgreSQL has it; 0 for none. */
    private List<Integer> holders() {
        return query("SELECT node_id FROM rowlock.coordinator_slot ORDER BY slot");
    }

    /** The first column; 0 where it has no value. */
    public List<Integer> query(String sql) {
        return query(processes(), sql, row -> row.getInt(1));
    }

    /** The first column as text; each row must have one. */
    public List<String> queryText(String sql) {
        return queryText(processes(), sql);
    }

    public static List<String> queryText(RowlockCluster processes, String sql) {
        return query(processes, sql, row -> Objects.requireNonNull(row.getString(1)));
    }

    private interface Column<T> {
        T of(ResultSet row) throws SQLException;
    }

    private static <T> List<T> query(RowlockCluster processes, String sql, Column<T> column) {
        List<T> values = new ArrayList<>();
        try (Connection connection = processes.database().access().connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(column.of(rows));
            }
            return values;
        } catch (SQLException e) {
            throw new AssertionError("PostgreSQL does not answer " + sql, e);
        }
    }

    /** A new name of a group that {@code node} coordinates at the moment. */
    public String groupOf(int node) {
        List<Integer> holders = holders();
        while (true) {
            String group = Clients.uniqueName("of-node-" + node);
            if (holders.get(slotOf(group)) == node) {
                return group;
            }
        }
    }

    /** The id of the node to which {@code asked} directs the clients of a group; -1 if it knows none. */
    public int coordinator(int asked, String group) {
        FindCoordinatorRequest request = new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData()
                        .setKeyType(FindCoordinatorRequest.CoordinatorType.GROUP.id())
                        .setCoordinatorKeys(List.of(group)))
                .build((short) 4);
        try (RawRequests requests = new RawRequests(node(asked))) {
            FindCoordinatorResponseData.Coordinator found = requests.ask(
                            ApiKeys.FIND_COORDINATOR, request, FindCoordinatorResponse.class)
                    .data()
                    .coordinators()
                    .get(0);
            return found.errorCode() == Errors.NONE.code() ? found.nodeId() : -1;
        }
    }
}
