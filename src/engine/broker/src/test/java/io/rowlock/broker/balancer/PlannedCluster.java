package io.rowlock.broker.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.balancer.plan.BalancePlanner;
import io.rowlock.broker.balancer.plan.ClusterView;
import io.rowlock.broker.balancer.plan.DiskReport;
import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.Refusal;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.Reassignment;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.HiddenConfig;
import io.rowlock.broker.config.replication.BalancerValues;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Nodes and topics in an in-memory store, on which a test runs the balancer's checks one at a time. Node 0 is in charge. */
final class PlannedCluster {

    static final long CAPACITY = 1_000;

    final SimClock clock = new SimClock();
    final Map<String, String> settings = new HashMap<>();
    final Set<Integer> dead = new HashSet<>();
    /** The bytes on each disk that belong to no replica. */
    final Map<Integer, Long> otherBytes = new HashMap<>();
    /** The size of each partition, by topic. */
    final Map<String, Long> sizes = new HashMap<>();

    /** The replicas that moves have added. */
    int copies;

    private final SimRandom random = new SimRandom(1);
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(clock, random);
    private final RestingPartitions resting = new RestingPartitions(clock);
    private final Map<Integer, String> racks = new HashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;

    /** Starts nodes from 0 on, in these racks. An empty name is no rack. */
    PlannedCluster(String... racks) {
        for (int id = 0; id < racks.length; id++) {
            start(id, racks[id]);
        }
    }

    static PlannedCluster of(int nodes) {
        return new PlannedCluster(Collections.nCopies(nodes, "").toArray(String[]::new));
    }

    private <T> T await(CompletionStage<T> call) {
        T result = call.toCompletableFuture().join();
        MetadataDelta delta =
                store.changesSince(image.version()).toCompletableFuture().join();
        MetadataImage next = image.apply(delta);
        resting.apply(image, next, delta);
        image = next;
        return result;
    }

    MetadataImage image() {
        return image;
    }

    void start(int id, String rack) {
        racks.put(id, rack);
        dead.remove(id);
        await(store.register(new NodeRegistration(
                id, new UUID(1, id), rack.isEmpty() ? null : rack, Map.of(), Duration.ofDays(30))));
    }

    void stop(int id) {
        await(store.releaseLease(id, epoch(id)));
    }

    /** Stops the nodes for longer than {@code balancer.dead.node.ms}. */
    void lose(Integer... ids) {
        Stream.of(ids).forEach(this::stop);
        dead.addAll(List.of(ids));
    }

    void set(String name, String value) {
        await(store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.AllNodes(),
                (current, overrides) -> new ConfigChange.Decision.Replace(Map.of(name, value))))));
    }

    private long epoch(int id) {
        return Objects.requireNonNull(image.node(id)).brokerEpoch();
    }

    /** Creates a topic whose partitions all have these replicas. */
    void create(String topic, int partitions, Integer... replicas) {
        create(topic, Collections.nCopies(partitions, List.of(replicas)));
    }

    void createAutomatic(String topic, int partitions, Integer... replicas) {
        await(store.createTopics(List.of(new NewTopic(
                random.uuid(),
                topic,
                false,
                Collections.nCopies(partitions, List.of(replicas)),
                HiddenConfig.AUTOMATIC_FACTOR.with(Map.of(), "true")))));
    }

    void create(String topic, List<List<Integer>> replicas) {
        await(store.createTopics(List.of(new NewTopic(random.uuid(), topic, false, replicas, Map.of()))));
    }

    PartitionInfo partition(String topic, int index) {
        return Objects.requireNonNull(image.topic(topic)).partitions().get(index);
    }

    void reassign(String topic, Integer... replicas) {
        PartitionId id =
                new PartitionId(Objects.requireNonNull(image.topic(topic)).id(), 0);
        await(store.reassign(Map.of(id, new Reassignment(List.of(replicas), true))));
    }

    /** Takes the node's replicas offline, as a failed disk does. */
    void failDisk(int node) {
        Map<PartitionId, ReplicaCondition> failed = new HashMap<>();
        image.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(each -> each.replicas().contains(node))
                        .forEach(each ->
                                failed.put(new PartitionId(topic.id(), each.index()), ReplicaCondition.FAILED)));
        await(store.reportReplicas(node, epoch(node), failed));
    }

    List<PartitionInfo> partitions() {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    int replicasOn(int node) {
        return (int) partitions().stream()
                .filter(each -> each.replicas().contains(node))
                .count();
    }

    List<Integer> counts() {
        return new TreeSet<>(racks.keySet()).stream().map(this::replicasOn).toList();
    }

    BalancerState state() {
        return BalancerState.in(image);
    }

    List<String> refusals() {
        return state().refusals().stream().map(Refusal::explanation).toList();
    }

    DiskReport disk(int node) {
        Map<PartitionId, Long> replicas = new HashMap<>();
        image.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(each -> each.inSyncReplicas().contains(node))
                        .forEach(each -> replicas.put(
                                new PartitionId(topic.id(), each.index()), sizes.getOrDefault(topic.name(), 0L))));
        long used = otherBytes.getOrDefault(node, 0L)
                + replicas.values().stream().mapToLong(Long::longValue).sum();
        return new DiskReport(used, CAPACITY - used, replicas, 0);
    }

    /** Runs one check, and returns whether it changed anything. */
    boolean check() {
        BalancerValues values = BrokerSettings.of(settings).balancer();
        Map<Integer, DiskReport> disks = new HashMap<>();
        image.nodes().stream().filter(NodeInfo::isActive).forEach(node -> disks.put(node.id(), disk(node.id())));
        BalancerChange change = BalancePlanner.plan(new ClusterView(
                image,
                values,
                dead,
                disks,
                id -> resting.mobility(id, values.rest()),
                resting.covers(values.rest()),
                clock.wallMillis()));
        change.steps().values().stream()
                .flatMap(step -> Stream.ofNullable(step.target())
                        .flatMap(List::stream)
                        .filter(node -> !step.seen().replicas().contains(node)))
                .forEach(node -> copies++);
        assertThat(await(store.balance(0, epoch(0), change)).result()).isTrue();
        return !change.isEmpty();
    }

    /** Adds the replicas on these nodes to their ISRs. */
    void catchUp(IntPredicate nodes) {
        for (TopicInfo topic : image.topics()) {
            for (PartitionInfo each : topic.partitions()) {
                List<IsrChange.Member> isr = each.replicas().stream()
                        .filter(id -> each.inSyncReplicas().contains(id)
                                || (nodes.test(id)
                                        && Objects.requireNonNull(image.node(id))
                                                .isActive()))
                        .map(id -> new IsrChange.Member(id, epoch(id)))
                        .toList();
                if (each.leader() >= 0 && isr.size() > each.inSyncReplicas().size()) {
                    PartitionId id = new PartitionId(topic.id(), each.index());
                    await(store.alterIsr(
                            each.leader(),
                            epoch(each.leader()),
                            List.of(new IsrChange(id, each.leaderEpoch(), each.partitionEpoch(), isr))));
                }
            }
        }
    }

    /** Runs checks, and lets their moves complete, until two checks change nothing. */
    void settle() {
        for (int checks = 0, idle = 0; idle < 2; checks++) {
            assertThat(checks).as("the balancer comes to rest").isLessThan(100);
            idle = check() ? 0 : idle + 1;
            catchUp(any -> true);
            clock.advance(Duration.ofSeconds(20));
        }
    }
}
