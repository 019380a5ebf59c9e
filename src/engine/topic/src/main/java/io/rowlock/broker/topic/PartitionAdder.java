package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.AddPartitionsResult;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.UnknownOutcomes;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds partitions to existing topics. Thread-safe and non-blocking. */
public final class PartitionAdder {

    /** The maximum attempts if concurrent requests change the topic's partition count. */
    static final int ATTEMPTS_MAX = 5;

    private final MetadataStore store;
    private final Supplier<MetadataImage> image;
    private final ServedTopics served;
    private final RandomSource random;
    private final Supplier<@Nullable String> shortage;
    private final Supplier<BrokerSettings> settings;
    private final UnknownOutcomes<NewPartitions> unknown;

    /** @param shortage supplies the reason why this node's disk is full, or null */
    public PartitionAdder(
            MetadataStore store,
            Supplier<MetadataImage> image,
            ServedTopics served,
            Clock clock,
            RandomSource random,
            Supplier<@Nullable String> shortage,
            Supplier<BrokerSettings> settings) {
        this.settings = settings;
        this.store = store;
        this.image = image;
        this.served = served;
        this.random = random;
        this.shortage = shortage;
        this.unknown = new UnknownOutcomes<>(clock);
    }

    /** Plans each topic against the current metadata, without changing anything. No topic may appear twice. */
    Map<CreatePartitionsTopic, PartitionsDecision> decide(List<CreatePartitionsTopic> requestedTopics) {
        PartitionsPlanner planner = new PartitionsPlanner(image.get(), random);
        // The limit is checked first, because planning takes memory for each partition.
        boolean tooMany =
                requestedTopics.stream().mapToLong(planner::additional).sum()
                        > CreateTopicsHandler.PARTITIONS_PER_REQUEST_MAX;
        Map<CreatePartitionsTopic, PartitionsDecision> decisions = new LinkedHashMap<>();
        for (CreatePartitionsTopic requested : requestedTopics) {
            decisions.put(
                    requested,
                    tooMany && planner.additional(requested) > 0
                            ? new Reject(
                                    ErrorCode.POLICY_VIOLATION, "Excessively large number of partitions per request.")
                            : planner.plan(requested, unknown.find(requested.name())));
        }
        return decisions;
    }

    /**
     * Adds the planned partitions, and completes when this node serves them. The result maps rejected topics to their
     * errors. If the store fails, the attempt is remembered, so that a retry of the request succeeds.
     */
    CompletionStage<Map<String, Reject>> add(Map<CreatePartitionsTopic, PartitionsDecision> decisions) {
        return add(decisions, 1);
    }

    private CompletionStage<Map<String, Reject>> add(
            Map<CreatePartitionsTopic, PartitionsDecision> decisions, int round) {
        Map<String, Reject> rejections = new LinkedHashMap<>();
        List<CreatePartitionsTopic> requestedTopics = new ArrayList<>();
        List<NewPartitions> additions = new ArrayList<>();
        String noRoom = shortage.get();
        decisions.forEach((requested, decision) -> {
            if (decision instanceof Reject rejection) {
                rejections.put(requested.name(), rejection);
            } else if (noRoom != null) {
                rejections.put(requested.name(), new Reject(ErrorCode.KAFKA_STORAGE_ERROR, noRoom));
            } else if (decision instanceof PartitionsDecision.Add add) {
                requestedTopics.add(requested);
                additions.add(add.partitions());
            }
        });
        if (requestedTopics.isEmpty()) {
            return CompletableFuture.completedFuture(rejections);
        }
        return store.addPartitions(
                        settings.get().initializesAddedPartitions()
                                ? additions.stream()
                                        .map(NewPartitions::withOffsets)
                                        .toList()
                                : additions)
                .whenComplete((results, failure) -> {
                    if (failure != null) {
                        for (int i = 0; i < requestedTopics.size(); i++) {
                            unknown.remember(requestedTopics.get(i).name(), additions.get(i));
                        }
                    }
                })
                .thenCompose(results -> settle(requestedTopics, additions, results, rejections, round));
    }

    private CompletionStage<Map<String, Reject>> settle(
            List<CreatePartitionsTopic> requestedTopics,
            List<NewPartitions> additions,
            List<AddPartitionsResult> results,
            Map<String, Reject> rejections,
            int round) {
        List<CreatePartitionsTopic> retries = new ArrayList<>();
        long version = 0;
        for (int i = 0; i < requestedTopics.size(); i++) {
            String name = requestedTopics.get(i).name();
            NewPartitions tried = additions.get(i);
            AddPartitionsResult result = results.get(i);
            if (result instanceof AddPartitionsResult.Added added) {
                version = Math.max(version, added.version());
            } else if (result instanceof AddPartitionsResult.CountDiffers differs) {
                version = Math.max(version, differs.version());
                if (!tried.equals(unknown.find(name)) || differs.count() != tried.countAfter()) {
                    retries.add(requestedTopics.get(i));
                }
            } else if (result instanceof AddPartitionsResult.TooManyOffsets many) {
                rejections.put(
                        name,
                        new Reject(
                                ErrorCode.POLICY_VIOLATION,
                                "Each new partition needs an offset for " + many.groups()
                                        + " groups, and a request may need " + NewPartitions.OFFSETS_MAX
                                        + " offsets. Add fewer partitions at a time, or set added.partitions.initialize.offsets=false."));
            } else {
                rejections.put(name, new Reject(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
            }
            unknown.forget(name);
        }
        if (version == 0) {
            return CompletableFuture.completedFuture(rejections);
        }
        return served.await(
                        version,
                        requestedTopics.stream()
                                .map(CreatePartitionsTopic::name)
                                .toList())
                .thenCompose(done -> retry(retries, round))
                .thenApply(later -> {
                    rejections.putAll(later);
                    return rejections;
                });
    }

    /** Plans topics that changed concurrently again, against the current metadata. */
    private CompletionStage<Map<String, Reject>> retry(List<CreatePartitionsTopic> requestedTopics, int round) {
        if (round < ATTEMPTS_MAX) {
            return add(decide(requestedTopics), round + 1);
        }
        Map<String, Reject> rejections = new LinkedHashMap<>();
        requestedTopics.forEach(requested -> rejections.put(
                requested.name(),
                new Reject(
                        ErrorCode.INVALID_PARTITIONS,
                        "Concurrent requests keep changing the topic's partition count. Try again.")));
        return CompletableFuture.completedFuture(rejections);
    }
}
