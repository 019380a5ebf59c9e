package io.rowlock.connector.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON of sealed types. Both libraries are set to reject unknown properties. */
class SealedJsonTest {

    public sealed interface Event permits Placed, Closing, Typed, Ping, Signal {}

    public record Placed(String id) implements Event {}

    public sealed interface Closing extends Event permits Cancelled {}

    public record Cancelled(String id) implements Closing {}

    public record Typed(@Nullable String type) implements Event {}

    public record Ping() implements Event {}

    public enum Signal implements Event {
        STOP
    }

    public static sealed class Shape permits Square {
        public int id;
    }

    public static final class Square extends Shape {
        public int side;
    }

    public record Basket(Event first, List<Event> others, BigDecimal price) {}

    public sealed interface Result<T> {
        record Ok<T>(T value) implements Result<T> {}
    }

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Jsonb JSONB =
            JsonbBuilder.create(new JsonbConfig().setProperty("jsonb.fail-on-unknown-properties", true));

    private static ChannelJson json(String library) {
        return new ChannelJson(
                Map.of(ChannelJson.ATTRIBUTE, library), type -> Optional.of(type == Jsonb.class ? JSONB : MAPPER));
    }

    private static String write(String library, Object value) {
        return new String(json(library).writeByType(value), UTF_8);
    }

    private static Object read(String library, String text, Type type) {
        return json(library).readByType(text.getBytes(UTF_8), type);
    }

    private static @Nullable String unknownType(String library, String text, Type type) {
        return json(library).unknownType(text.getBytes(UTF_8), type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void bothLibrariesHaveOneFormat(String library) {
        Map.<Event, String>of(
                        new Placed("1"),
                        "{\"type\":\"Placed\",\"id\":\"1\"}",
                        new Cancelled("1"),
                        "{\"type\":\"Cancelled\",\"id\":\"1\"}",
                        new Typed("Placed"),
                        "{\"@type\":\"Typed\",\"type\":\"Placed\"}",
                        new Ping(),
                        "{\"type\":\"Ping\"}",
                        Signal.STOP,
                        "\"STOP\"")
                .forEach((event, text) -> {
                    assertThat(write(library, event)).isEqualTo(text);
                    assertThat(read(library, text, Event.class)).isEqualTo(event);
                    assertThat(read(library, text, event.getClass())).isEqualTo(event);
                });
        assertThat(read(library, write(library, new Typed(null)), Event.class)).isEqualTo(new Typed(null));
        assertThat(read(library, "{\"id\": \"1\", \"type\": \"Cancelled\"}", Closing.class))
                .isEqualTo(new Cancelled("1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void aSealedClassIsOneOfItsOwnTypes(String library) {
        Square square = new Square();
        square.side = 3;

        assertThat(read(library, write(library, square), Shape.class))
                .isInstanceOfSatisfying(
                        Square.class, read -> assertThat(read.side).isEqualTo(3));
        assertThat(read(library, write(library, new Shape()), Shape.class)).isExactlyInstanceOf(Shape.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void aRecordIsNeverReadAsAnotherType(String library) {
        String cancelled = write(library, new Cancelled("1"));

        assertThatThrownBy(() -> read(library, cancelled, Placed.class))
                .hasMessageContaining("\"Cancelled\" is not a known subtype")
                .hasMessageContaining("unknown-types=skip");
        assertThat(unknownType(library, cancelled, Typed.class)).isEqualTo("Cancelled");
        assertThat(unknownType(library, "{\"type\":\"" + Square.class.getName() + "\"}", Event.class))
                .isEqualTo(Square.class.getName());
        assertThat(unknownType(library, "\"GO\"", Event.class)).isEqualTo("GO");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void aRecordWithoutATypeIsReadOnlyAsAConcreteClassAndIsNotSkipped(String library) {
        assertThat(read(library, "{\"id\":\"1\"}", Placed.class)).isEqualTo(new Placed("1"));
        assertThat(read(library, "{\"type\":\"own\"}", Typed.class)).isEqualTo(new Typed("own"));
        assertThatThrownBy(() -> read(library, "{\"id\":\"1\"}", Event.class))
                .hasMessageContaining("no property \"type\" with one of the names [Cancelled, Ping, Placed, Typed]");
        assertThat(unknownType(library, "{\"id\":\"1\"}", Event.class)).isNull();
        assertThat(unknownType(library, "{", Event.class)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void aKeyKeepsItsBytesUnlessItIsDeclaredAsSealed(String library) {
        assertThat(json(library).writing(List.of(Placed.class), true).write(new Placed("1")))
                .asString(UTF_8)
                .isEqualTo("{\"id\":\"1\"}");
        assertThat(json(library).writing(List.of(Event.class), true).write(new Placed("1")))
                .asString(UTF_8)
                .isEqualTo("{\"type\":\"Placed\",\"id\":\"1\"}");
    }

    @Test
    void jacksonWritesTheTypesOfPartsAndLeavesTheApplicationsMapperAlone() throws Exception {
        Basket basket = new Basket(
                new Placed("1"), List.of(new Cancelled("2"), Signal.STOP), new BigDecimal("0.10000000000000000000010"));
        Result<Basket> result = new Result.Ok<>(basket);

        assertThat(read("jackson", write("jackson", result), new TypeReference<Result<Basket>>() {}.getType()))
                .isEqualTo(result);
        assertThat(read(
                        "jackson",
                        write("jackson", List.of(result)),
                        new TypeReference<List<Result<Basket>>>() {}.getType()))
                .isEqualTo(List.of(result));
        assertThat(MAPPER.writeValueAsString(new Placed("1"))).isEqualTo("{\"id\":\"1\"}");
    }

    @Test
    void anUnknownPartFailsItsRecord() {
        String text = "{\"type\":\"Ok\",\"value\":{\"type\":\"Shipped\"}}";
        Type type = new TypeReference<Result<Event>>() {}.getType();

        assertThat(unknownType("jackson", text, type)).isNull();
        assertThatThrownBy(() -> read("jackson", text, type))
                .hasMessageContaining("\"Shipped\" is not a known subtype");
    }

    @Test
    void jsonbNamesTheAnnotationThatAPartNeeds() {
        assertThat(json("jsonb").obstacle(Basket.class, false))
                .contains(
                        "@JsonbTypeInfo(key = \"type\", value = {@JsonbSubtype(alias = \"Placed\", type = Placed.class)");
        assertThat(json("jsonb").obstacle(new TypeReference<List<Event>>() {}.getType(), true))
                .contains("@JsonbTypeInfo");
        assertThat(json("jsonb").obstacle(Event.class, true)).isNull();
        assertThat(json("jackson").obstacle(Basket.class, true)).isNull();
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    @JsonbTypeInfo(key = "kind", value = @JsonbSubtype(alias = "card", type = Card.class))
    public sealed interface Payment permits Card {}

    public static final class Card implements Payment {
        public int number = 7;
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void theApplicationsTypeInformationKeepsItsMeaning(String library) {
        String card = "{\"kind\":\"card\",\"number\":7}";

        assertThat(write(library, new Card())).isEqualTo(card);
        assertThat(read(library, card, Payment.class)).isInstanceOf(Card.class);
        assertThat(unknownType(library, "{\"kind\":\"cash\"}", Payment.class)).isEqualTo("cash");
        assertThat(json(library)
                        .writing(List.of(new TypeReference<List<Payment>>() {}.getType()), false)
                        .write(List.of(new Card())))
                .asString(UTF_8)
                .isEqualTo("[" + card + "]");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    public sealed interface Unlisted {
        record Only(int id) implements Unlisted {}
    }

    public sealed interface Renamed {
        @JsonTypeName("old")
        record Current(int id) implements Renamed {}
    }

    public sealed interface Created {
        @JsonCreator
        static Created of(@JsonProperty("id") int id) {
            return new ById(id);
        }

        record ById(int id) implements Created {}
    }

    public record AnnotatedField(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
            @JsonSubTypes(@JsonSubTypes.Type(value = Placed.class, name = "placed"))
            Event event) {}

    @Test
    void jacksonsOtherAnnotationsKeepTheirMeaning() {
        Map.of(
                        new Unlisted.Only(1), "{\"kind\":\"Only\",\"id\":1}",
                        new Renamed.Current(1), "{\"type\":\"old\",\"id\":1}",
                        new Created.ById(1), "{\"id\":1}")
                .forEach((value, text) -> {
                    assertThat(write("jackson", value)).isEqualTo(text);
                    assertThat(read("jackson", text, value.getClass().getInterfaces()[0]))
                            .isEqualTo(value);
                });
        AnnotatedField field = new AnnotatedField(new Placed("1"));
        assertThat(write("jackson", field)).isEqualTo("{\"event\":{\"type\":\"placed\",\"id\":\"1\"}}");
        assertThat(read("jackson", write("jackson", field), AnnotatedField.class))
                .isEqualTo(field);
    }

    public interface Open {}

    public abstract static class Base {}

    @JsonDeserialize(as = Implementation.class)
    public interface Mapped {}

    public record Implementation() implements Mapped {}

    public sealed interface Change {
        sealed interface OfOrder extends Change {
            record Added() implements OfOrder {}
        }

        sealed interface OfItem extends Change {
            record Added() implements OfItem {}
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jackson", "jsonb"})
    void aTypeThatCanNeverBeReadIsAnObstacle(String library) {
        assertThat(List.of(Open.class, Base.class)).allSatisfy(type -> {
            assertThat(json(library).obstacle(type, true)).contains("Make it sealed");
            assertThat(json(library).obstacle(type, false)).isNull();
        });
        assertThat(json("jackson").obstacle(Mapped.class, true)).isNull();
        assertThat(json(library).obstacle(Change.OfOrder.class, true)).contains("both be written as \"Added\"");
        assertThat(json(library).obstacle(Change.OfOrder.Added.class, false)).isNull();
    }
}
