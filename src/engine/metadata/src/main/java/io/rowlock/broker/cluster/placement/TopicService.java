package io.rowlock.broker.cluster.placement;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.NewTopic;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Creates topics for a node's own features, with the checks of CreateTopics. Thread-safe and non-blocking. */
public interface TopicService {

    /** Whether {@code auto.create.topics.enable} is on. */
    boolean enabled();

    /**
     * Returns the id of a deleted topic that must not be auto-created, because its SQL consumers would then skip their backlog after a
     * restore. Otherwise null. The node then reports the topic as awaiting its restore.
     */
    @Nullable
    UUID awaitRestore(String name, MetadataImage image);

    /**
     * Creates the topics that {@code image} lacks, and completes with the reason for each one that was rejected. Fails if the store
     * fails or the disk is full, because a later attempt may succeed.
     */
    CompletionStage<Map<String, String>> createMissing(
            Collection<String> names, Map<String, String> configs, MetadataImage image);

    /** Returns the reason for each of these topics whose name {@link #createPlanned} would reject. */
    Map<String, String> checkNames(List<NewTopic> topics, MetadataImage image);

    /** Like {@link #createMissing}, for topics that have their replicas and valid settings. A full disk rejects each of them. */
    CompletionStage<Map<String, String>> createPlanned(List<NewTopic> topics, MetadataImage image);

    /**
     * Places further partitions of a topic.
     *
     * @param existing the replicas of its present partitions
     * @throws IllegalArgumentException if the replication factor cannot be reached
     */
    List<List<Integer>> place(MetadataImage image, List<List<Integer>> existing, int partitions, int replicationFactor);
}
