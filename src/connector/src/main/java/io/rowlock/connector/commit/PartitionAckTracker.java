package io.rowlock.connector.commit;

import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the application has done of a partition, from its assignment to its revocation. Records that are done are forgotten, wherever they
 * stand, so that one which never ends costs no memory. Confined to the client's event loop but for what says otherwise.
 */
public final class PartitionAckTracker {

    private static final int SWEEP_EVERY = 1_000;

    private final TopicPartition id;
    private final int maxUnacked;
    private final Executor loop;
    /** On their way from the thread that delivers to the loop. */
    private final Queue<DeliveredRecord> delivered = new ConcurrentLinkedQueue<>();

    private final AtomicInteger sinceSweep = new AtomicInteger();
    /** In the order of their offsets. */
    private final List<DeliveredRecord> unacked = new ArrayList<>();

    /** Nothing to be committed, and maybe still in process. */
    private final List<DeliveredRecord> outdated = new ArrayList<>();

    private final CompletableFuture<Void> idle = new CompletableFuture<>();
    private long end = -1;
    private long highestDone = -1;
    /** Null if it may be beyond what is to be committed. */
    private @Nullable OffsetAndMetadata committed = OffsetAndMetadata.of(0);

    private volatile boolean isRevoked;
    private volatile AckedOffsetRanges previouslyAcked = AckedOffsetRanges.NONE;
    /** The offset before the next one to come; used by the thread that delivers. */
    private long previous = -1;

    /** @param openMax how many records that are not done are remembered, the newest ones; the others are not waited for */
    PartitionAckTracker(TopicPartition id, int openMax, Executor loop) {
        this.id = id;
        this.maxUnacked = openMax;
        this.loop = loop;
    }

    TopicPartition id() {
        return id;
    }

    /** Has what the last owner of the partition has done left out from now on. */
    void resume(AckedOffsetRanges before) {
        previouslyAcked = before;
    }

    /** Called for one record after the other, by any thread. */
    DeliveredRecord deliver(long offset, long nowNanos) {
        DeliveredRecord delivery = new DeliveredRecord(this, offset, nowNanos);
        delivered.add(delivery);
        if (sinceSweep.incrementAndGet() == SWEEP_EVERY) {
            loop.execute(this::sweep);
        }
        return delivery;
    }

    /** Whether the last owner of the partition has done a record. Called before {@link #deliver}, for one record after the other. */
    public boolean wasAckedByPreviousOwner(long offset) {
        if (offset <= previous || offset < previouslyAcked.from()) {
            // The log was truncated or made anew, or the application went back: these are other records, or wanted
            // again.
            previouslyAcked = AckedOffsetRanges.NONE;
        }
        previous = offset;
        return previouslyAcked.contains(offset);
    }

    /** Whether what is still queued belongs to somebody else. Any thread. */
    public boolean isRevoked() {
        return isRevoked;
    }

    /** From now on nothing further is delivered. */
    void revoke() {
        isRevoked = true;
    }

    /** A delivery is not in process any more. Any thread. */
    void onSettled() {
        if (isRevoked) {
            loop.execute(this::completeIfIdle);
        }
    }

    /** Completes once nothing is in process any more; for revoked partitions. */
    CompletionStage<Void> idle() {
        completeIfIdle();
        return idle;
    }

    private void completeIfIdle() {
        if (inProcess().findAny().isEmpty()) {
            idle.complete(null);
        }
    }

    private void sweep() {
        sinceSweep.set(0);
        for (DeliveredRecord next = delivered.poll(); next != null; next = delivered.poll()) {
            if (end < 0) {
                committed = OffsetAndMetadata.of(next.offset());
            } else if (next.offset() < end) {
                rewindTo(next.offset());
            }
            end = next.offset() + 1;
            unacked.add(next);
        }
        outdated.removeIf(delivery -> !delivery.isInProcess());
        unacked.removeIf(delivery -> {
            if (delivery.isDone()) {
                highestDone = Math.max(highestDone, delivery.offset());
                return true;
            }
            return false;
        });
        unacked.subList(0, Math.max(0, unacked.size() - maxUnacked)).clear();
    }

    /**
     * The log was truncated or made anew, or the application went back: what was done of it says nothing of what comes now, and what the
     * group has committed is too far on.
     */
    private void rewindTo(long offset) {
        outdated.addAll(unacked);
        unacked.clear();
        highestDone = offset - 1;
        committed = null;
    }

    /** Up to where everything is done, and what is beyond that; null if that is no news. */
    @Nullable
    OffsetAndMetadata nextThrottledCommit() {
        sweep();
        if (unacked.isEmpty()) {
            return commitIfChanged(end, "");
        }
        long first = unacked.get(0).offset();
        return commitIfChanged(
                first,
                highestDone < first
                        ? ""
                        : AckedOffsetRanges.encode(
                                unacked.stream().map(DeliveredRecord::offset).toList(), end));
    }

    /** Behind the last record that is done, whatever is before it; null if that is no news. */
    @Nullable
    OffsetAndMetadata nextLatestCommit() {
        sweep();
        return commitIfChanged(highestDone + 1, "");
    }

    private @Nullable OffsetAndMetadata commitIfChanged(long offset, String text) {
        boolean isNews = committed == null
                || offset > committed.offset()
                || (offset == committed.offset() && !text.equals(committed.metadata()));
        return end >= 0 && isNews ? new OffsetAndMetadata(offset, -1, text) : null;
    }

    void committed(OffsetAndMetadata what) {
        committed = what;
    }

    Stream<DeliveredRecord> inProcess() {
        sweep();
        return Stream.concat(outdated.stream(), unacked.stream()).filter(DeliveredRecord::isInProcess);
    }

    /** The record that has been in process for the longest time; null if there is none. */
    @Nullable
    DeliveredRecord oldest() {
        return inProcess()
                .reduce((oldest, next) -> next.startNanos() - oldest.startNanos() < 0 ? next : oldest)
                .orElse(null);
    }
}
