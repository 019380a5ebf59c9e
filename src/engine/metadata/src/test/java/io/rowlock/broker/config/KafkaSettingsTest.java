package io.rowlock.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.broker.ContinuationConfigs;
import io.rowlock.broker.config.broker.ErasureConfigs;
import io.rowlock.broker.config.broker.NodeConfigs;
import io.rowlock.broker.config.broker.OffsetsTopicConfigs;
import io.rowlock.broker.config.broker.ScrubConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.replication.BalancerConfigs;
import io.rowlock.broker.config.replication.DemotionSettings;
import io.rowlock.broker.config.topic.TopicConfigs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every setting that Kafka has is accepted at the values that ask for nothing unsupported. */
class KafkaSettingsTest {

    /** With Kafka's defaults, a queue would give records up, and one disk would have the only copy. */
    private static final Map<String, String> OWN_DEFAULTS = Map.of(
            "offsets.retention.minutes",
            "525600",
            "default.replication.factor",
            "3",
            "min.insync.replicas",
            "2",
            "max.compaction.lag.ms",
            "604800000",
            "log.cleaner.max.compaction.lag.ms",
            "604800000",
            "errors.deadletterqueue.auto.create.topics.enable",
            "true",
            "group.share.delivery.count.limit",
            "20",
            "group.share.max.delivery.count.limit",
            "25");

    static Stream<Arguments> kafkaTopicSettings() throws IOException {
        return lines("kafka-topic-settings.tsv");
    }

    static Stream<Arguments> kafkaBrokerSettings() throws IOException {
        return lines("broker/kafka-broker-settings.tsv");
    }

    @ParameterizedTest
    @MethodSource("kafkaTopicSettings")
    void topicSettingIsAsInKafka(List<String> line) {
        String name = line.get(0);
        Setting setting = Objects.requireNonNull(TopicConfigs.find(name), name);
        assertThat(setting.type().name()).isEqualTo(line.get(1));
        assertThat(setting.defaultValue()).isEqualTo(OWN_DEFAULTS.getOrDefault(name, line.get(2)));
        assertThat(setting.brokerNames().stream().map(Setting.BrokerName::name))
                .containsExactly(
                        line.get(3).isEmpty() ? new String[0] : line.get(3).split(","));
        assertThat(TopicConfigs.accept(name, line.get(2))).isEqualTo(line.get(2));
    }

    @ParameterizedTest
    @MethodSource("kafkaBrokerSettings")
    void brokerSettingAcceptsKafkasDefaultOrNamesRowlocksSetting(List<String> line) {
        String name = line.get(0);
        String kafkaDefault = line.get(2);
        Setting setting = BrokerConfigs.find(name);
        if (setting == null) {
            assertThat(NodeConfigs.contains(name)).isTrue();
            assertThatThrownBy(() -> BrokerConfigs.accept(name, kafkaDefault))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContaining("write rowlock.");
            return;
        }
        assertThat(String.valueOf(setting.defaultValue())).isEqualTo(OWN_DEFAULTS.getOrDefault(name, kafkaDefault));
        if (setting.defaultValue() != null) {
            assertThat(BrokerConfigs.accept(name, kafkaDefault)).isEqualTo(kafkaDefault);
        }
    }

    @Test
    void knowsNoSettingThatKafkaHasNotButItsOwn() throws IOException {
        assertThat(TopicConfigs.all().stream().map(Setting::name).filter(name -> !TopicConfigs.isRowlocks(name)))
                .isSubsetOf(lines("kafka-topic-settings.tsv")
                        .map(KafkaSettingsTest::name)
                        .toList());
        assertThat(BrokerConfigs.all().stream()
                        .map(Setting::name)
                        .filter(name -> !ScrubConfigs.contains(name) && !ErasureConfigs.contains(name))
                        .filter(name -> !ContinuationConfigs.contains(name))
                        .filter(name -> !BalancerConfigs.contains(name) && !OffsetsTopicConfigs.contains(name))
                        .filter(name -> !DemotionSettings.contains(name))
                        .filter(name -> !List.of(
                                        "record.validation",
                                        "log.retention.consumers.max.ms",
                                        "telemetry.max.series",
                                        "retiring.node.ids",
                                        "cordoned.node.ids",
                                        "reassignment.throttled.rate",
                                        "super.users",
                                        "allow.everyone.if.no.acl.found",
                                        "controlled.shutdown.min.isr.wait.ms",
                                        "connection.authentication.timeout.ms",
                                        "sasl.oauthbearer.jwks.endpoint.ca.file",
                                        "sasl.oauthbearer.jwks.endpoint.token.file",
                                        "transactional.id.max.count",
                                        "transaction.max.partitions")
                                .contains(name)))
                .isSubsetOf(lines("broker/kafka-broker-settings.tsv")
                        .map(KafkaSettingsTest::name)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local.retention.ms                    | 3600000        | 3600000
            remote.log.copy.disable               | TRUE           | true
            retention.bytes                       | -2             | -1
            cleanup.policy                        | delete, delete | delete
            leader.replication.throttled.replicas | 0:1,,0:1,      | 0:1
            """)
    void unusualTopicValuesThatKafkaAcceptsAreAccepted(String name, String value, String canonical) {
        assertThat(TopicConfigs.accept(name, value)).isEqualTo(canonical);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local.retention.ms                  | -3
            remote.copy.lag.bytes               | -2
            cleanup.policy                      | ,
            message.downconversion.enable       | true
            """)
    void invalidAndUnsupportedTopicValuesAreRejected(String name, String value) {
        assertThatThrownBy(() -> TopicConfigs.accept(name, value))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining(name);
    }

    /** A C program may count the terminator. PostgreSQL cannot store it. */
    @Test
    void aTrailingNulIsTrimmedAsInKafkaAndAnyOtherIsRejected() {
        for (Setting setting : TopicConfigs.all()) {
            assertThat(TopicConfigs.accept(setting.name(), setting.defaultValue() + "\0"))
                    .isEqualTo(setting.defaultValue());
            assertThatThrownBy(() -> TopicConfigs.accept(setting.name(), "1\0x"))
                    .isInstanceOf(InvalidSettingException.class);
        }
        for (Setting setting : BrokerConfigs.all()) {
            if (BrokerConfigs.isDynamic(setting.name())) {
                assertThatThrownBy(() -> BrokerConfigs.accept(setting.name(), "1\0x"), setting.name())
                        .isInstanceOf(InvalidSettingException.class);
            }
        }
    }

    @Test
    void tuningOfAMissingComponentIsAcceptedWithAWarning() {
        BrokerSettings settings =
                BrokerSettings.of(Map.of("offsets.topic.replication.factor", "1", "num.io.threads", "8"));
        assertThat(settings.ineffective())
                .singleElement()
                .asString()
                .startsWith("Broker setting offsets.topic.replication.factor=1 has no effect: ");
    }

    @ParameterizedTest
    @CsvSource({
        "remote.log.storage.manager.class.name,com.example.Storage",
        "transaction.two.phase.commit.enable,true",
        "authorizer.class.name,org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "ssl.client.auth,required",
        "max.connections.per.ip,10",
        "group.share.persister.class.name,com.example.Persister"
    })
    void aBrokerValueThatAsksForAMissingFeatureIsRejected(String name, String value) {
        assertThatThrownBy(() -> BrokerConfigs.accept(name, value))
                .hasMessageStartingWith(name + "=" + value + " is not supported by this version: ");
    }

    @Test
    void aRejectedPasswordIsNotRepeated() {
        assertThatThrownBy(() -> BrokerConfigs.accept("ssl.key.password", "hunter2"))
                .hasMessageStartingWith("ssl.key.password is not supported")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void everySettingWithoutEffectSaysWhy() {
        assertThat(Stream.concat(TopicConfigs.all().stream(), BrokerConfigs.all().stream())
                        .filter(setting -> !setting.effective()))
                .isNotEmpty()
                .allSatisfy(setting -> assertThat(setting.limitation()).isNotEmpty());
    }

    /** Such a setting could not be set for all nodes. */
    @Test
    void noSettingWithAnEffectIsPerBrokerInKafka() throws IOException {
        assertThat(lines("broker/kafka-broker-settings.tsv")
                        .filter(line -> ((List<?>) line.get()[0]).get(3).equals("per-broker"))
                        .map(line -> BrokerConfigs.find(name(line))))
                .isNotEmpty()
                .noneMatch(setting -> setting != null && setting.effective());
    }

    private static String name(Arguments line) {
        return (String) ((List<?>) line.get()[0]).get(0);
    }

    private static Stream<Arguments> lines(String resource) throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(KafkaSettingsTest.class.getResourceAsStream(resource)),
                StandardCharsets.UTF_8))) {
            return reader
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> Arguments.of(List.of(line.split("\t", -1))))
                    .toList()
                    .stream();
        }
    }
}
