package io.rowlock.http.api.resources;

import io.rowlock.admin.TopicRestores;
import io.rowlock.admin.Topics;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.DeletedTopic;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** {@code /deleted-topics} and {@code /topic-restores}. */
public final class DeletedTopicRoutes {
    /** The node waits up to 20 s for the bucket. */
    private static final Duration BUCKET_TIME = Duration.ofSeconds(25);

    record TopicRestore(
            String name,
            @Schema("The id that the restored topic gets.") String id,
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
            Boolean replace,

            @Schema("Whether SQL consumers that have read a re-created topic may skip records.") @Input @Nullable
            Boolean skipBacklog) {}

    record RestorePreview(
            @Schema("The time of the backup.") long savedAtMs,
            @Schema("End offsets minus start offsets.") long records,
            long sizeBytes,

            @Schema("The last one names the former retention.")
            List<String> warnings) {}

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
                        (call, body) -> TopicRestores.send(call.session(BUCKET_TIME), request(body)));
        api.post("/deleted-topics/preview", "previewTopicRestore", "Check a restore, and change nothing")
                .accepts(NewRestore.class)
                .returns(200, RestorePreview.class, "What the restore brings back.", DeletedTopicRoutes::preview);
        api.delete("/topic-restores/{topic}", "cancelTopicRestore", "Stop a running restore, or forget a failed one")
                .returnsNothing(
                        "The restore is removed.",
                        call -> TopicRestores.send(
                                call.session(),
                                TopicRestores.request(call.name("topic"), null, null)
                                        .setCancel(true)));
    }

    private static RestoreTopicRequest request(NewRestore body) {
        return TopicRestores.request(body.topic(), body.target(), body.id())
                .setReplace(Objects.requireNonNullElse(body.replace(), false))
                .setSkipBacklog(Objects.requireNonNullElse(body.skipBacklog(), false));
    }

    private static RestorePreview preview(Call call, NewRestore body) {
        RestoreTopicResponse plan =
                TopicRestores.send(call.session(BUCKET_TIME), request(body).setValidateOnly(true));
        return new RestorePreview(
                plan.savedAtMs(),
                plan.partitions().stream()
                        .mapToLong(each -> each.endOffset() - each.startOffset())
                        .sum(),
                plan.partitions().stream()
                        .mapToLong(RestoreTopicResponse.RestoredPartition::bytes)
                        .sum(),
                plan.warnings());
    }

    private static Page<DeletedTopic> list(Call call) {
        Predicate<String> wanted = call.parameters().filter();
        return call.parameters()
                .page(DeletedTopic.list(call.session(BUCKET_TIME)).stream()
                        .filter(each -> wanted.test(each.name()))
                        .toList());
    }

    private static Page<TopicRestore> restores(Call call) {
        return call.parameters()
                .page(TopicRestores.list(call.session(), true).restores())
                .map(each -> new TopicRestore(
                        each.name(),
                        Topics.idText(each.topicId()),
                        each.failed(),
                        each.copiedBytes(),
                        each.totalBytes(),
                        each.problem().isEmpty() ? null : each.problem()));
    }
}
