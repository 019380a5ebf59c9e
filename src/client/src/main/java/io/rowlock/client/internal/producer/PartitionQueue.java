package io.rowlock.client.internal.producer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records for one partition, in order. One batch is under way at a time, and what comes meanwhile makes the next one: the
 * longer a broker takes, the larger the batches, and no retry can overtake anything. Confined.
 */
final class PartitionQueue {

    private final String topic;
    private final int partition;
    private final Deque<PendingRecord> waiting = new ArrayDeque<>();
    /** What the topic takes, as far as that was found out. */
    private int batchBytesMax;

    private @Nullable ProducerBatch current;
    private boolean inFlight;
    private @Nullable ProducerIdAndEpoch producer;
    private int nextSequence;
    private int failures;
    private long notBeforeNanos;
    private String lastReason = "no answer has come yet";

    PartitionQueue(String topic, int partition, int batchBytesMax, long nowNanos) {
        this.topic = topic;
        this.partition = partition;
        this.batchBytesMax = batchBytesMax;
        this.notBeforeNanos = nowNanos;
    }

    String topic() {
        return topic;
    }

    int partition() {
        return partition;
    }

    void add(PendingRecord record) {
        waiting.add(record);
    }

    boolean isEmpty() {
        return current == null && waiting.isEmpty();
    }

    /** Whether there is something to send, and it is time to. */
    boolean isReady(long nowNanos) {
        return !inFlight && !isEmpty() && nowNanos - notBeforeNanos >= 0;
    }

    /** What is to be sent now: what was tried before, or else what waits. Only while {@linkplain #isReady ready}. */
    ProducerBatch startAttempt(@Nullable ProducerIdAndEpoch latest) {
        ProducerBatch batch = current;
        if (batch == null) {
            if (producer == null || !producer.equals(latest)) {
                producer = latest;
                nextSequence = 0;
            }
            batch = new ProducerBatch(take(), latest, nextSequence);
            current = batch;
        }
        inFlight = true;
        return batch;
    }

    /** At least one, however large. */
    private List<PendingRecord> take() {
        List<PendingRecord> taken = new ArrayList<>();
        long bytes = 0;
        for (PendingRecord next = waiting.peek(); next != null; next = waiting.peek()) {
            bytes += next.bytes();
            if (!taken.isEmpty() && bytes > batchBytesMax) {
                break;
            }
            taken.add(waiting.remove());
        }
        return taken;
    }

    /** The batch under way is written. */
    void onDelivered(ProducerBatch batch) {
        // Kafka's sequences go on with 0 after the largest int.
        nextSequence = (nextSequence + batch.records().size()) & Integer.MAX_VALUE;
        prepend(batch.heldBack());
        clearCurrent();
    }

    /** It is not written and will not be: the next one takes its sequence. */
    void onRejected() {
        clearCurrent();
    }

    /** Nobody knows whether it is written: no later batch may follow upon it. */
    void onOutcomeUnknown() {
        producer = null;
        clearCurrent();
    }

    private void clearCurrent() {
        current = null;
        inFlight = false;
        failures = 0;
    }

    /** It is to be sent again after {@code pause}. */
    void retryAfter(String reason, Duration pause, long nowNanos) {
        lastReason = reason;
        failures++;
        inFlight = false;
        notBeforeNanos = nowNanos + pause.toNanos();
    }

    /** It is to be sent again at once, without some of its records, though not without all. */
    void retryWithout(ProducerBatch batch, Set<Integer> indexes) {
        current = batch.without(indexes);
        inFlight = false;
    }

    /**
     * None of its records can be written: those held back behind them are to be sent at once.
     *
     * @return false if there are none that can be; then nothing has changed
     */
    boolean retryHeldBack(ProducerBatch batch) {
        ProducerBatch next = batch.heldBackBatch();
        if (next == null) {
            return false;
        }
        current = next;
        inFlight = false;
        return true;
    }

    /** Its records are to be sent in new batches. */
    void requeue(ProducerBatch batch) {
        prepend(batch.records());
        clearCurrent();
    }

    private void prepend(List<PendingRecord> records) {
        for (int i = records.size() - 1; i >= 0; i--) {
            waiting.addFirst(records.get(i));
        }
    }

    /** The topic does not take so large a batch: its records go in smaller ones, as all later ones do. */
    void split(ProducerBatch batch) {
        batchBytesMax = Math.max(1, batch.bytes() / 2);
        if (batch.producer() != null && batch.mayBeWritten()) {
            current = batch.firstHalf();
            inFlight = false;
        } else {
            requeue(batch);
        }
    }

    int failures() {
        return failures;
    }

    /** Why the last attempt did not succeed. */
    String lastReason() {
        return lastReason;
    }

    /** The batch that is tried, under way or not. */
    @Nullable
    ProducerBatch current() {
        return current;
    }

    boolean isInFlight() {
        return inFlight;
    }

    /** Takes out the records that were never tried. */
    List<PendingRecord> takeWaiting() {
        List<PendingRecord> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /** Takes out those of them whose time is over. */
    List<PendingRecord> takeExpired(long nowNanos) {
        List<PendingRecord> late = new ArrayList<>();
        for (PendingRecord next = waiting.peek(); next != null && next.isExpired(nowNanos); next = waiting.peek()) {
            late.add(waiting.remove());
        }
        return late;
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
