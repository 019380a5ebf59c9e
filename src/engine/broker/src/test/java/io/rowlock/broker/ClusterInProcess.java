package io.rowlock.broker;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Several whole brokers in this process: real disks, real sockets, one store in memory. */
public final class ClusterInProcess implements AutoCloseable {

    private static final int AUTHENTICATING_NODE = 99;

    private final SystemRandom random = new SystemRandom();
    private final SystemClock clock = new SystemClock();
    public final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, random);
    final InMemoryCoordinatorStore groups = new InMemoryCoordinatorStore(store, clock);
    private final SortedMap<Integer, BrokerInProcess> running = new TreeMap<>();
    private final Path data;
    private final Durability durability;
    private final Map<String, String> settings;
    private final @Nullable BackupConfig backup;
    private int topics;

    /** Of nodes 1 to {@code nodes}. */
    public ClusterInProcess(Path data, int nodes, Durability durability, Map<String, String> settings)
            throws IOException {
        this(data, nodes, durability, settings, null);
    }

    /** @param backup the bucket of all nodes */
    public ClusterInProcess(
            Path data, int nodes, Durability durability, Map<String, String> settings, @Nullable BackupConfig backup)
            throws IOException {
        this.backup = backup;
        this.data = data;
        this.durability = durability;
        this.settings = settings;
        for (int id = 1; id <= nodes; id++) {
            start(id);
        }
    }

    /** Starts a node, also one that was there before, on its own directory. */
    public BrokerInProcess start(int id) throws IOException {
        return start(id, store);
    }

    /** Starts a node with its own view of the store. */
    BrokerInProcess start(int id, InMemoryMetadataStore view) throws IOException {
        BrokerInProcess started = new BrokerInProcess(id, directory(id), view, groups, durability, settings, backup);
        running.put(id, started);
        return started;
    }

    /** Stops a node as SIGTERM does, but leaves what it leads to it. */
    public void stop(int id) throws IOException {
        Objects.requireNonNull(running.remove(id)).close();
    }

    /** Has others lead what the node leads; it leaves the in-sync replicas until it registers anew. */
    public void handOver(int id) {
        Wait.result(store.beginControlledShutdown(id, node(id).brokerEpoch()));
    }

    Path directory(int id) {
        return data.resolve("node-" + id);
    }

    public BrokerInProcess node(int id) {
        return Objects.requireNonNull(running.get(id));
    }

    /** Creates a topic whose partitions all have these replicas, the first of which leads; returns when all serve it. */
    public TopicInfo create(int partitions, List<Integer> replicas, Map<String, String> configs) {
        UUID id = random.uuid();
        Wait.result(store.createTopics(List.of(
                new NewTopic(id, "topic-" + topics++, false, Collections.nCopies(partitions, replicas), configs))));
        awaitServed();
        return topic(id);
    }

    /** Returns when all running nodes serve the latest metadata. */
    public void awaitServed() {
        long version = Wait.result(store.changesSince(0)).version();
        running.values().forEach(each -> each.awaitServed(version));
    }

    /** Turns authorization on, as a node with a listener that authenticates does. */
    public void enforceAcls() {
        Wait.result(store.updateEntries(entries -> {
            AuthorizationMode.declare(entries, AUTHENTICATING_NODE, true);
            return true;
        }));
        awaitServed();
    }

    /** Creates a user, or changes its password. */
    public void setPassword(String user, String password) {
        Wait.result(new InitialUser(user, password).createOrReplace(store));
        awaitServed();
    }

    /** Grants a user one right, from any host. */
    public void allow(String user, AclOperation operation, ResourceType type, String name) {
        Acl acl = new Acl(type, PatternType.LITERAL, name, "User:" + user, "*", operation, Permission.ALLOW);
        Wait.result(store.updateEntries(entries -> AclRules.create(entries, List.of(acl))));
        awaitServed();
    }

    public TopicInfo topic(UUID id) {
        return Wait.result(store.changesSince(0)).topics().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    PartitionInfo partition(UUID topic, int index) {
        return topic(topic).partitions().get(index);
    }

    /** Runs the node's tasks that are due only in some minutes. */
    public void runDistantTimers(int id) {
        node(id).timers().bringForward();
    }

    @Override
    public void close() throws IOException {
        for (BrokerInProcess each : running.values()) {
            each.close();
        }
    }
}
