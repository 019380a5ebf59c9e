package io.rowlock.broker.api.topics;

import io.rowlock.broker.api.topics.TopicDecision.Reject;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.CreateTopicResult;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.UnknownOutcomes;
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

/** Brings decided topics into the cluster. Thread-safe, never blocks. */
public final class TopicCreator {

    /** How it ended for one topic. */
    sealed interface Outcome {

        /** It is there, and this node serves what it holds of it. */
        record Created(UUID id) implements Outcome {}

        record Rejected(Reject rejection) implements Outcome {}
    }

    private final MetadataStore store;
    private final ServedTopics served;
    private final Supplier<@Nullable String> shortage;
    private final boolean ignoresCase;
    private final UnknownOutcomes<NewTopic> unknown;

    /** @param shortage why this node has no room for more, or null: a topic takes some of the disk even while it is empty */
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

    /** Whether no topic can be created now, for want of room. */
    boolean isDiskFull() {
        return shortage.get() != null;
    }

    /** The cluster as it is now, of which this node may hear a moment later. Fails as the store does. */
    CompletionStage<MetadataImage> newest(MetadataImage known) {
        return store.changesSince(known.version()).thenApply(known::apply);
    }

    /** Whether topic {@code id} may have been created by a try whose answer was lost. */
    boolean isRepeat(String name, UUID id) {
        NewTopic earlier = unknown.find(name);
        return earlier != null && earlier.id().equals(id);
    }

    /** That a topic of this name was deleted: whoever wishes for it from now on means another one. */
    void deleted(String name) {
        unknown.forget(name);
    }

    /**
     * Creates topics, each for itself, and completes with one outcome for each when this node serves them. Fails as the store
     * does, and then remembers them: who wishes for the same again gets the same topic.
     */
    CompletionStage<List<Outcome>> create(List<NewTopic> topics) {
        String noRoom = shortage.get();
        if (noRoom != null) {
            Outcome refused = new Outcome.Rejected(new Reject(ErrorCode.KAFKA_STORAGE_ERROR, noRoom));
            return CompletableFuture.completedFuture(Collections.nCopies(topics.size(), refused));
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

    /** Placement is chance, and no part of the wish. */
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
