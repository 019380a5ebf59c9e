package io.rowlock.client.internal.share;

import io.rowlock.client.ClientException;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The records that a share consumer has acquired and not acknowledged. Decides how many more to acquire, and renews their locks. Confined
 * to the client's event loop.
 */
final class HeldRecords {

    /** The consumer prefetches as many records as the subscriber has received and finished within this time. */
    private static final long PREFETCH_NANOS = Duration.ofMillis(100).toNanos();

    /** A prefetched record that waits for longer is released to other members. */
    private static final long WAIT_NANOS_MAX = Duration.ofSeconds(2).toNanos();

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /** A lock is renewed after a third of its time, which leaves room for a slow or failed request. */
    private static final int RENEWALS_PER_LOCK = 3;

    private final ShareConsumerConfig config;
    private final ClientLoop loop;
    private final Runnable wake;
    private final Set<Delivery> held = new LinkedHashSet<>();
    /** The part of {@link #held} that is not delivered yet. */
    private final Set<Delivery> waiting = new LinkedHashSet<>();
    /** The part of {@link #held} that the application has postponed, and that is not delivered again yet. */
    private final Set<Delivery> postponed = new HashSet<>();

    /** The postponed records whose delay has passed, as the application has grouped them. */
    private final Deque<List<Delivery>> due = new ArrayDeque<>();

    /** The delivery times of recently finished records. */
    private final PriorityQueue<Long> finished = new PriorityQueue<>();

    private long heldBytes;

    /** The average size of the records that were acquired last. */
    private long recordBytes = 1;

    /** Postponed records take turns with new ones, so that records which keep failing do not starve the others. */
    private boolean isNewNext;

    private boolean isStopping;
    private boolean isCheckScheduled;

    /** @param wake runs when a record is no longer held, or has a renewal to send */
    HeldRecords(ShareConsumerConfig config, ClientLoop loop, Runnable wake) {
        this.config = config;
        this.loop = loop;
        this.wake = wake;
    }

    void add(Acquisition acquired, ShareSession session) {
        long before = heldBytes;
        acquired.records().forEach(record -> {
            Delivery delivery = new Delivery(record, acquired.id(), session, this, loop);
            held.add(delivery);
            waiting.add(delivery);
            heldBytes += delivery.bytes;
        });
        if (!acquired.records().isEmpty()) {
            recordBytes = Math.max(1, (heldBytes - before) / acquired.records().size());
        }
        scheduleCheck();
    }

    /** Whether the application is processing a record. */
    boolean hasDelivered() {
        return held.size() > waiting.size() + postponed.size();
    }

    /** The bytes that further records may have. */
    long roomBytes() {
        return config.fetch().bufferBytes() - heldBytes;
    }

    boolean hasAny(ShareSession session) {
        return held.stream().anyMatch(each -> each.session == session);
    }

    /** Returns how many records to acquire for a subscriber that has requested {@code demand}. */
    int wanted(long demand) {
        long requested = Math.max(Math.min(demand, config.acquiredMax()), due.isEmpty() ? 0 : 1);
        long fitting = roomBytes() <= 0 ? 0 : Math.max(1, roomBytes() / recordBytes);
        return (int) Math.min(
                Math.min(config.acquiredMax() - held.size(), fitting), requested + recentlyFinished() - waiting.size());
    }

    private int recentlyFinished() {
        long now = loop.now();
        while (!finished.isEmpty() && now - finished.element() > PREFETCH_NANOS) {
            finished.remove();
        }
        return finished.size();
    }

    /** Returns the next record to deliver, or null if there is none. */
    @Nullable
    AcquiredRecord poll() {
        List<AcquiredRecord> one = poll(1);
        return one == null ? null : one.get(0);
    }

    /** Returns 1 to {@code max} records, or null if there is none. */
    @Nullable
    List<AcquiredRecord> poll(int max) {
        List<Delivery> next = isNewNext && !waiting.isEmpty() ? List.of() : takeDue(max);
        isNewNext = !next.isEmpty();
        if (next.isEmpty()) {
            next = takeWaiting(max);
        }
        next.forEach(delivery -> delivery.deliveredNanos = loop.now());
        return next.isEmpty() ? null : List.copyOf(next);
    }

    private List<Delivery> takeDue(int max) {
        List<Delivery> group = List.of();
        while (group.isEmpty() && !due.isEmpty()) {
            group = due.remove().stream().filter(postponed::contains).toList();
        }
        if (group.size() > max) {
            due.addFirst(group.subList(max, group.size()));
            group = group.subList(0, max);
        }
        group.forEach(postponed::remove);
        return group;
    }

    /** A record that has failed before is likely to fail its batch again, so it does not share one with new records. */
    private List<Delivery> takeWaiting(int max) {
        List<Delivery> taken = new ArrayList<>();
        for (Iterator<Delivery> all = waiting.iterator(); all.hasNext() && taken.size() < max; ) {
            Delivery delivery = all.next();
            if (!taken.isEmpty()
                    && (delivery.deliveryCount() > 1) != (taken.get(0).deliveryCount() > 1)) {
                break;
            }
            all.remove();
            taken.add(delivery);
        }
        return taken;
    }

    /** See {@link ShareConsumer#postpone}. */
    void postpone(List<AcquiredRecord> records, Duration delay) {
        List<Delivery> group = new ArrayList<>();
        for (AcquiredRecord record : records) {
            if (record instanceof Delivery delivery && held.contains(delivery) && postponed.add(delivery)) {
                group.add(delivery);
            }
        }
        loop.schedule(delay, () -> {
            due.add(group);
            wake.run();
        });
        wake.run();
    }

    /** Handles the application's acknowledgement. */
    CompletionStage<Void> acknowledge(Delivery delivery, AcknowledgeType type) {
        if (delivery.outcome != null) {
            return delivery.outcome;
        }
        if (recentlyFinished() < config.acquiredMax()) {
            finished.add(delivery.deliveredNanos);
        }
        return end(delivery, delivery.send(Acknowledgement.code(type)));
    }

    private CompletionStage<Void> end(Delivery delivery, CompletionStage<Void> outcome) {
        heldBytes -= held.remove(delivery) ? delivery.bytes : 0;
        waiting.remove(delivery);
        postponed.remove(delivery);
        delivery.outcome = outcome;
        wake.run();
        return outcome;
    }

    CompletionStage<Void> renew(Delivery delivery) {
        if (delivery.outcome != null) {
            return delivery.outcome.thenRun(() -> {
                throw ApiAccess.get()
                        .failure("cannot renew the lock of " + delivery + ": the record is acknowledged or released");
            });
        }
        delivery.isRenewing = true;
        wake.run();
        return delivery.send(Acknowledgement.RENEW).whenComplete((done, failure) -> {
            delivery.isRenewing = false;
            if (failure == null) {
                delivery.lockedNanos = loop.now();
            } else if (delivery.outcome == null) {
                end(delivery, CompletableFuture.failedFuture(failure));
            }
        });
    }

    /** From now on, waiting records stay locked until {@link #abandonAll}. */
    void beginStop() {
        isStopping = true;
    }

    /**
     * Forgets all records before their sessions are closed. The broker then returns them, which is no attempt, unlike a release. It does
     * so only for the partitions that are still in the session.
     */
    void abandonAll() {
        for (Delivery delivery : List.copyOf(held)) {
            if (delivery.session.has(delivery.partition)) {
                end(delivery, CompletableFuture.failedFuture(lost(delivery, "the consumer has stopped")));
            } else {
                release(delivery);
            }
        }
    }

    /** If the request fails, the lock's expiry has the same effect. */
    private void release(Delivery delivery) {
        delivery.send(Acknowledgement.RELEASE);
        end(delivery, CompletableFuture.failedFuture(lost(delivery, "the consumer has released it")));
    }

    /** Drops the records of a session that has ended, because the broker releases them. */
    void drop(ShareSession session, ClientException why) {
        held.stream()
                .filter(each -> each.session == session)
                .toList()
                .forEach(each -> end(each, CompletableFuture.failedFuture(why)));
    }

    private static ClientException lost(Delivery delivery, String reason) {
        return ApiAccess.get()
                .refused(
                        ErrorCode.INVALID_RECORD_STATE, delivery + " is no longer locked for this consumer: " + reason);
    }

    private void scheduleCheck() {
        if (!isCheckScheduled && !held.isEmpty()) {
            isCheckScheduled = true;
            loop.schedule(CHECK_INTERVAL, () -> {
                isCheckScheduled = false;
                List.copyOf(held).forEach(this::check);
                scheduleCheck();
            });
        }
    }

    private void check(Delivery delivery) {
        if (delivery.isRenewing) {
            return;
        }
        long now = loop.now();
        long lockNanos = delivery.session.lockNanos();
        boolean isWaiting = waiting.contains(delivery);
        if (now - delivery.lockedNanos >= lockNanos) {
            // Never sent, because one stale offset makes the broker reject the partition's other acknowledgements too.
            end(delivery, CompletableFuture.failedFuture(lost(delivery, "the lock has expired")));
        } else if (isWaiting
                && !isStopping
                && postponed.isEmpty()
                && delivery.deliveryCount() == 1
                && now - delivery.acquiredNanos > WAIT_NANOS_MAX) {
            // A release uses up a delivery. Doing it only once ensures that waiting cannot exhaust the delivery limit.
            release(delivery);
        } else if (now - delivery.lockedNanos >= lockNanos / RENEWALS_PER_LOCK
                && (isWaiting
                        || postponed.contains(delivery)
                        || Duration.ofNanos(now - delivery.deliveredNanos).compareTo(config.renewalLimit()) < 0)) {
            renew(delivery);
        }
    }
}
