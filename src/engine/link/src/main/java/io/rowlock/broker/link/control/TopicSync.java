package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.topic.DeletionProtection;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceOrigins;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of a link's topics with the source's. It creates and grows topics, and copies their settings. It never deletes one. A
 * topic that fails does not affect the others.
 */
final class TopicSync {

    /** Every node decodes the {@link CopyHistory} of all linked partitions when one of them changes. */
    static final int PARTITIONS_MAX = 10_000;

    private final LinkEnvironment node;
    private final LinkClient client;
    private final SourceTopics source;
    private final boolean dryRun;
    private final MetadataImage image;
    private final Failback failback;

    private final List<LinkFinding> findings = Collections.synchronizedList(new ArrayList<>());
    private final List<String> missing = new ArrayList<>();
    private final List<LocalTopic> copying = new ArrayList<>();
    private final List<TopicInfo> existing = new ArrayList<>();
    private long linkedPartitions;
    private Predicate<String> withheld = name -> false;

    /** @param dryRun whether to report only, without a change */
    TopicSync(LinkEnvironment node, LinkClient client, SourceTopics source, boolean dryRun) {
        this.node = node;
        this.client = client;
        this.source = source;
        this.dryRun = dryRun;
        this.image = node.image();
        this.failback = new Failback(node, client);
    }

    /** Skips the creation of these topics, because their ACLs could not be copied. */
    TopicSync withholding(Predicate<String> topics) {
        withheld = topics;
        return this;
    }

    /**
     * Names a selected topic that has partitions which the link does not copy. Any group may write its output there, so no offsets may be
     * stored. A copy that cannot continue does not count, because a failover reports its loss.
     */
    static Optional<String> firstIncomplete(MetadataImage image, LinkClient client, SourceTopics source) {
        if (!client.definition().mode().followsSource()) {
            return Optional.empty();
        }
        return selected(client, source).stream()
                .filter(name -> {
                    TopicInfo local = image.topic(name);
                    LinkedTopic link = local == null ? null : LinkedTopic.of(local.configs());
                    if (local == null
                            || link == null
                            || !link.link().equals(client.definition().name())) {
                        return true;
                    }
                    return link.state() == LinkedTopic.State.COPYING
                            && source.problem(name, link) == null
                            && local.partitions().size()
                                    < source.topic(name).partitions().size();
                })
                .findFirst();
    }

    /** The source's topics that the link selects. */
    static List<String> selected(LinkClient client, SourceTopics source) {
        return source.names().stream().filter(client.settings()::selects).toList();
    }

    /** Completes when this node has applied the changes. */
    CompletionStage<List<LinkFinding>> run() {
        classify();
        List<String> described = new ArrayList<>(missing);
        copying.forEach(topic -> described.add(topic.name()));
        return CopiedSettings.read(client.source(), described, node.settings().get(), findings::add)
                .thenCompose(this::apply)
                .thenCompose(done -> SourceOrigins.read(
                        client.source(), existing.stream().map(TopicInfo::name).toList()))
                .thenCompose(origins -> Stages.forEach(existing, topic -> takeOver(topic, origins.get(topic.name()))))
                .thenApply(obstacles -> {
                    obstacles.forEach(obstacle -> obstacle.ifPresent(findings::add));
                    return List.copyOf(findings);
                });
    }

    private void classify() {
        Set<String> handled = new HashSet<>();
        for (LocalTopic topic : LocalTopic.all(image)) {
            linkedPartitions += topic.link().state().isFinal() ? 0 : topic.partitionCount();
            if (isOwn(topic.info()) && !topic.link().state().isFinal()) {
                handled.add(topic.name());
                String problem = source.problem(topic.name(), topic.link());
                if (topic.isCopying() && problem != null) {
                    findings.add(Findings.blocking(Findings.topic(topic.name()), problem));
                } else if (topic.isCopying()) {
                    copying.add(topic);
                }
            }
        }
        if (!client.definition().mode().followsSource()) {
            return;
        }
        for (String name : selected(client, source)) {
            TopicInfo local = image.topic(name);
            if (handled.add(name) && local == null) {
                missing.add(name);
            } else if (local != null && !(isOwn(local) && LinkedTopic.isLinked(local.configs()))) {
                existing.add(local);
            }
        }
        client.settings().topics().names().stream()
                .filter(name -> client.settings().selects(name) && !handled.contains(name) && image.topic(name) == null)
                .forEach(
                        name -> findings.add(
                                Findings.blocking(
                                        Findings.topic(name),
                                        "the source has no such topic, or hides it from the link's user. Check the name, and grant Read on it")));
    }

    private boolean isOwn(TopicInfo topic) {
        LinkedTopic link = LinkedTopic.of(topic.configs());
        return link != null && link.link().equals(client.definition().name());
    }

    private CompletionStage<Void> apply(Map<String, CopiedSettings> settings) {
        settings.forEach((name, copied) ->
                copied.omitted().forEach(reason -> findings.add(Findings.note(Findings.topic(name), reason))));
        List<NewTopic> created = new ArrayList<>();
        List<NewPartitions> added = new ArrayList<>();
        List<ConfigChange> changed = new ArrayList<>();
        for (LocalTopic topic : copying) {
            attempt(topic.name(), () -> grow(topic).ifPresent(added::add));
            CopiedSettings copied = settings.get(topic.name());
            if (copied != null) {
                follow(topic, copied).ifPresent(changed::add);
            }
        }
        for (String name : missing) {
            CopiedSettings copied = settings.get(name);
            if (withheld.test(name)) {
                findings.add(
                        Findings.blocking(Findings.topic(name), "it is created once the source's ACLs are copied"));
            } else if (copied != null) {
                attempt(name, () -> created.add(newTopic(name, copied)));
            }
        }
        if (dryRun) {
            reportRejected(node.topics().checkNames(created, image));
        }
        if (dryRun || (created.isEmpty() && added.isEmpty() && changed.isEmpty())) {
            return CompletableFuture.completedFuture(null);
        }
        return node.topics()
                .createPlanned(created, image)
                .thenAccept(this::reportRejected)
                .thenCompose(done -> markAsBegun(added))
                .thenCompose(done -> node.metadata().store().addPartitions(added))
                .thenCompose(done -> LocalTopic.commit(node, changed))
                .thenCompose(done -> node.metadata().catchUp());
    }

    private Optional<ConfigChange> follow(LocalTopic topic, CopiedSettings copied) {
        BrokerSettings broker = node.settings().get();
        Map<String, String> configs = topic.info().configs();
        for (String name : DeletionProtection.violations(configs, copied.addTo(configs), broker)) {
            findings.add(Findings.note(
                    Findings.topic(topic.name()),
                    name + " is not copied, because it can delete records, and the copy has deletion.protection"));
        }
        UnaryOperator<Map<String, String>> edit =
                current -> DeletionProtection.permitted(current, copied.addTo(current), broker);
        return edit.apply(configs).equals(configs) ? Optional.empty() : Optional.of(topic.change(edit));
    }

    /** All records of an added partition are newer than the copy, so skipping any of them is a loss. */
    private CompletionStage<Void> markAsBegun(List<NewPartitions> added) {
        if (added.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<CopyHistory.Key> keys = copying.stream()
                .flatMap(topic -> IntStream.range(
                                topic.partitionCount(),
                                Math.min(
                                        PARTITIONS_MAX,
                                        source.topic(topic.name()).partitions().size()))
                        .mapToObj(index -> new CopyHistory.Key(topic.link().copyId(), index)))
                .toList();
        return node.metadata()
                .updateEntries(entries -> entries.update(
                        CopyHistory.STORED,
                        keys.stream()
                                .filter(key -> !entries.get(CopyHistory.STORED).containsKey(key))
                                .collect(Collectors.toMap(
                                        CopyHistory.Key::encode, key -> new CopyHistory(0, List.of()).encode())),
                        Set.of()));
    }

    private void reportRejected(Map<String, String> reasons) {
        reasons.forEach((name, reason) -> findings.add(Findings.blocking(
                Findings.topic(name),
                "it cannot be created here (" + reason + "). Correct that, or exclude the topic")));
    }

    private void attempt(String topic, Runnable planning) {
        try {
            planning.run();
        } catch (IllegalArgumentException e) {
            findings.add(Findings.blocking(Findings.topic(topic), LinkException.describe(e)));
        }
    }

    private NewTopic newTopic(String name, CopiedSettings settings) {
        MetadataResponseTopic original = source.topic(name);
        int factor = client.settings().replicationFactor();
        BrokerSettings local = node.settings().get();
        boolean automatic = factor == 0 && local.explicitReplicationFactor() == Redundancy.UNSET;
        if (factor == 0) {
            int inSource = original.partitions().get(0).replicaNodes().size();
            factor = Math.max(
                    Redundancy.defaultFactor(image, local),
                    Math.min(inSource, Redundancy.usableNodes(image.nodes(), image.brokerOverrides())));
        }
        LinkedTopic link =
                LinkedTopic.copying(client.definition().name(), node.random().uuid(), original.topicId());
        Map<String, String> configs = link.addTo(DeletionProtection.permitted(Map.of(), settings.values(), local));
        return new NewTopic(
                node.random().uuid(),
                name,
                false,
                place(List.of(), original.partitions().size(), factor),
                automatic ? Redundancy.markAutomatic(configs, image) : configs);
    }

    private Optional<NewPartitions> grow(LocalTopic topic) {
        int count = source.topic(topic.name()).partitions().size() - topic.partitionCount();
        if (count <= 0) {
            return Optional.empty();
        }
        List<List<Integer>> replicas = topic.info().partitions().stream()
                .map(PartitionInfo::targetReplicas)
                .toList();
        return Optional.of(new NewPartitions(
                topic.info().id(),
                replicas.size(),
                place(replicas, count, replicas.get(0).size())));
    }

    private List<List<Integer>> place(List<List<Integer>> present, int count, int factor) {
        if (linkedPartitions + count > PARTITIONS_MAX) {
            throw new IllegalArgumentException(
                    "a cluster copies at most " + PARTITIONS_MAX + " partitions at a time. Promote other topics first");
        }
        List<List<Integer>> replicas = node.topics().place(image, present, count, factor);
        linkedPartitions += count;
        return replicas;
    }

    private CompletionStage<Optional<LinkFinding>> takeOver(TopicInfo local, @Nullable TopicOrigin origin) {
        UUID sourceId = source.topic(local.name()).topicId();
        if (origin != null && Failback.applies(local, origin, sourceId)) {
            return dryRun ? failback.check(local, origin) : failback.advance(local, origin, sourceId);
        }
        LinkedTopic link = LinkedTopic.of(local.configs());
        // After a drill, a new link with the old name must not look healthy while it copies nothing.
        if (isOwn(local) && link != null && link.state() == LinkedTopic.State.FAILED_OVER) {
            return CompletableFuture.completedFuture(
                    Optional.of(
                            Findings.blocking(
                                    Findings.promoted(local.name()),
                                    "it has failed over, and is no longer copied. Exclude it from the link, or delete it here to copy it again")));
        }
        return CompletableFuture.completedFuture(
                isOwn(local)
                        ? Optional.empty()
                        : Optional.of(Findings.blocking(
                                Findings.topic(local.name()),
                                "this cluster has another topic with that name. Delete it, or exclude the topic from the link."
                                        + " For a failback, the link's user needs Describe on the source cluster")));
    }
}
