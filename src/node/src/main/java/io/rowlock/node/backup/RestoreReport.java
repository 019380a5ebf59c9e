package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.config.StartupSettings;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.registry.store.SchemaEntry;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/** Prints what a restore recovers, and what the operator should look at. */
record RestoreReport(RestorePlan plan, PrintWriter out) {

    /** A line lists at most this many groups or offsets. */
    private static final int LISTED_MAX = 20;

    void print() throws IOException, InterruptedException {
        Backup backup = plan.backup();
        Manifest manifest = backup.manifest();
        out.println("Backup: manifest " + manifest.id().number() + " of cluster " + manifest.clusterId() + " in "
                + backup.bucket().store().location() + ", with " + manifest.bytes() + " bytes of records");
        out.println("Recoverable time: " + Instant.ofEpochMilli(manifest.recoverableAtMillis()));
        out.println("Topics: " + backup.metadata().topics().size());
        plan.originalTopics().forEach(this::printTopic);
        List<String> groups = plan.offsets().stream()
                .map(each -> each.groupId().replaceAll("[\\p{Cc}\\p{Cf}]", "?"))
                .distinct()
                .toList();
        out.println("Groups: " + groups.size() + (groups.isEmpty() ? "" : " (" + brief(groups) + ")"));
        out.println("Schemas: "
                + backup.schemas()
                        .entries()
                        .filter(each -> each instanceof SchemaEntry && !each.isTombstone())
                        .count());
        printTransactions();
        printPlacement();
        printSettings();
        printWarnings(backup.metadata());
        backup.losses().forEach(loss -> out.println("LOSS " + loss.message()));
    }

    private void printSettings() {
        StartupSettings original = plan.backup().settings();
        if (original == null) {
            printSettings(
                    "The backup lacks the original's startup settings. So that no record expires, the restore sets for all nodes: ",
                    plan.addedSettings());
        } else {
            printSettings(
                    "So that topics keep the original's defaults, the restore sets for all nodes: ",
                    plan.addedSettings());
            printSettings(
                    "The original started with these broker settings, which this node lacks: ",
                    original.missingIn(StartupSettings.of(plan.options().broker())));
        }
    }

    private void printSettings(String heading, Map<String, String> values) {
        if (!values.isEmpty()) {
            out.println(
                    heading + values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
    }

    private void printTopic(TopicInfo topic) {
        List<Long> ends = topic.partitions().stream()
                .map(partition -> plan.index(topic.id(), partition.index()).recordsEnd())
                .toList();
        boolean paused = Boolean.parseBoolean(topic.configs().get(TieringConfigs.COPY_DISABLE.name()));
        out.println("  " + topic.name() + (TieringConfigs.isEnabled(topic.configs()) ? " (tiered)" : "")
                + ": end offsets " + brief(ends)
                + (paused ? ". Records are missing, because " + TieringConfigs.COPY_DISABLE.name() + " is true" : ""));
    }

    private void printTransactions() throws IOException, InterruptedException {
        Set<String> lines = new ConcurrentSkipListSet<>();
        try (ParallelRequests requests = new ParallelRequests()) {
            for (TopicInfo topic : plan.originalTopics()) {
                for (PartitionInfo partition : topic.partitions()) {
                    Extent last = plan.index(topic.id(), partition.index()).lastChunk();
                    if (last != null) {
                        requests.submit(() -> lines.addAll(transactionsAtTheEnd(topic, partition.index(), last)));
                    }
                }
            }
            requests.await();
        }
        out.println("Transactions that committed after the recoverable time may be partial."
                + (lines.isEmpty() ? " No partition ends inside a transaction." : " These partitions end inside one:"));
        lines.forEach(out::println);
    }

    private List<String> transactionsAtTheEnd(TopicInfo topic, int partition, Extent last) throws IOException {
        String name = "  " + topic.name() + "-" + partition + ": ";
        try {
            ChunkFooter footer = plan.backup().bucket().readFooter(new PartitionId(topic.id(), partition), last);
            return footer.unfinished().stream()
                    .map(producer -> name + "producer " + producer
                            + (footer.isAborted(producer, last.end())
                                    ? ", aborted"
                                    : ", committed, and may lack its later records"))
                    .toList();
        } catch (DamagedObjectException e) {
            return List.of(name + "unknown, because " + e.getMessage());
        }
    }

    private void printPlacement() {
        RestoreOptions options = plan.options();
        Set<Integer> original = new TreeSet<>();
        plan.originalTopics()
                .forEach(topic -> topic.partitions().forEach(partition -> original.addAll(partition.replicas())));
        if (!options.nodes().isEmpty()) {
            out.println(
                    "Replicas: " + (options.nodes().containsAll(original) ? "as in the original, on" : "spread over")
                            + " the nodes " + brief(new TreeSet<>(options.nodes())));
        } else if (Set.of(options.nodeId()).containsAll(original)) {
            out.println("Replicas: all on node " + options.nodeId());
        } else {
            out.println("Replicas: all on node " + options.nodeId() + ". They move to the original nodes ("
                    + brief(original) + ") as those start.");
        }
    }

    private void printWarnings(MetadataImage metadata) {
        LinkDefinition.in(metadata).values().stream()
                .filter(link -> link.mode().followsSource())
                .forEach(link -> out.println("The link " + link.name() + " is paused. It still logs in to its source."
                        + (link.settings().values().stream().anyMatch(LinkKeys::isEncrypted)
                                ? " Give its credentials again with rowlock link alter, unless the nodes have the original's "
                                        + LinkKeys.SETTING + "."
                                : "")));
        DatabaseDefinition.in(metadata)
                .keySet()
                .forEach(
                        name -> out.println(
                                "The database " + name + " is paused, and the backup lacks its password."
                                        + " If this cluster replaces the original, run rowlock database attach before its consumers start."));
        if (metadata.entries().get(AuthenticatingNodes.ANY)) {
            out.println("The original authenticated its clients.");
            out.println(
                    "Users, passwords, ACLs and tokens are those of the backup. Repeat later revocations before clients connect.");
        }
        if (RestoredRights.areInDoubt(metadata.entries())) {
            out.println(
                    "The original served only super users, because its users and ACLs were unconfirmed. So does this cluster, until you confirm them.");
        }
    }

    private static String brief(Collection<?> values) {
        return values.stream().limit(LISTED_MAX).map(String::valueOf).collect(Collectors.joining(", "))
                + (values.size() > LISTED_MAX ? " and " + (values.size() - LISTED_MAX) + " more" : "");
    }
}
