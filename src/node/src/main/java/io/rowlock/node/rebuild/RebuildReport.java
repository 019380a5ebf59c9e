package io.rowlock.node.rebuild;

import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.HiddenConfig;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints what a {@link RebuildPlan} restores, and what it cannot recover. */
final class RebuildReport {

    private final RebuildPlan plan;
    private final Directories directories;
    private final List<TopicInfo> topics;
    private final PrintWriter out;

    RebuildReport(RebuildPlan plan, PrintWriter out) {
        this.plan = plan;
        this.directories = plan.directories();
        this.topics = plan.topics();
        this.out = out;
    }

    void print() {
        out.println("Cluster id: " + Objects.requireNonNullElse(directories.clusterId(), "unknown, a new one is used"));
        out.println("Directories of nodes: "
                + join(directories.all().stream().map(Inventory::nodeId).toList()));
        section("Topics:", topics());
        section("Links:", links());
        section(
                "Attached databases:",
                DatabaseDefinition.in(directories.snapshot()).values().stream()
                        .map(each -> each.name() + ": " + each.url() + (each.paused() ? ", paused" : ""))
                        .toList());
        section("Dynamic broker settings:", brokerSettings());
        section(
                "Deleted or skipped topics, whose directories stay on disk:",
                plan.leftOut().stream().map(RebuildReport::identify).toList());
        section(
                "Files that are ignored:",
                directories.all().stream()
                        .flatMap(one -> one.unreadable().stream().map(file -> "node " + one.nodeId() + ": " + file))
                        .toList());
        section(
                directories.awaitedNodes().isEmpty()
                        ? "Cannot be recovered:"
                        : "Cannot be recovered from these directories alone:",
                losses());
        out.println();
    }

    private void section(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(heading);
            lines.forEach(line -> out.println("  " + line));
        }
    }

    private List<String> topics() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            TopicInfo topic = topics.get(i);
            Map<String, String> settings = HiddenConfig.settingsOf(topic.configs());
            lines.add(topic.name() + ": id " + plan.restored().get(i).idText() + ", partitions "
                    + topic.partitions().size() + ", replication factor "
                    + topic.partitions().get(0).replicas().size()
                    + (settings.isEmpty() ? "" : ", " + settings(settings)) + linkState(topic));
        }
        return lines;
    }

    private static String linkState(TopicInfo topic) {
        LinkedTopic link = LinkedTopic.of(topic.configs());
        return (link == null
                        ? ""
                        : ", link " + link.link() + " (" + link.state().label() + ")")
                + (LinkedTopic.isSealed(topic.configs()) ? ", sealed" : "");
    }

    private List<String> links() {
        return LinkDefinition.in(directories.snapshot()).values().stream()
                .map(link -> link.name() + ": " + link.mode().label() + ", source cluster " + link.sourceClusterId())
                .toList();
    }

    private List<String> brokerSettings() {
        BrokerOverrides overrides = directories.snapshot().brokerOverrides();
        List<String> lines = new ArrayList<>();
        if (!overrides.allNodes().isEmpty()) {
            lines.add("all nodes: " + settings(overrides.allNodes()));
        }
        new TreeMap<>(overrides.byNode())
                .forEach((node, values) -> lines.add("node " + node + ": " + settings(values)));
        return lines;
    }

    private List<String> losses() {
        List<String> lines = new ArrayList<>();
        lines.add("Consumer groups and committed offsets. Consumers resume at auto.offset.reset unless you set their"
                + " offsets first.");
        Set<Integer> lost = directories.lostNodes();
        Set<Integer> awaited = directories.awaitedNodes();
        boolean current = directories.isSnapshotCurrent();
        if (!lost.isEmpty()) {
            lines.add("Records and metadata changes that only these nodes had: " + join(lost) + ".");
        }
        if (!current) {
            lines.add("The latest dynamic broker settings, and topics without any directory. The node that ran last"
                    + " stored no current metadata snapshot.");
        }
        for (int i = 0; i < topics.size(); i++) {
            TopicPlan topic = plan.restored().get(i);
            TopicInfo stored = topic.stored();
            if (stored == null) {
                lines.add(topic.name() + ": its settings, and partitions or replicas without a directory. It retains"
                        + " all records until you configure it.");
            } else if (!current) {
                Map<String, String> known = HiddenConfig.settingsOf(stored.configs());
                lines.add(topic.name() + ": its latest settings. It retains all records until you configure it. Last"
                        + " known: " + (known.isEmpty() ? "none" : settings(known)) + ".");
            }
            if (LinkedTopic.isSealed(topics.get(i).configs())
                    && (stored == null || !LinkedTopic.isSealed(stored.configs()))) {
                lines.add(topic.name()
                        + ": whether it was sealed or a mirror topic, so it is sealed. Delete a mirror topic,"
                        + " and its link copies it again. To write to it here, run rowlock link unseal "
                        + topic.name() + ".");
            }
            for (PartitionInfo partition : topics.get(i).partitions()) {
                if (!topic.hasDirectory(partition.index()) && Collections.disjoint(partition.replicas(), awaited)) {
                    lines.add(topic.name() + "-" + partition.index()
                            + ": all records, because no node has its directory. "
                            + (lost.containsAll(partition.replicas())
                                    ? "It has no leader until one of these nodes starts: " + join(partition.replicas())
                                            + "."
                                    : "It restarts at offset 0."));
                }
            }
        }
        return lines;
    }

    /** Name, id and the nodes that have its directories. */
    static String identify(TopicPlan topic) {
        Set<Integer> holders = topic.holders();
        return topic.name() + " (id " + topic.idText() + ", "
                + (holders.isEmpty() ? "no directories" : "on nodes " + join(holders)) + ")";
    }

    private static String settings(Map<String, String> values) {
        return new TreeMap<>(values).entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    static String join(Collection<Integer> nodeIds) {
        return nodeIds.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
