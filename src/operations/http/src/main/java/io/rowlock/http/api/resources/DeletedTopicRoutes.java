package io.rowlock.http.api.resources;

import io.rowlock.admin.TopicRestores;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.DeletedTopic;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** {@code /deleted-topics} and {@code /topic-restores}. */
public final class DeletedTopicRoutes {
    record TopicRestore(
            String name,
            boolean failed,
            long copiedBytes,
            long totalBytes,
            @Schema("Why it waits or has failed.") @Nullable String problem) {}

    record NewRestore(
            @Input(required = true, notEmpty = true) String topic,

            @Schema("Default is the last deleted topic of that name.") @Input(notEmpty = true) @Nullable
            String id,

            @Schema("The new name. Default is the former one.") @Input(notEmpty = true) @Nullable
            String target,

            @Schema("Whether to delete a topic that has that name.") @Input @Nullable
            Boolean replace) {}

    private DeletedTopicRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Deleted topics");
        api.get("/deleted-topics", "listDeletedTopics", "List the deleted topics that the bucket has")
                .parameters(Parameters.FILTERED)
                .returnsPage(DeletedTopic.class, "with the latest deletion first", DeletedTopicRoutes::list);
        api.get("/topic-restores", "listTopicRestores", "List the running and the failed restores")
                .parameters(Parameters.PAGED)
                .returnsPage(TopicRestore.class, "by name", DeletedTopicRoutes::restores);
        api.post("/topic-restores", "restoreTopic", "Start to restore a deleted topic")
                .description(
                        "Needs Alter on the cluster. The topic retains all records until you set its retention again.")
                .accepts(NewRestore.class)
                .returnsNothing(
                        "The restore has started.",
                        (call, body) -> TopicRestores.send(
                                call.session(),
                                TopicRestores.request(body.topic(), body.target(), body.id())
                                        .setReplace(Objects.requireNonNullElse(body.replace(), false))));
        api.delete("/topic-restores/{topic}", "cancelTopicRestore", "Stop a running restore, or forget a failed one")
                .returnsNothing(
                        "The restore is removed.",
                        call -> TopicRestores.send(
                                call.session(),
                                TopicRestores.request(call.name("topic"), null, null)
                                        .setCancel(true)));
    }

    private static Page<DeletedTopic> list(Call call) {
        Predicate<String> wanted = call.parameters().filter();
        return call.parameters()
                .page(DeletedTopic.list(call.session()).stream()
                        .filter(each -> wanted.test(each.name()))
                        .toList());
    }

    private static Page<TopicRestore> restores(Call call) {
        return call.parameters()
                .page(TopicRestores.list(call.session(), true).restores())
                .map(each -> new TopicRestore(
                        each.name(),
                        each.failed(),
                        each.copiedBytes(),
                        each.totalBytes(),
                        each.problem().isEmpty() ? null : each.problem()));
    }
}
