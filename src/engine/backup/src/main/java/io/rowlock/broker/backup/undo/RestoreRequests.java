package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.backup.BackupProblem;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListDeletedTopicsRequest;
import io.rowlock.protocol.message.ListDeletedTopicsResponse;
import io.rowlock.protocol.message.ListDeletedTopicsResponse.DeletedTopic;
import io.rowlock.protocol.message.ListDeletedTopicsResponse.ListedRestore;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves RestoreTopic and ListDeletedTopics on any node. The results never fail. Thread-safe. */
public final class RestoreRequests {
    private static final int JOBS_MAX = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final UUID NO_ID = new UUID(0, 0);

    private final BucketContext node;
    private final MetadataAccess metadata;
    private final TopicService topics;
    private final SavedTopics saved;
    private final BacklogCheck backlogs;

    public RestoreRequests(BucketContext node, MetadataAccess metadata, TopicService topics, BacklogCheck backlogs) {
        this.backlogs = backlogs;
        this.node = node;
        this.metadata = metadata;
        this.topics = topics;
        this.saved = new SavedTopics(node);
    }

    public static RestoreTopicResponse restoreError(ErrorCode error, @Nullable String message) {
        return new RestoreTopicResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    public static ListDeletedTopicsResponse listError(ErrorCode error, @Nullable String message) {
        return new ListDeletedTopicsResponse().setErrorCode(error.code()).setErrorMessage(message);
    }

    public CompletionStage<ListDeletedTopicsResponse> list(ListDeletedTopicsRequest request) {
        return respond(
                () -> (request.restoresOnly()
                                ? CompletableFuture.completedFuture(List.<DeletedTopic>of())
                                : node.run(node.config().pools().downloads(), saved::list))
                        .thenApply(deleted -> new ListDeletedTopicsResponse()
                                .setTopics(deleted)
                                .setRestores(TopicRestore.in(node.image()).stream()
                                        .map(this::listed)
                                        .toList())),
                RestoreRequests::listError);
    }

    /** A restore needs manifests, so a failing backup delays it too. */
    private ListedRestore listed(TopicRestore job) {
        String problem = job.status().problem();
        return new ListedRestore()
                .setName(job.name())
                .setTopicId(job.topicId())
                .setFailed(!job.isRunning())
                .setCopiedBytes(job.status().copiedBytes())
                .setTotalBytes(job.totalBytes())
                .setProblem(problem.isEmpty() ? BackupProblem.describe(node.image(), job.name()::equals) : problem);
    }

    public CompletionStage<RestoreTopicResponse> restore(RestoreTopicRequest request) {
        return respond(
                () -> {
                    validate(request);
                    return request.cancel()
                            ? cancel(request.target())
                            : node.run(node.config().pools().downloads(), () -> find(request))
                                    .thenCompose(found -> start(request, found));
                },
                RestoreRequests::restoreError);
    }

    private <R> CompletionStage<R> respond(Supplier<CompletionStage<R>> work, BiFunction<ErrorCode, String, R> error) {
        CompletionStage<R> result = metadata.catchUp()
                .thenCompose(current -> work.get())
                .exceptionally(failure -> error.apply(
                        Stages.cause(failure) instanceof RestoreException rejected
                                ? rejected.error()
                                : ErrorCode.REQUEST_TIMED_OUT,
                        OutageLogger.reason(failure)));
        return Stages.limit(
                result,
                node.scheduler(),
                TIMEOUT,
                () -> error.apply(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the bucket or PostgreSQL has not responded within " + TIMEOUT.toSeconds() + " s"));
    }

    private void validate(RestoreTopicRequest request) {
        for (String name : List.of(request.name(), request.target())) {
            String problem = TopicNames.isInternal(name) || name.equals(TopicNames.CLUSTER_METADATA)
                    ? name + " is an internal topic"
                    : TopicNames.problem(name);
            if (problem != null) {
                throw new RestoreException(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
            }
        }
    }

    private CompletionStage<RestoreTopicResponse> cancel(String name) {
        return metadata.transact(entries -> {
            TopicRestore job = entries.get(TopicRestore.STORED).get(name);
            if (job == null) {
                return restoreError(
                        ErrorCode.RESOURCE_NOT_FOUND, "no restore of topic " + name + " is running or has failed");
            }
            job.removeFrom(entries);
            return new RestoreTopicResponse().setTopicId(job.topicId());
        });
    }

    /** Only a time selects a topic that still exists. Otherwise an auto-created successor would hide the deleted one. */
    private List<SavedTopics.Found> find(RestoreTopicRequest request) throws IOException {
        MetadataImage image = node.image();
        boolean timed = request.beforeMs() >= 0;
        TopicRestore running = image.entries().get(TopicRestore.STORED).get(request.target());
        UUID replaced = running != null && request.formerId().equals(NO_ID) ? running.replaces() : null;
        List<SavedTopics.Found> found = saved.find(
                request.name(),
                id -> (timed || image.topic(id) == null)
                        && !id.equals(replaced)
                        && (request.formerId().equals(NO_ID)
                                || request.formerId().equals(id)),
                timed ? request.beforeMs() : Long.MAX_VALUE,
                !request.formerId().equals(NO_ID));
        if (found.isEmpty()) {
            throw new RestoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "the bucket has no backup of "
                            + (timed
                                    ? "such a topic from before " + Instant.ofEpochMilli(request.beforeMs())
                                    : "such a deleted topic")
                            + (timed || image.topic(request.name()) == null
                                    ? ". See rowlock topic list --deleted, or pass --before with a time at which it existed"
                                    : ". For an earlier state of the existing one, pass --before and --as"));
        }
        if (!TopicDeletions.isBackedUp(found.get(0).topic().settings())) {
            throw new RestoreException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "remote.log.copy.disable kept its records out of the backup. Pass --before with a time at which that was not set");
        }
        return found;
    }

    private CompletionStage<RestoreTopicResponse> start(RestoreTopicRequest request, List<SavedTopics.Found> found) {
        MetadataImage image = node.image();
        SavedTopic topic = found.get(0).topic();
        TopicInfo existing = image.topic(request.target());
        RestoreTopicResponse plan = RestorePreview.of(found, existing);
        RestoredTopic earlier = existing == null ? null : RestoredTopic.of(existing.configs());
        // The id follows from the request, so a repeated one finds its topic, and no client chooses the id of another.
        UUID id = UUID.nameUUIDFromBytes((request.attemptId() + request.target() + ProducerIdFloor.timeline(image))
                .getBytes(StandardCharsets.UTF_8));
        if (existing != null && existing.id().equals(id)) {
            return CompletableFuture.completedFuture(plan.setTopicId(id));
        }
        if (existing != null && (earlier != null || existing.id().equals(topic.id()))) {
            throw new RestoreException(
                    ErrorCode.TOPIC_ALREADY_EXISTS,
                    "topic " + existing.name()
                            + (existing.id().equals(topic.id()) ? " still exists" : " is restored already")
                            + ". Pass --as with another name, or delete it first");
        }
        checkName(request, existing, id);
        TopicRestore job = new TopicRestore(
                request.target(),
                id,
                topic.id(),
                found.get(0).source(),
                existing == null ? null : existing.id(),
                ProducerIdFloor.timeline(image),
                topic.bytes(),
                new TopicRestore.Status(TopicRestore.Phase.COPYING, 0, "", Long.MAX_VALUE),
                request.skipBacklog());
        return backlogs.run(job, lastTopicOf(request.target(), image), topic.ends())
                .thenCompose(checked -> request.validateOnly()
                        ? CompletableFuture.completedFuture(admit(job, TopicRestore.in(image), plan, () -> {}))
                        : metadata.transact(entries -> admit(
                                job,
                                entries.get(TopicRestore.STORED).values(),
                                plan,
                                () -> job.store(entries, job.status()))));
    }

    /** The id of the topic that has this name, or that had it last. */
    private static @Nullable UUID lastTopicOf(String name, MetadataImage image) {
        TopicInfo existing = image.topic(name);
        if (existing != null) {
            return existing.id();
        }
        DeletedName deleted = image.entries().get(DeletedName.STORED).get(name);
        return deleted == null ? null : deleted.formerId();
    }

    private void checkName(RestoreTopicRequest request, @Nullable TopicInfo existing, UUID id) {
        if (existing == null) {
            String problem = topics.checkNames(
                            List.of(new NewTopic(id, request.target(), false, List.of(), Map.of())), node.image())
                    .get(request.target());
            if (problem != null) {
                throw new RestoreException(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
            }
        } else if (DeletionProtection.isOn(existing.configs())) {
            throw new RestoreException(
                    ErrorCode.TOPIC_ALREADY_EXISTS,
                    "a protected topic has the name " + existing.name() + ". Pass --as with another name");
        } else if (!request.replace()) {
            throw new RestoreException(
                    ErrorCode.TOPIC_ALREADY_EXISTS,
                    "another topic has the name " + existing.name()
                            + ", which a client may have created. Pass --replace to delete it, or --as with another name");
        }
    }

    /** A request for a restore that is running joins it. */
    private static RestoreTopicResponse admit(
            TopicRestore job, Collection<TopicRestore> stored, RestoreTopicResponse plan, Runnable store) {
        for (TopicRestore other : stored) {
            if (other.reserves(job.name())) {
                return other.name().equals(job.name())
                                && other.source().equals(job.source())
                                && other.formerId().equals(job.formerId())
                        ? plan.setTopicId(other.topicId())
                        : restoreError(
                                ErrorCode.TOPIC_ALREADY_EXISTS,
                                "another restore has reserved the name " + other.name()
                                        + ". Wait for it, or pass --cancel");
            }
        }
        if (stored.stream().filter(other -> !other.name().equals(job.name())).count() >= JOBS_MAX) {
            return restoreError(
                    ErrorCode.POLICY_VIOLATION,
                    JOBS_MAX + " restores are running or have failed. Wait for one, or cancel it");
        }
        store.run();
        return plan.setTopicId(job.topicId());
    }
}
