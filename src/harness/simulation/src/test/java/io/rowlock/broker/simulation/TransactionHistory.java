package io.rowlock.broker.simulation;

import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.simulation.ClientHistory.Violation;
import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the outcome of each transaction in EndTxn responses, fetches, committed offsets and the final logs. An unclean
 * election may drop a partition's records and markers of the transactions that began before it.
 *
 * <p>A restore of the store may rewind the offsets of transactions that were not decided before the backup. It may abort
 * records of a committed transaction only if a leader lists them. In protocol V2, that also requires that the decision is
 * lost, and that no partition has committed the transaction.
 */
final class TransactionHistory {
    private record Logged(int partition, long offset, long producerId, String value) {}

    private final SimCluster cluster;
    private final List<SimTransaction> transactions = new ArrayList<>();
    /** Whether each record was committed when it was first read. */
    private final Map<Logged, Boolean> outcomes = new HashMap<>();
    /** The same for each V2 transaction, whose partitions must agree even after a restore. */
    private final Map<SimTransaction, Boolean> v2Outcomes = new HashMap<>();

    TransactionHistory(SimCluster cluster) {
        this.cluster = cluster;
    }

    SimTransaction begin(String transactionalId, boolean v2) {
        SimTransaction transaction =
                new SimTransaction(transactionalId, transactions.size(), v2, cluster.world.nowMillis());
        transactions.add(transaction);
        return transaction;
    }

    /** Records that a {@code read_committed} consumer delivered a record, or skipped it as aborted. */
    void consumed(int partition, long offset, long producerId, String value, boolean delivered) {
        cluster.world.events.count(delivered ? "committed records read" : "aborted records skipped");
        observe(
                new Logged(partition, offset, producerId, value),
                delivered,
                "a fetch of offset " + offset + " of partition " + partition);
    }

    private void observe(Logged logged, boolean commit, String source) {
        if (mayHaveLostMarker(logged)) {
            return;
        }
        SimTransaction transaction = transactions.get(SimTransaction.numberOf(logged.value()));
        boolean listed = !commit
                && cluster.world.restores.isListedAsAborted(
                        logged.producerId(), logged.partition(), logged.offset(), transaction.beganMillis);
        if (listed && (!transaction.v2 || mayHaveLostDecision(transaction))) {
            cluster.world.events.count("records of listed aborts read");
        } else {
            observe(transaction, commit, source);
        }
        if (outcomes.computeIfAbsent(logged, first -> commit) != commit
                || (transaction.v2 && v2Outcomes.computeIfAbsent(transaction, first -> commit) != commit)) {
            throw new Violation(8, source + " contradicts an earlier read of " + transaction);
        }
    }

    /** Records that {@code source} shows the transaction as committed or as aborted. */
    void observe(SimTransaction transaction, boolean commit, String source) {
        transaction.decidedMillis = Math.min(transaction.decidedMillis, cluster.world.nowMillis());
        transaction.observe(commit, source);
    }

    private boolean mayHaveLostMarker(Logged logged) {
        return cluster.losses.anySince(
                logged.partition(), transactions.get(SimTransaction.numberOf(logged.value())).beganMillis);
    }

    private boolean mayHaveLostDecision(SimTransaction transaction) {
        return cluster.world.restores.mayHaveLost(transaction.beganMillis, transaction.decidedMillis);
    }

    /** The transactions of an id whose offsets have been acknowledged so far. */
    List<SimTransaction> withOffset(String transactionalId) {
        return transactions.stream()
                .filter(each -> each.hasOffset && each.transactionalId.equals(transactionalId))
                .toList();
    }

    /**
     * Records a stable offset, or -1. A higher offset that is neither pending nor committed must have been aborted, or lost in a restore.
     *
     * @param earlier the result of {@link #withOffset} before the request was sent
     */
    void stableOffset(long offset, List<SimTransaction> earlier) {
        cluster.world.events.count("stable offsets read");
        String source = "the stable offset " + offset;
        if (offset >= 0) {
            observe(transactions.get((int) offset), true, source);
        }
        earlier.stream()
                .filter(each -> each.number > offset && !mayHaveLostDecision(each))
                .forEach(each -> observe(each, false, source));
    }

    /** Whether the transaction at this offset stays open after a restore, because another partition has no leader. */
    boolean waitsForEvidence(int partition, long firstOffset) {
        return cluster.world.restores.isListedAsWaiting(partition, firstOffset)
                && cluster.image().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(cluster::waitsForOperator);
    }

    /** Checks the final logs by their markers, without the broker's index of aborted transactions. */
    void verifyAgainst(Map<Integer, LogSnapshot> logs) {
        Set<String> present = new HashSet<>();
        logs.forEach((partition, log) -> scan(partition, log, present));
        for (SimTransaction transaction : transactions) {
            for (SimTransaction.Write write : transaction.writes) {
                if (transaction.isCommitted()
                        && logs.containsKey(write.partition())
                        && !cluster.losses.excuses(write.partition(), transaction.beganMillis, -1, write.value())
                        && !present.contains(write.value())) {
                    throw new Violation(8, transaction + " is committed, but its record " + write.value() + " is lost");
                }
            }
        }
    }

    private void scan(int partition, LogSnapshot log, Set<String> present) {
        Map<Long, List<Logged>> open = new TreeMap<>();
        for (RecordBatch batch : cluster.batches(partition, log)) {
            if (batch.isControl()) {
                String source = "the marker at offset " + batch.baseOffset() + " of partition " + partition;
                for (Logged logged : Objects.requireNonNullElse(open.remove(batch.producerId()), List.<Logged>of())) {
                    observe(logged, Records.isCommit(batch), source);
                    present.add(logged.value());
                }
            } else if (batch.isTransactional()) {
                List<Logged> values = open.computeIfAbsent(batch.producerId(), absent -> new ArrayList<>());
                Records.forEach(
                        batch, (offset, value) -> values.add(new Logged(partition, offset, batch.producerId(), value)));
            }
        }
        open.values().forEach(each -> each.forEach(logged -> present.add(logged.value())));
        long firstOpen = open.values().stream()
                .mapToLong(each -> each.get(0).offset())
                .min()
                .orElse(-1);
        if (!open.values().stream().flatMap(List::stream).allMatch(this::mayHaveLostMarker)
                && !waitsForEvidence(partition, firstOpen)) {
            throw new Violation(4, "partition " + partition + " is stable, but has records without a marker: " + open);
        }
    }
}
