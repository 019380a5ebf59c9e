package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.PartitionSummaries;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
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
        NO_COMPLETE_REPLICA
    }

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
        List<String> lines = describe(image);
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

    private static List<String> describe(MetadataImage image) {
        Map<Cause, Group> groups = new EnumMap<>(Cause.class);
        for (TopicInfo topic : image.topics()) {
            for (PartitionInfo p : topic.partitions()) {
                if (p.leader() == PartitionInfo.NO_LEADER) {
                    add(groups, topic.name() + "-" + p.index(), p);
                }
            }
        }
        List<String> lines = new ArrayList<>();
        groups.forEach(
                (cause, group) -> lines.add("No leader for " + PartitionSummaries.ofPartitions(group.partitions())
                        + ": " + explain(cause, group.nodes()) + " rowlock.v_leaderless lists them."));
        return lines;
    }

    private static void add(Map<Cause, Group> groups, String name, PartitionInfo p) {
        List<Integer> complete = new ArrayList<>(p.inSyncReplicas());
        complete.addAll(p.elr().replicas());
        List<Integer> down = complete.stream()
                .filter(id -> !p.offlineReplicas().contains(id))
                .toList();
        Cause cause = complete.isEmpty()
                ? Cause.NO_COMPLETE_REPLICA
                : down.isEmpty() ? Cause.REPLICAS_OFFLINE : Cause.NODES_DOWN;
        Group group = groups.computeIfAbsent(cause, any -> new Group(new ArrayList<>(), new TreeSet<>()));
        group.partitions().add(name);
        group.nodes().addAll(complete.isEmpty() ? p.replicas() : down.isEmpty() ? complete : down);
    }

    private static String explain(Cause cause, Set<Integer> nodes) {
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
                        + " restore what you can, then run kafka-leader-election.sh --election-type unclean, which gives up"
                        + " the records that the elected replica lacks.";
        };
    }
}
