package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order and the end of a selection, and the lines of an export as input. */
class SelectedRecordsTest extends OnOneNode {
    @Test
    void aSearchMergesThePartitionsAndEndsAtATime() throws IOException {
        String topic = api.topic("merged", 3);
        api.produce(
                topic,
                IntStream.range(0, 9)
                        .mapToObj(i -> "{'partition':%d,'timestamp':%d,'value':'v%d'}".formatted(i % 3, i * 1000, i))
                        .toArray(String[]::new));
        String period = "from=1970-01-01T00:00:02Z&until=1970-01-01T00:00:07Z";

        try (ApiClient.Events search = api.events(topic + "/search?q=v&" + period)) {
            assertThat(search.values(5)).containsExactly("v2", "v3", "v4", "v5", "v6");
            assertThat(search.next("end").data().at("/progress/matches").asInt())
                    .isEqualTo(5);
        }
        api.expect(400, "GET", topic + "/search?q=v&direction=backward&" + period, "");
        JsonNode page = api.get(topic + "/records?" + period);
        assertThat(each(page, "/value/text")).containsExactly("v2", "v3", "v4", "v5", "v6");
        assertThat(page.get("more").asBoolean()).isFalse();
        assertThat(each(api.get(topic + "/records?direction=backward&until=1"), "/value/text"))
                .containsExactly("v2", "v1", "v0");
    }

    @Test
    void producesTheLinesOfAnExport() {
        String topic = api.topic("imported", 2);

        api.produce(
                topic,
                "{'topic':'other','partition':1,'offset':9,'timestamp':7,'keyBase64':'/w==','valueBase64':'%s',"
                                .formatted("/wAK".repeat(1000))
                        + "'headers':[{'name':'h','valueBase64':'/g=='}]}",
                "{'partition':1,'timestamp':-1,'key':null,'value':null,'headers':[]}");

        JsonNode records = api.get(topic + "/records");
        assertThat(each(records, "/key/base64")).containsExactly("/w==", "");
        assertThat(each(records, "/value/size")).containsExactly("3000", "");
        assertThat(records.at("/items/0/headers/0/value/base64").asText()).isEqualTo("/g==");
        assertThat(records.at("/items/0/timestamp").asLong()).isEqualTo(7);
        assertThat(api.problem(400, "POST", topic + "/records", "{'records':[{'value':'a','valueBase64':'YQ=='}]}"))
                .contains("only one");
        assertThat(api.problem(400, "POST", topic + "/records", "{'records':[{'keyBase64':'?'}]}"))
                .contains("records[0].keyBase64");
    }

    @Test
    void aTopicListsItsOwnSettingsBeforeTheyAreSet() {
        assertThat(each(api.get(api.topic("plain", 1) + "/configs"), "/name"))
                .contains("deletion.protection", "retention.consumers", "retention.ms");
    }
}
