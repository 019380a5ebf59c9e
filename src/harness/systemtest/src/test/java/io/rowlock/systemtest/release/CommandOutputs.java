package io.rowlock.systemtest.release;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import java.util.ArrayList;
import java.util.List;

/** Runs the commands in {@code commands.txt} against a new node, and lists the exit code and the JSON fields of each. */
final class CommandOutputs {
    private CommandOutputs() {}

    /** @param commands in each, NODE stands for the node's address and DIRECTORY for its data directory; the line STOP stops the node */
    static List<String> of(RowlockProcess node, List<String> commands) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String command = commands.get(i);
            String label = (i + 1) + " " + command + ": ";
            if (command.equals("STOP")) {
                lines.add(label + "exit code " + node.stop());
                continue;
            }
            String[] arguments = command.split(" ");
            for (int word = 0; word < arguments.length; word++) {
                arguments[word] = arguments[word]
                        .replace("NODE", node.bootstrap())
                        .replace("DIRECTORY", node.dataDirectory().toString());
            }
            CommandResult result = CommandResult.of(node.commandLine(arguments), "a-line-of-input\n");
            lines.add(label + "exit code " + result.exitCode());
            if (command.contains("--json")) {
                result.out()
                        .lines()
                        .flatMap(json -> JsonFields.of(json).stream())
                        .distinct()
                        .forEach(field -> lines.add(label + field));
            }
        }
        return lines;
    }
}
