package io.rowlock.broker.balancer.plan;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.config.replication.ReassignmentConfigs;
import io.rowlock.planner.RackSpread;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which nodes may receive replicas, and which must give them up. */
final class NodeRoles {

    private static final int SECONDS_PER_MINUTE = 60;

    private final MetadataImage image;
    private final Set<Integer> dead;
    private final Duration deadAfter;
    private final Set<Integer> holders = new TreeSet<>();
    private final Set<Integer> retiring;
    private final Set<Integer> cordoned;
    private final List<Integer> targets;

    NodeRoles(ClusterView view, List<PlannedPartition> partitions) {
        this.image = view.image();
        this.dead = view.dead();
        this.deadAfter = view.settings().deadAfter();
        this.retiring = ReassignmentConfigs.retiring(image.brokerOverrides().allNodes());
        this.cordoned = ReassignmentConfigs.cordoned(image.brokerOverrides().allNodes());
        partitions.forEach(partition -> holders.addAll(partition.info.replicas()));
        this.targets =
                registered().filter(id -> isUp(id) && !cordoned.contains(id)).toList();
    }

    private Stream<Integer> registered() {
        return image.nodes().stream().map(NodeInfo::id).sorted();
    }

    /** The nodes that are up, and neither cordoned nor retiring. */
    List<Integer> targets() {
        return targets;
    }

    /** Like {@link #targets}, with the nodes that are down but may return soon. */
    List<Integer> expectedTargets() {
        return registered().filter(id -> !isDead(id) && !cordoned.contains(id)).toList();
    }

    /** The nodes that have replicas and are down or demoted, unless they are retiring. */
    List<Integer> missing() {
        return holders.stream().filter(id -> !isUp(id) && !isRetiring(id)).toList();
    }

    Set<Integer> retiring() {
        return retiring;
    }

    boolean hasReplicas(int node) {
        return holders.contains(node);
    }

    /** Whether the node follows its leaders, even if it is demoted. */
    boolean isRunning(int node) {
        NodeInfo info = image.node(node);
        return info != null && info.isActive() && !isDead(node);
    }

    /** False for a demoted node, which gets no new replicas. */
    boolean isUp(int node) {
        return Demotion.isHealthy(image, node);
    }

    boolean isDemoted(int node) {
        return Demotion.isDemoted(image, node);
    }

    boolean isDead(int node) {
        return dead.contains(node) && !isUp(node);
    }

    boolean isRetiring(int node) {
        return retiring.contains(node);
    }

    boolean isCordoned(int node) {
        return cordoned.contains(node);
    }

    /** See {@link NodeInfo#failureDomain}. */
    String rack(int node) {
        NodeInfo info = image.node(node);
        return info == null ? "" : info.failureDomain();
    }

    RackSpread spread(List<Integer> replicas) {
        return RackSpread.of(replicas.stream().map(this::rack).toList());
    }

    /** Returns why the replicas of a missing node stay, or null if they are to be replaced. */
    @Nullable
    String whyKept(int node) {
        if (isRunning(node)) {
            return "Node " + node + " is demoted. Run rowlock cluster drain if it will not recover.";
        }
        if (!isDead(node)) {
            return "Node " + node + " is down. Its replicas are replaced after " + deadTime() + ".";
        }
        List<Integer> missing = missing().stream().filter(id -> !isRunning(id)).toList();
        List<Integer> members = Stream.concat(
                        missing.stream(), registered().filter(id -> isRunning(id) && !isRetiring(id)))
                .toList();
        List<Integer> inRack =
                members.stream().filter(id -> rack(id).equals(rack(node))).toList();
        String advice = " Start them, or run rowlock cluster drain if they will not return.";
        if (!rack(node).isEmpty() && inRack.size() > 1 && missing.containsAll(inRack)) {
            return "The nodes " + inRack + " are down, which is their whole rack." + advice;
        }
        return 3 * missing.size() > members.size()
                ? "The nodes " + missing + " are down, which is over a third of the cluster." + advice
                : null;
    }

    /** The value of {@code balancer.dead.node.ms}, for a sentence. */
    String deadTime() {
        long seconds = deadAfter.toSeconds();
        return seconds % SECONDS_PER_MINUTE == 0 ? deadAfter.toMinutes() + " min" : seconds + " s";
    }
}
