package io.rowlock.http.api.resources;

import io.rowlock.admin.TopicConsumers;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.Blocker;
import io.rowlock.admin.result.TopicConsumer;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.api.request.Sorting;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The consumers of a topic, of all kinds. */
public final class ConsumerRoutes {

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
        OperationGroup api = routes.group("Topics");
        api.get(
                        "/topics/{topic}/blockers",
                        "listTopicBlockers",
                        "List the failing records and open transactions that a topic's consumers wait for")
                .parameters(Parameters.PAGED)
                .returnsPage(Blocker.class, "by consumer and partition", ConsumerRoutes::blockers);
        api.get("/topics/{topic}/consumers", "listTopicConsumers", "List a topic's consumers of all kinds")
                .description("""
                        Needs Describe on the topic, and lists the consumers whose group the user may describe.
                        If the consumers cannot be read, the list is empty and has a `warning`.
                        """)
                .parameters(Parameters.FILTERED)
                .parameters(ORDERS.parameters())
                .returns(TopicConsumerPage.class, "A page, by name.", ConsumerRoutes::list);
    }

    private static TopicConsumers survey(Call call) {
        // This fails unless the topic exists, and the user may describe it.
        Topics.of(call.session(), call.name("topic"));
        return TopicConsumers.of(call.session(), call.name("topic"));
    }

    private static Page<Blocker> blockers(Call call) {
        TopicConsumers found = survey(call);
        return call.parameters()
                .page(Blocker.list(call.bestEffort(), found.consumers()))
                .withWarning(found.warning());
    }

    private static TopicConsumerPage list(Call call) {
        Predicate<String> filter = call.parameters().filter();
        TopicConsumers found = survey(call);
        Page<TopicConsumer> page = ORDERS.page(
                call.parameters(),
                found.consumers().stream()
                        .filter(each -> filter.test(each.name()))
                        .toList(),
                some -> some.stream().map(TopicConsumer::of).toList());
        return new TopicConsumerPage(page.items(), page.total(), found.hidden(), found.warning());
    }
}
