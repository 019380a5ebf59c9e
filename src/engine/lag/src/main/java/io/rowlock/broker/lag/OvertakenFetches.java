package io.rowlock.broker.lag;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import io.rowlock.broker.consumer.ConsumerStatus.Mark;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the loss of a group whose consumer fetches below the log start offset, and keeps it from skipping the retained records too.
 *
 * <p>The consumer receives OFFSET_OUT_OF_RANGE. With {@code auto.offset.reset=latest} it then requests the log end offset, and commits
 * that before any survey has seen it behind. The error therefore waits until the loss is listed, and the connection's next request for
 * the end of that partition receives the start. A consumer with {@code none} still fails, as it intends. A fetch names no group, so the
 * committed offsets tell whose it is. Thread-safe.
 */
public final class OvertakenFetches {

    private static final System.Logger LOG = System.getLogger(OvertakenFetches.class.getName());

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Clients reset their position with their next poll. */
    private static final Duration RESET_TIME = Duration.ofMinutes(1);

    /** A client that repeats its fetch causes at most one query for each topic in this time. */
    private static final Duration READING_TIME = Duration.ofMillis(500);

    /** An incremental fetch omits a partition whose offset has not changed, as after a consumer's pause. */
    private static final long OMITTED = -1;

    /** @param offset that of the fetch, or {@link #OMITTED} */
    private record Miss(TopicInfo topic, int index, long offset, long logStart) {}

    private record Key(String topic, int index) {}

    private record Consumers(List<ConsumerProgress> progress, List<ConsumerStatus> statuses) {

        @Nullable
        Mark markOf(ConsumerProgress consumer, int index) {
            return statuses.stream()
                    .filter(each -> each.id().equals(consumer.id()))
                    .findAny()
                    .map(each -> each.marks().get(index))
                    .orElse(null);
        }
    }

    private record Reading(long atNanos, CompletableFuture<Consumers> consumers) {}

    /** The partitions in which a connection is about to reset its position, with the time until which it may. Event loop only. */
    private static final class Resets {
        final Map<Key, Long> untilNanos = new HashMap<>();
    }

    private final ReplicaManager partitions;
    private final ConsumerSurvey survey;
    private final MetadataAccess metadata;

    /** By topic id. Guarded by itself. */
    private final Map<UUID, Reading> readings = new HashMap<>();

    public OvertakenFetches(ReplicaManager partitions, ConsumerSurvey survey, MetadataAccess metadata) {
        this.partitions = partitions;
        this.survey = survey;
        this.metadata = metadata;
    }

    public ApiHandler<FetchRequest, FetchResponse> wrapFetch(ApiHandler<FetchRequest, FetchResponse> handler) {
        return (context, request, reply) -> handler.handle(context, request, response -> {
            List<Miss> misses = missesOf(request, response);
            if (misses.isEmpty()) {
                reply.accept(response);
            } else {
                overtakenAmong(misses, context.scheduler())
                        .thenAcceptAsync(
                                overtaken -> {
                                    expectResets(context, overtaken);
                                    reply.accept(response);
                                },
                                context);
            }
        });
    }

    public ApiHandler<ListOffsetsRequest, ListOffsetsResponse> wrapListOffsets(
            ApiHandler<ListOffsetsRequest, ListOffsetsResponse> handler) {
        return (context, request, reply) -> {
            Map<Key, Long> resets = context.attachment(Resets.class, Resets::new).untilNanos;
            if (!resets.isEmpty()) {
                long now = survey.clock().monotonicNanos();
                resets.values().removeIf(until -> now - until > 0);
                request.topics()
                        .forEach(topic -> topic.partitions().forEach(partition -> {
                            if (resets.remove(new Key(topic.name(), partition.partitionIndex())) != null
                                    && partition.timestamp() == LATEST) {
                                partition.setTimestamp(EARLIEST);
                            }
                        }));
            }
            handler.handle(context, request, reply);
        };
    }

    private void expectResets(RequestContext context, List<Miss> overtaken) {
        long until = survey.clock().monotonicNanos() + RESET_TIME.toNanos();
        Resets resets = context.attachment(Resets.class, Resets::new);
        overtaken.forEach(each -> resets.untilNanos.put(new Key(each.topic().name(), each.index()), until));
    }

    /** Allocates nothing unless the response has the error. */
    private List<Miss> missesOf(FetchRequest request, FetchResponse response) {
        Set<PartitionId> failed = null;
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData partition : topic.partitions()) {
                TopicInfo known = partition.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()
                        ? topic(topic.topicId(), topic.topic())
                        : null;
                if (known != null && !LinkedTopic.isLinked(known.configs())) {
                    failed = failed == null ? new HashSet<>() : failed;
                    failed.add(new PartitionId(known.id(), partition.partitionIndex()));
                }
            }
        }
        return failed == null ? List.of() : missesOf(request, failed);
    }

    private List<Miss> missesOf(FetchRequest request, Set<PartitionId> failed) {
        List<Miss> misses = new ArrayList<>();
        for (FetchRequest.FetchTopic requested : request.topics()) {
            TopicInfo topic = topic(requested.topicId(), requested.topic());
            for (FetchRequest.FetchPartition each : requested.partitions()) {
                if (topic != null && failed.remove(new PartitionId(topic.id(), each.partition()))) {
                    long start = logStart(topic, each.partition());
                    if (each.fetchOffset() >= 0 && each.fetchOffset() < start) {
                        misses.add(new Miss(topic, each.partition(), each.fetchOffset(), start));
                    }
                }
            }
        }
        for (PartitionId omitted : failed) {
            TopicInfo topic = topic(omitted.topicId(), "");
            long start = topic == null ? -1 : logStart(topic, omitted.index());
            if (topic != null && start > 0) {
                misses.add(new Miss(topic, omitted.index(), OMITTED, start));
            }
        }
        return misses;
    }

    private @Nullable TopicInfo topic(UUID id, String name) {
        return name.isEmpty()
                ? survey.image().get().topic(id)
                : survey.image().get().topic(name);
    }

    /** Returns -1 on a follower, whose consumer repeats the fetch at the leader. */
    private long logStart(TopicInfo topic, int index) {
        Partition partition = partitions.find(topic.id(), "", index).partition();
        PartitionView view = partition == null ? null : partition.view();
        return partition == null || view == null || view.status() != PartitionView.Status.LEADING
                ? -1
                : partition.startOffset(view.leaderLog());
    }

    /** Never fails. Without PostgreSQL, every miss counts as a group's, because skipping records is worse than reading them. */
    private CompletionStage<List<Miss>> overtakenAmong(List<Miss> misses, Scheduler scheduler) {
        Map<UUID, List<Miss>> byTopic = misses.stream()
                .collect(Collectors.groupingBy(each -> each.topic().id(), LinkedHashMap::new, Collectors.toList()));
        CompletionStage<List<Miss>> found = Stages.call(() -> Stages.forEach(
                        byTopic.values(),
                        ofTopic -> consumersOf(ofTopic.get(0).topic())
                                .thenComposeAsync(consumers -> listLosses(ofTopic, consumers), survey.thread())))
                .thenApply(lists -> lists.stream().flatMap(List::stream).toList());
        return Stages.limit(found, scheduler, TIMEOUT, () -> misses).exceptionally(failure -> {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A consumer has fetched deleted records of topic {0}, and its loss cannot be listed: {1}",
                    misses.get(0).topic().name(),
                    OutageLogger.reason(failure));
            return misses;
        });
    }

    private CompletionStage<Consumers> consumersOf(TopicInfo topic) {
        long now = survey.clock().monotonicNanos();
        synchronized (readings) {
            readings.values()
                    .removeIf(each -> each.consumers().isDone() && now - each.atNanos() > READING_TIME.toNanos());
            return readings.computeIfAbsent(
                            topic.id(),
                            id -> new Reading(
                                    now,
                                    survey.reader()
                                            .read(List.of(topic))
                                            .thenCombine(
                                                    survey.store().statuses(Set.of(id)),
                                                    (reading, statuses) -> new Consumers(reading.consumers(), statuses))
                                            .toCompletableFuture()))
                    .consumers();
        }
    }

    /** Completes with the misses, all of one topic, that belong to a permanent group. */
    private CompletionStage<List<Miss>> listLosses(List<Miss> misses, Consumers consumers) {
        Set<Miss> overtaken = new LinkedHashSet<>();
        List<Loss> losses = new ArrayList<>();
        for (ConsumerProgress consumer : consumers.progress()) {
            List<Assessment.Skipped> ranges = new ArrayList<>();
            for (Miss miss : misses) {
                if (canBeOf(consumer, miss)) {
                    overtaken.add(miss);
                    unlisted(miss, consumer, consumers.markOf(consumer, miss.index()))
                            .ifPresent(ranges::add);
                }
            }
            if (!ranges.isEmpty()) {
                ranges.sort(Comparator.comparingInt(Assessment.Skipped::partition));
                losses.add(ConsumerLosses.ofDeleted(
                        consumer.group(), misses.get(0).topic().name(), ranges));
            }
        }
        return ConsumerLosses.report(metadata, losses).thenApply(listed -> List.copyOf(overtaken));
    }

    /** A consumer starts at its committed offset, and a running one may be ahead of that. */
    private static boolean canBeOf(ConsumerProgress consumer, Miss miss) {
        Long committed = consumer.offsets().get(miss.index());
        return committed != null
                && consumer.isPermanentGroup()
                && (miss.offset() == OMITTED
                        ? committed < miss.logStart()
                        : committed == miss.offset() || (consumer.active() && committed < miss.offset()));
    }

    private static Optional<Assessment.Skipped> unlisted(Miss miss, ConsumerProgress consumer, @Nullable Mark mark) {
        boolean isCurrent = mark != null && Objects.equals(consumer.offsets().get(miss.index()), mark.offset());
        long position = Math.max(miss.offset(), consumer.offsets().getOrDefault(miss.index(), OMITTED));
        long first = mark != null && isCurrent ? Math.max(position, mark.nextRecord()) : position;
        // Before the first survey, a single deleted offset was most likely the marker of the last transaction.
        boolean isLoss = miss.logStart() - first > (isCurrent ? 0 : 1);
        return isLoss && (mark == null || !mark.lost())
                ? Optional.of(new Assessment.Skipped(miss.index(), first, miss.logStart()))
                : Optional.empty();
    }
}
