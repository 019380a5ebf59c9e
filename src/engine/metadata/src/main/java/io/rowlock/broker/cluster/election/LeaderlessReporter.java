package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.PartitionSummaries;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Logs the partitions that have no leader, in one line for each cause. It logs a change at most every {@link #INTERVAL}, and repeats
 * an unchanged report every {@link #REMINDER}. Thread-safe.
 */
public final class LeaderlessReporter implements MetadataCache.Listener {

    /** Lets an election that is under way finish before the first report. */
    static final Duration DELAY = Duration.ofMillis(500);

    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final Duration REMINDER = Duration.ofMinutes(5);

    private static final System.Logger LOG = System.getLogger(LeaderlessReporter.class.getName());

    private enum Cause {
        NODES_DOWN,
        REPLICAS_OFFLINE,
        NO_COMPLETE_REPLICA,
        NO_COMPLETE_REPLICA_BUT_BACKUP
    }

    /** Names partitions that have no leader for one cause, and says what to do. */
    public record Finding(int partitions, String text) {}

    /** The partitions with one cause, and the nodes that can end it. */
    private record Group(List<String> partitions, Set<Integer> nodes) {}

    private final Scheduler scheduler;
    private final System.Logger log;
    private MetadataImage image = MetadataImage.EMPTY;
    private List<String> reported = List.of();
    private Duration sinceReport = Duration.ZERO;
    private boolean scheduled;
    private boolean closed;

    public LeaderlessReporter(Scheduler scheduler) {
        this(scheduler, LOG);
    }

    LeaderlessReporter(Scheduler scheduler, System.Logger log) {
        this.scheduler = scheduler;
        this.log = log;
    }

    @Override
    public synchronized void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        image = next;
        if (!scheduled && delta.changedPartitions().anyMatch(UncleanElections::isLeaderless)) {
            scheduled = true;
            scheduler.schedule(DELAY, this::check);
        }
    }

    /** Ends the reports. */
    public synchronized void close() {
        closed = true;
    }

    private synchronized void check() {
        if (closed) {
            return;
        }
        List<String> lines =
                find(image, image.topics()).stream().map(Finding::text).toList();
        sinceReport = sinceReport.plus(INTERVAL);
        if (!lines.equals(reported) || sinceReport.compareTo(REMINDER) >= 0) {
            lines.forEach(line -> log.log(System.Logger.Level.WARNING, line));
            if (lines.isEmpty() && !reported.isEmpty()) {
                log.log(System.Logger.Level.INFO, "Every partition has a leader again");
            }
            reported = lines;
            sinceReport = Duration.ZERO;
        }
        scheduled = !lines.isEmpty();
        if (scheduled) {
            scheduler.schedule(INTERVAL, this::check);
        }
    }

    /** Returns one finding for each cause in these topics. */
    public static List<Finding> find(MetadataImage image, Collection<TopicInfo> topics) {
        BackupState backup = BackupState.in(image);
        Map<Cause, Group> groups = new EnumMap<>(Cause.class);
        for (TopicInfo topic : topics) {
            boolean backedUp = backup.recoverableAtMillis() >= 0
                    && !Boolean.parseBoolean(topic.configs().get(TieringConfigs.COPY_DISABLE.name()));
            for (PartitionInfo p : topic.partitions()) {
                if (p.leader() == PartitionInfo.NO_LEADER) {
                    add(groups, topic.name() + "-" + p.index(), p, backedUp);
                }
            }
        }
        List<Finding> findings = new ArrayList<>();
        groups.forEach((cause, group) -> findings.add(new Finding(
                group.partitions().size(),
                "No leader for " + PartitionSummaries.ofPartitions(group.partitions()) + ": "
                        + explain(cause, group.nodes(), backup) + " rowlock.v_leaderless lists them.")));
        return findings;
    }

    private static void add(Map<Cause, Group> groups, String name, PartitionInfo p, boolean backedUp) {
        List<Integer> complete = new ArrayList<>(p.inSyncReplicas());
        complete.addAll(p.elr().replicas());
        List<Integer> down = complete.stream()
                .filter(id -> !p.offlineReplicas().contains(id))
                .toList();
        Cause lost = backedUp ? Cause.NO_COMPLETE_REPLICA_BUT_BACKUP : Cause.NO_COMPLETE_REPLICA;
        Cause cause = complete.isEmpty() ? lost : down.isEmpty() ? Cause.REPLICAS_OFFLINE : Cause.NODES_DOWN;
        Group group = groups.computeIfAbsent(cause, any -> new Group(new ArrayList<>(), new TreeSet<>()));
        group.partitions().add(name);
        group.nodes().addAll(complete.isEmpty() ? p.replicas() : down.isEmpty() ? complete : down);
    }

    private static String explain(Cause cause, Set<Integer> nodes, BackupState backup) {
        return switch (cause) {
            case NODES_DOWN ->
                "the replicas with all acknowledged records are on nodes " + nodes
                        + ", which are down. Start these nodes.";
            case REPLICAS_OFFLINE ->
                "the replicas with all acknowledged records are offline on nodes " + nodes
                        + ". The logs of these nodes name the disk or file to repair.";
            case NO_COMPLETE_REPLICA ->
                "no replica on nodes " + nodes
                        + " is known to have all acknowledged records. If a node was started without"
                        + " its volume, restart it with its previous data directory. If PostgreSQL was restored, start the"
                        + " nodes that rowlock.v_recovering waits for. Otherwise a replica has lost files or unsynced records:"
                        + " restore what you can, then run rowlock cluster elect-unclean, which gives up"
                        + " the records that the elected replica lacks.";
            case NO_COMPLETE_REPLICA_BUT_BACKUP ->
                explain(Cause.NO_COMPLETE_REPLICA, nodes, backup)
                        + " The bucket has the records that were committed before "
                        + Instant.ofEpochMilli(backup.recoverableAtMillis())
                        + ", and the elected replica downloads those first.";
        };
    }
}
