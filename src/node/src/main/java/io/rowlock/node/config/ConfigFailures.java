package io.rowlock.node.config;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.rowlock.ports.settings.SettingText;
import io.smallrye.config.ConfigValidationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the exceptions of SmallRye Config and Quarkus about a setting into one sentence. */
public final class ConfigFailures {

    private static final Pattern EMPTY = Pattern.compile("property (\\S+) is defined as the empty String");
    private static final Pattern UNRESOLVED = Pattern.compile("Could not expand value (.*) in property (\\S+)");
    private static final Pattern NOT_CONVERTED = Pattern.compile(
            "(?s)property (\\S+) with the config value \"(.*)\" threw an Exception whilst being converted (.*)");

    private ConfigFailures() {}

    /** Returns null if no cause of the failure is about a setting. */
    public static @Nullable String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConfigValidationException invalid && invalid.getProblemCount() > 0) {
                return describe(invalid.getProblem(0).getMessage());
            }
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof ConfigurationException || message.startsWith("SRCFG")) {
                return describe(message);
            }
        }
        return null;
    }

    public static String describe(String message) {
        Matcher empty = EMPTY.matcher(message);
        if (empty.find()) {
            return emptyValue(empty.group(1));
        }
        Matcher unresolved = UNRESOLVED.matcher(message);
        if (unresolved.find()) {
            String key = unresolved.group(2);
            String name = unresolved.group(1);
            if (SettingText.isSecret(key)) {
                return key + " is a ${...} reference to something that is not set: set it, or put the secret into a"
                        + " variable and refer to that.";
            }
            return key.endsWith(".url") && !name.matches("[A-Z0-9_]+")
                    ? key
                            + " has a ${...} reference to something that is not set: set it, or write $${ for a literal ${."
                    : key + " refers to ${" + name + "}, which is not set: set it, or give a default as in ${" + name
                            + ":default}.";
        }
        Matcher notConverted = NOT_CONVERTED.matcher(message);
        if (notConverted.find()) {
            String key = notConverted.group(1);
            return SettingText.isSecret(key)
                    ? key + " has an invalid value: correct it."
                    : key + " is '" + ValueParser.visible(notConverted.group(2)) + "', which is invalid ("
                            + oneLine(notConverted.group(3)) + "): correct it.";
        }
        return "A setting is invalid (" + oneLine(message) + "): correct it.";
    }

    static String emptyValue(String key) {
        return key + " is empty: write a value, or leave the setting out.";
    }

    private static String oneLine(String message) {
        return message.replaceAll("SRCFG\\d+: |(\\w+\\.)+\\w+Exception: ", "")
                .replaceAll("\\s+", " ")
                .strip()
                .replaceFirst("\\.$", "");
    }
}
