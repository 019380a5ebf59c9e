package io.rowlock.node.cli.terminal;

import io.quarkus.runtime.annotations.RegisterForReflection;
import picocli.CommandLine.Option;

/** The option of a destructive command that skips its question. */
@RegisterForReflection
public final class Confirmation {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    boolean yes;

    public boolean isGiven() {
        return yes;
    }

    /** Returns only if the user agrees. */
    public void require(Terminal terminal, String question) {
        if (!yes) {
            terminal.confirm(question);
        }
    }
}
