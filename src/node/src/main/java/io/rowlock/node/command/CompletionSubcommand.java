package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints picocli's completion script for all commands. */
@RegisterForReflection
@Command(name = "completion", description = "Print the completion script for Bash and Zsh.")
final class CompletionSubcommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
        out.flush();
    }
}
