package io.rowlock.node.config.files;

import static io.rowlock.node.config.NodeKeys.BROKER;
import static io.rowlock.node.config.NodeKeys.LISTENERS;
import static io.rowlock.node.config.NodeKeys.ROOT;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeKey;
import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.DidYouMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** The valid keys below {@code rowlock.}, and the error messages for unknown ones. */
final class KnownKeys {

    private static final String LISTENER_KEYS = lastSegments(LISTENERS);
    private static final Pattern LISTENER = Pattern.compile("rowlock\\.listeners\\.[^.]+\\.(" + LISTENER_KEYS + ")");
    private static final String SOURCE_KEYS = lastSegments(NodeKeys.SOURCES);
    private static final Pattern SOURCE =
            Pattern.compile(Pattern.quote(NodeKeys.SOURCES) + "[^.]+\\.(" + SOURCE_KEYS + ")");
    private static final Pattern SOURCE_VARIABLE = Pattern.compile(
            "ROWLOCK_OUTBOX_SOURCES_.+_(" + SOURCE_KEYS.toUpperCase(Locale.ROOT).replace('-', '_') + ")");
    private static final Pattern NOT_IN_A_VARIABLE = Pattern.compile("[^A-Z0-9\u0001]");

    private static final Set<String> FIXED = NodeKeys.ALL.stream()
            .map(NodeKey::name)
            .filter(name -> name.startsWith(ROOT) && !name.contains(NodeKey.ANY_NAME))
            .collect(Collectors.toUnmodifiableSet());

    private KnownKeys() {}

    /** Returns the last segments of the keys below a prefix, as alternatives of a regular expression. */
    private static String lastSegments(String prefix) {
        return NodeKeys.ALL.stream()
                .map(NodeKey::name)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .collect(Collectors.joining("|"));
    }

    /** Returns Rowlock's and Quarkus' keys that any source has, in order. A declared key has its hyphens. */
    static Set<String> rowlockAndQuarkusKeys(Config config) {
        List<NodeKey<?>> declared = NodeKeys.inUse(config);
        Set<String> keys = new TreeSet<>();
        for (String key : config.getPropertyNames()) {
            if (isRowlockOrQuarkus(key)) {
                keys.add(declared.stream()
                        .filter(each -> each.matches(key))
                        .map(NodeKey::name)
                        .findFirst()
                        .orElse(key));
            }
        }
        return keys;
    }

    static boolean isKnown(String key) {
        return FIXED.contains(key)
                || LISTENER.matcher(key).matches()
                || SOURCE.matcher(key).matches()
                || (key.startsWith(BROKER) && BrokerConfigs.find(key.substring(BROKER.length())) != null);
    }

    /** Returns the error message for an unknown key, with the nearest known key. */
    static String unknownKeyMessage(String key, String source) {
        if (key.startsWith(BROKER)) {
            return ValueParser.visible(key + ": " + unknownBrokerKeyMessage(key.substring(BROKER.length()))) + " ("
                    + source + ").";
        }
        String name = key.substring(ROOT.length());
        String advice = hint(key).isEmpty() || isKnown(BROKER + name) ? SettingNameHints.ofKafkaName(name) : null;
        return "Unknown setting " + ValueParser.visible(key) + (advice == null ? hint(key) : ": " + advice) + " ("
                + source + ").";
    }

    /** Returns "; did you mean ...?" with the nearest known key, or an empty string. */
    static String hint(String key) {
        return DidYouMean.hint(key, candidateKeys(key));
    }

    static String variableHint(String variable) {
        return DidYouMean.hint(
                variable, candidateKeys("").stream().map(KnownKeys::toVariable).toList());
    }

    static boolean isRowlockOrQuarkus(String key) {
        return key.startsWith(ROOT) || key.startsWith("quarkus.");
    }

    static boolean rejectsLoneBackslash(String key) {
        String name = dotted(key);
        return isRowlockOrQuarkus(name) && !ValueCleanup.isFreeText(name);
    }

    /** Removes a prefix such as {@code %prod.}. */
    static String withoutProfile(String name) {
        return name.startsWith("%") ? name.substring(name.indexOf('.') + 1) : name;
    }

    /** Approximates the key behind a name in either spelling. Hyphens that became underscores are not restored. */
    static String dotted(String name) {
        return withoutProfile(name).toLowerCase(Locale.ROOT).replace('_', '.');
    }

    private static String unknownBrokerKeyMessage(String name) {
        try {
            BrokerConfigs.accept(name, "");
            throw new IllegalArgumentException("known after all: " + name);
        } catch (InvalidSettingException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static Collection<String> candidateKeys(String key) {
        Set<String> keys = new TreeSet<>(FIXED);
        BrokerConfigs.all().forEach(setting -> keys.add(BROKER + setting.name()));
        List<String> listeners = new ArrayList<>(List.of("client", ListenerSettings.PEER));
        String[] parts = key.split("\\.", -1);
        if (key.startsWith(LISTENERS) && parts.length > 3) {
            listeners.add(parts[2]);
        }
        for (String listener : listeners) {
            for (String last : LISTENER_KEYS.split("\\|")) {
                keys.add(LISTENERS + listener + "." + last);
            }
        }
        if (key.startsWith("rowlock.outbox.") && parts.length > 4) {
            for (String last : SOURCE_KEYS.split("\\|")) {
                keys.add(NodeKeys.SOURCES + parts[3] + "." + last);
            }
        }
        return keys;
    }

    /**
     * Returns the known key that an environment variable sets, or null. Variable names replace all punctuation with
     * underscores, so this compares names instead of translating back.
     */
    static @Nullable String ofVariable(String variable) {
        for (String key : candidateKeys("")) {
            if (toVariable(key).equals(variable)) {
                return key;
            }
        }
        Pattern listener = Pattern.compile("ROWLOCK_LISTENERS_.+_("
                + toVariable(LISTENER_KEYS.replace('|', '\u0001')).replace('\u0001', '|') + ")");
        return listener.matcher(variable).matches() || isSourceVariable(variable) ? variable : null;
    }

    static boolean isSourceVariable(String variable) {
        return SOURCE_VARIABLE.matcher(variable).matches();
    }

    static String toVariable(String key) {
        return NOT_IN_A_VARIABLE.matcher(key.toUpperCase(Locale.ROOT)).replaceAll("_");
    }
}
