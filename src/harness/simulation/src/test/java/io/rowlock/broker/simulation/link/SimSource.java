package io.rowlock.broker.simulation.link;

import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.link.SimSourceLog.View;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.testkit.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of a Kafka cluster with two brokers, which a simulated cluster links to. Its group reads partition 0 of its topic, and commits
 * after it has written to the other partitions.
 */
final class SimSource {

    static final String CLUSTER_ID = "source";
    static final String GROUP = "group";
    static final String LINK = "link";

    /** @param outputEnds the ends of all partitions at the time of the commit */
    record Commit(long offset, List<Long> outputEnds) {}

    final String topic;
    final List<SimSourceBroker> brokers;
    final Map<String, String> settings = new TreeMap<>();

    /** A commit's metadata is its index. */
    final List<Commit> commits = new ArrayList<>();

    /** The topics that the brokers do not know. */
    final Set<String> hidden = new TreeSet<>();

    /** Whether it is Kafka 2.4. Set it before {@link #link}. */
    boolean isOld;

    /** Whether the link's user lacks Describe on the cluster, so that groups may be hidden from it. */
    boolean deniesDescribe;

    int metadataVersionMax = 12;

    private final SimCluster cluster;
    private final SimRandom random;
    private final Map<String, List<SimSourceLog>> topics = new TreeMap<>();
    private final Map<String, UUID> ids = new TreeMap<>();

    SimSource(SimCluster cluster, long logStart) {
        this.cluster = cluster;
        this.random = cluster.world.chanceOf("source");
        this.topic = cluster.topic.name();
        this.brokers =
                List.of(new SimSourceBroker(cluster.world, this, 1), new SimSourceBroker(cluster.world, this, 2));
        createTopic(topic, cluster.topic.partitions(), logStart);
        commit();
    }

    /** Creates the cluster's topic as a copy of this source's, and the link. Call it before the nodes start. */
    void link(int minInSync) {
        settings.put("min.insync.replicas", Integer.toString(minInSync));
        cluster.createTopic(minInSync);
        LinkedTopic state = LinkedTopic.copying(LINK, random.uuid(), idOf(topic));
        MetadataStore store = cluster.world.store;
        store.alterConfigs(List.of(new ConfigChange(
                        new ConfigResource.Topic(topic),
                        (current, overrides) -> new ConfigChange.Decision.Replace(state.addTo(settings)))))
                .toCompletableFuture()
                .join();
        Map<String, String> link = Map.of(
                LinkSettingNames.SOURCE, "source-1:9092,source-2:9092",
                LinkSettingNames.TOPICS, ".*",
                LinkSettingNames.COPY_ACLS, "false");
        store.updateEntries(entries -> {
                    new LinkDefinition(LINK, LinkDefinition.Mode.RUNNING, CLUSTER_ID, link).storeIn(entries);
                    return true;
                })
                .toCompletableFuture()
                .join();
    }

    /** Replaces a topic of that name. */
    void createTopic(String name, int partitions, long logStart) {
        topics.put(
                name,
                IntStream.range(0, partitions)
                        .mapToObj(index -> new SimSourceLog(logStart))
                        .toList());
        ids.put(name, random.uuid());
    }

    void addPartition(long logStart) {
        topics.put(
                topic,
                Stream.concat(logs().stream(), Stream.of(new SimSourceLog(logStart)))
                        .toList());
    }

    UUID idOf(String name) {
        return isOld ? SourceTopics.NO_ID : Objects.requireNonNull(ids.get(name));
    }

    String nameOf(UUID id) {
        return ids.keySet().stream()
                .filter(name -> idOf(name).equals(id))
                .findFirst()
                .orElse("");
    }

    List<SimSourceLog> logs() {
        return logsOf(topic);
    }

    List<SimSourceLog> logsOf(String name) {
        return Objects.requireNonNull(topics.get(name));
    }

    Stream<SimSourceLog> allLogs() {
        return topics.values().stream().flatMap(List::stream);
    }

    Map<String, List<View>> views() {
        Map<String, List<View>> views = new TreeMap<>();
        topics.forEach((name, logs) ->
                views.put(name, logs.stream().map(SimSourceLog::view).toList()));
        views.keySet().removeAll(hidden);
        return views;
    }

    int coordinator() {
        return brokers.get(0).isCutOff() ? 2 : 1;
    }

    void commit() {
        commits.add(new Commit(
                logs().get(0).end(), logs().stream().map(SimSourceLog::end).toList()));
    }

    Commit lastCommit() {
        return commits.get(commits.size() - 1);
    }

    boolean hasTruncated() {
        return logs().stream().anyMatch(log -> log.histories().size() > 1);
    }

    /** Cuts or heals the network between a node and both brokers. */
    void setReachable(SimNode node, boolean reachable) {
        for (SimSourceBroker broker : brokers) {
            if (reachable) {
                cluster.world.network.heal(node.machine(), broker.machine());
            } else {
                cluster.world.network.cut(node.machine(), broker.machine());
            }
        }
    }
}
