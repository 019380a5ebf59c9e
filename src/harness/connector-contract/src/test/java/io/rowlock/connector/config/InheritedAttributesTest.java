package io.rowlock.connector.config;

import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.INCOMING;
import static io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction.OUTGOING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.testkit.LoggedWarnings;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import io.smallrye.reactive.messaging.providers.impl.Configs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sources of a channel's attributes, and the reports of unsupported ones. */
class InheritedAttributesTest {

    private static final String IN = "mp.messaging.incoming.c.";
    private static final String CONNECTOR = "mp.messaging.connector.rowlock.";

    private final Map<String, String> file = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> defaults = new HashMap<>();
    private final Map<String, Map<String, Object>> maps = new HashMap<>();
    private final LoggedWarnings log = new LoggedWarnings("io.rowlock.connector");

    @AfterEach
    void stopCollecting() {
        log.close();
    }

    private ResolvedConfig resolve(Direction direction) {
        Config root = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withProfile("prod")
                .withDefaultValues(defaults)
                .withSources(new PropertiesConfigSource(file, "file", 250), new EnvConfigSource(environment, 300))
                .build();
        Config channel =
                direction == INCOMING ? Configs.incoming(root, "rowlock", "c") : Configs.outgoing(root, "rowlock", "c");
        ApplicationBeans beans = new ApplicationBeans() {
            @Override
            @Nullable
            Map<String, Object> configuration(String name) {
                return maps.get(name);
            }
        };
        return ResolvedConfig.of(
                channel,
                AttributeCheck.check("c", direction, AttributeSources.collect("c", channel, root, beans), root));
    }

    private ConnectorAttributesIncomingConfiguration incoming() {
        return new ConnectorAttributesIncomingConfiguration(resolve(INCOMING).config());
    }

    @Test
    void aServiceAccountIsTheLoginOfEachChannelThatHasNoOther() {
        environment.put("KAFKA_SERVICE_ACCOUNT_DIR", "/rowlock");
        assertThat(resolve(INCOMING).attributes())
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("sasl.mechanism", "OAUTHBEARER")
                .containsEntry("sasl.oauthbearer.token.endpoint.url", "file:///rowlock/token");

        file.put("kafka.sasl.mechanism", "PLAIN");
        assertThatThrownBy(() -> resolve(INCOMING))
                .hasMessageContaining("kafka.service-account-dir selects the login, but so does kafka.sasl.mechanism");

        file.put(IN + "security.protocol", "PLAINTEXT");
        assertThat(resolve(INCOMING).attributes()).doesNotContainKey("sasl.oauthbearer.token.endpoint.url");
    }

    @Test
    void eachSourceOverridesTheOnesBelowIt() {
        file.put("kafka.group.id", "file");
        assertThat(incoming().getGroupId()).contains("file");
        file.put("%dev.kafka.group.id", "inactive profile");
        assertThat(incoming().getGroupId()).contains("file");
        file.put("%prod.kafka.group.id", "profile");
        assertThat(incoming().getGroupId()).contains("profile");
        environment.put("KAFKA_GROUP_ID", "variable");
        assertThat(incoming().getGroupId()).contains("variable");
        maps.put("default-kafka-broker", Map.of("group.id", "default map"));
        assertThat(incoming().getGroupId()).contains("default map");
        maps.put("c", Map.of("group.id", "channel map"));
        assertThat(incoming().getGroupId()).contains("channel map");
        maps.put("other", Map.of("group.id", "named map"));
        file.put(IN + "kafka-configuration", "other");
        assertThat(incoming().getGroupId()).contains("named map");
        file.put(CONNECTOR + "group.id", "connector");
        assertThat(incoming().getGroupId()).contains("connector");
        file.put(IN + "group.id", "channel");
        assertThat(incoming().getGroupId()).contains("channel");
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void theDevServicesRegistryUrlCausesNoWarningInAMapBean() {
        defaults.put("kafka.schema.registry.url", "dev");
        maps.put("default-kafka-broker", Map.of("schema.registry.url", "dev"));
        resolve(INCOMING);
        assertThat(log.messages()).isEmpty();

        maps.put("default-kafka-broker", Map.of("schema.registry.url", "own"));
        resolve(INCOMING);
        assertThat(log.messages()).singleElement().asString().contains("does not use");
    }

    @Test
    void variablesSetAttributesWithDotsAndHyphens() {
        environment.put("KAFKA_AUTO_OFFSET_RESET", "earliest");
        environment.put("KAFKA_COMMIT_STRATEGY", "latest");
        environment.put("_PROD_KAFKA_MAX_POLL_RECORDS", "7");
        environment.put("MP_MESSAGING_INCOMING_C_FAILURE_STRATEGY", "ignore");
        ConnectorAttributesIncomingConfiguration config = incoming();
        assertThat(config.getAutoOffsetReset()).isEqualTo("earliest");
        assertThat(config.getCommitStrategy()).contains("latest");
        assertThat(config.getMaxPollRecords()).isEqualTo(7);
        assertThat(config.getFailureStrategy()).isEqualTo("ignore");
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void mapsMayHoldNumbersClassesAndLists() {
        maps.put("c", Map.of("max.poll.records", 7L, "partition.assignment.strategy", List.of(RangeAssignor.class)));
        assertThat(incoming().getMaxPollRecords()).isEqualTo(7);
        assertThat(incoming().getPartitionAssignmentStrategy()).isEqualTo(RangeAssignor.class.getName());
    }

    @Test
    void aMissingMapFails() {
        file.put(IN + "kafka-configuration", "absent");
        assertThatThrownBy(this::incoming).hasMessageContaining("kafka-configuration=absent");
    }

    @Test
    void producerSettingsDoNotDisturbConsumersAndTheReverse() {
        file.putAll(Map.of("kafka.acks", "1", "kafka.partitioner.class", "my.Partitioner", "kafka.group.id", "g"));
        assertThat(incoming().getGroupId()).contains("g");
        file.put("kafka.group.protocol", "consumer");
        assertThat(new ConnectorAttributesOutgoingConfiguration(
                                resolve(OUTGOING).config())
                        .getAcks())
                .isEqualTo("1");
        assertThat(log.messages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"kafka.transactional.id, tx, OUTGOING", "kafka.max.poll.records, many, INCOMING"})
    void anUnsafeOrWrongSettingFailsByName(String property, String value, Direction direction) {
        file.put(property, value);
        assertThatThrownBy(() -> resolve(direction)).hasMessageContainingAll(property, value);
    }

    @Test
    void anUnsupportedSecurityAttributeFailsFromEverySourceUnlessTheChannelOptsOut() {
        environment.put("KAFKA_SECURITY_PROTOCOL", "SASL_SSL");
        environment.put("KAFKA_SASL_JAAS_CONFIG", "entry");
        assertThat(resolve(INCOMING).attributes())
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("sasl.jaas.config", "entry");
        environment.put("KAFKA_SSL_PROVIDER", "other");
        assertThatThrownBy(this::incoming).hasMessageContaining("does not support kafka.ssl.provider");
        maps.put("default-kafka-broker", Map.of("ssl.provider", "other"));
        assertThatThrownBy(this::incoming).hasMessageContaining("ssl.provider of the map bean default-kafka-broker");
        file.put(IN + "security.protocol", "PLAINTEXT");
        assertThat(resolve(INCOMING).attributes()).containsEntry("security.protocol", "PLAINTEXT");
    }

    @Test
    void credentialsOfAChannelWithoutSaslFail() {
        file.put(IN + "sasl.jaas.config", "secret");
        assertThatThrownBy(this::incoming)
                .hasMessage("Channel c: sasl.jaas.config has no effect, because security.protocol is PLAINTEXT");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.sasl.jaas.config, secret",
        "kafka.ssl.truststore.password, secret",
        "kafka.tls-configuration-name, secret",
        "kafka.linger.ms, 5",
        "kafka.share.acquire.mode, record_limit",
        "kafka.partitions, 3",
        "kafka.auto.offset.rest, earliest",
        "kafka.schema.registry.url, secret",
        "kafka.other.program, ${unset}"
    })
    void anIgnoredSettingIsNamedInAWarning(String property, String value) {
        file.put(property, value);
        resolve(INCOMING);
        assertThat(log.messages()).singleElement().asString().contains(property).doesNotContain("secret");
    }

    @Test
    void anUnsupportedValueWithASafeDefaultWarns() {
        file.put("kafka.acks", "0");
        file.put("kafka.partition.assignment.strategy", "org.apache.kafka.clients.consumer.RoundRobinAssignor");
        assertThat(new ConnectorAttributesOutgoingConfiguration(
                                resolve(OUTGOING).config())
                        .getAcks())
                .isEqualTo("all");
        assertThat(incoming().getPartitionAssignmentStrategy()).isEqualTo("CooperativeStickyAssignor");
        assertThat(log.messages()).hasSize(2);
    }

    /** Kubernetes sets such variables for a service named kafka. */
    @Test
    void variablesOfOtherProgramsDoNotFailTheStart() {
        environment.put("KAFKA_PORT", "tcp://127.0.0.1:9092");
        environment.put("KAFKA_TOPIC", "other");
        file.put(IN + "topics", "a,b");
        assertThat(incoming().getTopic()).isEmpty();
        assertThat(log.messages()).singleElement().asString().contains("kafka.port");
    }

    @Test
    void serdesReceiveUnknownSettingsFromAllSources() {
        file.put(IN + "value.deserializer", "my.AvroDeserializer");
        file.put(CONNECTOR + "apicurio.registry.url", "first");
        file.put("kafka.apicurio.registry.use-id", "globalId");
        environment.put("KAFKA_SCHEMA_REGISTRY_URL", "second");
        assertThat(resolve(INCOMING).attributes())
                .containsEntry("apicurio.registry.url", "first")
                .containsEntry("apicurio.registry.use-id", "globalId")
                .containsEntry("schema.registry.url", "second");
        assertThat(log.messages()).isEmpty();
        // A channel without such a serde starts too.
        resolve(OUTGOING);
        assertThat(log.messages()).singleElement().asString().contains(CONNECTOR + "apicurio.registry.url");
        file.remove(IN + "value.deserializer");
        assertThatThrownBy(this::incoming).hasMessageContaining("there is no attribute apicurio.registry.url");
    }

    @ParameterizedTest
    @ValueSource(strings = {IN + "topic", CONNECTOR + "group.id", "kafka.group.id", "kafka.security.protocol"})
    void anUnresolvedExpressionFailsByName(String property) {
        file.put(property, "${unset}");
        assertThatThrownBy(this::incoming).hasMessageContaining("an expression in " + property + " refers to an unset");

        file.put(property, "${unset:}");
        assertThatCode(this::incoming).doesNotThrowAnyException();
    }

    @Test
    void anUnresolvedGlobalPropertyFailsOnlyAChannelThatWouldUseIt() {
        file.putAll(
                Map.of("kafka.group.id", "${unset}", IN + "group.id", "own", "kafka.schema.registry.url", "${unset}"));
        assertThat(incoming().getGroupId()).contains("own");

        file.put(IN + "value.deserializer", "my.AvroDeserializer");
        assertThatThrownBy(this::incoming).hasMessageContaining("an expression in kafka.schema.registry.url");
    }
}
