package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.QuarkusUnitTest;
import io.rowlock.connector.Record;
import io.rowlock.connector.Serializer;
import io.rowlock.connector.support.KeyedStreams;
import io.rowlock.quarkus.ObjectMapperDeserializer;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import io.smallrye.reactive.messaging.providers.extension.HealthCenter;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application with the extension and no configuration. */
@SafetyTier
class ZeroConfigurationTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(jar ->
                    jar.addClasses(Shop.class, Order.class, Sku.class, SkuSerializer.class, SkuDeserializer.class));

    @SuppressWarnings("ArrayRecordComponent") // Mappers differ in their format for bytes.
    public record Order(String item, byte[] photo) {}

    public record Sku(String code) {}

    public static class SkuSerializer implements Serializer<Sku> {
        @Override
        public byte[] serialize(String topic, Sku value) {
            return ("sku-" + value.code()).getBytes(StandardCharsets.UTF_8);
        }
    }

    public static class SkuDeserializer extends ObjectMapperDeserializer<Sku> {
        public SkuDeserializer() {
            super(Sku.class);
        }

        @Override
        public Sku deserialize(String topic, byte[] bytes) {
            return new Sku(super.deserialize(topic, bytes).code() + "!");
        }
    }

    @Singleton
    public static class Shop {
        final List<Integer> counts = new CopyOnWriteArrayList<>();

        @Inject
        @Channel("flags")
        Emitter<Boolean> flags;

        @Inject
        @Channel("feed")
        Multi<Order> feed;

        @Incoming("orders")
        @Outgoing("packed")
        Record<Long, Order> pack(Record<Long, Order> order) {
            return Record.of(order.key(), order.value());
        }

        @Incoming("skus")
        @Outgoing("labels")
        Uni<Message<Sku>> label(Message<Sku> sku) {
            return Uni.createFrom().item(sku);
        }

        @Incoming("visits")
        @Outgoing("greetings")
        Multi<String> greet(KeyedMulti<String, String> ofOneVisitor) {
            return ofOneVisitor.select().first(2);
        }

        @Incoming("counts")
        void count(List<Integer> batch) {
            counts.addAll(batch);
        }
    }

    @Inject
    RowlockCompanion injected;

    private RowlockCompanion companion;

    @Inject
    Shop shop;

    @Inject
    Config config;

    @Inject
    HealthCenter health;

    @Inject
    KeyedStreams keyed;

    @BeforeEach
    void allowForASlowMachine() {
        companion = injected.within(LIMIT);
    }

    @Test
    void readsAndWritesJsonInJacksonsFormat() {
        // Vert.x's mapper would use the URL-safe alphabet for these bytes.
        String json = "{\"item\":\"oar\",\"photo\":\"+/8=\"}";
        companion.send("orders", 7L, json);

        assertThat(companion.awaitRecords("packed", 1, Long.class, String.class))
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.key()).isEqualTo(7L);
                    assertThat(record.value()).isEqualTo(json);
                });
    }

    @Test
    void usesTheApplicationsSerdes() {
        companion.send("skus", new Sku("a"));

        assertThat(companion.awaitRecords("labels", 1, String.class).get(0).value())
                .isEqualTo("sku-a!");
    }

    @Test
    void writesBooleansAsJson() {
        shop.flags.send(true).toCompletableFuture().join();

        assertThat(companion.awaitRecords("flags", 1, String.class).get(0).value())
                .isEqualTo("true");
    }

    @Test
    void aNewGroupReadsEarlierRecords() {
        companion.send("feed", new Order("rope", new byte[0]));

        assertThat(shop.feed.toUni().await().atMost(LIMIT).item()).isEqualTo("rope");
    }

    @Test
    void aListParameterReceivesBatches() {
        companion.send("counts", 1);
        companion.send("counts", 2);

        companion.awaitCaughtUp(config.getValue("quarkus.application.name", String.class), "counts");

        assertThat(shop.counts).containsExactly(1, 2);
    }

    @Test
    void noticesAKeyThatWaitsForAStream() {
        IntStream.rangeClosed(0, 256).forEach(visitor -> companion.send("visits", "v" + visitor, "hello"));

        companion.awaitRecords("greetings", 256, String.class);
        Wait.until("the last key waits", () -> keyed.waitingSinceNanos("visits") != null);
        companion.send("visits", "v0", "again");
        Wait.until("it has a stream", () -> keyed.waitingSinceNanos("visits") == null);
    }

    @Test
    void reportsTheHealthOfChannels() {
        assertThat(health.getLiveness().getChannels())
                .extracting(channel -> channel.getChannel())
                .contains("orders", "packed");
    }

    @Test
    void aFailedWaitSaysWhatArrived() {
        companion.send("notes", "old");
        companion.skipExisting("notes");
        companion.send("notes", "k", "new");
        assertThat(companion.awaitRecord("notes", String.class, record -> true).value())
                .isEqualTo("new");
        RowlockCompanion impatient = companion.within(Duration.ZERO);

        assertThatThrownBy(() -> impatient.awaitRecords("notes", 2, String.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("2 record(s) in topic notes", "1 arrived", "offset 1: key=k, value=new");
        assertThatThrownBy(() -> impatient.awaitCaughtUp("idle", "notes"))
                .hasMessageContainingAll("group idle", "has not committed 2 of 2", "value=old");
        assertThatThrownBy(() -> impatient.awaitRecords("ntoes", 1, String.class))
                .hasMessageContainingAll("does not exist", "notes");
    }
}
