package io.rowlock.store.group.model;

import io.rowlock.broker.cluster.store.LastSeenInMemory;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.coordinator.store.GroupStoreFixture;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ToLongFunction;

/** Changes what the coordinator's stores depend on: nodes, topics, the time and the timeline. */
final class ClusterCalls {

    static final List<Integer> NODES = List.of(1, 2);
    static final List<String> TOPIC_NAMES = List.of("t", "u");

    /** No sum of whole hours is near it. */
    private static final Duration LEASE = Duration.ofMinutes(150);

    private final StorePair stores;
    private final Choices choices;
    private final Map<Integer, Long> brokerEpochs = new HashMap<>();
    private final Map<String, UUID> topics = new HashMap<>();
    private final List<UUID> deletedTopics = new ArrayList<>(List.of(new UUID(0, 1)));
    private long lastTopic;

    ClusterCalls(StorePair stores, Choices choices) {
        this.stores = stores;
        this.choices = choices;
    }

    void start() {
        NODES.forEach(this::register);
        TOPIC_NAMES.forEach(this::createTopic);
    }

    /** Returns the alias of the node's latest broker epoch. */
    long brokerEpoch(int node) {
        return brokerEpochs.getOrDefault(node, -1L);
    }

    /** Returns a topic's id. Sometimes the topic does not exist. */
    UUID topic() {
        return choices.oneIn(12)
                ? choices.any(deletedTopics)
                : Objects.requireNonNull(topics.get(choices.skewed(TOPIC_NAMES)));
    }

    void register(int node) {
        NodeRegistration registration = new NodeRegistration(node, new UUID(1, node), null, Map.of(), LEASE);
        stores.write(
                        "register node " + node,
                        store -> store.brokerEpochs()
                                .alias(
                                        node,
                                        ((Registered) Wait.result(
                                                        store.metadata().register(registration)))
                                                .brokerEpoch()))
                .ifPresent(alias -> brokerEpochs.put(node, alias));
    }

    void changeNode() {
        int node = choices.any(NODES);
        ToLongFunction<ComparedStore> epoch = store -> store.brokerEpochs().epoch(node, brokerEpoch(node));
        switch (choices.below(3)) {
            case 0 -> register(node);
            case 1 ->
                stores.run(
                        "stop node " + node,
                        store -> Wait.result(store.metadata().releaseLease(node, epoch.applyAsLong(store))));
            default ->
                stores.write(
                        "renew the lease of node " + node,
                        store -> Wait.result(store.metadata().renewLease(node, epoch.applyAsLong(store), LEASE)));
        }
    }

    /** Deletes a topic, and creates another one with its name. */
    void replaceTopic() {
        String name = choices.any(TOPIC_NAMES);
        UUID id = Objects.requireNonNull(topics.get(name));
        stores.countIf(
                stores.contents().pending().stream()
                        .anyMatch(each -> each.commit().key().topicId().equals(id)),
                "topic deleted with pending offsets");
        stores.run("delete topic " + id, store -> Wait.result(store.metadata().deleteTopics(List.of(id))));
        deletedTopics.add(id);
        createTopic(name);
    }

    private void createTopic(String name) {
        UUID id = new UUID(1, ++lastTopic);
        NewTopic topic = new NewTopic(id, name, false, List.of(List.of(1), List.of(1)), Map.of());
        stores.write(
                "create topic " + name + " as " + id,
                store -> Wait.result(store.metadata().createTopics(List.of(topic))));
        topics.put(name, id);
    }

    void elapse() {
        Duration time = choices.hours(1).plusHours(1);
        stores.run("elapse " + time, store -> store.elapse().accept(time));
    }

    void startTimeline() {
        stores.run(
                "start a timeline",
                store -> GroupStoreFixture.startTimeline(store.seenBy().apply(new LastSeenInMemory())));
        stores.count("timeline started");
    }
}
