package io.rowlock.admin.result;

import io.rowlock.admin.Transactions.Transaction;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A transactional id's transaction. The HTTP API lists only the open ones. */
@Schema(name = "Transaction")
public record OpenTransaction(
        String transactionalId,

        @Schema(oneOf = {"Ongoing", "PrepareCommit", "PrepareAbort"})
        String state,

        @Int64 long producerId,
        int producerEpoch,
        long startTimeMs,
        long ageMs,
        int timeoutMs,
        List<TopicPartitions> topics,
        int coordinator)
        implements Result {

    public static OpenTransaction of(Transaction transaction) {
        Map<String, List<Integer>> topics = new LinkedHashMap<>();
        for (TopicPartition each : transaction.partitions()) {
            topics.computeIfAbsent(each.topic(), any -> new ArrayList<>()).add(each.partition());
        }
        return new OpenTransaction(
                transaction.id(),
                transaction.state(),
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.startTimeMs(),
                transaction.isOpen() ? transaction.ageMs() : 0,
                transaction.timeoutMs(),
                topics.entrySet().stream()
                        .map(topic -> TopicPartitions.sorted(topic.getKey(), topic.getValue()))
                        .toList(),
                transaction.coordinator());
    }
}
