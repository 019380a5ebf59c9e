package io.rowlock.broker.share;

import io.rowlock.broker.coordinator.store.share.SharePartitionKey;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Write;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.share.records.AcknowledgeResult;
import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.broker.share.records.AcquireRequest;
import io.rowlock.broker.share.records.AcquiredRange;
import io.rowlock.broker.share.records.DeadLetter;
import io.rowlock.broker.share.records.DeliveryRules;
import io.rowlock.broker.share.records.InFlightRecords;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One group's records in one partition, for one leader epoch and state epoch. Once closed, it is replaced by a new instance that
 * loads the state again. Thread-safe and non-blocking: a lock guards the state, and calls to other objects run after its release.
 *
 * <p>The leader receives no notice of a reset or a deletion. It reads the row's epochs before it serves a newly
 * assigned member, and every 5 s while fetches find no records.
 *
 * <p>An acknowledgement that has waited for more than 5 s fails with {@code COORDINATOR_NOT_AVAILABLE} when the next
 * store call fails. It still takes effect if this leader writes it later.
 */
public final class SharePartition {
    /** The age up to which a round confirms a delivery. A long poll can have arrived long before. */
    private static final Duration DELIVERY_ROUND_AGE = Duration.ofMillis(50);

    /** How often fetches that find no records check for a reset. */
    private static final Duration IDLE_ROUND_AGE = Duration.ofSeconds(5);

    private static final long IDLE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int DEAD_LETTERS_MAX = 500;
    private static final Duration DEAD_LETTER_PAUSE = Duration.ofSeconds(1);

    private final SharePartitionKey key;
    private final Partition log;
    private final int leaderEpoch;
    private final SharePartitions node;
    private final PartitionListener listener = changed -> update(() -> {});

    // Guarded by this.
    private final FetchQueue fetches = new FetchQueue();
    private final ShareStateWrites rounds = new ShareStateWrites();
    private final List<Runnable> effects = new ArrayList<>();
    private @Nullable InFlightRecords records;
    private long stateEpoch;
    private boolean loadStarted;
    private @Nullable ErrorCode closedWith;
    private boolean sendingDeadLetters;
    private long usedAtNanos;
    private Scheduler.@Nullable Timer timer;
    private long timerAtNanos;

    SharePartition(SharePartitionKey key, Partition log, int leaderEpoch, SharePartitions node) {
        this.key = key;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.node = node;
    }

    public SharePartitionKey key() {
        return key;
    }

    public Partition log() {
        return log;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /**
     * Queues a fetch until it leaves. Returns the round to pass to {@link #confirmDelivery}.
     *
     * @param newMember whether the member has just been assigned the partition. The group may have been reset before that
     */
    public long join(ShareFetcher fetcher, boolean newMember) {
        return compute(() -> {
            ErrorCode error = closedWith;
            if (error != null) {
                effects.add(() -> fetcher.onClosed(this, error));
                return 0L;
            }
            usedAtNanos = now();
            fetches.add(fetcher, newMember && records != null ? rounds.next() : 0);
            if (!loadStarted) {
                loadStarted = true;
                effects.add(() -> node.store().queueTakeover(new SharePartitionLoader(this, node)));
            } else if (records != null && (newMember || !rounds.isConfirmedWithin(IDLE_ROUND_AGE, now()))) {
                rounds.request(rounds.next());
            }
            return rounds.next();
        });
    }

    public void leave(ShareFetcher fetcher) {
        update(() -> fetches.remove(fetcher));
    }

    /** Ends a fetch's turn without an acquisition. It gets another when the readable range changes. */
    public void pass(ShareFetcher fetcher) {
        update(() -> fetches.endTurn(fetcher));
    }

    /** Plans the read for a turn, or returns null if nothing is readable any more. */
    public synchronized @Nullable ShareRead plan(int maxRecords) {
        PartitionView view = log.view();
        if (records == null || view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            return null;
        }
        DeliveryRules rules = node.rules(key);
        long from = records.nextOffset(rules);
        return from == InFlightRecords.NO_OFFSET
                ? null
                : new ShareRead(log, view, from, records.lastOffsetFor(maxRecords, rules), isReadCommitted());
    }

    /** Locks records of a read, and ends the turn. A fetch that receives some leaves the queue. */
    public List<AcquiredRange> acquire(ShareFetcher fetcher, AcquireRequest request, ShareRead read) {
        return compute(() -> {
            List<AcquiredRange> acquired = records == null
                    ? List.of()
                    : records.acquire(request, read.from(), read.batches(), node.rules(key), now());
            acquired.forEach(range -> node.metrics().acquired.add(range.size()));
            if (acquired.isEmpty()) {
                fetches.endTurn(fetcher);
            } else {
                fetches.remove(fetcher);
            }
            return acquired;
        });
    }

    /**
     * Completes with NONE if acquired records may be sent. The store must first show that this leader was not fenced when the
     * fetch arrived, because its successor may have confirmed acknowledgements for them.
     */
    public CompletionStage<ErrorCode> confirmDelivery(long round) {
        return compute(() -> {
            if (records == null) {
                return CompletableFuture.completedFuture(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            }
            return rounds.confirmed() >= round && rounds.isConfirmedWithin(DELIVERY_ROUND_AGE, now())
                    ? CompletableFuture.completedFuture(ErrorCode.NONE)
                    : rounds.await(Math.max(round, rounds.confirmed() + 1), now());
        });
    }

    /** Reverts an acquisition that is not sent. */
    public void cancel(String memberId, List<AcquiredRange> acquired) {
        change(open -> open.cancel(memberId, acquired));
    }

    /** Completes when the acknowledgements are durable. After an error from the store, they may still become so. */
    CompletionStage<AcknowledgeResult> acknowledge(String memberId, List<Acknowledgement> acknowledgements) {
        return compute(() -> {
            if (records == null) {
                return CompletableFuture.completedFuture(AcknowledgeResult.of(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            }
            usedAtNanos = now();
            long startOffset = records.startOffset();
            AcknowledgeResult result = records.acknowledge(memberId, acknowledgements, node.rules(key), now());
            if (result.error() != ErrorCode.NONE) {
                return CompletableFuture.completedFuture(result);
            }
            node.metrics().onAcknowledged(acknowledgements, startOffset);
            return acknowledgements.stream().allMatch(each -> each.type() == Acknowledgement.Type.RENEW)
                    ? CompletableFuture.completedFuture(result)
                    : rounds.await(rounds.next(), now()).thenApply(AcknowledgeResult::of);
        });
    }

    void release(String memberId) {
        change(open -> open.releaseAll(memberId, node.rules(key), now()));
    }

    void returnRecords(String memberId) {
        change(open -> open.returnAll(memberId, node.rules(key), now()));
    }

    // Loading and closing

    /** Whether a fetch waits for the load, or did recently. Closes the share-partition otherwise. */
    boolean isAwaited() {
        return compute(() -> {
            if (fetches.isEmpty() && now() - usedAtNanos >= IDLE_ROUND_AGE.toNanos()) {
                closeLocked(ErrorCode.NONE);
            }
            return closedWith == null;
        });
    }

    void open(long epoch, InFlightRecords loaded) {
        update(() -> {
            stateEpoch = epoch;
            records = loaded;
            loaded.restartBackoffs(node.rules(key), now());
            LogSnapshot snapshot = log.view().snapshot();
            if (snapshot != null) {
                // The survey of consumers reports what a stopped queue has lost. Only it knows of trailing markers.
                loaded.skipTo(log.startOffset(snapshot));
                loaded.takeDropped();
            }
            node.onLoadEnded();
            log.subscribe(listener);
        });
    }

    void close(ErrorCode error) {
        update(() -> closeLocked(error));
    }

    /** @param error see {@link ShareFetcher#onClosed} */
    private void closeLocked(ErrorCode error) {
        if (closedWith != null) {
            return;
        }
        if (records == null) {
            node.onLoadEnded();
        }
        closedWith = error;
        records = null;
        log.unsubscribe(listener);
        node.onClosed(this);
        if (timer != null) {
            timer.cancel();
        }
        rounds.close(error == ErrorCode.NONE ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error, effects);
        fetches.removeAll().forEach(fetcher -> effects.add(() -> fetcher.onClosed(this, error)));
    }

    // Rounds

    /** Returns null if the share-partition has closed. */
    synchronized @Nullable Write startWrite() {
        if (records == null) {
            return null;
        }
        rounds.start(now());
        InFlightRecords.Snapshot snapshot = records.snapshot(leaderEpoch);
        return new Write(key, leaderEpoch, stateEpoch, snapshot.number(), snapshot.state());
    }

    /** Returns false if the round must be a write, or the share-partition has closed. */
    synchronized boolean startRead() {
        if (records == null || records.isDirty()) {
            return false;
        }
        rounds.start(now());
        return true;
    }

    void onWritten(long number, boolean current) {
        change(open -> {
            open.onWritten(number);
            endRound(current);
        });
    }

    void onRead(@Nullable Stored stored) {
        change(open -> endRound(stored != null && stored.stateEpoch() == stateEpoch));
    }

    private void endRound(boolean current) {
        if (current) {
            rounds.succeed(effects);
        } else {
            closeLocked(ErrorCode.NONE);
        }
    }

    void onRoundFailed() {
        change(open -> rounds.fail(now(), effects));
    }

    // The work that follows each change

    private void change(Consumer<InFlightRecords> action) {
        update(() -> {
            if (records != null) {
                action.accept(records);
            }
        });
    }

    private void update(Runnable action) {
        var unused = compute(() -> {
            action.run();
            return true;
        });
    }

    private <T> T compute(Supplier<T> action) {
        T result;
        List<Runnable> due;
        synchronized (this) {
            result = action.get();
            if (records != null) {
                advance(records);
            }
            due = List.copyOf(effects);
            effects.clear();
        }
        due.forEach(Stages::runCallback);
        return result;
    }

    private void advance(InFlightRecords open) {
        PartitionView view = log.view();
        if (view.checkLeader(leaderEpoch) != ErrorCode.NONE) {
            closeLocked(ErrorCode.NONE);
            return;
        }
        open.skipTo(log.startOffset(view.leaderLog()));
        open.takeDropped().forEach(range -> effects.add(() -> node.onDropped(key, range)));
        boolean dirty = open.isDirty();
        if (rounds.claim(dirty)) {
            effects.add(() -> node.store().queueRound(this, dirty));
        }
        if (!fetches.isEmpty() && !rounds.isFailing()) {
            long from = open.nextOffset(node.rules(key));
            long until = isReadCommitted() ? view.lastStableOffset() : view.highWatermark();
            ShareFetcher next = from != InFlightRecords.NO_OFFSET && from < until
                    ? fetches.startTurn(from, until, rounds.confirmed())
                    : null;
            if (next != null) {
                effects.add(() -> next.onTurn(this));
            }
        }
        sendDeadLetters(open);
        scheduleTimer(open);
    }

    private void sendDeadLetters(InFlightRecords open) {
        List<DeadLetter> letters = sendingDeadLetters ? List.of() : open.deadLetters(DEAD_LETTERS_MAX);
        if (letters.isEmpty()) {
            return;
        }
        sendingDeadLetters = true;
        effects.add(() -> node.deadLetters()
                .write(key.groupId(), node.settings(key.groupId()).deadLetters(), log, letters)
                .thenAccept(count -> {
                    Runnable resume = () -> change(current -> {
                        current.archive(letters.subList(0, count));
                        sendingDeadLetters = false;
                    });
                    node.scheduler().schedule(count == 0 ? DEAD_LETTER_PAUSE : Duration.ZERO, resume);
                }));
    }

    /** One timer serves locks, backoffs and eviction. It is replaced only by an earlier one, so most requests do not touch it. */
    private void scheduleTimer(InFlightRecords open) {
        long now = now();
        long delay = Math.min(IDLE_NANOS, open.nanosUntilExpiry(now));
        if (timer == null || (now + delay - timerAtNanos < 0 && timer.cancel())) {
            timerAtNanos = now + delay;
            timer = node.scheduler().schedule(Duration.ofNanos(delay), () -> change(this::onTimer));
        }
    }

    private void onTimer(InFlightRecords open) {
        timer = null;
        open.expireBackoffs(now());
        node.metrics().lockTimeouts.add(open.expireLocks(node.rules(key), now()));
        boolean busy = !fetches.isEmpty()
                || rounds.isBusy()
                || sendingDeadLetters
                || open.isDirty()
                || open.hasRedeliveries()
                || open.nanosUntilExpiry(now()) != Long.MAX_VALUE;
        if (!busy && now() - usedAtNanos >= IDLE_NANOS) {
            closeLocked(ErrorCode.NONE);
        }
    }

    private boolean isReadCommitted() {
        return node.settings(key.groupId()).readCommitted();
    }

    private long now() {
        return node.clock().monotonicNanos();
    }
}
