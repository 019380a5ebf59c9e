package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.LoggedWarnings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.config.PropertyNamingStrategy;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
        assertThat(copy(broker, library, "{\"unit_count\":7}", Plains.class, SnakeCase.class))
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

    @Test
    void anUnknownLibraryFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> copy(broker, "gson", "{}", Plains.class))
                .hasStackTraceContaining("json-library must be jackson or jsonb, not gson");
    }

    private static @Nullable String copy(EmbeddedBroker broker, String library, String json, Class<?>... beans) {
        Map<String, String> config = IncomingConfig.ofRowlock(broker);
        config.remove("mp.messaging.incoming.in.value.deserializer");
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        if (!library.isEmpty()) {
            config.put("mp.messaging.connector.rowlock.json-library", library);
        }
        Topics topics = new Topics(broker);
        topics.write("topic", json);
        try (Application application = Application.start(config, beans)) {
            return topics.readValues("out", 1).get(0);
        }
    }
}
