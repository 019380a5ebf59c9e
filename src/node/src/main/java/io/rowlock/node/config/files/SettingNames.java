package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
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
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Checks the names in all sources. An unknown key below {@code rowlock.} stops the start. Any other name that has no effect gets a
 * warning, because it may be meant for another program. Messages never include values, which may be secrets.
 */
final class SettingNames {

    /** Variables of Kubernetes services and Kafka's scripts, which can begin like a family of Kafka's settings. */
    private static final Pattern NOT_A_SETTING = Pattern.compile(
            ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_\\d+_(TCP|UDP|SCTP)(_.+)?|OPTS|HOME)|KAFKA_CONFIG_(DIR|FILE|PATH)");

    private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");
    private static final Pattern CONFIG_LIBRARY = Pattern.compile("(smallrye|mp)\\..*|config_ordinal");

    private final SmallRyeConfig config;
    private final Collection<String> argumentNames;
    private final Consumer<String> warnings;
    private final List<String> expressions = new ArrayList<>();

    /** @param argumentNames the system properties that were given as {@code --name=value} */
    SettingNames(SmallRyeConfig config, Collection<String> argumentNames, Consumer<String> warnings) {
        this.config = config;
        this.argumentNames = argumentNames;
        this.warnings = warnings;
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
            warnings.accept(key + " " + place + " is ignored: " + advice);
        } else if (forRowlock) {
            // A line without a value may be the wrapped end of a password.
            String subject =
                    value.isEmpty() && place.startsWith("in") ? "A line without a value" : ValueParser.visible(key);
            warnings.accept(subject + " " + place + " is ignored: it is not a Rowlock setting" + KnownKeys.hint(key));
        }
    }

    private void checkVariable(String name, String value, @Nullable Path file) {
        if (file != null && name.equals("export")) {
            throw new InvalidConfigException(file + " has a line that starts with export: write only NAME=value.");
        }
        String subject = "The environment variable " + name + (file == null ? "" : " in " + file);
        String variable = KnownKeys.toVariable(name);
        if (KnownKeys.isSourceVariable(variable) && !setsAKnownKey(variable) && !isReferenced(name)) {
            warnings.accept(
                    subject + " is ignored: name the source with letters and digits only, or set its url in a file");
        }
        boolean rowlocks = variable.startsWith("ROWLOCK_")
                && !variable.startsWith("ROWLOCK_CLI_")
                && KnownKeys.ofVariable(variable) == null;
        if ((!rowlocks && !name.startsWith("KAFKA_")) || isReferenced(name)) {
            return;
        }
        boolean injected = NOT_A_SETTING.matcher(name).matches()
                || SERVICE_LINK.matcher(value).matches();
        String advice = injected ? null : SettingNameHints.ofVariable(variable);
        if (advice != null) {
            warnings.accept(subject + " is ignored: " + advice);
        } else if (rowlocks || name.startsWith("KAFKA_CFG_")) {
            warnings.accept(subject + " is ignored: it is not a Rowlock setting"
                    + (injected ? "" : KnownKeys.variableHint(variable)));
        }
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
