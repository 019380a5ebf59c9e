package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.http.HttpFixture;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class AdminApiTest extends OnOneNode {

    @Test
    void listsAreSortedBeforeTheyArePaged() {
        api.produce(api.topic("sorted-a", 1), numbered(2));
        api.produce(api.topic("sorted-b", 1), numbered(10));
        api.produce(api.topic("sorted-c", 2), "{'partition':1}");
        String topics = "/topics?filter=sorted-&limit=2&sort=records";

        assertThat(each(api.get(topics), "/name")).containsExactly("sorted-c", "sorted-a");
        assertThat(each(api.get(topics + "&descending=true"), "/name")).containsExactly("sorted-b", "sorted-a");
        assertThat(each(api.get("/topics/sorted-c/partitions?sort=endOffset&descending=true"), "/partition"))
                .containsExactly("1", "0");
        assertThat(api.problem(400, "GET", "/topics?sort=colour", "")).contains("one of name, partitions");
    }

    @Test
    void theGroupsOfATopicHaveTheirLagInRecordsAndInTime() {
        long hour = 3_600_000;
        long now = System.currentTimeMillis();
        api.produce(
                api.topic("lagging", 1),
                "{'timestamp':" + (now - 5 * hour) + "}",
                "{'timestamp':" + (now - 2 * hour) + "}");
        api.produce(api.topic("lagging-other", 1), numbered(7));
        api.post("/groups/lag-slow/reset-offsets", "{'topic':'lagging','to':'1'}");
        api.post("/groups/lag-slow/reset-offsets", "{'topic':'lagging-other','to':'earliest'}");
        api.post("/groups/lag-done/reset-offsets", "{'topic':'lagging','to':'latest'}");
        api.post("/groups/lag-other/reset-offsets", "{'topic':'lagging-other','to':'earliest'}");

        JsonNode groups = api.get("/groups?topic=lagging&timeLag=true&sort=lag&descending=true");
        assertThat(each(groups, "/id")).containsExactly("lag-slow", "lag-done");
        assertThat(each(groups, "/lag")).containsExactly("1", "0");
        assertThat(groups.at("/items/0/lagMs").asLong()).isBetween(2 * hour, 3 * hour);
        assertThat(groups.at("/items/1/lagMs").asText()).isEqualTo("0");
        assertThat(api.get("/groups/lag-slow").has("lagMs")).isFalse();
        assertThat(each(api.get("/groups/lag-slow/offsets?timeLag=true&sort=lagMs"), "/lag"))
                .containsExactly("7", "1");
    }

    @Test
    void theDocumentIsServedAsYamlAndAsJson() {
        HttpFixture.Server server = api.server();

        assertThat(server.send(server.request("/q/openapi")).body()).startsWith("openapi: 3.1.0\n");
        assertThat(List.of(
                        server.send(server.request("/q/openapi?format=json")),
                        server.send(server.request("/q/openapi").header("Accept", "application/json"))))
                .allMatch(response -> OpenApi.parse(response.body()).equals(OpenApi.DOCUMENT));
        assertThat(server.send(server.request("/q/openapi?format=xml")).statusCode())
                .isEqualTo(400);
    }

    @Test
    void aTopicIsCreatedGrownAndDeleted() {
        String topic = "/topics/life";
        api.expect(201, "POST", "/topics", "{'name':'life','partitions':2,'configs':{'retention.ms':60000}}");
        assertThat(api.problem(409, "POST", "/topics", "{'name':'life'}")).endsWith("TOPIC_ALREADY_EXISTS");
        api.produce(topic, "{'partition':1,'value':'a'}", "{'partition':1,'value':'b'}");
        api.expect(204, "POST", topic + "/partitions", "{'count':3}");

        JsonNode described = api.get(topic);
        assertThat(described.get("partitions").asInt()).isEqualTo(3);
        assertThat(described.get("records").asInt()).isEqualTo(2);
        assertThat(described.get("sizeBytes").asInt()).isPositive();
        assertThat(each(api.get(topic + "/partitions?skip=1"), "/endOffset")).containsExactly("2", "0");
        assertThat(each(api.get(topic + "/configs?filter=retention.ms"), "/value"))
                .contains("60000");
        assertThat(api.problem(400, "POST", topic + "/partitions", "{'count':2}"))
                .endsWith("INVALID_PARTITIONS");

        api.expect(204, "DELETE", topic, "");
        assertThat(api.problem(404, "GET", topic, "")).endsWith("UNKNOWN_TOPIC_OR_PARTITION");
        api.expect(404, "DELETE", topic, "");
    }

    @Test
    void aListIsFilteredAndPaged() {
        List.of("page-c", "PAGE-a", "page-b").forEach(name -> api.topic(name, 1));

        JsonNode page = api.get("/topics?filter=Page-&skip=1&limit=1");

        assertThat(each(page, "/name")).containsExactly("page-b");
        assertThat(page.get("total").asInt()).isEqualTo(3);
        assertThat(each(api.get("/topics?filter=page-&skip=3"), "/name")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/topics/configured, max.message.bytes, 4321, topic",
        "/groups/a%2Fb, share.delivery.count.limit, 3, group",
        "/cluster, log.retention.ms, 123456789, cluster",
        "/nodes/1, max.connections, 4321, node"
    })
    void aSettingIsSetAndRemoved(String resource, String name, String value, String source) {
        if (source.equals("topic")) {
            api.topic("configured", 1);
        }
        String configs = resource + "/configs";

        api.expect(204, "PATCH", configs, "{'configs':{'%s':%s}}".formatted(name, value));
        JsonNode config = api.get(configs + "?filter=" + name).at("/items/0");
        assertThat(List.of(config.get("value").asText(), config.get("source").asText()))
                .containsExactly(value, source);

        api.expect(204, "PATCH", configs, "{'configs':{'%s':null}}".formatted(name));
        assertThat(each(api.get(configs + "?filter=" + name), "/source")).doesNotContain(source);
        assertThat(api.problem(400, "PATCH", configs, "{'configs':{'%s':'many'}}".formatted(name)))
                .contains(name);
    }

    @Test
    void offsetsAreResetAfterAPreview() {
        String topic = api.topic("reset", 2);
        api.produce(topic, Collections.nCopies(5, "{'partition':0}").toArray(String[]::new));
        String id = "billing/eu 1+ü%";
        String group = "/groups/" + encode(id);

        JsonNode preview = api.post(group + "/reset-offsets", "{'topic':'reset','to':'-2','dryRun':true}");
        assertThat(each(preview, "/newOffset")).containsExactly("3", "0");
        assertThat(api.problem(404, "GET", group, "")).endsWith("GROUP_ID_NOT_FOUND");

        api.post(group + "/reset-offsets", "{'topic':'reset','partitions':[0],'to':'latest'}");
        assertThat(api.post(group + "/reset-offsets", "{'shiftBy':-4}"))
                .isEqualTo(
                        json(
                                "{'applied':true,'items':[{'topic':'reset','partition':0,'oldOffset':'5','newOffset':'1','skipped':-4}]}"));
        assertThat(api.get("/groups?filter=billing&type=classic").at("/items/0"))
                .isEqualTo(api.get(group))
                .isEqualTo(
                        json(
                                "{'id':'" + id
                                        + "','type':'classic','state':'Empty','coordinator':1,'members':0,'topics':['reset'],'lag':4,'partitionsBeyondEnd':0}"));
        assertThat(each(api.get(group + "/offsets"), "/lag")).containsExactly("4", "0");
        assertThat(each(api.get(group + "/members"), "/id")).isEmpty();
        assertThat(each(api.get("/groups?filter=billing&type=share"), "/id")).isEmpty();

        api.expect(204, "DELETE", group, "");
        api.expect(404, "DELETE", group, "");
    }

    @Test
    void theLagIncludesPartitionsWithoutACommit() {
        api.produce(
                api.topic("partly-read", 2),
                "{'partition':0}",
                "{'partition':1,'timestamp':" + (System.currentTimeMillis() - 3_600_000) + "}",
                "{'partition':1}");
        api.post("/groups/partial/reset-offsets", "{'topic':'partly-read','partitions':[0],'to':'latest'}");

        assertThat(each(api.get("/groups?topic=partly-read"), "/lag")).containsExactly("2");
        assertThat(each(api.get("/groups/partial/offsets"), "/lag")).containsExactly("0", "2");
        assertThat(api.get("/groups/partial?timeLag=true").get("lagMs").asLong())
                .isGreaterThanOrEqualTo(3_600_000);
    }

    @Test
    void anOffsetBeyondTheEndIsFlagged() {
        api.topic("short", 2);
        try (Admin admin = Admin.create(clientSettings(Map.of()))) {
            Wait.result(admin.alterConsumerGroupOffsets(
                            "ahead",
                            Map.of(
                                    new TopicPartition("short", 0), new OffsetAndMetadata(0),
                                    new TopicPartition("short", 1), new OffsetAndMetadata(1)))
                    .all()
                    .toCompletionStage());
        }

        assertThat(api.get("/groups/ahead").get("partitionsBeyondEnd").asInt()).isOne();
        assertThat(each(api.get("/groups/ahead/offsets"), "/beyondEnd")).containsExactly("false", "true");
    }

    @Test
    void theOverviewCountsTraffic() {
        String topic = api.topic("traffic", 1);
        long before =
                api.get("/cluster/throughput").at("/nodes/0/receivedRecords").asLong();
        api.produce(topic, numbered(3));

        assertThat(api.get("/cluster/throughput").at("/nodes/0/receivedRecords").asLong())
                .isEqualTo(before + 3);
        JsonNode cluster = api.get("/cluster");
        assertThat(cluster.get("backup").isNull()).isTrue();
        assertThat(cluster.at("/nodes/0/state").asText()).isEqualTo("up");
        assertThat(cluster.at("/nodes/0/leaders")).isEqualTo(cluster.get("partitions"));
        assertThat(cluster.get("attention")).isEmpty();
        assertThat(each(api.get("/cluster/partitions"), "/topic")).isEmpty();
        assertThat(each(api.get("/transactions"), "/state")).isEmpty();
        assertThat(each(api.get("/outboxes"), "/name")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            400 | GET /topics?limit=1001               |                                          | limit is '1001': write an integer from 1 to 1000
            400 | GET /topics?skip=9223372036854775808 |                                          | skip is
            400 | GET /topics?Limit=1                  |                                          | Limit is unknown: use skip, limit, filter
            400 | GET /topics?limit=1&limit=2          |                                          | limit is repeated
            400 | GET /groups?type=other               |                                          | one of classic, consumer, share, streams
            400 | POST /topics                         |                                          | must be a JSON object
            400 | POST /topics                         | {'name':'a'} x                           | not valid JSON
            400 | POST /topics                         | {'name':'a','name':'b'}                  | Duplicate field
            400 | POST /topics                         | {'name':'a','partition':1}               | partition is unknown
            400 | POST /topics                         | {'name':1}                               | name must be a string
            400 | POST /topics                         | {'name':'a','partitions':1.5}            | partitions is '1.5'
            400 | POST /topics                         | {'name':'a','configs':{'x':[]}}          | configs.x must not be
            400 | POST /topics                         | {'name':'a b'}                           | INVALID_TOPIC_EXCEPTION
            400 | POST /topics                         | {'name':'a','replicationFactor':2}       | INVALID_REPLICATION_FACTOR
            400 | PATCH /cluster/configs               | {}                                       | configs is missing
            404 | GET /nodes/7/configs                 |                                          | no node 7
            404 | GET /topics/none/configs             |                                          | UNKNOWN_TOPIC_OR_PARTITION
            400 | POST /groups/g/reset-offsets         | {'to':'latest','shiftBy':1}              | one of
            400 | POST /groups/g/reset-offsets         | {'to':'soon'}                            | to is 'soon'
            400 | POST /groups/g/reset-offsets         | {'to':'0','partitions':[0]}              | needs the field topic
            400 | POST /groups/g/reset-offsets         | {'to':'0','topic':'t','partitions':[]}   | partitions is empty
            400 | POST /users                          | {'name':'a','password':''}               | password is empty
            400 | POST /acls                           | {'acls':[{'resourceType':'queue'}]}      | acls[0].resourceType is 'queue'
            404 | GET /outboxes/shop/parked            |                                          | no outbox shop
            503 | GET /outboxes/cluster/backlog        |                                          | Cannot read the outbox cluster
            """)
    void aProblemNamesItsCause(int status, String request, @Nullable String body, String cause) {
        String[] parts = request.split(" ");

        assertThat(api.problem(status, parts[0], parts[1], Objects.requireNonNullElse(body, "")))
                .contains(cause);
    }
}
