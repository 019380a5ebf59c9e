package io.rowlock.node.command.sql;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.cli.group.GroupCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;

/** {@code rowlock group}, with the command that needs a node's settings and a database driver. */
@RegisterForReflection
@Command(name = "group", subcommands = MovePositionsCommand.class)
public final class NodeGroupCommand extends GroupCommand {

    public NodeGroupCommand(Terminal terminal) {
        super(terminal);
    }

    /** Returns the exit code of a subcommand. */
    int execute(BiConsumer<Terminal, Output> subcommand) {
        return exitCode(() -> subcommand.accept(terminal, output()));
    }
}
