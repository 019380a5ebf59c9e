package io.rowlock.broker.cluster.election;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.OutageLogger;
import io.rowlock.broker.cluster.store.StoreCalls;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says which leaders this node does not hear any more although they keep their leases, so that those who are cut off together can
 * go on without them ({@link LeadershipStore#reportUnresponsive}). Thread-safe, never blocks.
 */
public final class IsolatedLeaderDetector {

    private static final System.Logger LOG = System.getLogger(IsolatedLeaderDetector.class.getName());
    /** Between two looks: a leader that is followed answers about as often. */
    static final Duration INTERVAL = Duration.ofMillis(500);
    /** So many looks after an answer was due others are asked for a word: whether they are heard tells who is cut off. */
    private static final int CHECKS_BEFORE_PROBE = 3;
    /** So many looks after it was said it is said again, long before it counts no more; sooner if it is another word. */
    static final int CHECKS_BETWEEN_REPORTS = 4;

    /** A registration that is not heard. Time counts by looks: a process that was paused itself has heard nobody meanwhile. */
    private static final class SilentLeader {
        private final long brokerEpoch;
        private int checks;
        private boolean reporting;
        /** Whom else this node heard when it last said so, and in which look that was; null if it is to be said again at once. */
        private @Nullable Set<Integer> reportedReachable;

        private int reportedInCheck;

        SilentLeader(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        boolean isReportDue(Set<Integer> others, int look) {
            return !reporting
                    && (!others.equals(reportedReachable) || look - reportedInCheck >= CHECKS_BETWEEN_REPORTS);
        }
    }

    /** What is to be said now. */
    private record Report(int silent, SilentLeader found, Set<Integer> others) {}

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<Duration> fetchMaxWait;
    private final Scheduler scheduler;
    private final OutageLogger outage;
    /** In which look each node was last heard. */
    private final Map<Integer, Integer> heard = new ConcurrentHashMap<>();

    private volatile int checks;
    private volatile boolean closed;

    // Guarded by this from here on.
    private final Map<Integer, SilentLeader> silentLeaders = new HashMap<>();
    /** Whom this node follows, with all who have replicas of what it follows there. */
    private Map<Integer, Set<Integer>> followed = Map.of();

    private @Nullable MetadataImage followedIn;

    /** @param answerPause for how long a leader that has no news may wait with its answer */
    public IsolatedLeaderDetector(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            Supplier<Duration> answerPause,
            Clock clock,
            Scheduler scheduler) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.fetchMaxWait = answerPause;
        this.scheduler = scheduler;
        this.outage = new OutageLogger(clock, LOG, "Telling of leaders that are not heard");
    }

    /** Begins to look. Call once. */
    void start() {
        scheduler.scheduleAligned(INTERVAL, this::next);
    }

    /** Says nothing more. */
    void close() {
        closed = true;
    }

    private void next() {
        if (!closed) {
            start();
            // Not while this is locked: the store may answer at once, and have metadata applied.
            check().forEach(this::send);
        }
    }

    /** {@code nodeId} has answered something. */
    void heard(int nodeId) {
        Integer now = checks;
        if (!now.equals(heard.get(nodeId))) {
            heard.put(nodeId, now);
        }
    }

    /** Whether a leader has not been heard for a while, so that all others are to be asked for a word. */
    synchronized boolean isAnySilent() {
        return silentLeaders.values().stream().anyMatch(each -> each.checks >= checksBeforeProbe());
    }

    /**
     * Whether this node does not hear {@code nodeId} and has to go on listening, though it may follow nothing there any more; or has to
     * know whether it hears it, because both follow a leader that is not heard.
     */
    synchronized boolean needsConnection(int nodeId) {
        return isSilent(nodeId)
                || followed.entrySet().stream()
                        .anyMatch(each -> each.getValue().contains(nodeId) && isSilent(each.getKey()));
    }

    private boolean isSilent(int nodeId) {
        SilentLeader found = silentLeaders.get(nodeId);
        return found != null && found.checks >= checksBeforeProbe();
    }

    /** A question to a leader that has no news is answered after those before it, and so must not be asked without need. */
    private long checksBeforeProbe() {
        return CHECKS_BEFORE_PROBE + fetchMaxWait.get().dividedBy(INTERVAL);
    }

    private synchronized List<Report> check() {
        checks++;
        MetadataImage now = image.get();
        if (now != followedIn) {
            followed = leaders(now, membership.nodeId());
            followedIn = now;
        }
        Set<Integer> watched = new HashSet<>(followed.keySet());
        watched.addAll(silentLeaders.keySet());
        Set<Integer> others = new HashSet<>();
        heard.keySet().stream()
                .filter(id -> respondedWithin(id, checksBeforeProbe()))
                .forEach(others::add);
        List<Report> toSay = new ArrayList<>();
        long patience = membership.leaseTtl().plus(fetchMaxWait.get()).dividedBy(INTERVAL);
        for (int id : watched) {
            NodeInfo node = now.node(id);
            if (node == null || !node.isServing() || respondedWithin(id, 1)) {
                silentLeaders.remove(id);
                continue;
            }
            SilentLeader found = silentLeaders.get(id);
            if (found == null || found.brokerEpoch != node.brokerEpoch()) {
                found = new SilentLeader(node.brokerEpoch());
                silentLeaders.put(id, found);
            }
            if (++found.checks >= patience && found.isReportDue(others, checks) && membership.isHeld()) {
                found.reporting = true;
                found.reportedReachable = others;
                found.reportedInCheck = checks;
                toSay.add(new Report(id, found, others));
            }
        }
        return toSay;
    }

    private static Map<Integer, Set<Integer>> leaders(MetadataImage now, int self) {
        Map<Integer, Set<Integer>> leaders = new HashMap<>();
        for (TopicInfo topic : now.topics()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.replicas().contains(self)
                        && !partition.offlineReplicas().contains(self)
                        && partition.leader() != self
                        && partition.leader() != PartitionInfo.NO_LEADER) {
                    leaders.computeIfAbsent(partition.leader(), leader -> new HashSet<>())
                            .addAll(partition.replicas());
                }
            }
        }
        return leaders;
    }

    private boolean respondedWithin(int nodeId, long looksAgoMax) {
        Integer last = heard.get(nodeId);
        return last != null && checks - last <= looksAgoMax;
    }

    private void send(Report word) {
        StoreCalls.call(() -> store.reportUnresponsive(
                        membership.nodeId(),
                        membership.brokerEpoch(),
                        word.silent(),
                        word.found().brokerEpoch,
                        word.others()))
                .whenComplete((moved, failure) ->
                        onReported(word.silent(), word.found(), moved == null ? 0 : moved, failure));
    }

    private synchronized void onReported(int silent, SilentLeader found, int moved, @Nullable Throwable failure) {
        found.reporting = false;
        if (failure != null) {
            found.reportedReachable = null;
            outage.failed(failure);
            return;
        }
        outage.succeeded();
        if (moved > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Node {0} keeps its lease, but its followers do not hear it: others lead {1} partitions that it led",
                    silent,
                    moved);
        }
    }
}
