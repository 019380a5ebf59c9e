package io.rowlock.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBodyTest {

    private static JsonNode parse(String text) {
        return JsonBody.parse(text.replace('\'', '"').getBytes(UTF_8));
    }

    private static void assertRejected(String text, String reason) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOfSatisfying(
                        HttpProblem.class,
                        problem -> assertThat(problem.status()).isEqualTo(400))
                .hasMessageContaining(reason);
    }

    private static String zeros(int count) {
        return "[" + "0,".repeat(count - 1) + "0]";
    }

    private static String fields(int count) {
        return IntStream.range(0, count).mapToObj(i -> "'" + i + "':0").collect(Collectors.joining(",", "{", "}"));
    }

    @Test
    void limitsTheValuesAndTheDepth() {
        assertThat(parse(zeros(JsonBody.VALUES_MAX - 1))).hasSize(JsonBody.VALUES_MAX - 1);
        assertRejected(zeros(JsonBody.VALUES_MAX), "more than 100000 JSON values");
        assertThat(parse("[".repeat(JsonBody.DEPTH_MAX) + "0" + "]".repeat(JsonBody.DEPTH_MAX)))
                .hasSize(1);
        assertRejected("[".repeat(JsonBody.DEPTH_MAX + 1) + "0", "more than 20 levels");
    }

    @Test
    void theContentOfARecordMayBeLargerAndDeeper() {
        for (String content : new String[] {
            zeros(2 * JsonBody.VALUES_MAX),
            "[".repeat(900) + "]".repeat(900),
            "[" + fields(JsonBody.OPEN_FIELDS_MAX) + "," + fields(JsonBody.OPEN_FIELDS_MAX) + "]"
        }) {
            assertThat(parse("{'json':" + content + "}").get("json").asText().replace('"', '\''))
                    .isEqualTo(content);
        }
        assertRejected("{'json':{'a':" + fields(JsonBody.OPEN_FIELDS_MAX) + "}}", "more than 100000 fields");
        assertRejected("{'json':" + "[".repeat(1_000), "nesting depth");
    }

    @Test
    void theContentOfARecordKeepsItsDigitsAndCharacters() {
        JsonNode body = parse(
                "{'json': {'a': [12.50, 1e3, -0.0, 123456789012345678901, null, true], '\\u00fc': '\ud83d\ude00\\n'}, 'b': 1.0}");
        assertThat(body.get("json").asText().replace('"', '\''))
                .isEqualTo("{'a':[12.50,1e3,-0.0,123456789012345678901,null,true],'\u00fc':'\ud83d\ude00\\n'}");
        assertThat(body.get("b").asText()).isEqualTo("1.0");
        assertThat(parse("{'json':1.2345678E7}").get("json").asText()).isEqualTo("1.2345678E7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[",
                "{'a'",
                "{'json':[",
                "{'json':{'a':1,'a':2}}",
                "{'a':1,'a':2}",
                "{} {}",
                "[1e99999999999]"
            })
    void rejectsMalformedJson(String text) {
        assertRejected(text, "not valid JSON");
    }
}
