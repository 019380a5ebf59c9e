package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.store.DeleteTopicResult;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.UnknownOutcomes;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Deletes topics from the metadata store. Thread-safe and non-blocking. */
public final class TopicDeleter {

    /** The outcome for one topic. */
    sealed interface Outcome {

        /** The topic is deleted, including its replicas on this node. */
        record Deleted() implements Outcome {}

        record Rejected(Reject rejection) implements Outcome {}
    }

    /** {@link MetadataStore#deleteTopics}, which a node with a bucket precedes with a last upload. */
    public interface Deletion {
        CompletionStage<List<DeleteTopicResult>> deleteTopics(List<UUID> ids);
    }

    private final Deletion store;
    private final ServedTopics served;
    private final TopicCreator creator;
    private final UnknownOutcomes<UUID> unknown;

    public TopicDeleter(Deletion store, ServedTopics served, TopicCreator creator, Clock clock) {
        this.store = store;
        this.served = served;
        this.creator = creator;
        this.unknown = new UnknownOutcomes<>(clock);
    }

    /** Returns the id of this topic if an earlier deletion has an unknown outcome, otherwise null. */
    @Nullable
    UUID earlierDeletion(String name) {
        return unknown.find(name);
    }

    /**
     * Deletes topics, and completes with one outcome each when this node has deleted its replicas. If the store fails,
     * the attempts are remembered, so that a retry succeeds.
     */
    CompletionStage<List<Outcome>> delete(List<DeletePlan.Target> targets) {
        return store.deleteTopics(targets.stream().map(DeletePlan.Target::id).toList())
                .whenComplete((results, failure) -> {
                    if (failure != null) {
                        targets.forEach(target -> unknown.remember(target.name(), target.id()));
                    }
                })
                .thenCompose(results -> settle(targets, results));
    }

    private CompletionStage<List<Outcome>> settle(List<DeletePlan.Target> targets, List<DeleteTopicResult> results) {
        List<Outcome> outcomes = new ArrayList<>(targets.size());
        long version = 0;
        for (int i = 0; i < targets.size(); i++) {
            DeletePlan.Target target = targets.get(i);
            if (results.get(i) instanceof DeleteTopicResult.Deleted deleted) {
                version = Math.max(version, deleted.version());
                outcomes.add(new Outcome.Deleted());
            } else if (results.get(i) instanceof DeleteTopicResult.Protected) {
                outcomes.add(new Outcome.Rejected(DeletePlan.PROTECTED));
            } else if (results.get(i) instanceof DeleteTopicResult.AwaitsUpload waiting) {
                outcomes.add(new Outcome.Rejected(new Reject(
                        ErrorCode.POLICY_VIOLATION,
                        "The topic is not deleted yet, because its last records cannot be uploaded: " + waiting.reason()
                                + ". It accepts no records, and is deleted once the upload succeeds. To keep it, set its"
                                + " deletion.protection=true. To give up those records, run: rowlock cluster config"
                                + " --config delete.topic.force=" + target.name())));
            } else if (target.id().equals(unknown.find(target.name()))) {
                outcomes.add(new Outcome.Deleted());
            } else {
                ErrorCode error = target.byName() ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.UNKNOWN_TOPIC_ID;
                outcomes.add(new Outcome.Rejected(new Reject(error, error.defaultMessage())));
            }
            unknown.forget(target.name());
            creator.deleted(target.name());
        }
        return version == 0
                ? CompletableFuture.completedFuture(outcomes)
                : served.await(
                                version,
                                targets.stream().map(DeletePlan.Target::name).toList())
                        .thenApply(done -> outcomes);
    }
}
