package io.rowlock.node.command;

import java.util.ArrayList;
import java.util.List;

/** Settings on the command line: {@code --rowlock.node-id=2} after the jar equals {@code -Drowlock.node-id=2} before it. */
public final class SettingArguments {

    private SettingArguments() {}

    /** Returns true if every argument is a setting. Such a command line starts a node without loading picocli. */
    public static boolean areSettings(List<String> arguments) {
        return arguments.stream().allMatch(SettingArguments::isSetting);
    }

    /**
     * Sets a system property for each argument, and returns the names.
     *
     * @throws IllegalArgumentException if an argument is not a setting; the message is for the operator
     */
    public static List<String> apply(List<String> arguments) {
        List<String> names = new ArrayList<>();
        for (String argument : arguments) {
            if (!isSetting(argument)) {
                throw new IllegalArgumentException(problem(argument));
            }
            int equals = argument.indexOf('=');
            String name = argument.substring(2, equals);
            System.setProperty(name, argument.substring(equals + 1));
            names.add(name);
        }
        return names;
    }

    static boolean isSetting(String argument) {
        return argument.startsWith("--") && argument.indexOf('=') > 2;
    }

    /** Explains why an argument is not a setting. Omits the value, which may be a password. */
    static String problem(String argument) {
        String name = argument.replaceFirst("(?s)=.*", "=...");
        if (name.startsWith("-D")) {
            return "The argument '" + name + "' has no effect after the jar: move it before -jar, or write --"
                    + name.substring(2) + " instead.";
        }
        if (name.endsWith(".properties") && !name.startsWith("-")) {
            return "Rowlock does not take a settings file as an argument: write --quarkus.config.locations=" + name
                    + ", and use Rowlock's setting names in that file.";
        }
        return "The argument '" + name + "' is not understood: write settings as --rowlock.node-id=2.";
    }
}
