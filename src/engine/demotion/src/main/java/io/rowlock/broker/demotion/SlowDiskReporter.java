package io.rowlock.broker.demotion;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ReportSlowDiskRequest;
import io.rowlock.protocol.message.ReportSlowDiskResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of the peer API ReportSlowDisk. A node with a slow disk compares it with those of its peers, and has one of them commit
 * its demotion. Its own calls to the store would wait for {@code metadata-seen}, on that disk. Thread-safe, with one check at a time.
 *
 * <p>The node compares its best recent sample with the worst of each of up to three peers, and most peers that respond
 * must be four times faster. Load on all disks, or the end of a shared stall, would otherwise demote a node. The sample
 * must also exceed an absolute floor, so that a disk is not demoted for taking 2 ms instead of 0.4 ms.
 */
final class SlowDiskReporter {
    private static final System.Logger LOG = System.getLogger(SlowDiskReporter.class.getName());
    private static final int PEERS = 3;
    /** How many times slower than its peers a sick disk is. */
    private static final int RATIO = 4;
    /** Lower, so that a disk near the limit does not flap. */
    private static final int RETURN_RATIO = 2;

    private static final Duration PATIENCE = Duration.ofMillis(900);
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(10);

    private record PeerDisk(int node, ReportSlowDiskResponse response) {}

    private final DemotionContext node;
    private final DemotionCommits commits;
    private volatile boolean asSlowAsPeers;
    private volatile @Nullable String obstacle;
    private volatile boolean slow;
    /** A metadata version in which this node is demoted, and which its disk may keep it from applying. */
    private volatile long awaitedVersion;
    /** Rotates the peer that commits, because one may be cut off from the store. */
    private int attempts;

    SlowDiskReporter(DemotionContext node) {
        this.node = node;
        this.commits = new DemotionCommits(node.scheduler());
    }

    CompletionStage<ReportSlowDiskResponse> handle(ReportSlowDiskRequest request) {
        MetadataImage image = node.image();
        ReportSlowDiskResponse response = new ReportSlowDiskResponse()
                .setLatencyMs(node.probe().worstMillis())
                .setDemotedVersion(Demotion.isDemoted(image, request.nodeId()) ? image.version() : 0);
        if (!request.demote()) {
            return CompletableFuture.completedFuture(response);
        }
        return commits.commit(() -> node.leadership()
                        .demote(
                                request.nodeId(),
                                request.brokerEpoch(),
                                request.hung() ? Demotion.Cause.HUNG_DISK : Demotion.Cause.SLOW_DISK))
                .thenApply(reason -> response.setErrorMessage(reason.orElse(null)));
    }

    CompletionStage<?> check() {
        boolean wasSlow = slow;
        slow = node.isDiskSlow();
        if (slow && !wasSlow) {
            LOG.log(System.Logger.Level.WARNING, describeDisk());
        } else if (wasSlow && !slow) {
            LOG.log(System.Logger.Level.INFO, "The disk of node " + node.id() + " is no longer slow");
        }
        if (!slow) {
            // If the metadata is still behind, PostgreSQL is the cause, and the lease covers that.
            awaitedVersion = 0;
        }
        List<Integer> peers = slow ? peers() : List.of();
        if (peers.isEmpty()) {
            node.membership().suspendRenewals(false);
            asSlowAsPeers = false;
            return settle(slow ? "no other node is healthy" : null);
        }
        return Stages.forEach(peers, peer -> send(peer, false))
                .thenCompose(
                        all -> compare(all.stream().flatMap(Optional::stream).toList()));
    }

    /** Prefers other racks, because a whole rack may share the fault. */
    private List<Integer> peers() {
        MetadataImage image = node.image();
        NodeInfo self = image.node(node.id());
        String rack = self == null ? null : self.rack();
        return image.nodes().stream()
                .filter(peer -> peer.id() != node.id() && Demotion.isHealthy(image, peer.id()))
                .sorted(Comparator.comparing((NodeInfo peer) -> Objects.equals(peer.rack(), rack))
                        .thenComparing(peer -> peer.id() < node.id())
                        .thenComparing(NodeInfo::id))
                .limit(PEERS)
                .map(NodeInfo::id)
                .toList();
    }

    private CompletionStage<Void> compare(List<PeerDisk> peers) {
        boolean hung = node.probe().isHung();
        // A hung write can block the event loops of these requests. The lease is then the only way to tell the peers.
        node.membership()
                .suspendRenewals(hung && peers.isEmpty() && Demotion.partitionsNeeding(node.image(), node.id()) == 0);
        long own = node.probe().bestMillis();
        long similar = peers.stream()
                .mapToLong(peer -> peer.response().latencyMs())
                .filter(latency -> latency != Long.MAX_VALUE && latency >= own / RETURN_RATIO)
                .count();
        asSlowAsPeers = !hung && 2 * similar > peers.size();
        long demotedVersion = peers.stream()
                .mapToLong(peer -> peer.response().demotedVersion())
                .max()
                .orElse(0);
        if (demotedVersion > 0
                && own >= DiskProbe.INTERVAL.toMillis()
                && (hung || !Demotion.isDemoted(node.image(), node.id()))) {
            awaitedVersion = demotedVersion;
        }
        if (!node.isDiskSlow() || (demotedVersion > 0 && !hung)) {
            return settle(null);
        }
        List<PeerDisk> faster = peers.stream()
                .filter(peer -> peer.response().latencyMs() <= own / RATIO)
                .toList();
        if (2 * faster.size() <= peers.size()) {
            String reason = peers.isEmpty() ? "its peers do not respond" : "the disks of its peers are not much faster";
            return settle(demotedVersion > 0 ? null : reason);
        }
        return send(faster.get(Math.floorMod(attempts++, faster.size())).node(), true)
                .thenCompose(peer -> settle(
                        peer.isEmpty()
                                ? "no peer has confirmed the demotion yet"
                                : peer.get().response().errorMessage()));
    }

    /** Empty without a timely response. The limit is on the scheduler, because the connection's own is on its event loop. */
    private CompletionStage<Optional<PeerDisk>> send(int peer, boolean demote) {
        ReportSlowDiskRequest request = new ReportSlowDiskRequest()
                .setNodeId(node.id())
                .setBrokerEpoch(node.membership().brokerEpoch())
                .setHung(node.probe().isHung())
                .setDemote(demote);
        CompletionStage<Optional<PeerDisk>> sent = node.peers()
                .send(peer, ApiKey.REPORT_SLOW_DISK, request, ReportSlowDiskResponse.class, CONNECTION_TIMEOUT)
                .handle((response, failure) -> {
                    if (failure != null) {
                        LOG.log(System.Logger.Level.DEBUG, "Cannot report the slow disk to node " + peer, failure);
                        return Optional.empty();
                    }
                    return Optional.of(new PeerDisk(peer, response));
                });
        return Stages.limit(sent, node.scheduler(), PATIENCE, Optional::empty);
    }

    private CompletionStage<Void> settle(@Nullable String reason) {
        if (reason != null && !reason.equals(obstacle)) {
            LOG.log(System.Logger.Level.WARNING, "Node " + node.id() + " is not demoted, because " + reason);
        }
        obstacle = reason;
        return CompletableFuture.completedFuture(null);
    }

    /** Whether the disk is slow, but so are those of most peers. */
    boolean isAsSlowAsPeers() {
        return asSlowAsPeers;
    }

    boolean isMetadataStale() {
        return node.image().version() < awaitedVersion;
    }

    void report(AlertSink alerts) {
        String reason = obstacle;
        String failure = node.probe().failure();
        if (node.isDiskSlow()) {
            alerts.report(
                    AlertKind.SLOW_DISK,
                    "",
                    describeDisk() + (reason == null ? "" : " The node is not demoted, because " + reason + "."));
        } else if (failure != null && node.image().nodes().size() > 1) {
            alerts.report(
                    AlertKind.SLOW_DISK,
                    "",
                    "The disk of node " + node.id() + " cannot be measured, because the write to disk-probe fails: "
                            + failure);
        }
    }

    private String describeDisk() {
        return "The disk of node " + node.id()
                + (node.probe().isHung() ? " hangs: a small write has waited " : " is slow: a small write takes ")
                + node.probe().latestMillis() + " ms.";
    }
}
