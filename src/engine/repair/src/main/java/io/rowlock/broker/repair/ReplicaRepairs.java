package io.rowlock.broker.repair;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.DamageReports;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.damage.LogDamage;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Repairs the damaged segments of this node one at a time, retries failed attempts, and reports what is left.
 * Thread-safe.
 *
 * <p>A leader with damage hands over its leadership at most once a minute, and only once for records without a copy. If
 * all replicas are damaged, the leadership would otherwise circle.
 */
public final class ReplicaRepairs implements DamageReports.Listener {
    private static final System.Logger LOG = System.getLogger(ReplicaRepairs.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(CHECK_INTERVAL, Duration.ofSeconds(30));
    private static final Backoff LONG_BACKOFF = new Backoff(CHECK_INTERVAL, Duration.ofMinutes(10));

    /** An attempt reads the whole segment, so the next one also waits this many times as long as it took. */
    private static final int IDLE_FACTOR = 4;

    /** If all replicas are damaged, the leadership circles at this pace. */
    private static final Duration HANDOVER_INTERVAL = Duration.ofMinutes(1);

    private static final int ALERTS_MAX = 100;

    private record Key(Partition partition, long baseOffset) {}

    /** One damaged segment. */
    private static final class Incident {
        String problem = "";
        String obstacle = "";
        OffsetSpan lost = OffsetSpan.NONE;
        /** The last span that was reported as lost. A later attempt may have failed. */
        OffsetSpan named = OffsetSpan.NONE;

        volatile OffsetSpan droppable = OffsetSpan.NONE;
        long dueNanos;
        int failures;
    }

    private final RepairContext node;

    // Guarded by this object's lock.
    private final Map<Key, Incident> incidents = new LinkedHashMap<>();
    private final Map<SegmentRepair.Outcome, Long> outcomes = new EnumMap<>(SegmentRepair.Outcome.class);

    private final Map<Partition, Long> handedOverAtNanos = new HashMap<>();

    private final Set<Partition> verifyingLeader = new HashSet<>();
    private boolean running;
    private boolean stopped;

    public ReplicaRepairs(RepairContext node) {
        this.node = node;
    }

    @Override
    public synchronized void onDamage(Partition partition, long baseOffset, LogDamage.Finding finding) {
        Incident incident = incidents.computeIfAbsent(new Key(partition, baseOffset), key -> new Incident());
        if (incident.problem.isEmpty()) {
            incident.dueNanos = node.clock().monotonicNanos();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "In segment {0} of partition {1}, {2}. Starting a repair. Check the disk.",
                    Long.toString(baseOffset),
                    partition,
                    finding.problem());
        }
        incident.problem = finding.problem();
        if (finding.inRecords()
                && partition.view().status() == PartitionView.Status.LEADING
                && mayHandOver(partition, incident)) {
            handedOverAtNanos.put(partition, node.clock().monotonicNanos());
            partition.repairAccess().handOver();
        }
        if (!running && !stopped) {
            running = true;
            node.scheduler().schedule(Duration.ZERO, this::next);
        }
    }

    /** The leadership may have returned, or found no successor. Another handover is useless if no replica has the records. */
    private boolean mayHandOver(Partition partition, Incident incident) {
        Long last = handedOverAtNanos.get(partition);
        return last == null
                || (incident.lost.isEmpty() && node.clock().monotonicNanos() - last >= HANDOVER_INTERVAL.toNanos());
    }

    /** The leader verifies what it reads for a repair, even from its tail, and so finds its own damage. */
    @Override
    public synchronized void onInvalidFetch(Partition partition, int leader, long offset) {
        if (stopped || !verifyingLeader.add(partition)) {
            return;
        }
        CopySource source = new CopySource.Replica(node, partition, leader);
        Stages.supply(node.thread(), () -> source.read(offset, Long.MAX_VALUE))
                .thenCompose(sent -> sent)
                .whenComplete((response, failure) -> {
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "Requested that " + source + " verify partition " + partition,
                            failure);
                    synchronized (this) {
                        verifyingLeader.remove(partition);
                    }
                });
    }

    private synchronized void next() {
        incidents
                .keySet()
                .removeIf(key -> key.partition().view().status().isTerminal()
                        || key.partition().view().status() == PartitionView.Status.OFFLINE);
        handedOverAtNanos.keySet().retainAll(damaged());
        running = !stopped && !incidents.isEmpty();
        if (!running) {
            return;
        }
        long now = node.clock().monotonicNanos();
        Map.Entry<Key, Incident> first =
                Collections.min(incidents.entrySet(), Comparator.comparingLong(each -> each.getValue().dueNanos - now));
        Key key = first.getKey();
        Incident incident = first.getValue();
        LogSnapshot log = key.partition().view().snapshot();
        if (log == null || incident.dueNanos - now > 0) {
            node.scheduler().schedule(CHECK_INTERVAL, this::next);
            return;
        }
        SegmentRepair repair = new SegmentRepair(
                node, key.partition(), log, key.baseOffset(), span -> incident.droppable.covers(span));
        Stages.call(repair::run).whenComplete((outcome, failure) -> {
            if (failure != null) {
                postpone(key, incident, now, OffsetSpan.NONE, describe(failure));
            } else if (outcome == SegmentRepair.Outcome.NO_COPY) {
                postpone(
                        key,
                        incident,
                        now,
                        repair.lost(),
                        withoutCopy(key.partition().key(), repair.lost()));
            } else {
                resolve(key, log, outcome);
            }
            node.scheduler().schedule(Duration.ZERO, this::next);
        });
    }

    private static String describe(Throwable failure) {
        return "The repair is retried: " + OutageLogger.reason(failure)
                + (Stages.cause(failure) instanceof NoSuchFileException
                        ? " is missing. If the partition's whole directory is missing, restart the node."
                        : ".");
    }

    private static String withoutCopy(PartitionKey key, OffsetSpan lost) {
        return "No replica or bucket has a usable copy of " + lost
                + ". To drop them, run: rowlock cluster drop-damaged " + key.topic() + " " + key.index() + " "
                + lost.first() + " " + lost.last();
    }

    private synchronized void postpone(Key key, Incident incident, long beganNanos, OffsetSpan lost, String obstacle) {
        if (!obstacle.equals(incident.obstacle) && !stopped) {
            LOG.log(
                    lost.isEmpty() ? System.Logger.Level.WARNING : System.Logger.Level.ERROR,
                    "Partition {0} is still damaged. {1}",
                    key.partition(),
                    obstacle);
        }
        long now = node.clock().monotonicNanos();
        incident.obstacle = obstacle;
        incident.lost = lost;
        incident.named = lost.isEmpty() ? incident.named : lost;
        incident.failures++;
        Duration pause = (lost.isEmpty() ? BACKOFF : LONG_BACKOFF).pause(incident.failures);
        incident.dueNanos = now
                + pause.toNanos()
                + Math.min(IDLE_FACTOR * (now - beganNanos), LONG_BACKOFF.max().toNanos());
    }

    private synchronized void resolve(Key key, LogSnapshot log, SegmentRepair.Outcome outcome) {
        if (outcome == SegmentRepair.Outcome.INTACT) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Segment {0} of partition {1} needs no repair any more",
                    Long.toString(key.baseOffset()),
                    key.partition());
        }
        outcomes.merge(outcome, 1L, Long::sum);
        incidents.remove(key);
        log.repair().damage().clear(key.baseOffset());
        key.partition().repairAccess().persistDamage().exceptionally(failure -> {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "The next start verifies a segment of " + key.partition() + " again",
                    failure);
            return null;
        });
    }

    /** Lets the repair drop these offsets if it again finds no copy. Returns false if they cover no reported range. */
    public synchronized boolean allowDrop(Partition partition, OffsetSpan span) {
        boolean accepted = false;
        for (Map.Entry<Key, Incident> each : incidents.entrySet()) {
            Incident incident = each.getValue();
            if (each.getKey().partition() == partition && !incident.named.isEmpty() && span.covers(incident.named)) {
                incident.droppable = incident.named;
                incident.dueNanos = node.clock().monotonicNanos();
                accepted = true;
            }
        }
        return accepted;
    }

    public synchronized Set<Partition> damaged() {
        return incidents.keySet().stream().map(Key::partition).collect(Collectors.toSet());
    }

    public synchronized void report(AlertSink alerts) {
        incidents.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getValue().lost.isEmpty()))
                .limit(ALERTS_MAX)
                .forEach(each -> {
                    Key key = each.getKey();
                    Incident incident = each.getValue();
                    alerts.report(
                            incident.lost.isEmpty() ? AlertKind.DAMAGED_REPLICA : AlertKind.UNREPAIRABLE_RECORDS,
                            key.partition().key().topic(),
                            "In segment " + key.baseOffset() + " of partition " + key.partition() + ", "
                                    + incident.problem + ". "
                                    + (incident.obstacle.isEmpty() ? "The node is repairing it." : incident.obstacle));
                });
    }

    public synchronized void read(MetricSink sink) {
        sink.value(BrokerMetrics.DAMAGED_SEGMENTS, incidents.size());
        for (SegmentRepair.Outcome outcome : EnumSet.complementOf(EnumSet.of(SegmentRepair.Outcome.NO_COPY))) {
            sink.value(
                    BrokerMetrics.SEGMENT_REPAIRS,
                    outcomes.getOrDefault(outcome, 0L),
                    outcome.name().toLowerCase(Locale.ROOT));
        }
    }

    /** A running repair ends when its partition closes. */
    public synchronized void stop() {
        stopped = true;
    }
}
