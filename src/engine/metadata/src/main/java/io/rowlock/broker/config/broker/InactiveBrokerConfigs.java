package io.rowlock.broker.config.broker;

import io.rowlock.broker.config.definition.Importance;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.broker.config.definition.UnsupportedConfigs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's broker settings that have no effect in Rowlock. Tools and copied configurations name them, so they are accepted at the values
 * that ask for nothing unsupported: Kafka's default, an empty value, or any value where they tune a component that does not exist here.
 */
final class InactiveBrokerConfigs {

    private record Definition(
            String name, SettingType type, @Nullable String defaultValue, boolean dynamic) {}

    /** Name prefixes of the settings that accept any value. */
    private static final List<String> ANY_VALUE = List.of(
            "add.partitions.to.txn.",
            "alter.log.dirs.replication.",
            "controller.",
            "delete.records.purgatory.",
            "fetch.purgatory.",
            "group.consumer.",
            "group.coordinator.rebalance.protocols",
            "group.share.assignor.",
            "group.share.initialize.",
            "group.streams.assignor.",
            "metadata.log.max.",
            "metadata.log.segment.",
            "metadata.max.",
            "offsets.load.",
            "offsets.topic.",
            "process.roles",
            "producer.purgatory.",
            "quota.window.",
            "remote.fetch.",
            "remote.list.",
            "remote.log.index.",
            "remote.log.manager.",
            "remote.log.reader.",
            "replica.alter.log.dirs.",
            "replication.quota.",
            "share.",
            "transaction.abort.",
            "transaction.partition.",
            "transaction.state.log.");

    private static final String RESOURCE = "kafka-broker-settings.tsv";
    private static final List<Definition> KAFKA = read();

    private InactiveBrokerConfigs() {}

    /** Defines each of Kafka's broker settings that is neither {@code defined} already nor one of {@link NodeConfigs}. */
    static List<Setting> allBut(Set<String> defined) {
        List<Setting> settings = new ArrayList<>();
        for (Definition kafka : KAFKA) {
            if (!defined.contains(kafka.name()) && !NodeConfigs.contains(kafka.name())) {
                settings.add(setting(kafka));
            }
        }
        return settings;
    }

    /** Returns the names of all settings that Kafka can change at run time. */
    static Set<String> dynamicInKafka() {
        return KAFKA.stream().filter(Definition::dynamic).map(Definition::name).collect(Collectors.toSet());
    }

    private static Setting setting(Definition kafka) {
        String name = kafka.name();
        String defaultValue = kafka.defaultValue();
        String[] accepted = ANY_VALUE.stream().anyMatch(name::startsWith)
                ? new String[0]
                : new String[] {"", Objects.requireNonNullElse(defaultValue, "")};
        return Setting.named(name, kafka.type(), defaultValue)
                .importance(Importance.LOW)
                .notEffective(Objects.requireNonNull(UnsupportedConfigs.brokerReason(name), name), accepted)
                .documented("A setting of Apache Kafka.");
    }

    private static List<Definition> read() {
        try (InputStream in =
                Objects.requireNonNull(InactiveBrokerConfigs.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(row -> new Definition(
                            row[0],
                            SettingType.valueOf(row[1]),
                            row[2].equals("null") ? null : row[2],
                            !row[3].equals("read-only")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the resource " + RESOURCE, e);
        }
    }
}
