package io.rowlock.systemtest.release;

import io.rowlock.systemtest.process.RowlockProcess;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists a jar's commands and options. Its completion script has them all, so one process is enough. */
final class CommandNames {
    private static final Pattern COMMAND = Pattern.compile("function _picocli_(\\w+)\\(\\).*");
    private static final Pattern NAMES = Pattern.compile(" *local (commands|flag_opts|arg_opts)=\"(.*)\"");

    private CommandNames() {}

    static Set<String> of(RowlockProcess node) {
        Set<String> lines = new TreeSet<>();
        String command = "";
        for (String line : node.run("completion").expectSuccess().out().lines().toList()) {
            Matcher function = COMMAND.matcher(line);
            Matcher names = NAMES.matcher(line);
            if (function.matches()) {
                command = function.group(1).replace('_', ' ');
            } else if (names.matches() && !names.group(2).isEmpty()) {
                for (String name : names.group(2).replace("'", "").split(" ")) {
                    lines.add(command + ": " + name + (names.group(1).equals("arg_opts") ? " VALUE" : ""));
                }
            }
        }
        return lines;
    }
}
