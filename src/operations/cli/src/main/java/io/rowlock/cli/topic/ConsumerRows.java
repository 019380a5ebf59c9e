package io.rowlock.cli.topic;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.TopicConsumers;
import io.rowlock.admin.Topics;
import io.rowlock.admin.result.Blocker;
import io.rowlock.admin.result.TopicConsumer;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows the consumers of a topic. */
final class ConsumerRows {

    private ConsumerRows() {}

    static List<TopicConsumer> of(AdminSession session, String topic, Terminal terminal) {
        TopicConsumers found = TopicConsumers.of(session, topic);
        if (found.warning() != null) {
            terminal.note(found.warning());
        }
        Blocker.list(session, found.consumers()).forEach(each -> terminal.note(each.sentence()));
        return found.consumers().stream().map(TopicConsumer::of).toList();
    }

    /** Says how many records the deletion of a topic removes, and who has not read them. */
    static void warnOfDeletion(
            AdminSession session, String topic, List<Topics.Partition> partitions, Terminal terminal) {
        Map<Integer, Offsets.Range> all = new HashMap<>();
        try {
            Offsets.ranges(session, partitions, false).forEach((id, range) -> all.put(id.partition(), range));
        } catch (CommandException e) {
            // A broken topic must stay deletable.
            if (e.reason() == CommandException.Reason.INTERRUPTED) {
                throw e;
            }
            terminal.note(String.valueOf(e.getMessage()));
        }
        long records = all.values().stream()
                .mapToLong(range -> range.end() - range.start())
                .sum();
        int uncounted = partitions.size() - all.size();
        terminal.note("This deletes " + (records == 0 ? "" : "up to ") + Output.count(records, "record") + " of "
                + topic
                + (uncounted == 0
                        ? "."
                        : ", and those of " + Output.count(uncounted, "partition") + " that could not be counted."));
        TopicConsumers.of(session, topic).unreadIn(topic, all).ifPresent(terminal::note);
    }

    /** Says whose unread records a trim removes. */
    static void warnOfTrim(AdminSession session, String topic, List<TrimOptions.Change> changes, Terminal terminal) {
        Map<Integer, Offsets.Range> deleted = changes.stream()
                .collect(Collectors.toMap(
                        each -> each.partition().id().partition(),
                        each -> new Offsets.Range(each.oldStart(), each.newStart())));
        TopicConsumers.of(session, topic).unreadIn(topic, deleted).ifPresent(terminal::note);
    }
}
