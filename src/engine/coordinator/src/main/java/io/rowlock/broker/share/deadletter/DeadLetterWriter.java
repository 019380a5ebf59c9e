package io.rowlock.broker.share.deadletter;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.InternalBatch;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.share.records.DeadLetter;
import io.rowlock.broker.topic.DeadLetterTopics;
import io.rowlock.net.BoundedLog;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeadLetterAppendRequest;
import io.rowlock.protocol.message.DeadLetterAppendResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes dead letters with {@code acks=all}. A repeated write can duplicate them. Thread-safe and non-blocking.
 *
 * <p>A letter goes to the partition whose index is that of its original, modulo the partition count of the dead-letter
 * topic.
 */
public final class DeadLetterWriter {

    private static final Duration REQUEST_TIMEOUT = DeadLetterAppendService.REPLICATION_TIMEOUT.plusSeconds(5);

    /**
     * The broker's services. All are thread-safe.
     *
     * @param settings resolves a topic's settings
     * @param createTopic creates a topic with these configs, and completes with the reason if it is rejected, by name
     * @param readers runs blocking disk reads
     */
    public record Environment(
            Supplier<MetadataImage> image,
            Function<TopicInfo, PartitionSettings> settings,
            BiFunction<String, Map<String, String>, CompletionStage<Map<String, String>>> createTopic,
            PeerRequests peers,
            Executor readers,
            Clock clock) {}

    private record Job(
            String groupId, GroupSettings.DeadLetters settings, Partition source, List<DeadLetter> letters) {}

    /** A share-partition that still waits has retried within this time. */
    private static final long FAILURE_AGE_MAX_NANOS = Duration.ofMinutes(1).toNanos();

    private record Failure(String groupId, String message, long atNanos) {}

    /** The last failure for each source partition. */
    private final Map<PartitionKey, Failure> failing = new ConcurrentHashMap<>();

    private final Environment environment;
    private final BoundedLog log;
    private final LongAdder written = new LongAdder();
    private final LongAdder failures = new LongAdder();

    public DeadLetterWriter(Environment environment) {
        this.environment = environment;
        this.log = new BoundedLog(
                System.getLogger(DeadLetterWriter.class.getName()), environment.clock(), 5, Duration.ofMinutes(1));
    }

    /**
     * Writes the first letters, as many as fit into one batch. Completes with the number that may be archived: 0 after a failure,
     * and all if the group no longer has a dead-letter topic, or if the records are already in it.
     */
    public CompletionStage<Integer> write(
            String groupId, GroupSettings.DeadLetters settings, Partition source, List<DeadLetter> letters) {
        String name = DeadLetterTopics.nameToUse(
                groupId, settings, environment.image().get());
        if (!settings.hasTopic() || name.equals(source.key().topic())) {
            return CompletableFuture.completedFuture(letters.size());
        }
        Job job = new Job(groupId, settings, source, letters);
        return Stages.call(
                        () -> topic(name, settings).thenComposeAsync(topic -> send(job, topic), environment.readers()))
                .thenApply(count -> {
                    failing.computeIfPresent(
                            source.key(), (key, last) -> last.groupId().equals(groupId) ? null : last);
                    return count;
                })
                .exceptionally(failure -> {
                    failures.increment();
                    String message = "Share group " + groupId + " cannot write to its dead-letter topic "
                            + name + ", and cannot get past offset "
                            + letters.get(0).offset() + " of " + source + ": " + OutageLogger.reason(failure);
                    failing.put(
                            source.key(),
                            new Failure(groupId, message, environment.clock().monotonicNanos()));
                    log.log(System.Logger.Level.WARNING, () -> message);
                    return 0;
                });
    }

    private CompletionStage<TopicInfo> topic(String name, GroupSettings.DeadLetters settings) {
        if (!name.startsWith(settings.requiredPrefix())) {
            return failed("its name must start with '" + settings.requiredPrefix()
                    + "' (errors.deadletterqueue.topic.name.prefix)");
        }
        TopicInfo topic = environment.image().get().topic(name);
        if (topic != null) {
            return CompletableFuture.completedFuture(topic);
        }
        if (!settings.autoCreate()) {
            return failed("it does not exist. Create it, or set errors.deadletterqueue.auto.create.topics.enable");
        }
        return environment
                .createTopic()
                .apply(name, DeadLetterTopics.configsForGroup())
                .thenCompose(errors -> {
                    TopicInfo created = environment.image().get().topic(name);
                    return created == null
                            ? failed("it cannot be created: " + errors.get(name))
                            : CompletableFuture.completedFuture(created);
                });
    }

    private CompletionStage<Integer> send(Job job, TopicInfo topic) {
        String enable = TopicConfigs.DEAD_LETTER_GROUP_ENABLE.name();
        if (!DeadLetterTopics.acceptsGroups(topic)) {
            return failed("it needs the setting " + enable + "=true");
        }
        if (LinkedTopic.isLinked(topic.configs()) || LinkedTopic.isSealed(topic.configs())) {
            return failed("it is read-only until you run rowlock link "
                    + (LinkedTopic.isLinked(topic.configs()) ? "promote" : "unseal"));
        }
        int index = job.source().key().index() % topic.partitions().size();
        int leader = topic.partitions().get(index).leader();
        if (leader == PartitionInfo.NO_LEADER) {
            return failed("its partition " + index + " has no leader");
        }
        PartitionSettings settings = environment.settings().apply(topic);
        if (job.settings().topic() == null && settings.records().keyRequired()) {
            return failed("compaction would delete dead letters. It needs the setting cleanup.policy=delete");
        }
        long now = environment.clock().wallMillis();
        DeadLetterBatch batch = new DeadLetterBatch(
                job.groupId(),
                job.source().key(),
                Math.min(DeadLetterTopics.RECORD_BYTES_MAX, InternalBatch.maxBytes(settings)),
                now);
        try {
            OriginalRecords.copy(
                    job.source(),
                    job.source().view(),
                    job.letters(),
                    batch,
                    job.settings().copyRecord());
        } catch (IOException e) {
            return failed("the original records cannot be read: " + e);
        }
        if (batch.omitsContent() && batch.neededBytes() <= DeadLetterTopics.RECORD_BYTES_MAX) {
            return failed("the copy of the record does not fit. Raise the topic's "
                    + (settings.log().segmentBytes() < batch.neededBytes() ? "segment.bytes and " : "")
                    + "max.message.bytes to at least " + batch.neededBytes());
        }
        // A record often becomes a dead letter because it is malformed. Rejecting its copy would stop the
        // share-partition.
        InternalBatch encoded = InternalBatch.validate(batch.build(), settings.withoutSchemaCheck(), now);
        if (encoded.invalid() != null) {
            return failed(encoded.invalid().message());
        }
        DeadLetterAppendRequest request = new DeadLetterAppendRequest()
                .setTopicId(topic.id())
                .setIndex(index)
                .setBatch(encoded.bytes());
        return environment
                .peers()
                .send(leader, ApiKey.DEAD_LETTER_APPEND, request, DeadLetterAppendResponse.class, REQUEST_TIMEOUT)
                .thenCompose(response -> {
                    if (response.errorCode() != ErrorCode.NONE.code()) {
                        return failed("node " + leader + " returned " + ErrorCode.forCode(response.errorCode()));
                    }
                    written.add(batch.count());
                    if (batch.omitsContent()) {
                        log.log(
                                System.Logger.Level.WARNING,
                                () -> "The dead letter of offset "
                                        + job.letters().get(0).offset() + " of "
                                        + job.source().key()
                                        + " has no key and value, because a letter has at most "
                                        + DeadLetterTopics.RECORD_BYTES_MAX + " bytes");
                    }
                    return CompletableFuture.completedFuture(batch.count());
                });
    }

    private static <T> CompletionStage<T> failed(String reason) {
        return CompletableFuture.failedFuture(new IllegalStateException(reason));
    }

    public void read(MetricSink sink) {
        sink.value(BrokerMetrics.SHARE_DEAD_LETTERS, written.sum());
        sink.value(BrokerMetrics.SHARE_DEAD_LETTER_FAILURES, failures.sum());
    }

    /** Passes the source topic and the message of each write that keeps failing. */
    public void forEachFailure(BiConsumer<String, String> action) {
        failing.values()
                .removeIf(failure -> environment.clock().monotonicNanos() - failure.atNanos() > FAILURE_AGE_MAX_NANOS);
        failing.forEach((key, failure) -> action.accept(key.topic(), failure.message()));
    }
}
