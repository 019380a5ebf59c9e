package io.rowlock.node.cli;

import io.rowlock.node.cli.cluster.ClusterCommand;
import io.rowlock.node.cli.terminal.Terminal;
import java.util.List;

/** The commands that talk to a running cluster over Kafka's protocol. */
public final class ClientCommands {

    private ClientCommands() {}

    public static List<Object> all(Terminal terminal) {
        return List.of(new ClusterCommand(terminal));
    }
}
