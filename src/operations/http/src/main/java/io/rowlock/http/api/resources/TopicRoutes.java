package io.rowlock.http.api.resources;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.FactorChange;
import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.RecordDeletion;
import io.rowlock.admin.TopicChanges;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.PartitionLogs;
import io.rowlock.admin.result.PartitionStatus;
import io.rowlock.admin.result.TopicSummary;
import io.rowlock.client.TopicPartition;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.api.request.Sorting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code /topics}, without records and settings. */
public final class TopicRoutes {

    private static final int CLUSTER_DEFAULT = -1;

    /** The node waits up to 10 s for a topic's last upload, and only then knows what it waits for. */
    private static final Duration DELETION_TIME = Duration.ofSeconds(25);

    record PendingDeletion(
            @Schema("What the deletion waits for, and how to end the wait.")
            String detail) {}

    record NewTopic(
            @Input(required = true, notEmpty = true) String name,

            @Schema("Default is num.partitions.") @Input(min = 1) @Nullable
            Integer partitions,

            @Schema("Default is default.replication.factor.") @Input(min = 1, max = Short.MAX_VALUE) @Nullable
            Integer replicationFactor,

            @Input Map<String, String> configs) {}

    record PartitionCount(
            @Schema("The new total.") @Input(required = true, min = 1)
            int count) {}

    record ReplicationFactor(
            @Input(required = true, min = 1, max = Short.MAX_VALUE)
            int count) {}

    record ReplicationProgress(
            @Schema("0 once the change is complete.") int partitionsLeft,
            long bytesLeft,
            @Schema("The nodes that the change waits for.") List<Integer> nodesDown) {}

    record Purge(
            @Schema("Default is all.") @Input(notEmpty = true)
            List<Integer> partitions) {}

    private static final Sorting<TopicSummary> TOPIC_ORDERS = new Sorting<TopicSummary>()
            .by("name", TopicSummary::name)
            .by("partitions", TopicSummary::partitions)
            .by("replicationFactor", TopicSummary::replicationFactor)
            .by("records", TopicSummary::records)
            .by("sizeBytes", TopicSummary::sizeBytes);

    private static final Sorting<PartitionStatus> PARTITION_ORDERS = new Sorting<PartitionStatus>()
            .by("partition", each -> each.placement().partition())
            .by("startOffset", PartitionStatus::startOffset)
            .by("endOffset", PartitionStatus::endOffset)
            .by("sizeBytes", PartitionStatus::sizeBytes);

    private TopicRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Topics");
        api.get("/topics", "listTopics", "List the topics")
                .parameters(Parameters.FILTERED)
                .parameters(TOPIC_ORDERS.parameters())
                .returnsPage(TopicSummary.class, "by name", TopicRoutes::list);
        api.post("/topics", "createTopic", "Create a topic")
                .accepts(NewTopic.class)
                .returns(201, CreatedName.class, "The topic exists.", TopicRoutes::create);
        api.get("/topics/{topic}", "getTopic", "Describe a topic")
                .returns(TopicSummary.class, "The topic.", TopicRoutes::describe);
        api.delete("/topics/{topic}", "deleteTopic", "Delete a topic and its records")
                .returnsNothingOrPending(
                        "The topic is deleted.",
                        PendingDeletion.class,
                        "The topic accepts no records, and is deleted once its last records are in the bucket.",
                        call -> TopicChanges.delete(call.session(DELETION_TIME), call.name("topic"))
                                .map(PendingDeletion::new));
        api.get("/topics/{topic}/partitions", "listPartitions", "List a topic's partitions, with offsets and sizes")
                .parameters(Parameters.PAGED)
                .parameters(PARTITION_ORDERS.parameters())
                .returnsPage(PartitionStatus.class, "by partition", TopicRoutes::partitions);
        api.post("/topics/{topic}/partitions", "addPartitions", "Raise the number of partitions")
                .accepts(PartitionCount.class)
                .returnsNothing(
                        "The partitions exist.",
                        (call, body) ->
                                TopicChanges.addPartitions(call.session(), call.name("topic"), body.count(), false));
        api.put("/topics/{topic}/replication-factor", "setReplicationFactor", "Change the replication factor")
                .description("""
                        Starts the reassignments, which complete by themselves. Repeat the request to follow them.
                        Needs Describe, DescribeConfigs and Alter on the cluster.
                        """)
                .accepts(ReplicationFactor.class)
                .returns(200, ReplicationProgress.class, "What is left to do.", TopicRoutes::setFactor);
        api.post("/topics/{topic}/purge", "purgeRecords", "Delete all records of a topic, or of some partitions")
                .description("""
                        Moves each start offset to the end offset. Settings and committed offsets stay. Needs Delete on the topic.
                        The topic's `cleanup.policy` must include `delete`. After a failure, some partitions may be purged.
                        """)
                .accepts(Purge.class)
                .returnsNothing("The records are deleted.", TopicRoutes::purge);
    }

    private static PartitionLogs readLogs(Call call, List<Topics.Partition> partitions) {
        LogSizes sizes = new LogSizes(call.bestEffort());
        if (call.mayDescribeCluster()) {
            sizes.update(
                    Topics.byLeader(partitions).keySet(),
                    partitions.stream().map(Topics.Partition::id).toList());
        }
        return new PartitionLogs(Offsets.ranges(call.bestEffort(), partitions, false), sizes);
    }

    private static ReplicationProgress setFactor(Call call, ReplicationFactor body) {
        FactorChange.Remainder left = new FactorChange(call.session(), call.name("topic"), body.count()).advance();
        return new ReplicationProgress(left.moves().size(), left.bytes(), List.copyOf(left.nodesDown()));
    }

    private static void purge(Call call, Purge body) {
        AdminSession session = call.session();
        String topic = call.name("topic");
        List<Integer> indexes = body.partitions().isEmpty() ? null : body.partitions();
        // The ends are fixed first, so that a retry does not delete records that arrived in the meantime.
        Map<Topics.Partition, Long> ends = session.retrying(() -> {
            List<Topics.Partition> partitions = Topics.select(topic, Topics.of(session, topic), indexes);
            Map<TopicPartition, Offsets.Range> ranges = Offsets.allRanges(session, partitions);
            return partitions.stream()
                    .collect(Collectors.toMap(
                            Function.identity(),
                            each -> Objects.requireNonNull(ranges.get(each.id()))
                                    .end()));
        });
        RecordDeletion.deleteBefore(session, ends);
    }

    /** Reads offsets and sizes only for the topics on the page, unless the list is sorted. */
    private static Page<TopicSummary> list(Call call) {
        Map<String, List<Topics.Partition>> topics = Topics.all(call.session());
        topics.keySet().removeIf(call.parameters().filter().negate());
        return TOPIC_ORDERS.page(call.parameters(), topics.values(), some -> {
            PartitionLogs logs =
                    readLogs(call, some.stream().flatMap(List::stream).toList());
            return some.stream()
                    .map(partitions -> TopicSummary.of(partitions, logs))
                    .toList();
        });
    }

    private static TopicSummary describe(Call call) {
        List<Topics.Partition> partitions = Topics.of(call.session(), call.name("topic"));
        return TopicSummary.of(partitions, readLogs(call, partitions));
    }

    private static Page<PartitionStatus> partitions(Call call) {
        return PARTITION_ORDERS.page(call.parameters(), Topics.of(call.session(), call.name("topic")), some -> {
            PartitionLogs logs = readLogs(call, some);
            return some.stream()
                    .map(partition -> PartitionStatus.of(partition, logs))
                    .toList();
        });
    }

    private static CreatedName create(Call call, NewTopic topic) {
        TopicChanges.create(
                call.session(),
                topic.name(),
                Objects.requireNonNullElse(topic.partitions(), CLUSTER_DEFAULT),
                Objects.requireNonNullElse(topic.replicationFactor(), CLUSTER_DEFAULT)
                        .shortValue(),
                topic.configs());
        return new CreatedName(topic.name());
    }
}
