package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.Remarks;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.settings.InvalidConfigException;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SysPropConfigSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Checks the names in all sources. An unknown key below {@code rowlock.} is an error. Any other name that has no effect is
 * unused, unless it is likely meant for another program. Messages never include values, which may be secrets.
 */
final class SettingNames {

    /** Variables of Kubernetes services, Kafka's scripts and Compose files, which can begin like a setting. */
    private static final Pattern NOT_A_SETTING = Pattern.compile(
            ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_\\d+_(TCP|UDP|SCTP)(_.+)?|OPTS|HOME)|ROWLOCK_(VERSION|IMAGE|TAG)|KAFKA_CONFIG_(DIR|FILE|PATH)");

    private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");
    /** In a variable, Quarkus reads a number between underscores as the index of a list. */
    private static final Pattern NUMBERED_PEM = Pattern.compile("QUARKUS_TLS_.*_PEM_\\d+_(CERT|KEY|PASSWORD)");

    private static final Pattern CONFIG_LIBRARY = Pattern.compile("(smallrye|mp)\\..*|config_ordinal");

    private final SmallRyeConfig config;
    private final Collection<String> argumentNames;
    private final Remarks remarks;
    private final List<String> expressions = new ArrayList<>();

    /** @param argumentNames the system properties that were given as {@code --name=value} */
    SettingNames(SmallRyeConfig config, Collection<String> argumentNames, Remarks remarks) {
        this.config = config;
        this.argumentNames = argumentNames;
        this.remarks = remarks;
        for (ConfigSource source : config.getConfigSources()) {
            source.getProperties().values().stream()
                    .filter(value -> value != null && value.contains("${"))
                    .forEach(expressions::add);
        }
    }

    void check() {
        Set<Path> seen = new HashSet<>();
        for (ConfigSource source : config.getConfigSources()) {
            Path file = SettingsFiles.pathOf(source);
            // An overlay comes before the file that it corrects.
            if (file != null && !seen.add(file)) {
                continue;
            }
            if (source instanceof EnvConfigSource) {
                for (String name : new TreeSet<>(source.getProperties().keySet())) {
                    checkVariable(name, source.getValue(name), file);
                }
            } else {
                String place = source instanceof SysPropConfigSource
                        ? "on the command line"
                        : "in " + Objects.requireNonNullElse(file, source.getName());
                for (String name : new TreeSet<>(source.getPropertyNames())) {
                    checkKey(name, source.getValue(name), place, file != null || argumentNames.contains(name));
                }
            }
        }
    }

    /** @param forRowlock false for a system property, which may belong to the JVM or to an agent */
    private void checkKey(String name, String value, String place, boolean forRowlock) {
        String key = KnownKeys.withoutProfile(name);
        if (key.startsWith(NodeKeys.ROOT) && !KnownKeys.isKnown(key)) {
            throw new InvalidConfigException(
                    KnownKeys.unknownKeyMessage(key, (place.startsWith("on") ? "given " : "found ") + place));
        }
        if (KnownKeys.isRowlockOrQuarkus(key) || CONFIG_LIBRARY.matcher(key).matches() || isReferenced(key)) {
            return;
        }
        String advice = SettingNameHints.ofKey(key);
        if (advice != null) {
            remarks.unused(key + " " + place + " would be ignored: " + advice);
        } else if (forRowlock) {
            // A line without a value may be the wrapped end of a password.
            String subject =
                    value.isEmpty() && place.startsWith("in") ? "A line without a value" : ValueParser.visible(key);
            remarks.unused(
                    subject + " " + place + " would be ignored: it is not a Rowlock setting" + KnownKeys.hint(key));
        }
    }

    private void checkVariable(String name, String value, @Nullable Path file) {
        if (file != null && name.equals("export")) {
            throw new InvalidConfigException(file + " has a line that starts with export: write only NAME=value.");
        }
        String subject = "The environment variable " + name + (file == null ? "" : " in " + file);
        String variable = KnownKeys.toVariable(name);
        if (isReferenced(name)
                || NOT_A_SETTING.matcher(name).matches()
                || SERVICE_LINK.matcher(value).matches()) {
            return;
        }
        String problem = problemOf(name, variable);
        if (problem != null) {
            remarks.unused(subject + " would be ignored: " + problem);
        }
    }

    /** Returns why a variable has no effect, or null if it has one or is meant for another program. */
    private @Nullable String problemOf(String name, String variable) {
        if (NUMBERED_PEM.matcher(variable).matches()) {
            return "replace its number with a word, such as NODE";
        } else if (name.startsWith("KAFKA_")) {
            String advice = SettingNameHints.ofVariable(variable);
            if (advice == null) {
                return name.startsWith("KAFKA_CFG_") ? "it is not a Rowlock setting" : null;
            } else if (!advice.contains("ROWLOCK_")) {
                // It has no counterpart. Kafka's clients share many of these names.
                remarks.warn("The environment variable " + name + " is ignored: " + advice);
                return null;
            }
            return advice;
        } else if (!variable.startsWith("ROWLOCK_") || variable.startsWith("ROWLOCK_CLI_")) {
            return null;
        } else if (KnownKeys.ofVariable(variable) == null) {
            return Objects.requireNonNullElseGet(
                    SettingNameHints.ofVariable(variable),
                    () -> "it is not a Rowlock setting" + KnownKeys.variableHint(variable));
        } else if (KnownKeys.isSourceVariable(variable) && !setsAKnownKey(variable)) {
            return "no database of that name has a URL";
        } else if (variable.startsWith("ROWLOCK_LISTENERS_") && !setsAKnownKey(variable)) {
            return "name the listener with letters and digits only, or set its port in a file";
        }
        return null;
    }

    /** An underscore in a variable means a dot, unless another configuration source has the key with a hyphen or an underscore. */
    private boolean setsAKnownKey(String variable) {
        return NodeKeys.inUse(config).stream()
                .anyMatch(key ->
                        KnownKeys.toVariable(key.name().replace("\"", "")).equals(variable)
                                || KnownKeys.toVariable(key.name()).equals(variable));
    }

    private boolean isReferenced(String name) {
        return expressions.stream()
                .anyMatch(value -> value.contains("${" + name + "}") || value.contains("${" + name + ":"));
    }
}
