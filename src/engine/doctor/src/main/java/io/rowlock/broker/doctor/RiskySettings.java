package io.rowlock.broker.doctor;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.TopicSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The points of the production checklist that the metadata and the broker settings show. Each sentence says what to change. */
record RiskySettings(MetadataImage image, BrokerSettings settings, Predicate<String> mayDescribe) {

    private static final int REPLICAS_MIN = Redundancy.REPLICAS;
    private static final int EXAMPLES_MAX = 5;

    List<String> list() {
        List<String> risks = new ArrayList<>();
        if (image.nodes().size() < REPLICAS_MIN) {
            risks.add(
                    "The cluster has fewer than three nodes, so one failure stops it or leaves a single copy. Add nodes.");
        } else if (image.nodes().stream().anyMatch(node -> node.rack() == null)) {
            risks.add("A node has no rack, so all replicas of a partition may share a zone. Set rowlock.rack.");
        }
        int factor = settings.explicitReplicationFactor();
        if (factor != Redundancy.UNSET && factor < REPLICAS_MIN) {
            risks.add("New topics get fewer than three replicas. Remove default.replication.factor.");
        }
        if (!AuthorizationMode.isEnforced(image)) {
            risks.add("No listener authenticates, so every client has full access. Secure the cluster.");
        }
        if (!settings.hasBucket()) {
            risks.add("The cluster has no backup in a bucket. Set rowlock.object-storage.url.");
        }
        Map<String, Set<String>> topics = new TreeMap<>();
        for (TopicInfo topic : image.topics()) {
            if (mayDescribe.test(topic.name())) {
                check(
                        topic,
                        risk -> topics.computeIfAbsent(risk, any -> new TreeSet<>())
                                .add(topic.name()));
            }
        }
        topics.forEach((risk, names) -> risks.add(
                risk + " Topics: " + names.stream().limit(EXAMPLES_MAX).collect(Collectors.joining(", "))
                        + (names.size() > EXAMPLES_MAX ? " and " + (names.size() - EXAMPLES_MAX) + " more" : "")));
        return risks;
    }

    private void check(TopicInfo topic, Consumer<String> risks) {
        TopicSettings effective;
        try {
            effective = TopicSettings.resolve(topic.configs(), settings);
        } catch (InvalidSettingException e) {
            risks.accept("This release cannot use the topic setting " + e.settingName() + ". Remove it.");
            return;
        }
        if (topic.partitions().stream().anyMatch(each -> each.targetReplicas().size() < REPLICAS_MIN)) {
            // The risk of a small cluster covers the topics that will grow with it.
            if (!Redundancy.isAutomatic(topic.configs()) || Redundancy.automaticFactor(image) == REPLICAS_MIN) {
                risks.accept(
                        "Partitions have fewer than three replicas. Run rowlock topic alter --replication-factor 3.");
            }
        } else if (settings.explicitMinIsr(topic.configs()) == 1) {
            risks.accept("A record can be acknowledged by a single replica. Set min.insync.replicas=2.");
        }
        if (effective.uncleanLeaderElectionEnable()) {
            risks.accept("An election can lose acknowledged records. Turn unclean.leader.election.enable off.");
        }
        if (settings.hasBucket() && effective.tiering().copyDisabled()) {
            risks.accept("The backup lacks new records. Remove remote.log.copy.disable.");
        }
    }
}
