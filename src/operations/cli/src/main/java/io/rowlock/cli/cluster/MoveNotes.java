package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Units;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;

/** Tells the user how moves progress. A note that equals the previous one is left out. */
final class MoveNotes {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Terminal terminal;
    private String last = "";

    MoveNotes(Terminal terminal) {
        this.terminal = terminal;
    }

    void left(int partitions, long bytes, Set<Integer> nodesDown) {
        note(Output.count(partitions, "partition") + " and " + Units.size(bytes) + " left."
                + (nodesDown.isEmpty() ? "" : " Waiting for the nodes " + nodesDown + ", which are down."));
    }

    /** Waits without a limit while the cluster is unavailable, because the moves continue when it is back. */
    <T> T patiently(Supplier<T> step) {
        while (true) {
            try {
                return step.get();
            } catch (CommandException e) {
                if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                    throw e;
                }
                note("Waiting: " + e.getMessage());
                AdminSession.pause(INTERVAL);
            }
        }
    }

    private void note(String line) {
        if (!line.equals(last)) {
            terminal.note(line);
            last = line;
        }
    }
}
