package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.outbox.source.LogStart;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.topic.DeadLetterTopics;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.InspectOffsetsRequest;
import io.rowlock.protocol.message.InspectOffsetsRequest.InspectedPartition;
import io.rowlock.protocol.message.InspectOffsetsResponse;
import io.rowlock.protocol.message.InspectOffsetsResponse.PartitionInspection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the consumers of topics, and measures them against the leaders' logs. It stores nothing. Thread-safe and non-blocking. */
public record ConsumerSurvey(
        ConsumerStore store,
        ProgressReader reader,
        PeerRequests peers,
        Supplier<MetadataImage> image,
        Supplier<BrokerSettings> settings,
        Clock clock,
        Executor thread) {

    private static final System.Logger LOG = System.getLogger(ConsumerSurvey.class.getName());
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The result for some topics.
     *
     * @param previous the stored statuses
     * @param unreadDatabases why each has not responded. Its consumers keep their previous statuses
     * @param unreadTopics those whose consumers have too many offsets, and are missing
     * @param logStarts by database, those of the topics that it can rewind
     * @param storeNanos how long the cluster's database has taken
     */
    record Findings(
            Map<ConsumerId, ConsumerStatus> previous,
            List<Assessment.Result> consumers,
            Map<String, String> unreadDatabases,
            Set<UUID> unreadTopics,
            Map<String, List<LogStart>> logStarts,
            long storeNanos) {
        /** Drops what grows with the number of partitions. */
        Findings withSumsOnly() {
            return new Findings(
                    Map.of(),
                    consumers.stream()
                            .map(each -> new Assessment.Result(
                                    each.status().withoutPartitions(), List.of(), each.temporary(), List.of()))
                            .toList(),
                    unreadDatabases,
                    unreadTopics,
                    Map.of(),
                    storeNanos);
        }
    }

    /** @param elapsedMillis since the stored statuses were found, or 0 */
    CompletionStage<Findings> run(List<TopicInfo> topics, long elapsedMillis) {
        return new Run(topics, elapsedMillis).start();
    }

    /** One survey. Its stages run one after the other. */
    private final class Run {
        private final Map<UUID, TopicInfo> topics = new LinkedHashMap<>();
        private final long elapsedMillis;
        private final Map<ConsumerId, ConsumerStatus> previous = new LinkedHashMap<>();
        private Map<PartitionId, PartitionInspection> before = Map.of();
        private long storeNanos;

        Run(List<TopicInfo> topics, long elapsedMillis) {
            topics.forEach(topic -> this.topics.put(topic.id(), topic));
            this.elapsedMillis = elapsedMillis;
        }

        /** {@link Assessment.Partitions} explains the order. */
        CompletionStage<Findings> start() {
            return timed(() -> store.statuses(Set.copyOf(topics.keySet())))
                    .thenComposeAsync(
                            stored -> {
                                stored.forEach(each -> previous.put(each.id(), each));
                                return inspect(partitionsWithMarks());
                            },
                            thread)
                    .thenCompose(starts -> {
                        before = starts;
                        return reader.read(List.copyOf(topics.values()));
                    })
                    .thenComposeAsync(
                            reading ->
                                    inspect(offsetsOf(reading)).thenApplyAsync(after -> assess(reading, after), thread),
                            thread);
        }

        private <T> CompletionStage<T> timed(Supplier<CompletionStage<T>> call) {
            long began = clock.monotonicNanos();
            return call.get().whenComplete((result, failure) -> storeNanos += clock.monotonicNanos() - began);
        }

        private Map<PartitionId, Set<Long>> partitionsWithMarks() {
            Map<PartitionId, Set<Long>> wanted = new LinkedHashMap<>();
            previous.forEach((id, status) -> status.marks()
                    .keySet()
                    .forEach(index -> wanted.put(new PartitionId(id.topicId(), index), Set.of())));
            return wanted;
        }

        private Map<PartitionId, Set<Long>> offsetsOf(ProgressReader.Reading reading) {
            Map<PartitionId, Set<Long>> wanted = new LinkedHashMap<>();
            for (ConsumerProgress consumer : reading.consumers()) {
                ConsumerStatus last = previous.get(consumer.id());
                TopicInfo topic = topic(consumer.id().topicId());
                for (PartitionInfo partition : topic.partitions()) {
                    wanted.computeIfAbsent(new PartitionId(topic.id(), partition.index()), any -> new TreeSet<>())
                            .add(Assessment.offsetToInspect(consumer, last, partition.index()));
                }
            }
            return wanted;
        }

        private TopicInfo topic(UUID id) {
            return Objects.requireNonNull(topics.get(id));
        }

        /** Never fails. Omits the partitions whose leader does not respond, for which the cluster has other problems. */
        private CompletionStage<Map<PartitionId, PartitionInspection>> inspect(Map<PartitionId, Set<Long>> wanted) {
            Map<Integer, List<InspectedPartition>> byLeader = new TreeMap<>();
            wanted.forEach((id, offsets) -> {
                PartitionInfo partition = topic(id.topicId()).partition(id.index());
                if (partition != null && partition.leader() != PartitionInfo.NO_LEADER) {
                    byLeader.computeIfAbsent(partition.leader(), any -> new ArrayList<>())
                            .add(new InspectedPartition()
                                    .setTopicId(id.topicId())
                                    .setIndex(id.index())
                                    .setLeaderEpoch(partition.leaderEpoch())
                                    .setOffsets(List.copyOf(offsets)));
                }
            });
            return Stages.forEach(byLeader.entrySet(), each -> send(each.getKey(), each.getValue()))
                    .thenApply(responses -> responses.stream()
                            .flatMap(List::stream)
                            .collect(Collectors.toMap(
                                    each -> new PartitionId(each.topicId(), each.index()), each -> each)));
        }

        private CompletionStage<List<PartitionInspection>> send(int leader, List<InspectedPartition> partitions) {
            InspectOffsetsRequest request = new InspectOffsetsRequest().setPartitions(partitions);
            return peers.send(leader, ApiKey.INSPECT_OFFSETS, request, InspectOffsetsResponse.class, LEADER_TIMEOUT)
                    .thenApply(InspectOffsetsResponse::partitions)
                    .exceptionally(failure -> {
                        LOG.log(System.Logger.Level.DEBUG, "Cannot inspect the partitions of node " + leader, failure);
                        return List.of();
                    });
        }

        private Findings assess(ProgressReader.Reading reading, Map<PartitionId, PartitionInspection> after) {
            List<Assessment.Result> results = new ArrayList<>();
            previous.values().stream()
                    .filter(each -> !reading.unreadTopics().contains(each.id().topicId()))
                    .filter(each ->
                            reading.unreadDatabases().containsKey(each.id().database()))
                    .filter(each ->
                            each.id().kind().isSink() || !each.id().database().equals(OutboxSource.CLUSTER))
                    .forEach(each -> results.add(new Assessment.Result(each, List.of(), false, List.of())));
            Set<ConsumerId> theirGroups = results.stream()
                    .map(Assessment.Result::status)
                    .map(each -> new ConsumerId(each.id().topicId(), each.group(), ConsumerKind.GROUP, ""))
                    .collect(Collectors.toSet());
            Assessment.Time time = new Assessment.Time(clock.wallMillis(), elapsedMillis);
            for (TopicInfo topic : topics.values()) {
                List<ConsumerProgress> consumers = reading.of(topic);
                if (!consumers.isEmpty()) {
                    TopicSettings ofTopic = TopicSettings.resolve(topic.configs(), settings.get());
                    Assessment.Partitions partitions = partitionsOf(topic, after);
                    consumers.stream()
                            .filter(each -> !theirGroups.contains(each.id()))
                            .forEach(each -> results.add(Assessment.of(
                                    each, previous.get(each.id()), ofTopic, partitions, deadLetterTopic(each), time)));
                }
            }
            return new Findings(
                    previous,
                    results,
                    reading.unreadDatabases(),
                    reading.unreadTopics(),
                    logStarts(reading, after),
                    storeNanos + reading.storeNanos());
        }

        private Map<String, List<LogStart>> logStarts(
                ProgressReader.Reading reading, Map<PartitionId, PartitionInspection> after) {
            Map<String, List<LogStart>> byDatabase = new TreeMap<>();
            reading.consumers().stream()
                    .map(ConsumerProgress::id)
                    .filter(id -> id.kind() == ConsumerKind.POSITION || id.kind() == ConsumerKind.INBOX)
                    .filter(id -> !reading.unreadDatabases().containsKey(id.database()))
                    .map(id -> Map.entry(id.database(), id.topicId()))
                    .distinct()
                    .forEach(each -> {
                        TopicInfo topic = topic(each.getValue());
                        partitionsOf(topic, after)
                                .after()
                                .forEach((index, found) -> byDatabase
                                        .computeIfAbsent(each.getKey(), any -> new ArrayList<>())
                                        .add(new LogStart(
                                                topic.name(),
                                                index,
                                                found.partition().logStartOffset())));
                    });
            return byDatabase;
        }

        private Assessment.Partitions partitionsOf(TopicInfo topic, Map<PartitionId, PartitionInspection> after) {
            Assessment.Partitions partitions =
                    new Assessment.Partitions(topic.partitions().size(), new HashMap<>(), new HashMap<>());
            for (int index = 0; index < partitions.count(); index++) {
                PartitionInspection first = before.get(new PartitionId(topic.id(), index));
                PartitionInspection second = after.get(new PartitionId(topic.id(), index));
                if (first != null) {
                    partitions.before().put(index, first);
                }
                if (second != null) {
                    partitions.after().put(index, Assessment.Inspected.of(second));
                }
            }
            return partitions;
        }

        private String deadLetterTopic(ConsumerProgress consumer) {
            if (consumer.id().kind() != ConsumerKind.QUEUE) {
                return consumer.deadLetterTopic();
            }
            GroupSettings group = GroupOverrides.settingsOf(consumer.group(), image.get(), settings.get());
            return DeadLetterTopics.nameOf(consumer.group(), group.share().deadLetters(), image.get());
        }
    }
}
