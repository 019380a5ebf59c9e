package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.UnknownOutcomes;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates planned topics in the metadata store. Thread-safe and non-blocking. */
public final class TopicCreator {

    /** The outcome for one topic. */
    sealed interface Outcome {

        /** The topic exists, and this node serves its replicas. */
        record Created(UUID id) implements Outcome {}

        record Rejected(Reject rejection) implements Outcome {}
    }

    private final MetadataStore store;
    private final ServedTopics served;
    private final Supplier<@Nullable String> shortage;
    private final boolean ignoresCase;
    private final UnknownOutcomes<NewTopic> unknown;

    /**
     * @param shortage supplies the reason why this node's disk is full, or null. Even an empty topic needs disk space
     */
    public TopicCreator(MetadataStore store, ServedTopics served, Clock clock, Supplier<@Nullable String> shortage) {
        this(store, served, clock, shortage, false);
    }

    /** @param ignoresCase whether this node's file system ignores the case of names */
    public TopicCreator(
            MetadataStore store,
            ServedTopics served,
            Clock clock,
            Supplier<@Nullable String> shortage,
            boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
        this.store = store;
        this.served = served;
        this.shortage = shortage;
        this.unknown = new UnknownOutcomes<>(clock);
    }

    /** Whether this node cannot store two topics whose names differ only in case. */
    boolean ignoresCase() {
        return ignoresCase;
    }

    /** Whether a full disk currently prevents topic creation. */
    boolean isDiskFull() {
        return shortage.get() != null;
    }

    /** Reads the latest metadata from the store, which may be ahead of this node's image. Fails if the store fails. */
    CompletionStage<MetadataImage> newest(MetadataImage known) {
        return store.changesSince(known.version()).thenApply(known::apply);
    }

    /** Whether an earlier attempt with an unknown outcome may have created topic {@code id}. */
    boolean isRepeat(String name, UUID id) {
        NewTopic earlier = unknown.find(name);
        return earlier != null && earlier.id().equals(id);
    }

    /** Forgets earlier attempts for a deleted topic, so that the next request creates a new one. */
    void deleted(String name) {
        unknown.forget(name);
    }

    /**
     * Creates topics independently, and completes with one outcome each when this node serves them. If the store fails,
     * the attempts are remembered, so that a retry gets the same topic ids.
     */
    CompletionStage<List<Outcome>> create(List<NewTopic> topics) {
        String noRoom = shortage.get();
        if (noRoom != null) {
            Outcome rejected = new Outcome.Rejected(new Reject(ErrorCode.KAFKA_STORAGE_ERROR, noRoom));
            return CompletableFuture.completedFuture(Collections.nCopies(topics.size(), rejected));
        }
        List<NewTopic> tried = topics.stream().map(this::repeated).toList();
        return store.createTopics(tried)
                .whenComplete((results, failure) -> {
                    if (failure != null) {
                        tried.forEach(topic -> unknown.remember(topic.name(), topic));
                    }
                })
                .thenCompose(results -> settle(tried, results));
    }

    private NewTopic repeated(NewTopic topic) {
        NewTopic earlier = unknown.find(topic.name());
        return earlier != null && sameRequest(earlier, topic) ? earlier : topic;
    }

    /** Ignores the placement, which is random. */
    private static boolean sameRequest(NewTopic one, NewTopic other) {
        return one.replicas().size() == other.replicas().size()
                && one.replicas().get(0).size() == other.replicas().get(0).size()
                && one.configs().equals(other.configs());
    }

    private CompletionStage<List<Outcome>> settle(List<NewTopic> topics, List<CreateTopicResult> results) {
        List<Outcome> outcomes = new ArrayList<>(topics.size());
        List<String> names = new ArrayList<>();
        long version = 0;
        for (int i = 0; i < topics.size(); i++) {
            String name = topics.get(i).name();
            unknown.forget(name);
            CreateTopicResult result = results.get(i);
            if (result instanceof CreateTopicResult.Created created) {
                version = Math.max(version, created.version());
                names.add(name);
                outcomes.add(new Outcome.Created(created.id()));
            } else if (result instanceof CreateTopicResult.NameTaken taken) {
                outcomes.add(new Outcome.Rejected(TopicPlanner.nameTaken(name, taken.existingName())));
            }
        }
        return version == 0
                ? CompletableFuture.completedFuture(outcomes)
                : served.await(version, names).thenApply(done -> outcomes);
    }
}
