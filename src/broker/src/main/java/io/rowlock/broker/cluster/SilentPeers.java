package io.rowlock.broker.cluster;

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
 * go on without them ({@link LeadershipStore#testifySilent}). Thread-safe, never blocks.
 */
public final class SilentPeers {

    private static final System.Logger LOG = System.getLogger(SilentPeers.class.getName());
    /** Between two looks: a leader that is followed answers about as often. */
    static final Duration INTERVAL = Duration.ofMillis(500);
    /** So many looks after an answer was due others are asked for a word: whether they are heard tells who is cut off. */
    private static final int LOOKS_TO_DOUBT = 3;
    /** So many looks after it was said it is said again, long before it counts no more; sooner if it is another word. */
    static final int LOOKS_TO_REPEAT = 4;

    /** A registration that is not heard. Time counts by looks: a process that was paused itself has heard nobody meanwhile. */
    private static final class Quiet {
        private final long brokerEpoch;
        private int looks;
        private boolean saying;
        /** Whom else this node heard when it last said so, and in which look that was; null if it is to be said again at once. */
        private @Nullable Set<Integer> saidWith;

        private int saidIn;

        Quiet(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        boolean isToBeSaid(Set<Integer> others, int look) {
            return !saying && (!others.equals(saidWith) || look - saidIn >= LOOKS_TO_REPEAT);
        }
    }

    /** What is to be said now. */
    private record Word(int silent, Quiet found, Set<Integer> others) {}

    private final Membership membership;
    private final LeadershipStore store;
    private final Supplier<MetadataImage> image;
    private final Supplier<Duration> answerPause;
    private final Scheduler scheduler;
    private final OutageReport outage;
    /** In which look each node was last heard. */
    private final Map<Integer, Integer> heard = new ConcurrentHashMap<>();

    private volatile int looks;
    private volatile boolean closed;

    // Guarded by this from here on.
    private final Map<Integer, Quiet> quiet = new HashMap<>();
    /** Whom this node follows, with all who have replicas of what it follows there. */
    private Map<Integer, Set<Integer>> followed = Map.of();

    private @Nullable MetadataImage followedIn;

    /** @param answerPause for how long a leader that has no news may wait with its answer */
    public SilentPeers(
            Membership membership,
            LeadershipStore store,
            Supplier<MetadataImage> image,
            Supplier<Duration> answerPause,
            Clock clock,
            Scheduler scheduler) {
        this.membership = membership;
        this.store = store;
        this.image = image;
        this.answerPause = answerPause;
        this.scheduler = scheduler;
        this.outage = new OutageReport(clock, LOG, "Telling of leaders that are not heard");
    }

    /** Begins to look. Call once. */
    void start() {
        scheduler.onNextBeat(INTERVAL, this::next);
    }

    /** Says nothing more. */
    void close() {
        closed = true;
    }

    private void next() {
        if (!closed) {
            start();
            // Not while this is locked: the store may answer at once, and have metadata applied.
            look().forEach(this::say);
        }
    }

    /** {@code nodeId} has answered something. */
    void heard(int nodeId) {
        Integer now = looks;
        if (!now.equals(heard.get(nodeId))) {
            heard.put(nodeId, now);
        }
    }

    /** Whether a leader has not been heard for a while, so that all others are to be asked for a word. */
    synchronized boolean isAnySilent() {
        return quiet.values().stream().anyMatch(each -> each.looks >= looksToDoubt());
    }

    /**
     * Whether this node does not hear {@code nodeId} and has to go on listening, though it may follow nothing there any more; or has to
     * know whether it hears it, because both follow a leader that is not heard.
     */
    synchronized boolean isToBeHeard(int nodeId) {
        return isSilent(nodeId)
                || followed.entrySet().stream()
                        .anyMatch(each -> each.getValue().contains(nodeId) && isSilent(each.getKey()));
    }

    private boolean isSilent(int nodeId) {
        Quiet found = quiet.get(nodeId);
        return found != null && found.looks >= looksToDoubt();
    }

    /** A question to a leader that has no news is answered after those before it, and so must not be asked without need. */
    private long looksToDoubt() {
        return LOOKS_TO_DOUBT + answerPause.get().dividedBy(INTERVAL);
    }

    private synchronized List<Word> look() {
        looks++;
        MetadataImage now = image.get();
        if (now != followedIn) {
            followed = leaders(now, membership.nodeId());
            followedIn = now;
        }
        Set<Integer> watched = new HashSet<>(followed.keySet());
        watched.addAll(quiet.keySet());
        Set<Integer> others = new HashSet<>();
        heard.keySet().stream().filter(id -> isHeard(id, looksToDoubt())).forEach(others::add);
        List<Word> toSay = new ArrayList<>();
        long patience = membership.leaseTtl().plus(answerPause.get()).dividedBy(INTERVAL);
        for (int id : watched) {
            NodeInfo node = now.node(id);
            if (node == null || !node.isServing() || isHeard(id, 1)) {
                quiet.remove(id);
                continue;
            }
            Quiet found = quiet.get(id);
            if (found == null || found.brokerEpoch != node.brokerEpoch()) {
                found = new Quiet(node.brokerEpoch());
                quiet.put(id, found);
            }
            if (++found.looks >= patience && found.isToBeSaid(others, looks) && membership.isHeld()) {
                found.saying = true;
                found.saidWith = others;
                found.saidIn = looks;
                toSay.add(new Word(id, found, others));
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

    private boolean isHeard(int nodeId, long looksAgoMax) {
        Integer last = heard.get(nodeId);
        return last != null && looks - last <= looksAgoMax;
    }

    private void say(Word word) {
        Questions.ask(() -> store.testifySilent(
                        membership.nodeId(),
                        membership.brokerEpoch(),
                        word.silent(),
                        word.found().brokerEpoch,
                        word.others()))
                .whenComplete(
                        (moved, failure) -> said(word.silent(), word.found(), moved == null ? 0 : moved, failure));
    }

    private synchronized void said(int silent, Quiet found, int moved, @Nullable Throwable failure) {
        found.saying = false;
        if (failure != null) {
            found.saidWith = null;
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
