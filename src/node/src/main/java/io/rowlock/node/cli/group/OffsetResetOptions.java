package io.rowlock.node.cli.group;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.session.Offsets;
import io.rowlock.node.cli.session.Position;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.session.Topics;
import io.rowlock.node.cli.terminal.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code group reset-offsets}, which select the partitions and their new offsets. */
@RegisterForReflection
final class OffsetResetOptions {

    @Option(names = "--to", paramLabel = "POSITION", description = "The new position: " + Position.SYNTAX + ".")
    @Nullable
    String position;

    @Option(names = "--shift-by", paramLabel = "COUNT", description = "Move the offsets forwards, or back if negative.")
    @Nullable
    Integer shift;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Default: every partition in which the group has an offset.")
    @Nullable
    String topic;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            split = ",",
            description = "Only these partitions of the topic.")
    @Nullable
    List<Integer> indexes;

    @Option(names = "--dry-run", description = "Print the new offsets, and change nothing.")
    boolean dryRun;

    void check() {
        if ((position == null) == (shift == null)) {
            throw CommandException.usage("Pass either --to or --shift-by.");
        }
        if (indexes != null && topic == null) {
            throw CommandException.usage("--partition needs --topic.");
        }
    }

    /** Returns the new offsets, in order. */
    Map<TopicPartition, Long> plan(Session session, Map<TopicPartition, Group.Progress> current) {
        List<Topics.Partition> partitions = partitions(session, current.keySet());
        if (partitions.isEmpty()) {
            throw CommandException.failed("The group has no offsets: name a topic with --topic.");
        }
        if (position != null) {
            return Position.parse("--to", position).resolve(session, partitions);
        }
        int records = Objects.requireNonNull(shift);
        return Offsets.withinRange(session, partitions, (id, end) -> {
            Group.Progress progress = current.get(id);
            if (progress == null) {
                throw CommandException.failed("The group has no offset to shift in " + id + ": use --to.");
            }
            return progress.offset() + records;
        });
    }

    private List<Topics.Partition> partitions(Session session, Set<TopicPartition> current) {
        if (topic != null) {
            return Topics.select(topic, Topics.flatten(Topics.named(session, List.of(topic))), indexes);
        }
        Set<String> topics = current.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return Topics.flatten(Topics.existing(session, topics)).stream()
                .filter(each -> current.contains(each.id()))
                .toList();
    }
}
