package io.rowlock.broker.simulation;

import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.simulation.ClientHistory.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the outcome of each transaction in EndTxn responses, fetches, committed offsets and the final logs. It ignores
 * a partition from its first unclean election on, because that may drop records and markers.
 */
final class TransactionHistory {
    private final SimCluster cluster;
    private final List<SimTransaction> transactions = new ArrayList<>();

    TransactionHistory(SimCluster cluster) {
        this.cluster = cluster;
    }

    SimTransaction begin(String transactionalId) {
        SimTransaction transaction =
                new SimTransaction(transactionalId, transactions.size(), cluster.world.nowMillis());
        transactions.add(transaction);
        return transaction;
    }

    /** Records that a {@code read_committed} consumer delivered a record, or skipped it as aborted. */
    void consumed(int partition, long offset, String value, boolean delivered) {
        cluster.world.events.count(delivered ? "committed records read" : "aborted records skipped");
        observe(partition, value, delivered, "a fetch of offset " + offset + " of partition " + partition);
    }

    private void observe(int partition, String value, boolean commit, String source) {
        if (!cluster.wasGivenUp(partition)) {
            transactions.get(SimTransaction.numberOf(value)).observe(commit, source);
        }
    }

    /** The transactions of an id whose offsets have been acknowledged so far. */
    List<SimTransaction> withOffset(String transactionalId) {
        return transactions.stream()
                .filter(each -> each.hasOffset && each.transactionalId.equals(transactionalId))
                .toList();
    }

    /**
     * Records a stable offset, or -1. A higher offset that is neither pending nor committed must have been aborted.
     *
     * @param earlier the result of {@link #withOffset} before the request was sent
     */
    void stableOffset(long offset, List<SimTransaction> earlier) {
        cluster.world.events.count("stable offsets read");
        String source = "the stable offset " + offset;
        if (offset >= 0) {
            transactions.get((int) offset).observe(true, source);
        }
        earlier.stream().filter(each -> each.number > offset).forEach(each -> each.observe(false, source));
    }

    /** Checks the final logs by their markers, without the broker's index of aborted transactions. */
    void verifyAgainst(Map<Integer, LogSnapshot> logs) {
        Set<String> present = new HashSet<>();
        logs.forEach((partition, log) -> scan(partition, log, present));
        for (SimTransaction transaction : transactions) {
            for (SimTransaction.Write write : transaction.writes) {
                if (transaction.isCommitted()
                        && logs.containsKey(write.partition())
                        && !cluster.wasGivenUp(write.partition())
                        && !present.contains(write.value())) {
                    throw new Violation(8, transaction + " is committed, but its record " + write.value() + " is lost");
                }
            }
        }
    }

    private void scan(int partition, LogSnapshot log, Set<String> present) {
        Map<Long, List<String>> open = new TreeMap<>();
        long[] next = {log.startOffset()};
        while (next[0] < log.endOffset()) {
            Records.forEachBatch(ReplicaInvariants.read(log, next[0], log.endOffset()), batch -> {
                next[0] = batch.nextOffset();
                if (batch.isControl()) {
                    String source = "the marker at offset " + batch.baseOffset() + " of partition " + partition;
                    for (String value :
                            Objects.requireNonNullElse(open.remove(batch.producerId()), List.<String>of())) {
                        observe(partition, value, Records.isCommit(batch), source);
                        present.add(value);
                    }
                } else if (batch.isTransactional()) {
                    List<String> values = open.computeIfAbsent(batch.producerId(), absent -> new ArrayList<>());
                    Records.forEach(batch, (offset, value) -> values.add(value));
                }
            });
        }
        if (!open.isEmpty() && !cluster.wasGivenUp(partition)) {
            throw new Violation(4, "partition " + partition + " is stable, but has records without a marker: " + open);
        }
    }
}
