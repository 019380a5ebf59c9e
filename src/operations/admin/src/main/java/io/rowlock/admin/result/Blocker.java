package io.rowlock.admin.result;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Transactions;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import io.rowlock.protocol.message.DescribeConsumersResponse.PartitionBacklog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What keeps a consumer from passing an offset. */
public record Blocker(
        @Schema("The name of the group, the inbox or the table.")
        String consumer,

        String topic,
        int partition,
        @Int64 long offset,

        @Schema(oneOf = {Blocker.FAILURE, Blocker.TRANSACTION})
        String kind,

        @Schema("The time of the first failure, or the start of the transaction.") @Nullable
        Long sinceMs,

        @Schema("Of a failure. Needs Read on the topic.") @Nullable
        String exception,

        @Schema("Of a transaction. Null if the user may not describe it, or if no coordinator knows it.") @Nullable
        String transactionalId)
        implements Result {
    private static final String FAILURE = "failure";
    private static final String TRANSACTION = "transaction";

    /** A transaction of this age is no obstacle yet. Busy producers always have one open. */
    private static final Duration USUAL_AGE = Duration.ofSeconds(3);

    public static List<Blocker> list(AdminSession session, List<DescribedConsumer> consumers) {
        Set<TopicPartition> waiting = consumers.stream()
                .flatMap(consumer -> consumer.backlogs().stream()
                        .filter(PartitionBacklog::awaitsTransaction)
                        .map(each -> new TopicPartition(consumer.topic(), each.index())))
                .collect(Collectors.toSet());
        Map<TopicPartition, Transactions.Transaction> oldest = new HashMap<>();
        if (!waiting.isEmpty()) {
            Transactions.gather(session, false, id -> true)
                    .transactions()
                    .forEach(open -> open.partitions().forEach(id -> oldest.putIfAbsent(id, open)));
        }
        // A transaction that has ended since the survey is not in that list either.
        Map<TopicPartition, Offsets.Range> stable = Offsets.ranges(session, Topics.current(session, waiting), true);
        List<Blocker> found = new ArrayList<>();
        for (DescribedConsumer consumer : consumers) {
            for (PartitionBacklog backlog : consumer.backlogs()) {
                TopicPartition id = new TopicPartition(consumer.topic(), backlog.index());
                Offsets.Range range = stable.get(id);
                Transactions.Transaction open = oldest.get(id);
                if (backlog.failingOffset() >= 0) {
                    found.add(ofFailure(consumer, backlog));
                } else if (backlog.awaitsTransaction()
                        && range != null
                        && range.end() == backlog.firstOffset()
                        && (open == null || open.ageMs() >= USUAL_AGE.toMillis())) {
                    found.add(ofTransaction(consumer, backlog, open));
                }
            }
        }
        return found;
    }

    private static Blocker ofFailure(DescribedConsumer consumer, PartitionBacklog backlog) {
        return new Blocker(
                consumer.name(),
                consumer.topic(),
                backlog.index(),
                backlog.failingOffset(),
                FAILURE,
                backlog.failingSinceMs(),
                backlog.failure().isEmpty() ? null : backlog.failure(),
                null);
    }

    private static Blocker ofTransaction(
            DescribedConsumer consumer, PartitionBacklog backlog, Transactions.@Nullable Transaction open) {
        return new Blocker(
                consumer.name(),
                consumer.topic(),
                backlog.index(),
                backlog.firstOffset(),
                TRANSACTION,
                open == null ? null : open.startTimeMs(),
                null,
                open == null ? null : open.id());
    }

    public String sentence() {
        String place = " offset " + offset + " of " + topic + "-" + partition;
        if (kind.equals(FAILURE)) {
            return consumer + " keeps failing at" + place
                    + (exception == null ? "." : ": " + exception.replaceAll("\\s+", " "));
        }
        return consumer + " cannot read committed records from" + place + " until "
                + (transactionalId == null
                        ? "an open transaction ends. See rowlock topic producers."
                        : "the transaction " + transactionalId + " ends. See rowlock transaction describe.");
    }
}
