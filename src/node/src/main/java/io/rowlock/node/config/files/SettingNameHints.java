package io.rowlock.node.config.files;

import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.node.config.NodeKeys;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds Rowlock's spelling of a name that the node ignores, above all of Kafka's names. Results complete "X is ignored: ". */
final class SettingNameHints {

    /** Names of older Kafka releases that container images still use. */
    private static final Map<String, String> OLD_NAMES = Map.of(
            "advertised.host.name", "rowlock.listeners.client.advertised-host",
            "advertised.port", "rowlock.listeners.client.advertised-port",
            "host.name", "rowlock.listeners.client.host",
            "port", "rowlock.listeners.client.port");

    private static final Pattern ROWLOCK_KEY = Pattern.compile("(?<=write )rowlock\\.[a-z0-9.<>-]*[a-z]");

    private SettingNameHints() {}

    /** Returns the advice for a key in a file or on the command line, or null if the key resembles no setting. */
    static @Nullable String ofKey(String key) {
        if (key.matches("KAFKA_\\w+")) {
            return ofKafkaName(kafkaNameOf(key));
        }
        if (key.matches("ROWLOCK_\\w+")) {
            String known = KnownKeys.ofVariable(key);
            return "write " + (known == null || known.equals(key) ? KnownKeys.dotted(key) : known);
        }
        String name = key.toLowerCase(Locale.ROOT).replaceFirst("^(--|-d)", "");
        for (String candidate : new String[] {name, NodeKeys.ROOT + name}) {
            if (KnownKeys.isKnown(candidate) || candidate.startsWith("quarkus.")) {
                return candidate.equals(key) ? null : "write " + candidate;
            }
        }
        String advice = ofKafkaName(name.replaceFirst("^kafka\\.", ""));
        return advice == null ? ofKafkaName(name) : advice;
    }

    /** Returns the advice for a {@code KAFKA_*} or {@code ROWLOCK_*} variable that holds a Kafka name; otherwise null. */
    static @Nullable String ofVariable(String variable) {
        String advice = ofKafkaName(kafkaNameOf(variable));
        return advice == null
                ? null
                : ROWLOCK_KEY
                        .matcher(advice)
                        .replaceFirst(key -> KnownKeys.toVariable(key.group().replace("<name>", "client")) + " ("
                                + key.group() + ")");
    }

    /** Follows the convention of the Apache, Confluent and Bitnami images. */
    private static String kafkaNameOf(String variable) {
        return KnownKeys.dotted(variable.replaceFirst("^(KAFKA_CFG|KAFKA|ROWLOCK_BROKER|ROWLOCK)_", ""));
    }

    /** Returns the advice for one of Kafka's broker or topic settings; otherwise null. */
    static @Nullable String ofKafkaName(String name) {
        Setting setting = BrokerConfigs.find(name);
        if (setting != null) {
            return setting.effective()
                    ? "write " + NodeKeys.BROKER + name
                    : NodeKeys.BROKER + name + " would have no effect either (" + setting.limitation() + ")";
        }
        for (Setting topic : TopicConfigs.all()) {
            if (topic.name().equals(name) && !topic.brokerNames().isEmpty()) {
                return "write " + NodeKeys.BROKER + topic.brokerNames().get(0).name();
            }
        }
        return OLD_NAMES.containsKey(name) ? "write " + OLD_NAMES.get(name) : BrokerConfigs.whyUnused(name);
    }
}
