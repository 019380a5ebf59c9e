package io.rowlock.cli.apply;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.FactorChange;
import io.rowlock.admin.TopicDefinitions;
import io.rowlock.admin.Topics;
import io.rowlock.cli.declaration.Declarations;
import io.rowlock.cli.declaration.Declarations.Tombstone;
import io.rowlock.cli.declaration.Declarations.Topic;
import io.rowlock.cli.declaration.TopicIds;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The difference between the declared topics and the cluster's. Only a tombstone deletes a topic. */
final class TopicPlan {

    private final AdminSession session;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> dangers = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<Topic> created = new ArrayList<>();
    private final Map<Topic, List<SettingChange>> altered = new LinkedHashMap<>();
    private final Set<String> needed = new HashSet<>();
    private final List<Topic> grown = new ArrayList<>();
    private final List<FactorChange> resized = new ArrayList<>();
    private final List<Tombstone> deleted = new ArrayList<>();

    TopicPlan(AdminSession session, Declarations declared, Consumer<String> notes) {
        this.session = session;
        Map<String, List<Topics.Partition>> existing = Topics.existing(
                session,
                Stream.concat(
                                declared.topics().stream().map(Topic::name),
                                declared.tombstones().stream().map(Tombstone::name))
                        .toList());
        Map<String, Topic> kept = new LinkedHashMap<>();
        for (Topic topic : declared.topics()) {
            List<Topics.Partition> partitions = existing.get(topic.name());
            if (partitions == null) {
                planCreation(topic);
            } else {
                kept.put(topic.name(), topic);
                planPartitions(topic, partitions.size());
            }
        }
        for (Topic topic : NeededTopics.toCreate(session, declared)) {
            planCreation(topic);
            needed.add(topic.name());
        }
        planReplicas(kept, existing);
        planSettings(kept);
        declared.tombstones().forEach(tombstone -> planDeletion(tombstone, existing.get(tombstone.name()), notes));
        steps.sort(Comparator.comparing(Step::name));
    }

    List<Step> steps() {
        return steps;
    }

    /** The changes that may delete records, or change the partitions of keys. */
    List<String> dangers() {
        return dangers;
    }

    /** The differences that this command cannot remove. */
    List<String> obstacles() {
        return obstacles;
    }

    List<String> deletedTopics() {
        return deleted.stream().map(Tombstone::name).toList();
    }

    /** Lets the cluster check the changes, without making them. */
    void validate() {
        send(new TopicRequests(session, true));
    }

    /** Says for each topic how many records its new settings delete. */
    void preview(Consumer<String> notes) {
        altered.forEach((topic, changes) -> {
            if (changes.stream().anyMatch(SettingChange::mayLoseRecords)) {
                Configs.ofTopic(session, topic.name())
                        .preview(TopicRequests.resource(topic, changes).configs())
                        .warning()
                        .ifPresent(
                                warning -> notes.accept(topic.location() + ": Topic " + topic.name() + ": " + warning));
            }
        });
    }

    void execute() {
        TopicRequests requests = new TopicRequests(session, false);
        send(requests);
        deleted.forEach(requests::delete);
    }

    /** The changes of replication factors. They take long, so they follow all other changes. */
    List<FactorChange> resized() {
        return resized;
    }

    private void send(TopicRequests requests) {
        requests.create(created, needed);
        requests.alter(altered);
        requests.addPartitions(grown);
    }

    private void planCreation(Topic topic) {
        List<String> details = new ArrayList<>();
        if (topic.partitions() != Declarations.UNSPECIFIED) {
            details.add("partitions=" + topic.partitions());
        }
        if (topic.replicas() != Declarations.UNSPECIFIED) {
            details.add("replicas=" + topic.replicas());
        }
        topic.config().forEach((name, setting) -> details.add(name + "=" + setting.value()));
        created.add(topic);
        steps.add(new Step(ChangeAction.CREATE, ObjectKind.TOPIC, topic.name(), String.join(" ", details)));
    }

    private void planPartitions(Topic topic, int current) {
        if (topic.partitions() == Declarations.UNSPECIFIED || topic.partitions() == current) {
            return;
        }
        String change = update(topic, "partitions: " + current + " -> " + topic.partitions());
        if (topic.partitions() < current) {
            obstacles.add(change + ". Partitions cannot be removed. Correct the file.");
        } else {
            grown.add(topic);
            dangers.add(change + ". Keys then go to other partitions.");
        }
    }

    private void planReplicas(Map<String, Topic> topics, Map<String, List<Topics.Partition>> existing) {
        Map<String, List<Topics.Partition>> differing = new TreeMap<>(existing);
        differing.entrySet().removeIf(each -> {
            Topic topic = topics.get(each.getKey());
            return topic == null
                    || topic.replicas() == Declarations.UNSPECIFIED
                    || topic.replicas() == Topics.Summary.of(each.getValue()).replicationFactor();
        });
        if (differing.isEmpty()) {
            return;
        }
        new TreeMap<>(TopicDefinitions.replicationFactors(session, differing)).forEach((name, current) -> {
            Topic topic = Objects.requireNonNull(topics.get(name));
            if (topic.replicas() != current) {
                planFactor(topic, update(topic, "replicas: " + current + " -> " + topic.replicas()));
            }
        });
    }

    private void planFactor(Topic topic, String description) {
        FactorChange change = new FactorChange(session, topic.name(), topic.replicas());
        try {
            if (change.preview(TopicRequests.settings(topic)).lowers()) {
                dangers.add(description + ". This deletes copies of its records.");
            }
            resized.add(change);
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.FAILED && e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            obstacles.add(description + ". " + e.getMessage());
        }
    }

    /** Synonyms triple the size of a response, so only the topics that differ are read with them. */
    private void planSettings(Map<String, Topic> topics) {
        List<String> differing = new ArrayList<>();
        TopicDefinitions.readSettings(session, List.copyOf(topics.keySet()), false, (name, current) -> {
            if (!SettingChange.between(
                            current, Objects.requireNonNull(topics.get(name)).config())
                    .isEmpty()) {
                differing.add(name);
            }
        });
        TopicDefinitions.readSettings(session, differing, true, (name, current) -> {
            Topic topic = Objects.requireNonNull(topics.get(name));
            for (SettingChange change : SettingChange.between(current, topic.config())) {
                altered.computeIfAbsent(topic, any -> new ArrayList<>()).add(change);
                String description = update(topic, change.toString());
                if (change.mayLoseRecords()) {
                    dangers.add(description + ". This can delete records.");
                }
            }
        });
    }

    /** Adds a step, and returns the start of a message about it. */
    private String update(Topic topic, String detail) {
        steps.add(new Step(ChangeAction.UPDATE, ObjectKind.TOPIC, topic.name(), detail));
        return topic.location() + ": The topic " + topic.name() + " would change " + detail;
    }

    private void planDeletion(
            Tombstone tombstone, @Nullable List<Topics.Partition> partitions, Consumer<String> notes) {
        if (partitions == null) {
            return;
        }
        UUID id = partitions.get(0).topicId();
        if (id.equals(tombstone.id())) {
            deleted.add(tombstone);
            if (isProtected(tombstone.name())) {
                obstacles.add(tombstone.location() + ": The topic " + tombstone.name()
                        + " is protected. Set deletion.protection=false first, in a separate change.");
            }
            steps.add(new Step(ChangeAction.DELETE, ObjectKind.TOPIC, tombstone.name(), "with all records"));
        } else {
            notes.accept(tombstone.location() + ": The topic " + tombstone.name() + " stays, because its id is "
                    + TopicIds.format(id) + ", and the tombstone has " + TopicIds.format(tombstone.id()) + ".");
        }
    }

    /** A user may have the right to delete a topic, but not to read its settings. The cluster then rejects the deletion itself. */
    private boolean isProtected(String topic) {
        try {
            return Boolean.parseBoolean(Configs.ofTopic(session, topic).values().get(SettingChange.PROTECTION));
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            return false;
        }
    }
}
