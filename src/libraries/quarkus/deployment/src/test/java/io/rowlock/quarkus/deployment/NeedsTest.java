package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jboss.jandex.Index;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the file has no more than the channels need. {@code ServiceNeedsTest} shows that it has enough. */
class NeedsTest {

    private static final String IN = "mp.messaging.incoming.in.";

    /** Returns the file of an application with the channels in and out. */
    private static String file(String settings) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(settings));
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withDefaultValue("quarkus.application.name", "shop")
                .withDefaultValue(IN + "group.id", "${quarkus.application.name}")
                .withSources(
                        new PropertiesConfigSource(properties, "file", 250),
                        new EnvConfigSource(Map.of("HOSTNAME", "builder", "POD", "builder"), 300))
                .withMapping(NeedsConfig.class)
                .build();
        NeedsConfig listed = config.getConfigMapping(NeedsConfig.class);
        List<RowlockChannelBuildItem> channels =
                List.of(new RowlockChannelBuildItem("in", true), new RowlockChannelBuildItem("out", false));
        Needs needs = NeedsProcessor.collect(channels, Index.of(NeedsTest.class), config, listed);
        return NeedsProcessor.text("shop", config, listed, needs).replace("\"", "");
    }

    @Test
    void aReaderCreatesNothing() throws IOException {
        assertThat(file("quarkus.kubernetes.namespace=prod")).endsWith("""
                metadata: {name: shop, namespace: prod}
                spec:
                  serviceAccount: shop
                  topics:
                    - {name: out}
                  acls:
                    - {resource: {type: topic, name: in}, operations: [Read]}
                    - {resource: {type: topic, name: out}, operations: [Write]}
                    - {resource: {type: group, name: shop}, operations: [Read]}
                """);
    }

    @Test
    void theUserOfTheDatabaseWritesTheOutboxAndFillsTheInbox() throws IOException {
        assertThat(file("""
                quarkus.rowlock.needs.user=alice
                quarkus.rowlock.needs.database-user=shop_app
                quarkus.rowlock.needs.publishes=stock
                quarkus.rowlock.needs.registers=com.shop.*
                mp.messaging.outgoing.out.outbox=true
                mp.messaging.incoming.in.inbox=true
                mp.messaging.incoming.in.failure-strategy=dead-letter-queue
                """)).endsWith("""
                  user: alice
                  databaseUser: shop_app
                  topics:
                    - {name: dead-letter-topic-in, partitionsOf: in, config: {max.message.bytes: 104857600, retention.ms: -1}}
                    - {name: out}
                    - {name: stock, config: {cleanup.policy: compact}}
                  acls:
                    - {resource: {type: topic, name: com.shop., patternType: prefix}, operations: [Write]}
                    - {resource: {type: topic, name: dead-letter-topic-in}, operations: [Describe]}
                    - {resource: {type: topic, name: in}, operations: [Describe]}
                    - {resource: {type: topic, name: redrive.shop.in}, operations: [Describe]}
                    - {resource: {type: group, name: shop}, operations: [Describe]}
                  databaseAcls:
                    - {resource: {type: topic, name: dead-letter-topic-in}, operations: [Write]}
                    - {resource: {type: topic, name: in}, operations: [Read]}
                    - {resource: {type: topic, name: out}, operations: [Write]}
                    - {resource: {type: topic, name: redrive.shop.in}, operations: [Read]}
                    - {resource: {type: topic, name: stock}, operations: [Write]}
                    - {resource: {type: group, name: shop}, operations: [Read]}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.id=a-${quarkus.uuid}                       | type: group, name: a-, patternType: prefix
            group.id=${quarkus.application.name}-${HOSTNAME} | type: group, name: shop-, patternType: prefix
            group.id=a-${POD:local}                          | type: group, name: a-, patternType: prefix
            group.id=${GROUP:billing}                        | type: group, name: billing}
            group.id=${quarkus.uuid}                         | Channel in: the name of its group has no fixed start
            topic=${TOPIC:orders}                            | type: topic, name: orders}
            topic=${TOPIC}                                   | mp.messaging.incoming.in.topic has an expression
            topics=a,b                                       | type: topic, name: b}
            assign-seek=a:0:0                                | type: topic, name: a}
            failure-strategy=delayed-retry-topic             | type: group, name: shop-in_retry_50000}
            share-group=true                                 | operations: [Read, DescribeConfigs]
            """)
    void namesFollowTheAttributes(String attribute, String expected) throws IOException {
        assertThat(file(IN + attribute)).contains(expected);
    }

    @Test
    void aDisabledChannelAndUnrelatedExpressionsNeedNothing() throws IOException {
        assertThat(file("mp.messaging.outgoing.out.enabled=false\nkafka.bootstrap.servers=${BROKERS}"))
                .doesNotContain("name: out", "unresolved");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            orders orders
            ^shop\\.[a-z]+ shop.*
            orders?-.* order*
            shop-(a|b) shop-*
            shop-a|bank *
            (?i)shop.* *
            """)
    void aPatternNeedsItsLiteralStart(String regex, String expected) {
        assertThat(ChannelNeeds.nameOf(regex).replace(Needs.VARYING, "*")).isEqualTo(expected);
    }
}
