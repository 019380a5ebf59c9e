package io.rowlock.cli.topic;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.TopicRestores;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Units;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.ListDeletedTopicsResponse;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Follows a restore until all partitions can be read. It outlasts the failure of any node, like the restore itself. */
final class RestoreProgress {
    private static final Duration POLL = Duration.ofMillis(300);

    private final AdminSession session;
    private final Terminal terminal;
    private final String topic;
    private final RestoreTopicResponse plan;
    private String shown = "";

    RestoreProgress(AdminSession session, Terminal terminal, String topic, RestoreTopicResponse plan) {
        this.session = session;
        this.terminal = terminal;
        this.topic = topic;
        this.plan = plan;
    }

    void await() {
        while (true) {
            try {
                if (isCopied() && isReadable()) {
                    return;
                }
            } catch (CommandException e) {
                if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                    throw e;
                }
                show("Waiting for the cluster. " + e.getMessage());
            }
            AdminSession.pause(POLL);
        }
    }

    private boolean isCopied() {
        for (ListDeletedTopicsResponse.ListedRestore job :
                TopicRestores.list(session, true).restores()) {
            if (job.topicId().equals(plan.topicId())) {
                if (job.failed()) {
                    throw CommandException.failed("The restore of " + topic + " has failed: " + job.problem() + ".");
                }
                show("Copied " + Units.size(job.copiedBytes()) + " of " + Units.size(job.totalBytes())
                        + " in the bucket." + (job.problem().isEmpty() ? "" : " It is delayed: " + job.problem()));
                return false;
            }
        }
        return true;
    }

    private boolean isReadable() {
        List<Topics.Partition> all = Topics.existing(session, List.of(topic)).getOrDefault(topic, List.of());
        if (all.isEmpty() || !all.get(0).topicId().equals(plan.topicId())) {
            throw CommandException.failed(
                    "The restore of " + topic + " was cancelled, or the topic was deleted again.");
        }
        List<Topics.Partition> partitions = all.subList(0, plan.partitions().size());
        show("The leaders download the records. If that stalls, rowlock doctor names the cause.");
        Map<TopicPartition, Offsets.Range> ranges = Offsets.allRanges(session, partitions);
        return ranges.entrySet().stream()
                .allMatch(each -> each.getValue().end()
                        >= plan.partitions().get(each.getKey().partition()).endOffset());
    }

    private void show(String line) {
        if (!line.equals(shown)) {
            shown = line;
            terminal.note(line);
        }
    }
}
