package io.rowlock.node.command;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The settings of a command that takes those of a node. */
public final class CommandSettings {

    private CommandSettings() {}

    /**
     * Applies the arguments that a command's options have not matched.
     *
     * @throws ParameterException if one is not a setting
     */
    public static void apply(CommandSpec spec, List<String> arguments) {
        for (String argument : arguments) {
            // A mistyped --dry-run=true must not pass as a setting.
            if (!argument.startsWith("--rowlock.") && !argument.startsWith("--quarkus.")) {
                throw new ParameterException(
                        spec.commandLine(), "Unknown option '" + argument.replaceFirst("(?s)=.*", "") + "'.");
            }
        }
        try {
            SettingArguments.apply(arguments);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }
}
