package io.rowlock.node.cli.group;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.session.ClientCommand;
import io.rowlock.node.cli.session.Node;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.Confirmation;
import io.rowlock.node.cli.terminal.Output;
import io.rowlock.node.cli.terminal.Row;
import io.rowlock.node.cli.terminal.Terminal;
import io.rowlock.protocol.message.ListGroupsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rowlock group}. */
@RegisterForReflection
@Command(name = "group", description = "List, describe and delete groups, and reset their offsets.")
public final class GroupCommand extends ClientCommand {

    public GroupCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the groups of all types.")
    int list() {
        return run(session -> output().table(session.retrying(() -> listAll(session)), "There are no groups."));
    }

    private static List<Row> listAll(Session session) {
        Map<String, Row> groups = new TreeMap<>();
        session.cluster().nodes().values().stream()
                .filter(Node::up)
                .forEach(node -> Group.listOn(session, node.address())
                        .forEach(group -> groups.put(
                                group.groupId(), GroupDescription.summary(group).with("coordinator", node.id()))));
        return List.copyOf(groups.values());
    }

    @Command(description = "Show a group's offsets, lag and members.")
    int describe(@Parameters(paramLabel = "GROUP", description = "The group.") String group) {
        return run(session -> output().details(GroupDescription.read(session, group)));
    }

    @Command(description = "Delete a group without members, and its offsets.")
    int delete(
            @Parameters(paramLabel = "GROUP", description = "The group.") String id, @Mixin Confirmation confirmation) {
        return run(session -> {
            Group group = new Group(session, id);
            requireNoMembers(group, group.require());
            confirmation.require(terminal, "Delete the group " + id + " with its offsets?");
            group.delete();
            output().done(new Row().with("group", id), "Deleted the group " + id + ".");
        });
    }

    @Command(name = "reset-offsets", description = "Set the offsets of a group without members.")
    int resetOffsets(
            @Parameters(paramLabel = "GROUP", description = "The group.") String id,
            @Mixin OffsetResetOptions options,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            options.check();
            Group group = new Group(session, id);
            Optional<ListGroupsResponse.ListedGroup> listed =
                    options.topic == null ? Optional.of(group.require()) : group.find();
            String type = listed.map(Group::type).orElse("classic");
            Map<TopicPartition, Group.Progress> current = group.offsets(type);
            Map<TopicPartition, Long> offsets = options.plan(session, current);
            List<Row> changes = changes(current, offsets);
            if (!options.dryRun) {
                listed.ifPresent(existing -> requireNoMembers(group, existing));
                confirmation.require(
                        terminal,
                        changes,
                        "Set " + Output.count(changes.size(), "offset") + " of the " + (listed.isEmpty() ? "new " : "")
                                + "group " + id + "?");
                group.setOffsets(type, offsets);
            }
            output().table(changes, "There are no offsets.");
        });
    }

    private static List<Row> changes(Map<TopicPartition, Group.Progress> current, Map<TopicPartition, Long> offsets) {
        List<Row> rows = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            Group.Progress before = current.get(partition);
            rows.add(new Row()
                    .with("topic", partition.topic())
                    .with("partition", partition.partition())
                    .with("oldOffset", before == null ? null : before.offset())
                    .with("newOffset", offset));
        });
        return rows;
    }

    private static void requireNoMembers(Group group, ListGroupsResponse.ListedGroup listed) {
        int members = group.members(Group.type(listed)).size();
        if (members > 0) {
            throw CommandException.failed("The group " + listed.groupId() + " has " + Output.count(members, "member")
                    + ": stop its consumers first.");
        }
    }
}
