package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.LoggedWarnings;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.ws.rs.ext.ContextResolver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel's JSON is that of the application, in the library that the channel selects. */
@WithRowlock(topics = {"topic", "out"})
class JsonLibrariesTest {

    public static class Item {
        @JsonbProperty("unit_count")
        public int units;

        @JsonbTransient
        public String secret = "hidden";
    }

    public record Stock(int unitCount, List<Item> items) {}

    public record Plain(int unitCount) {}

    @ApplicationScoped
    static class Stocks {
        @Incoming("in")
        @Outgoing("out")
        Stock copy(Stock stock) {
            return stock;
        }
    }

    @ApplicationScoped
    static class Plains {
        @Incoming("in")
        @Outgoing("out")
        Plain copy(Plain plain) {
            return plain;
        }
    }

    @ApplicationScoped
    static class SnakeCase {
        @Produces
        ObjectMapper mapper() {
            return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        }

        @Produces
        Jsonb jsonb() {
            return JsonbBuilder.create(
                    new JsonbConfig().withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "jackson", "jsonb"})
    void theApplicationsOwnSettingsApply(String library, EmbeddedBroker broker) {
        assertThat(copy(broker, library, "{\"unit_count\":7}", Plains.class, SnakeCase.class, Resolver.class))
                .isEqualTo("{\"unit_count\":7}");
    }

    @Test
    void jsonbAppliesItsAnnotations(EmbeddedBroker broker) {
        String stock = "{\"items\":[{\"unit_count\":7}],\"unitCount\":1}";
        try (LoggedWarnings warnings = new LoggedWarnings("io.rowlock.connector.cdi.JsonCheck")) {
            assertThat(copy(broker, "jsonb", "\uFEFF" + stock, Stocks.class)).isEqualTo(stock);
            assertThat(warnings.messages()).isEmpty();
        }
    }

    @Test
    void aChannelThatChoosesJacksonNamesTheAnnotationsThatItIgnores(EmbeddedBroker broker) {
        String stock = "{\"unitCount\":1,\"items\":[{\"units\":7,\"secret\":\"hidden\"}]}";
        try (LoggedWarnings warnings = new LoggedWarnings("io.rowlock.connector.cdi.JsonCheck")) {
            assertThat(copy(broker, "jackson", stock, Stocks.class)).isEqualTo(stock);
            assertThat(warnings.messages())
                    .hasSize(2)
                    .allSatisfy(warning -> assertThat(warning)
                            .contains("@JsonbProperty in " + Item.class.getName(), "@JsonbTransient"));
        }
    }

    @Test
    void annotationsOfTheOtherLibraryFailTheStartOfAChannelThatChoosesNone(EmbeddedBroker broker) {
        assertThatThrownBy(() -> copy(broker, "", "{}", Stocks.class))
                .hasStackTraceContaining("@JsonbTransient in " + Item.class.getName())
                .hasStackTraceContaining("set mp.messaging.incoming.in.json-library=jsonb")
                .hasStackTraceContaining("set mp.messaging.incoming.in.json-library=jackson");
    }

    @ApplicationScoped
    static class Resolver implements ContextResolver<ObjectMapper> {

        @Override
        public ObjectMapper getContext(Class<?> type) {
            return new SnakeCase().mapper();
        }
    }

    @Test
    void aContextResolverWhoseMapperIsNoBeanFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> copy(broker, "", "{}", Plains.class, Resolver.class))
                .hasStackTraceContaining("cannot use the ContextResolver")
                .hasStackTraceContaining("set mp.messaging.incoming.in.json-library=jackson");
    }

    @Test
    void anUnknownLibraryFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> copy(broker, "gson", "{}", Plains.class))
                .hasStackTraceContaining("json-library must be jackson or jsonb, not gson");
    }

    public sealed interface Event {
        record Placed(String id) implements Event {}

        record Cancelled(String id) implements Event {}
    }

    /** Another service's copy, which lacks a type. */
    public sealed interface KnownEvent {
        record Placed(String id) implements KnownEvent {}
    }

    @ApplicationScoped
    static class Events {
        @Incoming("in")
        @Outgoing("out")
        Event.Cancelled cancel(Record<String, KnownEvent> event) {
            return new Event.Cancelled(((KnownEvent.Placed) Objects.requireNonNull(event.value())).id());
        }
    }

    @ApplicationScoped
    static class EventBatches {
        @Incoming("in")
        @Outgoing("out")
        Multi<Message<Event>> cancel(Message<List<KnownEvent>> batch) {
            return Multi.createFrom()
                    .iterable(batch.getPayload())
                    .map(event -> batch.<Event>withPayload(new Event.Cancelled(((KnownEvent.Placed) event).id())));
        }
    }

    @ParameterizedTest
    @CsvSource({"jackson, false, false", "jsonb, true, false", "jackson, false, true"})
    void aConsumerSkipsTheTypesThatItDoesNotKnow(
            String library, boolean isBatch, boolean isQueue, EmbeddedBroker broker) {
        Map<String, String> config = config(broker, library);
        config.put("mp.messaging.incoming.in.unknown-types", "skip");
        config.put("mp.messaging.incoming.in.batch", Boolean.toString(isBatch));
        if (isQueue) {
            config.put("mp.messaging.incoming.in.share-group", "true");
            config.put("mp.messaging.incoming.in.group.id", "queue");
            config.remove("mp.messaging.incoming.in.heartbeat.interval.ms");
        } else {
            config.put("mp.messaging.incoming.in.auto.commit.interval.ms", "50");
        }
        Topics topics = new Topics(broker);
        String unknown = "{\"type\":\"Cancelled\",\"id\":\"0\"}";
        topics.write("topic", unknown, "{\"type\":\"Placed\",\"id\":\"1\"}", unknown);

        try (Application application = Application.start(config, isBatch ? EventBatches.class : Events.class)) {
            assertThat(topics.readValues("out", 1)).containsExactly("{\"type\":\"Cancelled\",\"id\":\"1\"}");
            if (isQueue) {
                topics.awaitDrained("queue");
            } else {
                Wait.until(
                        "all records are committed",
                        () -> topics.committed(IncomingConfig.GROUP, "topic").equals(Map.of(0, 3L)));
            }
            assertThat(application.isAlive()).isTrue();
        }
    }

    public interface Open {}

    @ApplicationScoped
    static class Opens {
        @Incoming("in")
        @Outgoing("out")
        String describe(Open payload) {
            return payload.toString();
        }
    }

    @Test
    void aPayloadWithoutTypeInformationFailsTheStartOfAChannelThatNeedsIt(EmbeddedBroker broker) {
        Map<String, String> config = config(broker, "");
        assertThatThrownBy(() -> Application.start(config, Opens.class))
                .hasStackTraceContaining("Channel in cannot read " + Open.class.getName());

        config.put("mp.messaging.incoming.in.unknown-types", "skip");
        assertThatThrownBy(() -> Application.start(config, Plains.class))
                .hasStackTraceContaining("Take one sealed interface");
    }

    private static Map<String, String> config(EmbeddedBroker broker, String library) {
        Map<String, String> config = IncomingConfig.ofRowlock(broker);
        config.remove("mp.messaging.incoming.in.value.deserializer");
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        if (!library.isEmpty()) {
            config.put("mp.messaging.connector.rowlock.json-library", library);
        }
        return config;
    }

    private static @Nullable String copy(EmbeddedBroker broker, String library, String json, Class<?>... beans) {
        Map<String, String> config = config(broker, library);
        Topics topics = new Topics(broker);
        topics.write("topic", json);
        try (Application application = Application.start(config, beans)) {
            return topics.readValues("out", 1).get(0);
        }
    }
}
