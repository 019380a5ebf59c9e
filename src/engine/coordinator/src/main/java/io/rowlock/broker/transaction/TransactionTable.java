package io.rowlock.broker.transaction;

import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.queue.StoreOperation;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.broker.transaction.state.TransactionMachine;
import io.rowlock.broker.transaction.state.Transition;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The loaded transactional ids of a shard. Applies commands, persists the changes, sends the markers of persisted
 * decisions, and then responds. Confined to the owner.
 *
 * <p>A request waits for the store for at most 3 s. It then fails with {@code COORDINATOR_LOAD_IN_PROGRESS}, but its
 * change is still written. EndTxn waits for its own markers for at most 1 s, and then succeeds without them. A request
 * that has waited as long for the markers of the previous transaction fails with {@code CONCURRENT_TRANSACTIONS}.
 */
final class TransactionTable {

    private static final System.Logger LOG = System.getLogger(TransactionCoordinator.class.getName());

    /** How long a request waits for markers. */
    private static final long MARKER_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
    /** How long a request waits for the store. Its change is still persisted afterwards. */
    private static final long STORE_WAIT_NANOS = Duration.ofSeconds(3).toNanos();
    /** The next transaction usually makes this write unnecessary. Without it, a successor sends the markers again. */
    private static final long COMPLETION_DELAY_NANOS = Duration.ofSeconds(1).toNanos();
    /** The pause before a failed write or abort is repeated. */
    static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final TransactionShard shard;
    private final TransactionShard.Shared shared;
    private final Map<String, TransactionEntry> entries = new LinkedHashMap<>();
    /** The entries that are not idle. A timer checks their deadlines while there are any. */
    private final Set<TransactionEntry> active = new LinkedHashSet<>();

    private final TransactionMetrics metrics = new TransactionMetrics();
    private final AbortRequests abortRequests;
    private final SequencedWriter writer;
    private boolean checkScheduled;

    TransactionTable(TransactionShard shard, TransactionShard.Shared shared) {
        this.shard = shard;
        this.shared = shared;
        this.writer = new SequencedWriter(shared.guard(), shared.random());
        this.abortRequests =
                new AbortRequests(shared.store().transactions(), shard.owner(), now(), this::onAbortRequest);
    }

    TransactionMetrics metrics() {
        return metrics;
    }

    SequencedWriter writer() {
        return writer;
    }

    /** Returns the persisted state of an id, or null. */
    @Nullable
    TransactionSnapshot describe(String id) {
        TransactionEntry entry = entries.get(id);
        return entry == null || !isVisible(entry.durable) ? null : entry.durable;
    }

    List<TransactionSnapshot> list() {
        return entries.values().stream()
                .map(entry -> entry.durable)
                .filter(TransactionTable::isVisible)
                .toList();
    }

    private static boolean isVisible(@Nullable TransactionSnapshot state) {
        return state != null && state.state() != TransactionState.DEAD;
    }

    /** @param newProducerId an unused producer id, or -1 */
    void apply(TransactionEntry.Request request, long newProducerId) {
        String id = request.transactionalId();
        ErrorCode rejection = shard.checkAvailable(id);
        if (rejection != ErrorCode.NONE) {
            request.respond(TransactionResult.failure(rejection));
            return;
        }
        TransactionEntry entry = entries.get(id);
        TransactionSnapshot before = entry == null ? null : entry.current;
        long slotEpoch = slotEpoch(shard.slotOf(id));
        Transition transition = new TransactionMachine(
                        shared.settings(), shared.clock().wallMillis(), slotEpoch, newProducerId)
                .apply(id, before, request.command());
        TransactionSnapshot after = transition.state();
        if (transition.action() == Transition.Action.ALLOCATE_PRODUCER_ID) {
            applyWithNewProducerId(request);
        } else if (after == null && transition.error() == ErrorCode.INVALID_PRODUCER_ID_MAPPING) {
            rejectUnknownId(request);
        } else if (after == null) {
            request.respond(TransactionResult.of(transition, slotEpoch));
        } else if (!shared.quota().admits(before, after)) {
            request.respond(TransactionResult.failure(ErrorCode.POLICY_VIOLATION));
        } else {
            TransactionEntry target = entry == null ? add(after) : entry;
            if (!after.equals(before) || transition.isFinal()) {
                change(target, after);
                if (after.state().isPrepared() && !after.equals(before)) {
                    metrics.onDecision(target, request.command());
                }
            }
            target.waiters.add(new TransactionEntry.Waiter(
                    request, transition.action(), TransactionResult.of(transition, slotEpoch), target.version));
            advance(target);
        }
    }

    private void rejectUnknownId(TransactionEntry.Request request) {
        UnknownIdOperation check = new UnknownIdOperation(
                request, shard.slotOf(request.transactionalId()), request.receivedNanos() + STORE_WAIT_NANOS);
        if (shard.queue().offer(check)) {
            scheduleCheck();
        } else {
            check.fail(OperationQueue.TRY_AGAIN);
        }
    }

    private void applyWithNewProducerId(TransactionEntry.Request request) {
        Stages.call(shared.producerIds())
                .whenComplete((producerId, failure) -> shard.owner().execute(() -> {
                    if (failure == null) {
                        // This node may hold a block of ids from before a restore. The restore retired them, so the
                        // producer would be
                        // fenced at its first request. Without an id, the command requests another.
                        apply(
                                request,
                                shared.guard().isRetired(producerId) ? ProducerEpochs.NO_PRODUCER_ID : producerId);
                    } else {
                        request.respond(TransactionResult.failure(OperationQueue.TRY_AGAIN));
                    }
                }));
    }

    private TransactionEntry add(TransactionSnapshot state) {
        TransactionEntry entry = new TransactionEntry(state, shard.slotOf(state.transactionalId()), now());
        entries.put(entry.id, entry);
        shared.quota().record(null, state);
        return entry;
    }

    /** Makes a change that must be persisted before any later response. */
    private void change(TransactionEntry entry, TransactionSnapshot next) {
        if (next.number() != entry.current.number()) {
            entry.beganNanos = now();
            entry.abortRequested = false;
            entry.dueNanos = now() + Duration.ofMillis(next.timeoutMs()).toNanos();
        }
        shared.quota().record(entry.current, next);
        entry.current = next;
        entry.completionUnwritten = false;
        entry.version++;
    }

    void restore(TransactionSnapshot state) {
        TransactionEntry entry = add(state);
        entry.durable = state;
        // The clock of the previous coordinator may have been ahead.
        long elapsedMs = Math.max(0, shared.clock().wallMillis() - state.startedAtMs());
        entry.beganNanos = now() - Duration.ofMillis(elapsedMs).toNanos();
        entry.dueNanos = now()
                + Duration.ofMillis(Math.max(0, state.timeoutMs() - elapsedMs)).toNanos();
        advance(entry);
    }

    /** Takes every step that is possible now. Does nothing if the entry was unloaded. */
    void advance(TransactionEntry entry) {
        if (entries.get(entry.id) != entry) {
            return;
        }
        if (!entry.isPersisted()) {
            if (!entry.writing && now() - entry.retryWriteNanos >= 0) {
                entry.writing = true;
                shard.queue().add(new TransactionWriteOperation(entry, this));
            }
        } else if (entry.current.state().isPrepared() && entry.markers == null) {
            sendMarkers(entry);
        }
        List<TransactionEntry.Waiter> ready = takeReadyWaiters(entry);
        updateCandidate(entry);
        if (!entry.isIdle()) {
            active.add(entry);
            scheduleCheck();
        } else if (entry.current.state() == TransactionState.DEAD) {
            remove(entry);
        } else {
            active.remove(entry);
        }
        for (TransactionEntry.Waiter waiter : ready) {
            finish(entry, waiter);
        }
    }

    private void updateCandidate(TransactionEntry entry) {
        if (!entry.isFinished() || entry.current.state() == TransactionState.DEAD) {
            withdrawCandidate(entry);
        } else if (entry.candidate == null) {
            entry.candidate =
                    shared.quota().offer(entry.current, chosen -> shard.owner().execute(() -> evict(entry, chosen)));
        }
    }

    private void withdrawCandidate(TransactionEntry entry) {
        if (entry.candidate != null) {
            shared.quota().withdraw(entry.candidate);
            entry.candidate = null;
        }
    }

    /** Another shard may have chosen the id. If a request has changed it since, it has another candidate or none. */
    private void evict(TransactionEntry entry, TransactionQuota.Candidate chosen) {
        if (chosen.equals(entry.candidate)) {
            delete(entry);
        }
        shared.quota().evicted(chosen);
    }

    private void delete(TransactionEntry entry) {
        change(
                entry,
                entry.current.finished(TransactionState.DEAD, shared.clock().wallMillis()));
        advance(entry);
    }

    private void sendMarkers(TransactionEntry entry) {
        TransactionSnapshot decided = entry.current;
        if (decided.partitions().isEmpty()) {
            complete(entry);
            return;
        }
        entry.markers = shared.markers()
                .send(decided, shard.owner(), () -> decided.coordinatorEpoch(slotEpoch(entry.slot)), () -> {
                    entry.markers = null;
                    complete(entry);
                    advance(entry);
                });
    }

    private void complete(TransactionEntry entry) {
        TransactionSnapshot complete =
                TransactionMachine.complete(entry.current, shared.clock().wallMillis());
        shared.quota().record(entry.current, complete);
        entry.current = complete;
        entry.durable = complete;
        entry.completionUnwritten = true;
        entry.dueNanos = now() + COMPLETION_DELAY_NANOS;
    }

    private List<TransactionEntry.Waiter> takeReadyWaiters(TransactionEntry entry) {
        List<TransactionEntry.Waiter> ready = new ArrayList<>();
        long now = now();
        entry.waiters.removeIf(
                waiter -> isReady(entry, waiter, now - waiter.request().receivedNanos()) && ready.add(waiter));
        return ready;
    }

    private static boolean isReady(TransactionEntry entry, TransactionEntry.Waiter waiter, long waitedNanos) {
        if (waiter.version() > entry.persistedVersion) {
            return waitedNanos >= STORE_WAIT_NANOS;
        }
        return waiter.action() == Transition.Action.RESPOND
                || !entry.current.state().isPrepared()
                || waitedNanos >= MARKER_WAIT_NANOS;
    }

    private void finish(TransactionEntry entry, TransactionEntry.Waiter waiter) {
        if (waiter.version() > entry.persistedVersion) {
            waiter.request().respond(TransactionResult.failure(OperationQueue.TRY_AGAIN));
        } else if (waiter.action() == Transition.Action.RETRY_AFTER_MARKERS
                && !entry.current.state().isPrepared()) {
            apply(waiter.request(), ProducerEpochs.NO_PRODUCER_ID);
        } else {
            waiter.request().respond(waiter.result());
        }
    }

    private void scheduleCheck() {
        if (!checkScheduled) {
            checkScheduled = true;
            shared.scheduler().schedule(CHECK_INTERVAL, () -> shard.owner().execute(this::checkDeadlines));
        }
    }

    private void checkDeadlines() {
        checkScheduled = false;
        long now = now();
        for (TransactionEntry entry : List.copyOf(active)) {
            boolean due = now - entry.dueNanos >= 0;
            if (due && entry.completionUnwritten) {
                change(entry, entry.current);
            } else if (due && entry.current.state() == TransactionState.ONGOING) {
                entry.dueNanos = now + RETRY_NANOS;
                abort(entry.current, entry.abortRequested);
            }
            advance(entry);
        }
        if (shard.queue().expire(now) != StoreOperation.NO_DEADLINE) {
            scheduleCheck();
        }
        metrics.update(active, now);
        abortRequests.pollIfDue(active, now);
    }

    /** Makes the transaction due for the next check, unless it has ended since the request. */
    private void onAbortRequest(TransactionSnapshot requested) {
        TransactionEntry entry = entries.get(requested.transactionalId());
        if (entry != null
                && entry.current.state() == TransactionState.ONGOING
                && entry.current.number() == requested.number()
                && entry.current.producer().equals(requested.producer())) {
            entry.abortRequested = true;
            entry.dueNanos = now();
        }
    }

    private void abort(TransactionSnapshot ongoing, boolean requested) {
        Consumer<TransactionResult> log = result -> {
            if (result.error() == ErrorCode.NONE) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Aborted the transaction of transactional id {0} {1}",
                        ongoing.transactionalId(),
                        requested ? "at an operator's request" : "after its timeout of " + ongoing.timeoutMs() + " ms");
            }
        };
        apply(
                new TransactionEntry.Request(
                        ongoing.transactionalId(), new TransactionCommand.Abort(ongoing.number()), log, now()),
                ProducerEpochs.NO_PRODUCER_ID);
    }

    /** Deletes the ids that have been idle for {@code transactional.id.expiration.ms}. */
    void expireIds() {
        long nowMs = shared.clock().wallMillis();
        for (TransactionEntry entry : List.copyOf(entries.values())) {
            if (entry.isIdle()
                    && nowMs - entry.current.updatedAtMs() >= shared.settings().idExpirationMs()) {
                delete(entry);
            }
        }
    }

    /** Unloads the ids of {@code slots}. Their waiting requests fail with {@code error}. */
    void unload(Set<Integer> slots, ErrorCode error) {
        for (TransactionEntry entry : List.copyOf(entries.values())) {
            if (slots.contains(entry.slot)) {
                remove(entry);
                if (entry.markers != null) {
                    entry.markers.cancel();
                }
                entry.waiters.forEach(waiter -> waiter.request().respond(TransactionResult.failure(error)));
            }
        }
    }

    private void remove(TransactionEntry entry) {
        entries.remove(entry.id);
        active.remove(entry);
        withdrawCandidate(entry);
        shared.quota().record(entry.current, null);
    }

    private long slotEpoch(int slot) {
        return Objects.requireNonNull(shard.epoch(slot), "a loaded slot is held");
    }

    long now() {
        return shared.clock().monotonicNanos();
    }
}
