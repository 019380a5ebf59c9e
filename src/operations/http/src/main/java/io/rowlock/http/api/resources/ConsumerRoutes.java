package io.rowlock.http.api.resources;

import io.rowlock.admin.TopicConsumers;
import io.rowlock.admin.Topics;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.api.request.Sorting;
import io.rowlock.http.json.Schema;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The consumers of a topic, of all kinds. */
public final class ConsumerRoutes {

    record TopicConsumer(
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
            String deadLetterTopic) {

        static TopicConsumer of(DescribedConsumer consumer) {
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

    record TopicConsumerPage(
            List<TopicConsumer> items,
            @Schema("The size of the whole list.") long total,

            @Schema("The number of consumers whose group the user may not describe, whatever the filter.")
            int hidden,

            @Schema("Says why the list may be incomplete or outdated.") @Nullable
            String warning) {}

    private static final Sorting<TopicConsumer> ORDERS = new Sorting<TopicConsumer>()
            .by("name", TopicConsumer::name)
            .by("kind", TopicConsumer::kind)
            .by("lag", TopicConsumer::lag)
            .by("unreadRecords", TopicConsumer::unreadRecords)
            .by("lagMs", TopicConsumer::lagMs)
            .by("recordsPerSecond", TopicConsumer::recordsPerSecond);

    private ConsumerRoutes() {}

    public static void register(Routes routes) {
        routes.group("Topics")
                .get("/topics/{topic}/consumers", "listTopicConsumers", "List a topic's consumers of all kinds")
                .description("""
                        Needs Describe on the topic, and lists the consumers whose group the user may describe.
                        If the consumers cannot be read, the list is empty and has a `warning`.
                        """)
                .parameters(Parameters.FILTERED)
                .parameters(ORDERS.parameters())
                .returns(TopicConsumerPage.class, "A page, by name.", ConsumerRoutes::list);
    }

    private static TopicConsumerPage list(Call call) {
        String topic = call.name("topic");
        Predicate<String> filter = call.parameters().filter();
        // This fails unless the topic exists, and the user may describe it.
        Topics.of(call.session(), topic);
        TopicConsumers found = TopicConsumers.of(call.session(), topic);
        Page<TopicConsumer> page = ORDERS.page(
                call.parameters(),
                found.consumers().stream()
                        .filter(each -> filter.test(each.name()))
                        .toList(),
                some -> some.stream().map(TopicConsumer::of).toList());
        return new TopicConsumerPage(page.items(), page.total(), found.hidden(), found.warning());
    }
}
