package io.rowlock.cli.terminal;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import picocli.CommandLine.Option;

/** The option of a destructive command that skips its question. */
@RegisterForReflection
public final class Confirmation {

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    boolean yes;

    /** Shows the planned changes on standard error, and returns only if the user agrees. */
    public void require(Terminal terminal, List<Row> changes, String question) {
        if (!yes) {
            show(terminal, changes);
            terminal.confirm(question);
        }
    }

    static void show(Terminal terminal, List<Row> changes) {
        if (!changes.isEmpty()) {
            StringBuilder table = new StringBuilder();
            Tables.table(changes, table::append);
            table.toString().lines().forEach(terminal::note);
        }
    }

    /** Returns only if the user agrees. */
    public void require(Terminal terminal, String question) {
        if (!yes) {
            terminal.confirm(question);
        }
    }
}
