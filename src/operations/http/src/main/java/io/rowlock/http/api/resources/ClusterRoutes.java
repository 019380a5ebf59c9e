package io.rowlock.http.api.resources;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rowlock.admin.BalancerStatus;
import io.rowlock.admin.ClusterProblems;
import io.rowlock.admin.Node;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.Alert;
import io.rowlock.admin.result.BalancerOverview;
import io.rowlock.admin.result.PartitionPlacement;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.acl.AclOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code /cluster}. */
public final class ClusterRoutes {

    private static final List<Metric> OVERVIEW = List.of(
            BrokerMetrics.LEASE_HELD,
            BrokerMetrics.BACKUP_AGE,
            BrokerMetrics.LEASE_AGE,
            BrokerMetrics.TOPIC_LOG,
            BrokerMetrics.DISK_FREE);

    private static final List<Metric> TRAFFIC =
            List.of(BrokerMetrics.TOPIC_RECORDS_IN, BrokerMetrics.TOPIC_BYTES_IN, BrokerMetrics.TOPIC_BYTES_OUT);

    private static final Parameter<String> STATE = Parameter.choice(
            "state", "Default is both. An offline partition has no leader.", "under-replicated", "offline");

    @Schema(name = "Cluster")
    record ClusterOverview(
            String clusterId,
            @Schema("The node that responded.") int nodeId,
            int topics,
            int partitions,
            long underReplicatedPartitions,
            @Schema("Partitions without a leader.") long offlinePartitions,
            List<NodeStatus> nodes,

            @Schema("Null if the cluster has no bucket.") @Nullable
            BackupStatus backup,

            @Schema("Critical items come first.") List<Alert> attention) {}

    @Schema(name = "Node")
    record NodeStatus(
            int id,
            String address,
            @Nullable String rack,

            @Schema(
                    value =
                            "A node that is down has stopped or is fenced. An unreachable one is not fenced yet, but does not respond.",
                    oneOf = {"up", "unreachable", "down"})
            String state,

            @Nullable Boolean leaseHeld,

            @Schema("The time since the last confirmed renewal.") @Nullable
            Long leaseAgeMs,

            @Nullable Long logBytes,
            @Nullable Long diskFreeBytes,
            int leaders,
            int replicas) {}

    record UnhealthyPartition(String topic, @JsonUnwrapped PartitionPlacement placement) {}

    record Throughput(List<NodeThroughput> nodes) {}

    record NodeThroughput(
            int id,

            @Schema("The node's clock at the reading, in milliseconds since 1970.")
            long timeMs,

            long receivedRecords,
            long receivedBytes,
            long sentBytes) {}

    private ClusterRoutes() {}

    public static void register(Routes routes, Supplier<NodeStats> stats) {
        OperationGroup api = routes.group("Cluster");
        api.get("/cluster", "getCluster", "Show the nodes, and the problems that need attention")
                .description("Needs Describe on the cluster. The counts cover the topics that the user may describe.")
                .returns(ClusterOverview.class, "The overview.", call -> overview(call, stats.get()));
        api.get("/cluster/partitions", "listUnhealthyPartitions", "List the under-replicated and offline partitions")
                .parameters(Parameters.PAGED)
                .parameters(STATE)
                .returnsPage(UnhealthyPartition.class, "by topic and partition", ClusterRoutes::unhealthy);
        api.get("/cluster/balancer", "getBalancer", "Show the balancer's moves and refusals")
                .description("Needs Describe on the cluster.")
                .returns(
                        BalancerOverview.class,
                        "The balancer's state.",
                        call -> BalancerOverview.of(BalancerStatus.describe(call.session(), true)));
        api.get("/cluster/throughput", "getThroughput", "Read the traffic counters of each node")
                .description("""
                        Needs Describe on the cluster. To get a rate, divide the difference of two readings by the difference of their `timeMs`.
                        A counter falls when its node restarts or a topic is deleted; ignore that interval.
                        """)
                .returns(
                        Throughput.class,
                        "The counters of the nodes that responded.",
                        call -> throughput(call, stats.get()));
    }

    private static ClusterOverview overview(Call call, NodeStats stats) {
        NodeReadings readings = NodeReadings.gather(call, stats, OVERVIEW);
        Map<String, List<Topics.Partition>> topics = Topics.all(call.session());
        List<Topics.Partition> partitions = Topics.flatten(topics);
        Topics.Summary summary = Topics.Summary.of(partitions);
        Map<Integer, List<TopicPartition>> led = Topics.byLeader(partitions);
        Map<Integer, Integer> replicas = new HashMap<>();
        partitions.forEach(each -> each.replicas().forEach(node -> replicas.merge(node, 1, Integer::sum)));
        List<NodeStatus> nodes = readings.cluster().nodes().values().stream()
                .map(node -> status(
                        node,
                        readings.byNode().get(node.id()),
                        led.getOrDefault(node.id(), List.of()).size(),
                        replicas.getOrDefault(node.id(), 0)))
                .toList();
        BackupStatus backup = BackupStatus.of(
                stats.backup(), stats.backupProblem(topic -> call.may(AclOperation.DESCRIBE, topic)), readings);
        return new ClusterOverview(
                readings.cluster().id(),
                call.gateway().nodeId(),
                topics.size(),
                summary.partitions(),
                summary.underReplicated(),
                summary.leaderless(),
                nodes,
                backup,
                ClusterProblems.describe(call.session(), false).stream()
                        .map(Alert::of)
                        .toList());
    }

    private static NodeStatus status(Node node, NodeStats.@Nullable Reading reading, int leaders, int replicas) {
        Long held = scaled(reading, BrokerMetrics.LEASE_HELD, 1);
        String state = reading == null ? "unreachable" : "up";
        return new NodeStatus(
                node.id(),
                node.address().toString(),
                node.rack(),
                node.up() ? state : "down",
                held == null ? null : held > 0,
                scaled(reading, BrokerMetrics.LEASE_AGE, 1000),
                reading == null ? null : (long) reading.value(BrokerMetrics.TOPIC_LOG),
                scaled(reading, BrokerMetrics.DISK_FREE, 1),
                leaders,
                replicas);
    }

    /** Returns null if the node has not reported the metric. */
    private static @Nullable Long scaled(NodeStats.@Nullable Reading reading, Metric metric, int factor) {
        return reading == null || reading.byLabel(metric).isEmpty() ? null : Math.round(reading.value(metric) * factor);
    }

    private static Page<UnhealthyPartition> unhealthy(Call call) {
        String state = call.parameters().find(STATE);
        List<Topics.Partition> partitions = Topics.flatten(Topics.all(call.session())).stream()
                .filter(each -> (each.leader() == null && !"under-replicated".equals(state))
                        || (each.isUnderReplicated() && !"offline".equals(state)))
                .toList();
        return call.parameters()
                .page(partitions)
                .map(each -> new UnhealthyPartition(each.id().topic(), PartitionPlacement.of(each)));
    }

    private static Throughput throughput(Call call, NodeStats stats) {
        List<NodeThroughput> nodes = new ArrayList<>();
        NodeReadings.gather(call, stats, TRAFFIC)
                .byNode()
                .forEach((id, reading) -> nodes.add(new NodeThroughput(
                        id,
                        reading.timeMs(),
                        (long) reading.value(BrokerMetrics.TOPIC_RECORDS_IN),
                        (long) reading.value(BrokerMetrics.TOPIC_BYTES_IN),
                        (long) reading.value(BrokerMetrics.TOPIC_BYTES_OUT))));
        return new Throughput(nodes);
    }
}
