package io.rowlock.cli.group;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Configs;
import io.rowlock.admin.GroupAdmin;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.OffsetReset;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.result.Blocker;
import io.rowlock.admin.result.GroupMember;
import io.rowlock.admin.result.GroupOffset;
import io.rowlock.admin.result.GroupSummary;
import io.rowlock.admin.result.OffsetChange;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.settings.ConfigOptions;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock group}. */
@RegisterForReflection
@Command(name = "group", description = "List, describe, configure and delete groups, and reset their offsets.")
public class GroupCommand extends ClientCommand {

    public GroupCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the groups of all types.")
    int list() {
        return run(session -> output().table(
                        session.retrying(() -> listAll(session)),
                        group -> summary(group).with("coordinator", group.coordinator()),
                        "There are no groups."));
    }

    private static List<GroupSummary> listAll(AdminSession session) {
        Map<String, GroupAdmin.Listed> groups = new TreeMap<>();
        AdminSession.requireAll(GroupAdmin.listAll(session, groups));
        return groups.values().stream().map(GroupSummary::of).toList();
    }

    private static Row summary(GroupSummary group) {
        return new Row().with("group", group.id()).with("type", group.type()).with("state", group.state());
    }

    @Command(description = "Show a group's offsets, lag and members.")
    int describe(@Parameters(paramLabel = "GROUP", description = "The group.") String id) {
        return run(session -> {
            GroupAdmin.Listed listed = new GroupAdmin(session, id).require();
            GroupDescription group = GroupDescription.read(session, listed).withSurvey(session, id);
            Map<TopicPartition, Offsets.Range> ranges = Offsets.visibleRanges(session, group.partitionIds());
            List<GroupDescription.Partition> partitions = group.partitions(ranges);
            List<GroupDescription.Partition> counted = partitions.stream()
                    .filter(each -> group.countsLagIn(each.id()))
                    .toList();
            GroupSummary summary = GroupSummary.of(listed, group, ranges, false);
            List<GroupOffset> offsets =
                    partitions.stream().map(each -> GroupOffset.of(each, false)).toList();
            List<GroupMember> members =
                    group.members().stream().map(GroupMember::of).toList();
            output().details(
                            new Row()
                                    .with("group", summary)
                                    .with("partitions", offsets)
                                    .with("members", members),
                            summary(summary)
                                    .with("totalLag", group.totalLag(ranges))
                                    .with("partitions", Row.of(offsets, GroupCommand::row))
                                    .with("members", Row.of(members, GroupCommand::row)));
            long unknown =
                    counted.stream().filter(each -> each.endOffset() == null).count();
            if (unknown > 0) {
                terminal.note("The total lag omits " + Output.count(unknown, "partition") + " without a leader.");
            }
            Blocker.list(session, group.surveyed()).forEach(each -> terminal.note(each.sentence()));
            for (GroupDescription.Partition each : group.beyondEnd(ranges)) {
                terminal.note("Offset " + each.offset() + " is beyond the end of " + each.id() + ", which is "
                        + each.endOffset()
                        + ". The group may skip new records: stop its consumers, and reset the offset.");
            }
        });
    }

    private static Row row(GroupOffset partition) {
        return row(partition.topic(), partition.partition())
                .with("offset", partition.offset())
                .with("endOffset", partition.endOffset())
                .with("lag", partition.lag())
                .with("members", partition.members());
    }

    private static Row row(String topic, int partition) {
        return new Row().with("topic", topic).with("partition", partition);
    }

    private static Row row(GroupMember member) {
        return new Row()
                .with("member", member.id())
                .with("instanceId", member.instanceId())
                .with("clientId", member.clientId())
                .with("host", member.host())
                .with(
                        "partitions",
                        member.assignment().stream()
                                .mapToInt(topic -> topic.partitions().size())
                                .sum());
    }

    @Command(description = "Show or change a group's settings. The group need not exist yet.")
    int config(@Parameters(paramLabel = "GROUP", description = "The group.") String id, @Mixin ConfigOptions config) {
        return run(session -> config.run(Configs.ofGroup(session, id), terminal, output()));
    }

    @Command(description = "Delete a group without members, and its offsets.")
    int delete(@Parameters(paramLabel = "GROUP", description = "The group.") String id, @Mixin Preview preview) {
        return run(session -> {
            GroupAdmin group = new GroupAdmin(session, id);
            GroupAdmin.Listed listed = group.require();
            group.requireNoMembers(listed.type());
            List<Row> offsets = GroupDescription.read(session, listed).partitions(Map.of()).stream()
                    .map(each -> row(each.id().topic(), each.id().partition()).with("offset", each.offset()))
                    .toList();
            if (!preview.proceeds(terminal, offsets, "Delete the group " + id + " with its offsets?")) {
                return;
            }
            group.delete();
            output().done(new Row().with("group", id), "Deleted the group " + id + ".");
        });
    }

    @Command(name = "delete-offsets", description = "Delete a group's offsets of a topic that it no longer reads.")
    int deleteOffsets(
            @Parameters(paramLabel = "GROUP", description = "The group.") String id,
            @Option(
                            names = {"-t", "--topic"},
                            required = true,
                            paramLabel = "TOPIC",
                            description = "The topic.")
                    String topic,
            @Mixin Preview preview) {
        return run(session -> {
            GroupAdmin group = new GroupAdmin(session, id);
            String type = group.require().type();
            Map<Integer, Long> offsets = group.offsetsIn(type, topic);
            List<Row> rows = offsets.entrySet().stream()
                    .map(each -> row(topic, each.getKey()).with("offset", each.getValue()))
                    .toList();
            String what = Output.count(offsets.size(), "offset") + " of the group " + id;
            if (preview.proceeds(terminal, rows, "Delete " + what + "?")) {
                group.deleteOffsets(type, topic, offsets.keySet());
                output().done(new Row().with("group", id).with("topic", topic), "Deleted " + what + ".");
            }
        });
    }

    @Command(name = "reset-offsets", description = "Set the offsets of a group without members.")
    int resetOffsets(
            @Parameters(paramLabel = "GROUP", description = "The group.") String id,
            @Mixin OffsetResetOptions options,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            OffsetReset reset = new OffsetReset(session, id, options.request());
            List<OffsetChange> changes = OffsetChange.list(reset);
            long skipped = changes.stream()
                    .mapToLong(each -> Math.max(0, each.skipped()))
                    .sum();
            if (skipped > 0) {
                terminal.note("The group skips up to " + Output.count(skipped, "record") + ".");
            }
            if (options.dryRun) {
                terminal.note(Preview.NOTHING_CHANGED);
            } else {
                reset.requireNoMembers();
                confirmation.require(
                        terminal,
                        Row.of(changes, GroupCommand::row),
                        "Set " + Output.count(changes.size(), "offset") + " of the "
                                + (reset.createsGroup() ? "new " : "") + "group " + id + "?");
                reset.apply();
            }
            output().table(changes, GroupCommand::row, "There are no offsets.");
        });
    }

    private static Row row(OffsetChange change) {
        return row(change.topic(), change.partition())
                .with("oldOffset", change.oldOffset())
                .with("newOffset", change.newOffset());
    }
}
