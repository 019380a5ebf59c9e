package io.rowlock.broker.doctor;

import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.demotion.IsrExit;
import io.rowlock.broker.cluster.election.LeaderlessReporter;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeIds;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.transaction.TransactionCoordinator;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import io.rowlock.protocol.message.NodeStatsResponse.StatsAlert;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the conditions in a cluster that an operator should act on. Not thread-safe. */
public final class ClusterAlerts {

    /** The metrics that the conditions need. */
    static final List<Metric> METRICS = List.of(
            BrokerMetrics.LEASE_HELD,
            BrokerMetrics.DISK_FULL,
            BrokerMetrics.SUPER_USERS_ONLY,
            BrokerMetrics.UNDER_MIN_ISR,
            BrokerMetrics.PARTITIONS,
            BrokerMetrics.TRANSACTION_AGE,
            BrokerMetrics.OUTBOX_FAILING,
            BrokerMetrics.OUTBOX_AGE,
            BrokerMetrics.OUTBOX_PARKED,
            BrokerMetrics.LINK_PROBLEMS,
            BrokerMetrics.LINK_LAG_SECONDS);

    // The Prometheus rules in docker/prometheus/alerts.yaml have the same thresholds.
    static final long LONG_TRANSACTION_SECONDS = TransactionCoordinator.LONG_TRANSACTION.toSeconds();
    static final long OUTBOX_DELAY_SECONDS = 60;
    static final long LINK_LAG_SECONDS = 60;

    private static final int NO_NODE = -1;
    private static final int ABSENCES_MAX = 10;
    private static final int ACLS_MAX = 20;

    /** Any node may report these, and they are listed once. */
    private static final Set<AlertKind> CLUSTER_WIDE = Set.of(
            AlertKind.ROLL_CALL,
            AlertKind.NODE_RESTARTING,
            AlertKind.BACKUP_PROBLEM,
            AlertKind.TOPIC_AWAITS_RESTORE,
            AlertKind.LINK_PROBLEMS,
            AlertKind.LINK_DELAYED,
            AlertKind.RISKY_SETTING);

    private final MetadataImage image;
    private final Predicate<String> mayDescribe;
    private final Predicate<String> mayRead;
    private final BiPredicate<ResourceType, String> mayDescribeOther;
    private final ConflictingSettings conflicts = new ConflictingSettings();
    private final Map<AlertKind.Severity, Set<DescribedProblem>> found = new EnumMap<>(AlertKind.Severity.class);

    /** Starts with what the metadata shows. */
    ClusterAlerts(
            MetadataImage image,
            Predicate<String> mayDescribe,
            Predicate<String> mayRead,
            BiPredicate<ResourceType, String> mayDescribeOther) {
        this.mayDescribeOther = mayDescribeOther;
        this.image = image;
        this.mayDescribe = mayDescribe;
        this.mayRead = mayRead;
        image.nodes().stream()
                .filter(node -> !node.isServing())
                .forEach(node -> add(AlertKind.NODE_DOWN, node.id(), "Node " + node.id() + " is down."));
        image.nodes().forEach(node -> checkDemotion(node.id()));
        ConflictingSettings.ofAddresses(image).forEach(each -> add(AlertKind.CONFLICTING_SETTINGS, NO_NODE, each));
        checkPartitions();
        checkAcls();
        for (Loss loss : Loss.in(image)) {
            if (isShown(loss)) {
                add(
                        AlertKind.Severity.WARNING,
                        describe(
                                        AlertKind.DATA_LOSS,
                                        NO_NODE,
                                        loss.describe(
                                                mayDescribe, group -> mayDescribeOther.test(ResourceType.GROUP, group)))
                                .setLossId(loss.id()));
            }
        }
    }

    /** Writes a node's metrics to the sink, and then the numbers of the cluster's problems and of its own. */
    public static void readWithProblems(int nodeId, MetadataImage image, NodeStats stats, MetricSink sink) {
        ClusterAlerts alerts = new ClusterAlerts(image, topic -> true, topic -> true, (type, name) -> true);
        alerts.addNode(nodeId, stats.readLocally(METRICS, sink));
        Map<String, Long> counts = alerts.list(false).stream()
                .collect(Collectors.groupingBy(DescribedProblem::kind, Collectors.counting()));
        for (AlertKind kind : AlertKind.values()) {
            if (kind.severity() != AlertKind.Severity.RISK) {
                sink.value(
                        BrokerMetrics.PROBLEMS,
                        counts.getOrDefault(kind.label(), 0L),
                        kind.label(),
                        kind.severity().label());
            }
        }
    }

    /** Critical items come first, and a roll call before the lost leases and leaders that it causes. */
    List<DescribedProblem> list(boolean withRisks) {
        return found.entrySet().stream()
                .filter(each -> withRisks || each.getKey() != AlertKind.Severity.RISK)
                .flatMap(each -> each.getValue().stream()
                        .sorted(Comparator.comparing(problem -> !problem.kind().equals(AlertKind.ROLL_CALL.label()))))
                .toList();
    }

    /** Release 1.1.0 stored one loss with the names of all topics of an election. */
    private boolean isShown(Loss loss) {
        boolean namesTopics = loss.topic().isEmpty() && loss.origin().equals(Loss.ELECTION);
        return namesTopics ? image.topics().stream().allMatch(topic -> isShown(topic.name())) : isShown(loss.topic());
    }

    /** A user learns that something is hidden, because an empty list means that all is well. */
    private boolean isShown(String topic) {
        boolean shown = topic.isEmpty() || mayDescribe.test(topic);
        if (!shown) {
            add(AlertKind.HIDDEN_PROBLEMS, NO_NODE, "There are problems in topics that you may not describe.");
        }
        return shown;
    }

    private void checkPartitions() {
        List<TopicInfo> topics = image.topics().stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(each -> each.leader() == PartitionInfo.NO_LEADER || isUnderReplicated(each)))
                .filter(topic -> isShown(topic.name()))
                .toList();
        for (LeaderlessReporter.Finding finding : LeaderlessReporter.find(image, topics)) {
            add(
                    AlertKind.OFFLINE_PARTITIONS,
                    NO_NODE,
                    have(finding.partitions(), "partition") + " no leader. " + finding.text());
        }
        long underReplicated = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(ClusterAlerts::isUnderReplicated)
                .count();
        if (underReplicated > 0) {
            add(
                    AlertKind.UNDER_REPLICATED_PARTITIONS,
                    NO_NODE,
                    have(underReplicated, "partition") + " a replica outside the ISR." + describeAbsences(topics));
        }
    }

    private String describeAbsences(List<TopicInfo> topics) {
        Set<String> sentences = new TreeSet<>();
        topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(p -> p.leader() >= 0)
                .forEach(p -> NodeIds.without(p.replicas(), p.inSyncReplicas())
                        .forEach(node -> sentences.add(" Node " + node + " is missing, because "
                                + (Demotion.causeOf(image, node) == Demotion.Cause.FULL_DISK
                                        ? "it ran out of disk space"
                                        : IsrExit.of(image, p, node).text())
                                + ".")));
        return sentences.stream().limit(ABSENCES_MAX).collect(Collectors.joining());
    }

    private void checkDemotion(int node) {
        Demotion.Cause cause = Demotion.causeOf(image, node);
        if (cause != null) {
            long needing = Demotion.partitionsNeeding(image, node);
            add(
                    AlertKind.NODE_DEMOTED,
                    node,
                    "Node " + node + " is demoted, because " + cause.text() + "."
                            + (needing == 0
                                    ? ""
                                    : " " + have(needing, "partition")
                                            + " too few other in-sync replicas, so it stays in the ISR."));
        }
    }

    /** The right to list the problems is also the right to list the ACLs. */
    private void checkAcls() {
        List<String> acls = AclSet.in(image).ineffective();
        acls.stream().limit(ACLS_MAX).forEach(acl -> add(AlertKind.INEFFECTIVE_ACL, NO_NODE, "The ACL " + acl));
        if (acls.size() > ACLS_MAX) {
            add(
                    AlertKind.INEFFECTIVE_ACL,
                    NO_NODE,
                    "Further ACLs that match no request: " + (acls.size() - ACLS_MAX) + ".");
        }
    }

    private static boolean isUnderReplicated(PartitionInfo partition) {
        return partition.inSyncReplicas().size() < partition.replicas().size();
    }

    void addRisks(BrokerSettings settings) {
        new RiskySettings(image, settings, mayDescribe)
                .list()
                .forEach(risk -> add(AlertKind.RISKY_SETTING, NO_NODE, risk));
    }

    void addUnreachable(int id, String cause) {
        add(AlertKind.NODE_UNREACHABLE, id, "Node " + id + " does not respond: " + cause);
    }

    void addNode(int id, NodeStats.Reading reading) {
        checkNode(id, reading);
        conflicts
                .ofRetention(id, reading.retention())
                .ifPresent(each -> add(AlertKind.CONFLICTING_SETTINGS, NO_NODE, each));
        checkBacklogs(id, reading);
        for (StatsAlert alert : reading.alerts()) {
            // During a roll call, that error is from the restart before it.
            boolean outdated =
                    alert.kind().equals(AlertKind.LEASE_LOST.label()) && reports(reading, AlertKind.ROLL_CALL);
            if (!outdated && isShown(alert.topic())) {
                Stream.of(AlertKind.values())
                        .filter(kind -> kind.label().equals(alert.kind()))
                        .findFirst()
                        .ifPresentOrElse(
                                kind -> add(kind, id, shownMessage(alert)), () -> addOfLaterRelease(id, alert));
            }
        }
    }

    private String shownMessage(StatsAlert alert) {
        return alert.message()
                + alert.details().stream()
                        .filter(each -> Stream.of(AlertSink.Right.values())
                                .anyMatch(right -> right.name().equals(each.right()) && has(right, each.resource())))
                        .map(each -> " " + each.text())
                        .collect(Collectors.joining());
    }

    private boolean has(AlertSink.Right right, String resource) {
        return switch (right) {
            case DESCRIBE_TOPIC -> mayDescribe.test(resource);
            case READ_TOPIC -> mayRead.test(resource);
            case DESCRIBE_ALL_TOPICS ->
                image.topics().stream().map(TopicInfo::name).allMatch(mayDescribe);
            case DESCRIBE_GROUP -> mayDescribeOther.test(ResourceType.GROUP, resource);
            case DESCRIBE_TRANSACTION -> mayDescribeOther.test(ResourceType.TRANSACTIONAL_ID, resource);
        };
    }

    private void addOfLaterRelease(int id, StatsAlert alert) {
        add(
                AlertKind.Severity.WARNING,
                new DescribedProblem()
                        .setKind(alert.kind())
                        .setMessage(shownMessage(alert))
                        .setNode(id)
                        .setRemedy("Run rowlock doctor against node " + id + ", which has a later release."));
    }

    private void checkNode(int id, NodeStats.Reading reading) {
        String node = "Node " + id;
        if (reading.byLabel(BrokerMetrics.LEASE_HELD).containsValue(0.0)
                && (reports(reading, AlertKind.ROLL_CALL) || !reports(reading, AlertKind.LEASE_LOST))) {
            add(
                    AlertKind.LEASE_LOST,
                    id,
                    node + " cannot renew its lease: "
                            + (reports(reading, AlertKind.ROLL_CALL)
                                    ? "it waits for the roll call."
                                    : reports(reading, AlertKind.SLOW_DISK)
                                            ? "check its disk. Its view of the cluster may be outdated, so run rowlock doctor against another node."
                                            : "check PostgreSQL."));
        }
        if (reading.value(BrokerMetrics.DISK_FULL) > 0 && !reports(reading, AlertKind.DISK_FULL)) {
            add(AlertKind.DISK_FULL, id, node + " rejects records, because its disk is full.");
        }
        if (reading.value(BrokerMetrics.SUPER_USERS_ONLY) > 0) {
            add(
                    AlertKind.SUPER_USERS_ONLY,
                    id,
                    node + " serves only super users: confirm the restored users and ACLs.");
        }
        long offline = reading.byLabel(BrokerMetrics.PARTITIONS)
                .getOrDefault("offline", 0.0)
                .longValue();
        if (offline > 0 && !reports(reading, AlertKind.OFFLINE_REPLICAS)) {
            add(
                    AlertKind.OFFLINE_REPLICAS,
                    id,
                    "On node " + id + ", " + have(offline, "replica") + " a failed disk or log.");
        }
        long underMinIsr = (long) reading.value(BrokerMetrics.UNDER_MIN_ISR);
        if (underMinIsr > 0) {
            add(
                    AlertKind.UNDER_MIN_ISR,
                    id,
                    "On node " + id + ", " + have(underMinIsr, "partition")
                            + " too few in-sync replicas to accept writes.");
        }
    }

    private static boolean reports(NodeStats.Reading reading, AlertKind kind) {
        return reading.alerts().stream().anyMatch(alert -> alert.kind().equals(kind.label()));
    }

    private void checkBacklogs(int id, NodeStats.Reading reading) {
        long blocked = (long) reading.value(BrokerMetrics.TRANSACTION_AGE);
        if (blocked >= LONG_TRANSACTION_SECONDS && !reports(reading, AlertKind.LONG_TRANSACTION)) {
            add(
                    AlertKind.LONG_TRANSACTION,
                    id,
                    "A transaction has blocked read_committed consumers for " + blocked + " s.");
        }
        atLeast(
                reading,
                BrokerMetrics.OUTBOX_AGE,
                OUTBOX_DELAY_SECONDS,
                (name, age) -> add(
                        AlertKind.OUTBOX_DELAYED, id, "A row of the outbox " + name + " has waited " + age + " s."));
        if (!reports(reading, AlertKind.OUTBOX_PARKED)) {
            atLeast(
                    reading,
                    BrokerMetrics.OUTBOX_PARKED,
                    1,
                    (name, rows) -> add(
                            AlertKind.OUTBOX_PARKED,
                            id,
                            have(rows, "row") + " been parked in the outbox \"" + name + "\"."));
        }
        atLeast(
                reading,
                BrokerMetrics.LINK_LAG_SECONDS,
                LINK_LAG_SECONDS,
                (name, lag) ->
                        add(AlertKind.LINK_DELAYED, id, "The link " + name + " is " + lag + " s behind its source."));
    }

    private static void atLeast(
            NodeStats.Reading reading, Metric metric, long threshold, BiConsumer<String, Long> action) {
        reading.byLabel(metric).forEach((label, value) -> {
            if (value >= threshold) {
                action.accept(label, value.longValue());
            }
        });
    }

    private static String have(long count, String noun) {
        return count + " " + noun + (count == 1 ? " has" : "s have");
    }

    private static DescribedProblem describe(AlertKind kind, int node, String message) {
        return new DescribedProblem()
                .setKind(kind.label())
                .setMessage(message)
                .setRemedy(kind.remedy())
                .setNode(CLUSTER_WIDE.contains(kind) ? NO_NODE : node);
    }

    private void add(AlertKind kind, int node, String message) {
        add(kind.severity(), describe(kind, node, message));
    }

    private void add(AlertKind.Severity severity, DescribedProblem problem) {
        found.computeIfAbsent(severity, any -> new LinkedHashSet<>()).add(problem.setSeverity(severity.label()));
    }
}
