package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.ConsumerRecords;
import io.rowlock.connector.KafkaRequestReply;
import io.rowlock.connector.KafkaTransactions;
import io.rowlock.connector.Record;
import io.rowlock.connector.Serializer;
import io.rowlock.quarkus.ObjectMapperSerializer;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.Targeted;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.jandex.Index;
import org.jboss.jandex.IndexView;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SerdeDetectionTest {

    record Order(String item) {}

    record Sku(String code) {}

    sealed interface Event {
        record Placed(Order order) implements Event {}

        record Cancelled() implements Event {}
    }

    static class SkuSerializer extends ObjectMapperSerializer<Sku> {}

    abstract static class Signatures {
        @Channel("emitter")
        @Nullable
        Instance<MutinyEmitter<Record<UUID, Sku>>> emitter;

        @Channel("atomic")
        @Nullable
        KafkaTransactions<String> atomic;

        @Channel("stream")
        @Nullable
        Multi<Message<JsonObject>> stream;

        @Channel("request")
        @Nullable
        KafkaRequestReply<Buffer, Double> request;

        @Incoming("primitive")
        @Incoming("repeated")
        @Outgoing("bytes")
        abstract CompletionStage<byte[]> primitive(long number);

        @Incoming("list")
        abstract void list(Message<List<Order>> orders);

        @Incoming("records")
        abstract void records(ConsumerRecords<Integer, Boolean> records);

        @Incoming("generic")
        @Outgoing("targeted")
        abstract Targeted generic(Map<String, Order> orders);

        @Incoming("mixed")
        abstract void text(String text);

        @Incoming("mixed")
        @Outgoing("wildcard")
        abstract Message<?> order(Order order);

        @Outgoing("placed")
        abstract Multi<Event.Placed> placed();

        @Outgoing("elements")
        abstract CompletionStage<List<Record<UUID, Sku>>> elements();

        @Outgoing("texts")
        abstract List<String> texts();

        @Outgoing("lists")
        abstract Multi<List<Sku>> lists();

        @Outgoing("json")
        abstract Multi<? extends Order> json();
    }

    private static String detect(String name, boolean isIncoming, Map<String, String> properties) throws IOException {
        IndexView index = Index.of(
                Signatures.class, SkuSerializer.class, ObjectMapperSerializer.class, Serializer.class, Object.class);
        Config config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(properties, "test", 250))
                .build();
        RowlockChannelBuildItem channel = new RowlockChannelBuildItem(name, isIncoming);
        List<ChannelUsage> usages = ChannelUsage.find(index, channel);
        assertThat(usages).isNotEmpty();
        return SerdeDetection.detect(new SerdeFinder(index, index), config, channel, usages).entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue().replaceAll("\\b(io|org|java)\\.[\\w.]*[.$]", ""))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "emitter, false, key.serializer=UUIDSerializer value.serializer=SkuSerializer",
        "atomic, false, transactional.id=${quarkus.application.name}-atomic-${quarkus.uuid} value.serializer=StringSerializer",
        "stream, true, value.deserializer=JsonObjectDeserializer",
        "request, false, reply.value.deserializer=DoubleDeserializer value.serializer=BufferSerializer",
        "primitive, true, value.deserializer=LongDeserializer",
        "repeated, true, value.deserializer=LongDeserializer",
        "bytes, false, value.serializer=ByteArraySerializer",
        "list, true, batch=true value.deserializer=json:Order",
        "records, true, batch=true key.deserializer=IntegerDeserializer value.deserializer=json:Boolean",
        "json, false, value.serializer=json",
        "elements, false, key.serializer=UUIDSerializer value.serializer=SkuSerializer",
        "texts, false, ''",
        "lists, false, value.serializer=json",
        "generic, true, ''",
        "mixed, true, ''",
        "targeted, false, ''",
        "wildcard, false, ''"
    })
    void detectsTheSerdesOfASignature(String channel, boolean isIncoming, String expected) throws IOException {
        assertThat(detect(channel, isIncoming, Map.of())).isEqualTo(expected);
    }

    @Test
    void aNativeExecutableKeepsTheHierarchyOfASealedPayload() throws IOException {
        JsonArray config = SealedPayloadsProcessor.reflectionConfig(
                List.of(new RowlockChannelBuildItem("placed", false), new RowlockChannelBuildItem("emitter", false)),
                Index.of(Signatures.class));

        assertThat(config)
                .extracting(each -> ((JsonObject) each).getString("name"))
                .containsExactly(
                        Event.class.getName(),
                        Event.Cancelled.class.getName(),
                        Event.Placed.class.getName(),
                        Order.class.getName());
    }

    @Test
    void configuredAttributesWin() throws IOException {
        assertThat(detect("json", false, Map.of("mp.messaging.connector.rowlock.value.serializer", "Own")))
                .isEmpty();
        assertThat(detect("list", true, Map.of("mp.messaging.incoming.list.batch", "false")))
                .isEmpty();
    }
}
