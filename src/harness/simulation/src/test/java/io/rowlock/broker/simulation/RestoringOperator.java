package io.rowlock.broker.simulation;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DeletionKey;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients of a {@link TopicRestoreSimulation}, and its checks. A restored topic must have each acknowledged record, or say that it may not. */
final class RestoringOperator {
    private static final String TOPIC = "orders";
    private static final Pattern UNSAVED = Pattern.compile("partition 0 from offset (\\d+)");

    private final SimCluster cluster;
    private final SimWorld world;
    private final SimBucket bucket;
    private final Map<String, String> configs;
    private final SimClient producer;
    private final SimClient admin;

    /** By topic id, the offset of each acknowledged record. After a loss, two records may have the same one. */
    private final Map<UUID, Map<String, Long>> acknowledged = new HashMap<>();

    /** By the id of a restored topic, its origin, and whether the restore claimed to be complete. */
    private final Map<UUID, RestoredTopic> origins = new HashMap<>();

    private final Set<UUID> claimedComplete = new HashSet<>();

    /**
     * The topics that were deleted, or that no node wrote back after the store had lost them. A restore of the store can bring one back
     * without its logs. Only its later records are required then, and a loss must be listed.
     */
    private final Set<UUID> deleted = new HashSet<>();

    private final Set<UUID> revived = new HashSet<>();
    private final Set<UUID> jobs = new HashSet<>();
    private final Set<Loss> losses = new HashSet<>();
    private @Nullable UUID current;
    private int sequence;
    private boolean waiting;
    private boolean finishing;

    RestoringOperator(SimCluster cluster, SimBucket bucket, Map<String, String> configs) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.bucket = bucket;
        this.configs = BackupScenarios.with(configs, "min.insync.replicas", "2");
        this.producer = new SimClient(world, "producer", 3, cluster.topic);
        this.admin = new SimClient(world, "operator", 3, cluster.topic);
    }

    /** Lets deletions give up their last upload. They would otherwise wait for as long as a partition has no leader. */
    static void forceDeletions(SimWorld world) {
        Wait.result(world.store.alterConfigs(List.of(new ConfigChange(
                new ConfigResource.AllNodes(),
                (current, overrides) ->
                        new ConfigChange.Decision.Replace(BackupScenarios.with(current, "delete.topic.force", "*"))))));
    }

    void step() {
        MetadataImage image = cluster.image();
        TopicInfo topic = image.topic(TOPIC);
        if (current != null
                && image.topic(current) == null
                && !world.store.rollCall().blocksChanges()) {
            deleted.add(current);
            current = null;
        }
        TopicRestore.in(image).stream().filter(job -> jobs.add(job.topicId())).forEach(job -> readClaim(image, job));
        losses.addAll(Loss.in(image));
        if (topic != null) {
            current = topic.id();
            observe(topic);
            if (!finishing) {
                produce(topic);
            }
        }
        if (waiting) {
            return;
        }
        if (topic == null && TopicRestore.in(image).stream().noneMatch(TopicRestore::isRunning)) {
            restore();
        } else if (topic != null && !finishing && admin.random.chance(20)) {
            if (admin.random.chance(60)) {
                // The other faults end before a deletion gives up.
                bucket.stall(cluster.node(Math.max(1, topic.partitions().get(0).leader())), 9_000);
            }
            ask(
                    ApiKey.DELETE_TOPICS,
                    5,
                    new DeleteTopicsRequest().setTopicNames(List.of(TOPIC)).setTimeoutMs(3_000),
                    response -> {});
        }
    }

    /** The response may be lost, so this reads from the bucket whether it had a warning. */
    private void readClaim(MetadataImage image, TopicRestore job) {
        Bucket objects = bucket.of(image.clusterId());
        try {
            for (DeletionKey key : objects.deletions()) {
                if (key.toString().equals(job.source())
                        && objects.readDeleted(key).complete()) {
                    claimedComplete.add(job.topicId());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void observe(TopicInfo topic) {
        if (deleted.remove(topic.id())) {
            acknowledged.remove(topic.id());
            revived.add(topic.id());
        }
        RestoredTopic origin = RestoredTopic.of(topic.configs());
        if (origin == null) {
            return;
        }
        if (origins.put(topic.id(), origin) == null) {
            world.events.count("restored topics");
        }
        for (PartitionView view : leaders(topic)) {
            if (view.leaderLog().endOffset() < origin.end(0) && !revived.contains(topic.id())) {
                throw BackupInvariants.violation("a leader lacks the records of " + origin + ": " + view);
            }
        }
    }

    private List<PartitionView> leaders(TopicInfo topic) {
        return views(topic)
                .filter(view -> view.status() == PartitionView.Status.LEADING)
                .toList();
    }

    private Stream<PartitionView> views(TopicInfo topic) {
        return cluster.nodes.stream()
                .flatMap(node -> Stream.ofNullable(node.run()))
                .flatMap(run -> Stream.ofNullable(run.replica(topic.id(), 0)))
                .map(Partition::view);
    }

    private void produce(TopicInfo topic) {
        String key = Integer.toString(sequence++);
        Map<String, Long> ofTopic = acknowledged.computeIfAbsent(topic.id(), id -> new TreeMap<>());
        produce(world, producer, topic, key, offset -> ofTopic.put(key + "=null", offset));
    }

    /** Writes one record to partition 0 of exactly this topic. */
    static void produce(SimWorld world, SimClient producer, TopicInfo topic, String key, LongConsumer onAcknowledged) {
        var records = new BufferRecords(new RecordBatchBuilder(CompressionType.NONE)
                .add(world.clock.wallMillis(), key.getBytes(StandardCharsets.UTF_8), null)
                .build());
        var request = new ProduceRequest()
                .setAcks((short) -1)
                .setTimeoutMs(1_000)
                .setTopicData(List.of(new TopicProduceData()
                        .setTopicId(topic.id())
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records)))));
        producer.ask(Math.max(1, topic.partitions().get(0).leader()), ApiKey.PRODUCE, 13, request, response -> {
            var result = response == null
                    ? null
                    : ((ProduceResponse) response)
                            .responses()
                            .get(0)
                            .partitionResponses()
                            .get(0);
            if (result != null && result.errorCode() == 0) {
                onAcknowledged.accept(result.baseOffset());
            }
        });
    }

    private void restore() {
        ask(
                ApiKey.RESTORE_TOPIC,
                0,
                new RestoreTopicRequest().setName(TOPIC).setTarget(TOPIC).setAttemptId(admin.random.uuid()),
                message -> {
                    RestoreTopicResponse response = (RestoreTopicResponse) message;
                    if (response.errorCode() == 0
                            && response.warnings().stream().noneMatch(each -> each.contains("backup lacks"))) {
                        claimedComplete.add(response.topicId());
                        world.events.count("complete restores");
                    } else if (response.errorCode() == 0) {
                        world.events.count("incomplete restores");
                    } else if (response.errorCode() == ErrorCode.RESOURCE_NOT_FOUND.code()
                            && !world.store.rollCall().blocksChanges()) {
                        Wait.result(world.store.createTopics(List.of(
                                new NewTopic(admin.random.uuid(), TOPIC, false, List.of(List.of(2, 3, 1)), configs))));
                    }
                });
    }

    private void ask(ApiKey api, int version, ApiMessage request, Consumer<ApiMessage> then) {
        waiting = true;
        admin.ask(1 + admin.random.nextInt(3), api, version, request, response -> {
            waiting = false;
            Optional.ofNullable(response).ifPresent(then);
        });
    }

    void finish() {
        finishing = true;
    }

    /** The bucket keeps the tiered partitions of a topic that the store has lost until an operator gives them up. */
    void acknowledgeLostTopics() {
        MetadataImage image = cluster.image();
        TopicInfo topic = image.topic(TOPIC);
        List<String> ids = Loss.in(image).stream()
                .filter(loss -> loss.message().startsWith("The bucket has tiered partitions"))
                .map(Loss::id)
                .toList();
        if (!ids.isEmpty() && topic != null && isSettled(image, topic)) {
            Wait.result(world.store.updateEntries(entries -> {
                Loss.acknowledge(entries, ids);
                return true;
            }));
            world.events.count("acknowledged losses");
        }
    }

    private boolean isSettled(MetadataImage image, TopicInfo topic) {
        return !PendingDeletion.isIn(topic.configs())
                && TopicRestore.in(image).stream().noneMatch(TopicRestore::isRunning)
                && BackupState.in(image).manifest().startedAtMillis() > world.clock.wallMillis() - 2_000
                && (leaders(topic).size() == 1 || mayHaveLostItsLogs(topic));
    }

    /** Also waits for the collector, which must delete the deleted topics' objects and nothing else. */
    boolean hasConverged() {
        MetadataImage image = cluster.image();
        TopicInfo topic = image.topic(TOPIC);
        return topic != null
                && isSettled(image, topic)
                && bucket.objects.keys().stream()
                        .noneMatch(key -> key.contains("/deleted/")
                                || (key.contains("/partitions/")
                                        && !key.contains(topic.id().toString())
                                        // The idle topic has a chunk after an election that skipped offsets.
                                        && !key.contains(
                                                cluster.topicInfo().id().toString())));
    }

    private boolean mayHaveLostItsLogs(TopicInfo topic) {
        return revived.contains(topic.id())
                || cluster.waitsForOperator(topic.partitions().get(0));
    }

    void checkFinalState() {
        if (!revived.isEmpty()
                && losses.stream().noneMatch(loss -> loss.message().contains("Deleted topics may be back"))) {
            throw new ClientHistory.Violation(17, "the topics " + revived + " are back, but the losses are " + losses);
        }
        origins.keySet().forEach(this::expected);
        TopicInfo topic = Objects.requireNonNull(cluster.image().topic(TOPIC));
        if (leaders(topic).isEmpty()) {
            return;
        }
        Map<Long, String> found = new HashMap<>();
        cluster.batches(new PartitionId(topic.id(), 0), leaders(topic).get(0).leaderLog())
                .forEach(batch -> found.put(
                        batch.baseOffset(), BackupScenarios.keys(List.of(batch)).get(0)));
        Map<String, Long> required = revived.contains(topic.id())
                ? acknowledged.getOrDefault(topic.id(), new TreeMap<>())
                : expected(topic.id());
        required.forEach((record, offset) -> {
            if (!record.equals(found.get(offset))) {
                throw BackupInvariants.violation(
                        "offset " + offset + " has " + found.get(offset) + " instead of " + record + " in " + topic);
            }
            world.events.count("verified records");
        });
    }

    private Map<String, Long> expected(UUID id) {
        Map<String, Long> records = new TreeMap<>();
        if (revived.contains(id)) {
            return records;
        }
        RestoredTopic origin = origins.get(id);
        if (origin != null) {
            records.putAll(expected(origin.formerId()));
            Map<String, Long> lost = new TreeMap<>(records);
            lost.values().removeIf(offset -> offset < origin.end(0));
            if (claimedComplete.contains(id) && !lost.isEmpty()) {
                throw BackupInvariants.violation("the complete restore " + origin + " lacks " + lost);
            }
            if (!lost.isEmpty() && losses.stream().noneMatch(loss -> covers(loss, origin))) {
                throw new ClientHistory.Violation(
                        17, "the restore " + origin + " lacks " + lost + ", but the losses are " + losses);
            }
            records.keySet().removeAll(lost.keySet());
        }
        records.putAll(acknowledged.getOrDefault(id, new TreeMap<>()));
        return records;
    }

    private static boolean covers(Loss loss, RestoredTopic origin) {
        Matcher unsaved = UNSAVED.matcher(loss.message());
        return unsaved.find()
                ? Long.parseLong(unsaved.group(1)) <= origin.end(0)
                : loss.message().contains(Base64Uuid.encode(origin.formerId()));
    }

    @Override
    public String toString() {
        MetadataImage image = cluster.image();
        TopicInfo topic = image.topic(TOPIC);
        List<PartitionView> views = topic == null ? List.of() : views(topic).toList();
        return topic + " " + views + " " + TopicRestore.in(image) + " " + BackupState.in(image) + " " + Loss.in(image);
    }
}
