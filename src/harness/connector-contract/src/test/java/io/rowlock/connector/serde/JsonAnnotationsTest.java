package io.rowlock.connector.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where a payload can have an annotation that its channel's library would ignore. */
class JsonAnnotationsTest {

    public record Login(@JsonbTransient String password) {}

    record Nested(Map<String, List<Login>[]> logins) {}

    record Bounded<T extends Comparable<Login>>(T value) {}

    static class Getter {
        public Optional<Login> getLogin() {
            return Optional.empty();
        }
    }

    interface Secret {
        @JsonbTransient
        default String getSecret() {
            return "";
        }
    }

    static class Inheriting implements Secret {}

    sealed interface Event {}

    record Created(Login login) implements Event {}

    record HiddenByOne(
            @JsonbTransient @JsonProperty("secret") String password) {}

    record HiddenByBoth(@JsonbTransient @JsonIgnore String password) {}

    record ForJackson(@JsonIgnore String password) {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                Login.class,
                Nested.class,
                Bounded.class,
                Getter.class,
                Inheriting.class,
                Event.class,
                HiddenByOne.class
            })
    void jacksonWouldPublishAHiddenField(Class<?> payload) {
        assertThat(JsonAnnotations.ignoredIn(payload, false)).anyMatch(text -> text.startsWith("@JsonbTransient in "));
    }

    @Test
    void soWouldJsonb() {
        assertThat(JsonAnnotations.ignoredIn(ForJackson.class, true))
                .containsExactly("@JsonIgnore in " + ForJackson.class.getName());
    }

    @Test
    void aPayloadMayServeBothLibraries() {
        assertThat(JsonAnnotations.ignoredIn(HiddenByBoth.class, true)).isEmpty();
        assertThat(JsonAnnotations.ignoredIn(HiddenByBoth.class, false)).isEmpty();
    }

    @Test
    void aValueThatNoSignatureDeclaresIsNotWritten() {
        ChannelJson json = new ChannelJson(Map.of(), type -> Optional.empty());

        assertThatThrownBy(() -> json.writeByType(new Login("secret"))).hasMessageContaining("json-library=jsonb");
        assertThatThrownBy(() -> json.write(List.of(new Login("secret")))).hasMessageContaining("json-library=jsonb");
    }
}
