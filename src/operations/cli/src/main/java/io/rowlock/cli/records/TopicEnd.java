package io.rowlock.cli.records;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Position;
import io.rowlock.admin.Producers;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Transactions;
import io.rowlock.client.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Decides when {@code consume --exit} is done: at the ends that the partitions had at its start, or at an open transaction before them. */
final class TopicEnd {

    /** A transaction that has just committed, or is about to, still counts. */
    private static final Duration TRANSACTION_WAIT = Duration.ofSeconds(5);

    private final AdminSession session;
    private final List<Topics.Partition> partitions;
    private final boolean stopsAtTransactions;
    private final Map<TopicPartition, Long> ends;
    private long waitingSinceNanos = System.nanoTime();

    TopicEnd(AdminSession session, List<Topics.Partition> partitions, boolean stopsAtTransactions) {
        this.session = session;
        this.partitions = partitions;
        this.stopsAtTransactions = stopsAtTransactions;
        this.ends = Position.LATEST.resolve(session, partitions);
    }

    /**
     * @param hasPrintedUpTo whether all records before the given offsets are printed
     * @throws CommandException if only an open transaction holds back the rest, so that no script takes the output for complete
     */
    boolean isReached(Predicate<Map<TopicPartition, Long>> hasPrintedUpTo) {
        if (hasPrintedUpTo.test(ends)) {
            return true;
        }
        if (!stopsAtTransactions || System.nanoTime() - waitingSinceNanos < TRANSACTION_WAIT.toNanos()) {
            return false;
        }
        waitingSinceNanos = System.nanoTime();
        Map<TopicPartition, Long> stable = new HashMap<>(ends);
        Offsets.ranges(session, partitions, true).forEach((id, range) -> stable.merge(id, range.end(), Math::min));
        if (!hasPrintedUpTo.test(stable)) {
            return false;
        }
        List<String> open = describeOpenTransactions(stable);
        if (open.isEmpty()) {
            return false;
        }
        throw new CommandException(
                CommandException.Reason.UNAVAILABLE,
                String.join(" ", open) + " Pass --read-committed to wait, or see rowlock transaction list.",
                null);
    }

    /** Returns none if one of them has ended meanwhile. */
    private List<String> describeOpenTransactions(Map<TopicPartition, Long> stable) {
        List<Topics.Partition> blocked = partitions.stream()
                .filter(each -> stable.getOrDefault(each.id(), 0L) < ends.getOrDefault(each.id(), 0L))
                .toList();
        List<Producers.Producer> open = Producers.of(session, blocked).stream()
                .filter(each -> each.hasOpenTransaction()
                        && each.state().currentTxnStartOffset()
                                <= stable.getOrDefault(each.partition().id(), 0L))
                .toList();
        if (open.size() < blocked.size()) {
            return List.of();
        }
        List<Transactions.Transaction> visible =
                Transactions.gather(session, false, id -> true).transactions();
        List<String> sentences = new ArrayList<>();
        for (Producers.Producer producer : open) {
            String name = visible.stream()
                    .filter(each -> each.producerId() == producer.state().producerId())
                    .map(Transactions.Transaction::id)
                    .findFirst()
                    .orElse("of producer " + producer.state().producerId());
            sentences.add("Stopped at the open transaction " + name + ", so the records of "
                    + producer.partition().id() + " from offset "
                    + producer.state().currentTxnStartOffset()
                    + " on are missing.");
        }
        return sentences;
    }
}
