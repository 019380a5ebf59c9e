package io.rowlock.cli.terminal;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a destructive command that can show its question without acting. */
@RegisterForReflection
public final class Preview {

    public static final String NOTHING_CHANGED = "This was a dry run, and nothing was changed.";

    @Option(names = "--dry-run", description = "Say what would change, and change nothing.")
    boolean dryRun;

    @Mixin
    Confirmation confirmation = new Confirmation();

    public boolean isDryRun() {
        return dryRun;
    }

    /** Like {@link Confirmation#require(Terminal, List, String)}, but returns false in a dry run. */
    public boolean proceeds(Terminal terminal, List<Row> changes, String question) {
        if (dryRun) {
            Confirmation.show(terminal, changes);
            terminal.note(NOTHING_CHANGED + " Without --dry-run, the command asks: " + question);
        } else {
            confirmation.require(terminal, changes, question);
        }
        return !dryRun;
    }

    public boolean proceeds(Terminal terminal, String question) {
        return proceeds(terminal, List.of(), question);
    }
}
