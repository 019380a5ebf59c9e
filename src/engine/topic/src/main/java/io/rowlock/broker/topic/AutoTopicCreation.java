package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.group.GroupSettings;
import io.rowlock.broker.topic.TopicCreator.Outcome;
import io.rowlock.broker.topic.TopicDecision.Create;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.RandomSource;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the unknown topics of a Metadata request. The client immediately receives UNKNOWN_TOPIC_OR_PARTITION, and
 * retries. Concurrent requests create a topic only once. Thread-safe and non-blocking.
 */
public final class AutoTopicCreation implements TopicService {

    /** The limit for concurrent creations. Further topics are created when their clients retry. */
    static final int IN_FLIGHT_MAX = 5_000;

    /** The share of one request, so that a client that names many topics leaves room for other clients. */
    static final int PER_REQUEST_MAX = 1_000;

    private static final System.Logger LOG = System.getLogger(AutoTopicCreation.class.getName());

    private final BrokerSettings settings;
    private final TopicCreator creator;
    private final RandomSource random;
    private final AwaitedRestores restores;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    public AutoTopicCreation(
            BrokerSettings settings, TopicCreator creator, RandomSource random, AwaitedRestores restores) {
        this.restores = restores;
        this.settings = settings;
        this.creator = creator;
        this.random = random;
    }

    @Override
    public boolean enabled() {
        return settings.autoCreateTopicsEnable();
    }

    @Override
    public @Nullable UUID awaitRestore(String name, MetadataImage image) {
        return restores.await(name, image);
    }

    public int partitionsPerTopic() {
        return settings.numPartitions();
    }

    /**
     * Starts to create topics that {@code image} does not have.
     *
     * @param onCreated receives the name of each created topic, on any thread
     * @return the error for each name: UNKNOWN_TOPIC_OR_PARTITION while it is being created, or the reason why it
     *     cannot be
     */
    public Map<String, ErrorCode> request(Collection<String> names, MetadataImage image, Consumer<String> onCreated) {
        Map<String, ErrorCode> errors = new HashMap<>();
        List<NewTopic> wanted = new ArrayList<>();
        if (inFlight.size() >= IN_FLIGHT_MAX) {
            // An existing topic may wait long for its logs, as on a slow disk. It can no longer be created twice, so
            // drop it.
            inFlight.removeIf(name -> image.topic(name) != null);
        }
        TopicPlanner planner = new TopicPlanner(image, settings, random, creator::isRepeat, creator.ignoresCase());
        GroupSettings.DeadLetters deadLetters =
                settings.groupDefaults().settings().share().deadLetters();
        long room = PER_REQUEST_MAX - names.stream().filter(inFlight::contains).count();
        for (String name : names) {
            errors.put(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            // Clients must not auto-create Kafka's internal topics, which would stay empty.
            if (TopicNames.isInternal(name)
                    || name.equals(TopicNames.CLUSTER_METADATA)
                    || inFlight.contains(name)
                    || awaitRestore(name, image) != null) {
                continue;
            }
            Map<String, String> configs = DeadLetterTopics.configsForAutoCreation(name, deadLetters);
            TopicDecision decision = planImplicitly(planner, name, configs, image, () -> planner.plan(name, configs));
            if (decision instanceof Reject reject) {
                errors.put(name, reject.error());
            } else if (decision instanceof Create create
                    && wanted.size() < room
                    && inFlight.size() < IN_FLIGHT_MAX
                    && inFlight.add(name)) {
                wanted.add(create.topic());
            }
        }
        if (creator.isDiskFull()) {
            // Clients retry often. The full disk is logged once elsewhere, not for each attempt.
            wanted.forEach(topic -> inFlight.remove(topic.name()));
        } else if (!wanted.isEmpty()) {
            create(wanted, onCreated);
        }
        return errors;
    }

    @Override
    public CompletionStage<Map<String, String>> createMissing(
            Collection<String> names, Map<String, String> configs, MetadataImage image) {
        return createMissing(
                names,
                image,
                (planner, name) -> planImplicitly(planner, name, configs, image, () -> planner.plan(name, configs)));
    }

    /**
     * Plans a topic that nobody has asked for. A running producer re-creates a deleted topic within seconds. With the defaults, a
     * compacted topic would then lose its records after a week, so it gets its former settings, partitions and replicas.
     *
     * @param configs apply where the deleted topic had no value
     * @param asNew plans a topic whose name was not deleted recently
     */
    private TopicDecision planImplicitly(
            TopicPlanner planner,
            String name,
            Map<String, String> configs,
            MetadataImage image,
            Supplier<TopicDecision> asNew) {
        if (awaitRestore(name, image) != null) {
            return new Reject(ErrorCode.POLICY_VIOLATION, "It has SQL consumers, and awaits its restore.");
        }
        DeletedName former = restores.recentlyDeleted(name, image);
        if (former == null) {
            return asNew.get();
        }
        Map<String, String> all = new HashMap<>(configs);
        all.putAll(former.settings());
        CreatableTopic topic = new CreatableTopic()
                .setName(name)
                .setNumPartitions(former.partitions())
                .setReplicationFactor((short) TopicPlanner.USE_DEFAULT)
                .setConfigs(all.entrySet().stream()
                        .map(each -> new CreatableTopicConfig()
                                .setName(each.getKey())
                                .setValue(each.getValue()))
                        .toList());
        TopicDecision decision = planner.plan(topic);
        if (decision instanceof Create create
                && create.topic().replicas().get(0).size() < former.replicationFactor()) {
            // Fails if the cluster has shrunk, and then the default applies.
            TopicDecision asBefore = planner.plan(topic.setReplicationFactor((short) former.replicationFactor()));
            return asBefore instanceof Create ? asBefore : decision;
        }
        return decision;
    }

    /** As {@link #createInternal}, with the same replicas, for a share group's dead letters. */
    public CompletionStage<Map<String, String>> createDeadLetterTopic(
            String topic, Map<String, String> configs, MetadataImage image) {
        return createMissing(
                List.of(topic),
                image,
                (planner, name) ->
                        planImplicitly(planner, name, configs, image, () -> planner.planInternal(name, configs)));
    }

    @Override
    public CompletionStage<Map<String, String>> createPlanned(List<NewTopic> topics, MetadataImage image) {
        Map<String, NewTopic> byName = new LinkedHashMap<>();
        topics.forEach(topic -> byName.put(topic.name(), topic));
        return planAndCreate(
                byName.keySet(), image, (planner, name) -> planner.plan(Objects.requireNonNull(byName.get(name))));
    }

    @Override
    public List<List<Integer>> place(
            MetadataImage image, List<List<Integer>> existing, int partitions, int replicationFactor) {
        Placement placement = new Placement(image);
        Reject rejection = placement.checkReplicationFactor(replicationFactor);
        if (rejection != null) {
            throw new IllegalArgumentException(rejection.message());
        }
        return placement.spread(existing, partitions, replicationFactor, random);
    }

    @Override
    public Map<String, String> checkNames(List<NewTopic> topics, MetadataImage image) {
        TopicPlanner planner = new TopicPlanner(image, settings, random, creator::isRepeat, creator.ignoresCase());
        Map<String, String> errors = new HashMap<>();
        for (NewTopic topic : topics) {
            if (planner.plan(topic) instanceof Reject reject) {
                errors.put(topic.name(), reject.message());
            }
        }
        return errors;
    }

    /** As {@link #createMissing}, for an internal topic with one partition. */
    public CompletionStage<Map<String, String>> createInternal(
            String topic, Map<String, String> configs, MetadataImage image) {
        return createMissing(List.of(topic), image, (planner, name) -> planner.planInternal(name, configs));
    }

    private CompletionStage<Map<String, String>> createMissing(
            Collection<String> names, MetadataImage image, BiFunction<TopicPlanner, String, TopicDecision> plan) {
        if (creator.isDiskFull()) {
            return CompletableFuture.failedFuture(new IllegalStateException("the disk is too full to create a topic"));
        }
        return planAndCreate(names, image, plan);
    }

    private CompletionStage<Map<String, String>> planAndCreate(
            Collection<String> names, MetadataImage image, BiFunction<TopicPlanner, String, TopicDecision> plan) {
        Map<String, String> errors = new HashMap<>();
        List<NewTopic> wanted = new ArrayList<>();
        TopicPlanner planner = new TopicPlanner(image, settings, random, creator::isRepeat, creator.ignoresCase());
        for (String name : names) {
            TopicDecision decision = plan.apply(planner, name);
            if (decision instanceof Reject reject) {
                errors.put(name, reject.message());
            } else if (decision instanceof Create create) {
                wanted.add(create.topic());
            }
        }
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(errors);
        }
        return creator.create(wanted).thenApply(outcomes -> {
            report(wanted, outcomes, null, created -> {});
            for (int i = 0; i < wanted.size(); i++) {
                if (outcomes.get(i) instanceof Outcome.Rejected rejected) {
                    errors.put(wanted.get(i).name(), rejected.rejection().message());
                }
            }
            return errors;
        });
    }

    private void create(List<NewTopic> topics, Consumer<String> onCreated) {
        creator.create(topics).whenComplete((outcomes, failure) -> {
            topics.forEach(topic -> inFlight.remove(topic.name()));
            report(topics, outcomes, failure, onCreated);
        });
    }

    private static void report(
            List<NewTopic> topics,
            @Nullable List<Outcome> outcomes,
            @Nullable Throwable failure,
            Consumer<String> onCreated) {
        for (int i = 0; i < topics.size(); i++) {
            String name = topics.get(i).name();
            if (outcomes == null || failure != null) {
                LOG.log(System.Logger.Level.WARNING, "Topic {0} could not be auto-created: {1}", name, failure);
            } else if (outcomes.get(i) instanceof Outcome.Rejected rejected) {
                // If another node or client created the topic first, there is nothing to report.
                // A full disk is logged once elsewhere.
                if (rejected.rejection().error() != ErrorCode.TOPIC_ALREADY_EXISTS
                        && rejected.rejection().error() != ErrorCode.KAFKA_STORAGE_ERROR) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Topic {0} could not be auto-created: {1}",
                            name,
                            rejected.rejection().message());
                }
            } else {
                LOG.log(System.Logger.Level.INFO, "Topic {0} was auto-created", name);
                onCreated.accept(name);
            }
        }
    }
}
