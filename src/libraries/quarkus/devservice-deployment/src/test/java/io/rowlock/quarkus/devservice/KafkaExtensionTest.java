package io.rowlock.quarkus.devservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import io.rowlock.testkit.tier.LongTier;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that keeps {@code quarkus-messaging-kafka}. */
@LongTier
class KafkaExtensionTest {

    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(Echo.class))
            .overrideConfigKey("mp.messaging.outgoing.out.topic", "in")
            .overrideConfigKey("mp.messaging.incoming.in.auto.offset.reset", "earliest")
            .overrideConfigKey("quarkus.kafka.devservices.topic-partitions.in", "3")
            .setLogRecordPredicate(
                    record -> String.valueOf(record.getMessage()).matches("(?s).*(Docker|Dev Service).*"))
            .assertLogRecords(records -> assertThat(records)
                    .singleElement()
                    .satisfies(record -> assertThat(record.getMessage()).startsWith("Rowlock Dev Service started")));

    @Singleton
    public static class Echo {
        final CompletableFuture<String> received = new CompletableFuture<>();

        @Inject
        @Channel("out")
        Emitter<String> out;

        @Incoming("in")
        void receive(String text) {
            received.complete(text);
        }
    }

    @Inject
    Echo echo;

    @Inject
    Config config;

    @Inject
    @Identifier("default-kafka-broker")
    Map<String, Object> kafka;

    @Test
    void kafkasConnectorAndClientsUseTheDevService() throws Exception {
        echo.out.send("hello").toCompletableFuture().join();

        assertThat(echo.received.get(60, TimeUnit.SECONDS)).isEqualTo("hello");
        assertThat(config.getValue("mp.messaging.incoming.in.connector", String.class))
                .isEqualTo("smallrye-kafka");
        assertThat(URI.create(kafka.get("schema.registry.url") + "/subjects")
                        .toURL()
                        .openStream())
                .hasContent("[]");
        try (Admin admin = Admin.create(kafka)) {
            assertThat(admin.describeTopics(List.of("in")).allTopicNames().get().values())
                    .singleElement()
                    .satisfies(topic -> assertThat(topic.partitions()).hasSize(3));
        }
    }
}
