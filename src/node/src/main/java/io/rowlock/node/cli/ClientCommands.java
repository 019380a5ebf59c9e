package io.rowlock.node.cli;

import io.rowlock.node.cli.cluster.ClusterCommand;
import io.rowlock.node.cli.group.GroupCommand;
import io.rowlock.node.cli.records.ConsumeCommand;
import io.rowlock.node.cli.records.ProduceCommand;
import io.rowlock.node.cli.security.AclCommand;
import io.rowlock.node.cli.security.UserCommand;
import io.rowlock.node.cli.terminal.Terminal;
import io.rowlock.node.cli.topic.TopicCommand;
import java.util.List;

/** The commands that talk to a running cluster over Kafka's protocol. */
public final class ClientCommands {

    private ClientCommands() {}

    public static List<Object> all(Terminal terminal) {
        return List.of(
                new TopicCommand(terminal),
                new ProduceCommand(terminal),
                new ConsumeCommand(terminal),
                new GroupCommand(terminal),
                new UserCommand(terminal),
                new AclCommand(terminal),
                new ClusterCommand(terminal));
    }
}
