package io.rowlock.broker.balancer;

import io.rowlock.broker.balancer.plan.BalancePlanner;
import io.rowlock.broker.balancer.plan.ClusterView;
import io.rowlock.broker.balancer.plan.DiskReport;
import io.rowlock.broker.cluster.balance.BalancerChange;
import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.Refusal;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.placement.Redundancy;
import io.rowlock.broker.config.replication.BalancerValues;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves replicas by itself, while this node is the healthy one with the lowest id. Every node observes the cluster, so that it can take
 * over. Thread-safe.
 *
 * <p>It needs no lease of its own. The store commits a check only under this node's lease, and on top of the state that the check saw.
 */
public final class Balancer {

    private static final System.Logger LOG = System.getLogger(Balancer.class.getName());

    /** The interval while moves run, so that small partitions follow each other quickly. */
    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(1);

    /** Disks fill and rests end without a change of the metadata, so an idle balancer plans again after so many intervals. */
    private static final int IDLE_CHECKS = 12;

    /** The input of a plan, apart from the disks and the time. */
    private record Situation(long version, Set<Integer> dead) {}

    private final BalancerContext node;
    private final Membership membership;
    private final RestingPartitions resting;
    private final OutageLogger outage;
    private final PeriodicTask checks;

    // Used by one stage at a time.
    private final DownNodes downNodes = new DownNodes();
    private long checkedAtNanos;
    private long countedAtNanos;
    private boolean wasSteady;
    private @Nullable Situation idleIn;
    private int idleChecks;

    public Balancer(BalancerContext node, Membership membership) {
        this.node = node;
        this.membership = membership;
        this.resting = new RestingPartitions(node.clock());
        this.countedAtNanos = node.clock().monotonicNanos();
        this.outage = new OutageLogger(node.clock(), LOG, "The balancer's check").periodic();
        this.checks = new PeriodicTask(
                node.scheduler(),
                this::pause,
                () -> CompletableFuture.supplyAsync(this::check, node.planners())
                        .thenCompose(stage -> stage)
                        .thenRun(outage::succeeded),
                outage::failed);
    }

    /** Call it once. */
    public void start() {
        node.metadata().addListener(resting::apply);
        checks.start();
    }

    public void stop() {
        checks.stop();
    }

    /** Whether this node is the one that moves replicas. */
    public boolean isInCharge(MetadataImage image) {
        return nodeInCharge(image) == membership.nodeId();
    }

    /** A node that keeps restarting would never run long enough to replace itself. */
    private static int nodeInCharge(MetadataImage image) {
        return image.nodes().stream()
                .mapToInt(NodeInfo::id)
                .filter(id -> Demotion.isHealthy(image, id))
                .min()
                .orElseGet(image::firstActiveNode);
    }

    private Duration pause() {
        Duration interval = node.settings().get().balancer().interval();
        boolean busy = BalancerState.in(node.metadata().image()).runningCount() > 0;
        return busy ? Collections.min(List.of(interval, BUSY_INTERVAL)) : interval;
    }

    private CompletionStage<Void> check() {
        MetadataImage image = node.metadata().image();
        BalancerValues settings = node.settings().get().balancer();
        resting.removeExpired(settings.rest());
        Set<Integer> dead = downNodes.update(image, steadyNanos(settings.interval()), settings.deadAfter());
        Situation situation = new Situation(image.version(), dead);
        if (!wasSteady
                || !isInCharge(image)
                || !mayHaveWork(image, settings)
                || (situation.equals(idleIn) && ++idleChecks < IDLE_CHECKS)) {
            return CompletableFuture.completedFuture(null);
        }
        idleIn = null;
        idleChecks = 0;
        List<Integer> active = image.nodes().stream()
                .filter(NodeInfo::isActive)
                .map(NodeInfo::id)
                .sorted()
                .toList();
        return node.disks()
                .gather(active)
                .thenComposeAsync(
                        disks -> {
                            BalancerChange change = plan(dead, disks);
                            idleIn = change.isEmpty() && disks.size() == active.size() ? situation : null;
                            return change.isEmpty() || checks.isStopped()
                                    ? CompletableFuture.<Void>completedFuture(null)
                                    : commit(change);
                        },
                        node.planners());
    }

    /** Returns the time since the last check, if the lease was steady at both. A pause of this process counts only in part. */
    private long steadyNanos(Duration interval) {
        long now = node.clock().monotonicNanos();
        boolean steady = membership.isSteady();
        long nanos = steady && wasSteady ? Math.min(now - checkedAtNanos, 2 * interval.toNanos()) : 0;
        checkedAtNanos = now;
        wasSteady = steady;
        return nanos;
    }

    private static boolean mayHaveWork(MetadataImage image, BalancerValues settings) {
        BalancerState state = BalancerState.in(image);
        return (image.nodes().size() > 1 && (BalancerState.isEnabled(image, settings) || mayRaise(image, settings)))
                || !ReassignmentConfigs.retiring(image.brokerOverrides().allNodes())
                        .isEmpty()
                || state.runningCount() > 0
                || !state.refusals().isEmpty();
    }

    private static boolean mayRaise(MetadataImage image, BalancerValues settings) {
        return settings.raisesFactors()
                && image.topics().stream().anyMatch(topic -> Redundancy.isAutomatic(topic.configs()));
    }

    /** Plans from the newest image, because a node that does not respond delays the reports by seconds. */
    private BalancerChange plan(Set<Integer> dead, Map<Integer, DiskReport> disks) {
        MetadataImage image = node.metadata().image();
        BalancerValues settings = node.settings().get().balancer();
        return BalancePlanner.plan(new ClusterView(
                image,
                settings,
                dead,
                disks,
                id -> resting.mobility(id, settings.rest()),
                isCountDue(settings),
                node.clock().wallMillis()));
    }

    /** Planning the counts is expensive in a large cluster. After a restart, this node also does not know yet which partitions rest. */
    private boolean isCountDue(BalancerValues settings) {
        long now = node.clock().monotonicNanos();
        boolean due = resting.covers(settings.rest())
                && now - countedAtNanos >= IDLE_CHECKS / 2 * settings.interval().toNanos();
        countedAtNanos = due ? now : countedAtNanos;
        return due;
    }

    private CompletionStage<Void> commit(BalancerChange change) {
        BalancerState before = BalancerState.in(node.metadata().image());
        return node.store()
                .balance(membership.nodeId(), membership.brokerEpoch(), change)
                .thenCompose(committed -> {
                    if (committed.result()) {
                        log(before, change);
                    }
                    return node.applied().apply(committed.version());
                });
    }

    private static void log(BalancerState before, BalancerChange change) {
        change.next().moves().stream()
                .filter(move -> change.steps().containsKey(move.partition())
                        && !before.moves().contains(move))
                .forEach(move -> {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "The balancer "
                                    + (move.state() == BalancerMove.State.RUNNING ? "moves " : "cancels the move of ")
                                    + move.topic() + "-" + move.partition().index() + " from " + move.from() + " to "
                                    + move.to() + ". " + move.explanation());
                });
        Set<String> known = before.refusals().stream().map(Refusal::explanation).collect(Collectors.toSet());
        change.next().refusals().stream()
                .filter(refusal -> !known.contains(refusal.explanation()))
                .forEach(refusal -> LOG.log(System.Logger.Level.INFO, "The balancer waits. " + refusal.explanation()));
    }
}
