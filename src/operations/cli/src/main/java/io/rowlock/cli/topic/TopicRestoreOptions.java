package io.rowlock.cli.topic;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Position;
import io.rowlock.admin.TopicRestores;
import io.rowlock.admin.Topics;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code topic restore}, and its steps. */
@RegisterForReflection
final class TopicRestoreOptions {
    @Option(names = "--as", paramLabel = "TOPIC", description = "Restore it under this name.")
    @Nullable
    String target;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description =
                    "Take the last backup before this time: an age such as 15m, 2026-01-31T08:00:00Z, or in local time '2026-01-31 08:00'.")
    @Nullable
    String before;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Choose among deleted topics of one name, as 'list --deleted' shows them.")
    @Nullable
    String formerId;

    @Option(names = "--replace", description = "Delete the topic that has the name now, once the copy is verified.")
    boolean replace;

    @Option(
            names = "--skip-backlog",
            description = "Restore it although SQL consumers that have read a re-created topic then skip records.")
    boolean skipBacklog;

    @Option(names = "--dry-run", description = "Print the offsets that would be restored, and change nothing.")
    boolean dryRun;

    @Option(names = "--cancel", description = "Stop a running restore, or forget a failed one.")
    boolean cancel;

    void run(AdminSession session, String topic, Terminal terminal, Output output, Confirmation confirmation) {
        RestoreTopicRequest request = TopicRestores.request(topic, target, formerId)
                .setBeforeMs(beforeMillis())
                .setReplace(replace)
                .setSkipBacklog(skipBacklog);
        String name = request.target();
        if (cancel) {
            if (dryRun) {
                throw CommandException.usage("Pass either --cancel or --dry-run.");
            }
            TopicRestores.send(session, request.setCancel(true));
            output.done(new Row().with("topic", name), "Cancelled the restore of " + name + ".");
            return;
        }
        RestoreTopicResponse plan = TopicRestores.send(session, request.setValidateOnly(true));
        terminal.note("The backup of " + topic + " is from " + Instant.ofEpochMilli(plan.savedAtMs()) + ".");
        plan.warnings().forEach(terminal::note);
        if (replace) {
            Topics.existing(session, List.of(name))
                    .forEach((present, partitions) ->
                            ConsumerRows.warnOfDeletion(session, present, partitions, terminal));
        }
        if (dryRun) {
            output.table(rows(plan), "");
            return;
        }
        confirmation.require(
                terminal,
                rows(plan),
                (replace ? "Delete the present topic " + name + ", and restore" : "Restore") + " these records as "
                        + name + "?");
        RestoreTopicResponse started =
                TopicRestores.send(session, request.setValidateOnly(false).setFormerId(plan.formerId()));
        new RestoreProgress(session, terminal, name, started).await();
        output.done(
                new Row()
                        .with("topic", name)
                        .with("id", Topics.idText(started.topicId()))
                        .with("partitions", rows(started)),
                "Restored the topic " + name + ".");
    }

    private long beforeMillis() {
        if (before == null) {
            return -1;
        }
        Position position = Position.parseLocal("--before", before, ZoneId.systemDefault());
        if (position.kind() != Position.Kind.TIME_MILLIS) {
            throw CommandException.usage(
                    "--before is '" + before + "': write an age such as 15m, or a time such as 2026-01-31T08:00:00Z.");
        }
        return position.value();
    }

    private static List<Row> rows(RestoreTopicResponse plan) {
        List<Row> rows = new ArrayList<>();
        plan.partitions()
                .forEach(each -> rows.add(new Row()
                        .with("partition", rows.size())
                        .with("startOffset", each.startOffset())
                        .with("endOffset", each.endOffset())
                        .with("bytes", each.bytes())));
        return rows;
    }
}
