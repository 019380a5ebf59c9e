package io.rowlock.broker.erasure;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the {@link ErasureRound}s and stores their results, on the node that also collects the bucket. It needs no lease: each stored time
 * stays true, whichever node has verified it. A successor starts the unfinished rounds again. Thread-safe.
 */
public final class ErasureCoordinator {

    private static final System.Logger LOG = System.getLogger(ErasureCoordinator.class.getName());
    private static final long POLL_MAX_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final int POLLS_PER_INTERVAL = 8;

    /** A node that has just started has other work for its disk. */
    private static final long INITIAL_DELAY_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Each change of the stored obstacle makes a metadata version, so a round of the usual length stores none. */
    private static final int QUIET_POLLS = 30;

    private static final long LATE_MIN_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final Pattern TOPIC = Pattern.compile("(?:partition|directory|file) (\\S+)-\\d+");

    private final ErasureContext node;
    private final PeerRequests peers;
    private final RandomSource random;
    private final GrowingTimeout timeout;
    private final OutageLogger outage;
    private final PeriodicTask polls;
    private final long createdNanos;
    private volatile List<String> delays = List.of();

    // Used by one stage at a time.
    private final Map<String, ErasureRound> rounds = new TreeMap<>();
    private long timeline;

    public ErasureCoordinator(ErasureContext node, PeerRequests peers, RandomSource random) {
        this.node = node;
        this.peers = peers;
        this.random = random;
        this.timeout = new GrowingTimeout(node.clock());
        this.outage = new OutageLogger(node.clock(), LOG, "Erasing deleted records").periodic();
        this.polls = new PeriodicTask(
                node.scheduler(),
                () -> Duration.ofMillis(pollMillis()),
                () -> check().thenRun(outage::succeeded),
                outage::failed);
        this.createdNanos = node.clock().monotonicNanos();
    }

    public void start() {
        polls.start();
    }

    public void stop() {
        polls.stop();
    }

    public void report(AlertSink alerts) {
        for (String obstacle : delays) {
            Matcher topic = TOPIC.matcher(obstacle);
            alerts.report(
                    AlertKind.DELETION_DELAYED,
                    topic.find() ? topic.group(1) : "",
                    "The erasure of deleted records waits for " + obstacle + ".");
        }
    }

    private long pollMillis() {
        long interval = node.intervalMillis();
        return interval == 0 ? POLL_MAX_MILLIS : Math.min(POLL_MAX_MILLIS, interval / POLLS_PER_INTERVAL);
    }

    private CompletionStage<Void> check() {
        long interval = node.intervalMillis();
        if (interval == 0
                || node.image().firstActiveNode() != node.nodeId()
                || Duration.ofNanos(node.clock().monotonicNanos() - createdNanos)
                                .toMillis()
                        < Math.min(interval, INITIAL_DELAY_MILLIS)) {
            rounds.clear();
            delays = List.of();
            return CompletableFuture.completedFuture(null);
        }
        long now = node.clock().wallMillis();
        return node.metadata().catchUp().thenComposeAsync(current -> poll(now, interval), node.thread());
    }

    private CompletionStage<Void> poll(long now, long interval) {
        MetadataImage image = node.image();
        BucketProgress bucket = node.bucket().get();
        if (timeline != ProducerIdFloor.timeline(image)) {
            timeline = ProducerIdFloor.timeline(image);
            rounds.clear();
        }
        Map<String, DeletionState> states = plan(image, bucket.location(), now, interval);
        ErasurePoll poll = new ErasurePoll(image, bucket);
        rounds.values().forEach(round -> round.addGoals(poll));
        CompletionStage<?> polled =
                rounds.isEmpty() ? CompletableFuture.completedFuture(null) : poll.send(peers, timeout, barrier());
        return polled.thenComposeAsync(
                done -> {
                    rounds.values().forEach(round -> round.advance(poll));
                    states.replaceAll((scope, state) ->
                            withRound(scope, state, image, now).collectedBelow(bucket.collectedBelow()));
                    delays = rounds.values().stream()
                            .filter(round -> isLate(round, image, now))
                            .map(ErasureRound::waitsFor)
                            .distinct()
                            .toList();
                    return store(image, states).thenRun(() -> rounds.values().removeIf(ErasureRound::isDone));
                },
                node.thread());
    }

    /** Starts the rounds that are due, and returns the state of each scope. */
    private Map<String, DeletionState> plan(MetadataImage image, String location, long now, long interval) {
        Map<String, DeletionState> states = new HashMap<>();
        Map<String, Long> periods =
                new HashMap<>(Map.of(DeletionState.TOPICS, interval, DeletionState.TRIMS, interval));
        for (TopicInfo topic : image.topics()) {
            String scope = topic.id().toString();
            TopicSettings settings =
                    TopicSettings.resolve(topic.configs(), node.settings().get());
            boolean compacted = settings.cleanupCompact() && !settings.tiering().enabled();
            if (compacted && settings.maxCompactionLagMs() < Long.MAX_VALUE) {
                periods.put(scope, Math.max(1, settings.maxCompactionLagMs() / interval) * interval);
            } else if (compacted || image.entries().get(DeletionState.STORED).containsKey(scope)) {
                states.put(
                        scope,
                        DeletionState.of(image, scope, location)
                                .waitingFor("the setting "
                                        + (compacted ? "max.compaction.lag.ms" : "cleanup.policy=compact")));
            }
        }
        rounds.keySet().retainAll(periods.keySet());
        periods.forEach((scope, period) -> {
            DeletionState state = DeletionState.of(image, scope, location);
            states.put(scope, state.waitingFor(""));
            // Rounds start at multiples of the interval, so that they share the wipes of the journals.
            if (Math.floorDiv(state.erasedBefore(), period) != now / period) {
                rounds.computeIfAbsent(scope, any -> new ErasureRound(scope, now, image, state.ends()));
            }
        });
        return states;
    }

    /** One barrier runs at a time, because a new one would make the nodes start again. */
    private long barrier() {
        if (rounds.values().stream().allMatch(round -> round.barrier() == 0)) {
            long next = random.nextLong() | 1;
            rounds.values().forEach(round -> round.join(next));
        }
        return rounds.values().stream()
                .mapToLong(ErasureRound::barrier)
                .filter(each -> each != 0)
                .findAny()
                .orElse(0);
    }

    private DeletionState withRound(String scope, DeletionState state, MetadataImage image, long now) {
        ErasureRound round = rounds.get(scope);
        if (round != null && round.isDone()) {
            return state.erased(
                    round.startedAtMillis, BackupState.in(image).manifest().number() + 1, round.ends());
        }
        return round != null && now - round.startedAtMillis > QUIET_POLLS * pollMillis()
                ? state.waitingFor(round.waitsFor())
                : state;
    }

    private boolean isLate(ErasureRound round, MetadataImage image, long now) {
        TopicInfo topic = round.isForTombstones() ? image.topic(UUID.fromString(round.scope)) : null;
        long minLag = topic == null
                ? 0
                : TopicSettings.resolve(topic.configs(), node.settings().get()).minCompactionLagMs();
        return !round.waitsFor().isEmpty()
                && now - round.startedAtMillis - Math.max(LATE_MIN_MILLIS, node.intervalMillis()) > minLag;
    }

    private CompletionStage<Void> store(MetadataImage image, Map<String, DeletionState> states) {
        Map<String, DeletionState> stored = image.entries().get(DeletionState.STORED);
        Map<List<String>, List<String>> changed = states.entrySet().stream()
                .filter(each -> !each.getValue().equals(stored.get(each.getKey())))
                .collect(Collectors.toMap(
                        each -> List.of(each.getKey()), each -> each.getValue().encode()));
        Set<List<String>> removed = stored.keySet().stream()
                .filter(scope -> !states.containsKey(scope))
                .map(List::of)
                .collect(Collectors.toSet());
        return changed.isEmpty() && removed.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : node.metadata().updateEntries(entries -> {
                    if (entries.get(DeletionState.STORED).equals(stored)
                            && entries.get(ProducerIdFloor.STORED) == ProducerIdFloor.timeline(image)) {
                        entries.update(DeletionState.STORED, changed, removed);
                    }
                });
    }
}
