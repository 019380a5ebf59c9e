package io.rowlock.log.producer;

import io.rowlock.log.AppendOrigin;
import io.rowlock.log.StageResult;
import io.rowlock.log.producer.ProducerEntry.AppendedBatch;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a log remembers of idempotent producers, so that a repeated batch is answered and a gap refused (KIP-98, KIP-360).
 * Belongs to the partition's owner.
 */
public final class ProducerState {

    private static final float LOAD_FACTOR = 0.75f;
    private static final int REJECTED_PRODUCERS_MAX = 10_000;
    /** No client has more under way, since no broker remembers more of a producer. */
    private static final int REJECTED_PER_PRODUCER_MAX = 5;

    private record FirstBatch(short epoch, int sequence) {}

    private final ProducerStateConfig config;

    /** In the order of the last append, so that the bound takes the one that wrote longest ago. */
    private final LinkedHashMap<Long, ProducerEntry> producers = new LinkedHashMap<>(4, LOAD_FACTOR, true);

    /** Batches by producers that were not known, those that came last at the end; see {@link #checkUnknownProducer}. */
    private final LinkedHashMap<Long, Deque<FirstBatch>> rejectedOnce = new LinkedHashMap<>(0);

    public ProducerState(ProducerStateConfig config) {
        this.config = config;
    }

    /** Where a client's batch is already; null if it is not among the last ones of its producer. */
    public StageResult.@Nullable Duplicate findDuplicate(RecordBatch batch) {
        ProducerEntry entry = producers.get(batch.producerId());
        AppendedBatch known = entry == null
                ? null
                : entry.findDuplicate(batch.producerEpoch(), batch.baseSequence(), batch.lastSequence());
        return known == null
                ? null
                : new StageResult.Duplicate(known.firstOffset(), known.lastOffset(), known.timestamp());
    }

    /** Null if the batch may be appended; otherwise the duplicate or the refusal to answer with. */
    public @Nullable StageResult check(RecordBatch batch, AppendOrigin origin) {
        ProducerEntry entry = producers.get(batch.producerId());
        if (entry == null) {
            return origin == AppendOrigin.CLIENT ? checkUnknownProducer(batch) : null;
        }
        short epoch = batch.producerEpoch();
        if (origin == AppendOrigin.CLIENT) {
            StageResult known = findDuplicate(batch);
            if (known != null) {
                return known;
            }
        }
        if (epoch < entry.epoch()) {
            return new StageResult.Rejected(
                    ErrorCode.INVALID_PRODUCER_EPOCH,
                    "producer " + batch.producerId() + " has epoch " + entry.epoch() + ", the batch " + epoch);
        }
        return origin == AppendOrigin.CLIENT ? checkSequence(entry, batch) : null;
    }

    /**
     * A producer begins with sequence 0. If another batch comes first, the one before may have been refused, such as while the leader
     * changed, and is on its way again: taken now, this one would shut it out for ever (KAFKA-14359). So it is refused once, upon which clients send
     * all again in order. Who was forgotten, or goes on with a topic that was made anew, comes with the same batch again.
     */
    private @Nullable StageResult checkUnknownProducer(RecordBatch batch) {
        long producerId = batch.producerId();
        FirstBatch first = new FirstBatch(batch.producerEpoch(), batch.baseSequence());
        Deque<FirstBatch> refused = rejectedOnce.remove(producerId);
        if (first.sequence() == 0 || (refused != null && refused.contains(first))) {
            return null;
        }
        if (refused == null) {
            refused = new ArrayDeque<>(REJECTED_PER_PRODUCER_MAX);
        } else if (refused.size() == REJECTED_PER_PRODUCER_MAX) {
            refused.removeFirst();
        }
        refused.addLast(first);
        if (rejectedOnce.size() == REJECTED_PRODUCERS_MAX) {
            rejectedOnce.remove(rejectedOnce.keySet().iterator().next());
        }
        rejectedOnce.put(producerId, refused);
        return new StageResult.Rejected(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "producer " + producerId + " is not known here and begins with sequence " + first.sequence()
                        + ": what it wrote before may still come");
    }

    private static @Nullable StageResult checkSequence(ProducerEntry entry, RecordBatch batch) {
        int first = batch.baseSequence();
        boolean inOrder;
        if (batch.producerEpoch() != entry.epoch()) {
            inOrder = first == 0;
        } else {
            int last = entry.lastSequence();
            inOrder = first == last + 1L || (first == 0 && last == Integer.MAX_VALUE);
        }
        return inOrder
                ? null
                : new StageResult.Rejected(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                        "producer " + batch.producerId() + " with epoch " + entry.epoch() + " is at sequence "
                                + entry.lastSequence() + ", the batch has epoch " + batch.producerEpoch()
                                + " and begins with " + first);
    }

    /** Takes in a batch whose offsets are assigned; {@code nowMillis} is when it was appended, as far as is known. */
    public void append(RecordBatch batch, long nowMillis) {
        if (!batch.hasProducerId()) {
            return;
        }
        ProducerEntry entry =
                producers.computeIfAbsent(batch.producerId(), id -> new ProducerEntry(batch.producerEpoch()));
        entry.updateEpoch(batch.producerEpoch());
        if (batch.isControl()) {
            entry.setTxnFirstOffset(-1);
            entry.setLastTimestamp(nowMillis);
        } else {
            entry.add(new AppendedBatch(batch.lastSequence(), batch.lastOffset(), batch.lastOffsetDelta(), nowMillis));
            if (batch.isTransactional() && entry.txnFirstOffset() < 0) {
                entry.setTxnFirstOffset(batch.baseOffset());
            }
        }
        if (producers.size() > config.maxProducers()) {
            Iterator<Map.Entry<Long, ProducerEntry>> eldest =
                    producers.entrySet().iterator();
            eldest.next();
            eldest.remove();
        }
    }

    /** Forgets producers without an open transaction that were not heard of for the configured time. */
    public void expire(long nowMillis) {
        producers
                .values()
                .removeIf(entry ->
                        entry.txnFirstOffset() < 0 && nowMillis - entry.lastTimestamp() > config.expirationMillis());
    }

    /** What must stay in the log of each producer, by id. */
    public Map<Long, ProducerLastBatch> lastBatches() {
        Map<Long, ProducerLastBatch> tails = new HashMap<>();
        producers.forEach((id, entry) -> {
            AppendedBatch last = entry.lastBatch();
            tails.put(id, new ProducerLastBatch(last == null ? -1 : last.lastOffset(), entry.epoch()));
        });
        return tails;
    }

    /** Where the first open transaction begins, or {@link Long#MAX_VALUE}. */
    public long firstUnstableOffset() {
        return producers.values().stream()
                .mapToLong(ProducerEntry::txnFirstOffset)
                .filter(offset -> offset >= 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    public List<ActiveProducer> active() {
        return producers.entrySet().stream()
                .map(each -> {
                    ProducerEntry entry = each.getValue();
                    return new ActiveProducer(
                            each.getKey(),
                            entry.epoch(),
                            entry.lastSequence(),
                            entry.lastTimestamp(),
                            entry.coordinatorEpoch(),
                            entry.txnFirstOffset());
                })
                .toList();
    }

    public int count() {
        return producers.size();
    }

    void clear() {
        producers.clear();
        rejectedOnce.clear();
    }

    public byte[] encode() {
        return ProducerSnapshot.encode(producers);
    }

    /** Starts from a snapshot instead of what was known. */
    void load(Map<Long, ProducerEntry> snapshot) {
        producers.clear();
        producers.putAll(snapshot);
    }
}
