package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import org.jspecify.annotations.Nullable;

/** A consumer of a topic, of any kind. */
public record TopicConsumer(
        @Schema("The name of the group, the inbox or the table, or the target topic of an intake.")
        String name,

        @Schema(oneOf = {"group", "queue", "position", "inbox", "table", "intake"})
        String kind,

        @Schema("The outbox whose database has the progress. Null for a group or a queue.") @Nullable
        String database,

        @Schema("Whether it has members, or has recently moved an offset without any.")
        boolean running,

        @Schema("The records that it has not processed. Null if a leader does not respond.") @Nullable
        Long lag,

        @Schema("The lag without the records that are already in an inbox. A purge removes these.") @Nullable
        Long unreadRecords,

        @Schema("The age of the oldest record in the lag, or 0 without lag. Null if it is unknown.") @Nullable
        Long lagMs,

        @Schema("Its progress between the last two surveys.")
        double recordsPerSecond,

        @Schema("When an offset last moved. Null if that is unknown.") @Nullable
        Long progressAtMs,

        @Schema("Whether retention or compaction waits for it.")
        boolean retentionWaits,

        @Schema("When retention by time may delete its first unread record, or null.") @Nullable
        Long expiresAtMs,

        @Schema("The deleted offsets that it has neither committed nor skipped.")
        long lostRecords,

        @Schema("The number of partitions in which its offset is beyond the end offset.")
        int partitionsBeyondEnd,

        @Schema("Null unless a queue or an inbox has one that the user may describe.") @Nullable
        String deadLetterTopic)
        implements Result {

    public static TopicConsumer of(DescribedConsumer consumer) {
        Long lag = known(consumer.lag());
        return new TopicConsumer(
                consumer.name(),
                consumer.kind(),
                consumer.database().isEmpty() ? null : consumer.database(),
                consumer.running(),
                lag,
                lag == null ? null : Long.valueOf(lag - consumer.inboxRecords()),
                known(consumer.lagMs()),
                consumer.recordsPerSecond(),
                known(consumer.progressAtMs()),
                consumer.named(),
                known(consumer.expiresAtMs()),
                consumer.lostRecords(),
                consumer.partitionsBeyondEnd(),
                consumer.deadLetterTopic().isEmpty() ? null : consumer.deadLetterTopic());
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }
}
