package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.http.HttpFixture;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
@SafetyTier
class ApiRightsTest extends OnOneNode {

    private static final String ACL =
            "{'acls':[{'principal':'User:%s','resourceType':'%s','resourceName':'%s','operation':'%s'}]}";

    private ApiClient admin;
    private ApiClient stranger;

    @BeforeAll
    void secure() {
        api.produce(api.topic("secret", 1), "{'value':'v'}");
        api.post("/groups/hidden/reset-offsets", "{'topic':'secret','to':'earliest'}");
        fixture.secure();
        admin = api.as(HttpFixture.ADMIN, HttpFixture.ADMIN_PASSWORD);
        stranger = user("stranger");
    }

    private ApiClient user(String name) {
        admin.expect(201, "POST", "/users", "{'name':'%s','password':'first'}".formatted(name));
        return api.as(name, "first");
    }

    private void allow(String user, String operation, String type, String name) {
        admin.expect(204, "POST", "/acls", ACL.formatted(user, type, name, operation));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GET /cluster                                |
            GET /cluster/throughput                     |
            GET /cluster/traffic                        |
            GET /topics/secret/traffic                  |
            GET /topics/secret/writers                  |
            GET /topics/secret/consumers                |
            GET /topics/none/consumers                  |
            GET /cluster/configs                        |
            PATCH /cluster/configs                      | {'configs':{'log.retention.ms':1}}
            GET /nodes/1/configs                        |
            PATCH /nodes/1/configs                      | {'configs':{'max.connections':1}}
            POST /topics                                | {'name':'new'}
            GET /topics/secret                          |
            GET /topics/none                            |
            DELETE /topics/secret                       |
            GET /topics/secret/partitions               |
            POST /topics/secret/partitions              | {'count':2}
            GET /topics/secret/configs                  |
            PATCH /topics/secret/configs                | {'configs':{'retention.ms':1}}
            GET /topics/secret/records                  |
            POST /topics/secret/records                 | {'records':[{}]}
            POST /topics/secret/records                 | {'valueSubject':'s','records':[{'value':'x'}]}
            POST /topics/secret/producers               | {}
            GET /topics/secret/partitions/0/records/0   |
            GET /topics/secret/tail                     |
            GET /topics/secret/search?q=v               |
            POST /topics/secret/redrive                 | {'all':true}
            GET /topics/secret/tail?where=a:1           |
            GET /deleted-topics                         |
            GET /topic-restores                         |
            POST /topic-restores                        | {'topic':'secret'}
            DELETE /topic-restores/secret               |
            PUT /topics/secret/replication-factor       | {'count':1}
            POST /topics/secret/purge                   | {}
            GET /groups/hidden                          |
            DELETE /groups/hidden                       |
            GET /groups/hidden/blockers                 |
            GET /topics/secret/blockers                 |
            DELETE /groups/hidden/offsets/secret        |
            POST /groups/hidden/reset-offsets           | {'offsets':[{'topic':'secret','partition':0,'offset':0}]}
            POST /deleted-topics/preview                | {'topic':'secret'}
            POST /outboxes/cluster/parked/retry         |
            GET /groups/hidden/members                  |
            GET /groups/hidden/offsets                  |
            POST /groups/hidden/reset-offsets           | {'to':'latest'}
            GET /groups/hidden/configs                  |
            PATCH /groups/hidden/configs                | {'configs':{'share.delivery.count.limit':3}}
            GET /outboxes                               |
            GET /outboxes/cluster/backlog               |
            GET /outboxes/cluster/parked                |
            POST /outboxes/cluster/parked/1/retry       |
            DELETE /outboxes/cluster/parked/1           |
            GET /outboxes/cluster/scheduled             |
            DELETE /outboxes/cluster/scheduled?id=a     |
            GET /outboxes/cluster/inbox-keys            |
            POST /outboxes/cluster/inbox-keys/1/retry   |
            POST /outboxes/cluster/inbox-keys/retry     |
            DELETE /outboxes/cluster/inbox-keys/1       |
            GET /clients                                |
            GET /clients/any                            |
            GET /clients/any/metrics                    |
            GET /links                                  |
            GET /links/any                              |
            GET /links/any/problems                     |
            GET /links/any/topics                       |
            GET /links/any/partitions                   |
            POST /links/any/pause                       |
            POST /links/any/resume                      |
            GET /users                                  |
            POST /users                                 | {'name':'a','password':'b'}
            PUT /users/admin                            | {'password':'b'}
            DELETE /users/admin                         |
            GET /acls                                   |
            POST /acls                                  | {'acls':[{'principal':'User:a','resourceType':'topic','resourceName':'*','operation':'all'}]}
            POST /acls/delete                           | {'acls':[{'principal':'User:a','resourceType':'topic','resourceName':'*','operation':'all'}]}
            """)
    void aUserWithoutRightsIsDenied(String request, @Nullable String body) {
        String[] parts = request.split(" ");

        assertThat(stranger.problem(403, parts[0], parts[1], Objects.requireNonNullElse(body, "")))
                .endsWith("_AUTHORIZATION_FAILED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/topics", "/groups", "/groups?topic=secret&sort=lag", "/transactions", "/cluster/partitions"})
    void aUserWithoutRightsSeesEmptyLists(String path) {
        assertThat(stranger.get(path).get("total").asInt()).isZero();
        api.expect(401, "GET", path, "");
    }

    @Test
    void aRevokedRightEndsATail() throws IOException {
        ApiClient reader = user("reader");
        allow("reader", "describe", "topic", "secret");
        assertThat(reader.get("/topics/secret").get("sizeBytes").isNull()).isTrue();
        reader.expect(403, "GET", "/topics/secret/records?from=latest", "");
        allow("reader", "read", "topic", "secret");
        reader.expect(403, "POST", "/topics/secret/records", "{'records':[{}]}");
        assertThat(each(admin.get("/acls?principal=User:reader&resourceType=topic&filter=SEC"), "/operation"))
                .containsExactly("read", "describe");

        try (ApiClient.Events tail = reader.events("/topics/secret/tail?from=earliest")) {
            assertThat(tail.values(1)).containsExactly("v");
            assertThat(admin.post("/acls/delete", ACL.formatted("reader", "topic", "secret", "read")))
                    .isEqualTo(json("{'deleted':1}"));
            assertThat(tail.next("problem").data().get("status").asInt()).isEqualTo(403);
        }
    }

    @Test
    void anIdempotentProduceNeedsOnlyWrite() {
        ApiClient writer = user("writer");
        String topic = admin.topic("write-only", 1);
        allow("writer", "describe", "topic", "write-only");
        assertThat(writer.problem(403, "POST", topic + "/producers", "{}")).endsWith("TOPIC_AUTHORIZATION_FAILED");
        String others = admin.expect(201, "POST", topic + "/producers", "{}")
                .get("producer")
                .asText();
        String request = "{'producer':'%s','sequence':0,'records':[{'value':'v'}]}";
        writer.expect(403, "POST", topic + "/records", request.formatted(others));

        allow("writer", "write", "topic", "write-only");
        String own = writer.expect(201, "POST", topic + "/producers", "{}")
                .get("producer")
                .asText();
        writer.post(topic + "/records", request.formatted(own));
        writer.post(topic + "/records", request.formatted(own));
        assertThat(writer.problem(
                        409, "POST", topic + "/records", request.formatted(own).replace("'v'", "'w'")))
                .contains("another record");

        assertThat(each(admin.get(topic + "/records"), "/value/text")).containsExactly("v");
    }

    @Test
    void theTimeLagNeedsReadAndAPurgeNeedsDelete() {
        ApiClient watcher = user("watcher");
        allow("watcher", "describe", "group", "hidden");
        allow("watcher", "describe", "topic", "secret");
        String group = "/groups/hidden?timeLag=true";

        assertThat(watcher.get(group).get("lag").asInt()).isEqualTo(1);
        assertThat(watcher.get(group).has("lagMs")).isFalse();
        allow("watcher", "read", "topic", "secret");
        assertThat(watcher.get(group).get("lagMs").asLong()).isPositive();

        allow("watcher", "write", "topic", "secret");
        watcher.expect(403, "POST", "/topics/secret/purge", "{}");
        assertThat(each(watcher.get("/topics/secret/records"), "/value/text")).containsExactly("v");
    }

    @Test
    void theExceptionOfABlockedGroupNeedsRead() {
        ApiClient auditor = user("auditor");
        allow("auditor", "describe", "group", "hidden");
        assertThat(auditor.get("/groups").at("/items/0/topics")).isEmpty();
        allow("auditor", "describe", "topic", "secret");
        ReportFailureRequest report = new ReportFailureRequest()
                .setGroupId("hidden")
                .setTopic("secret")
                .setCause("card 4711");
        Wait.result(fixture.gateway(1).send(1, new Caller(Principal.user(HttpFixture.ADMIN), null), report, (short) 0));

        assertThat(each(auditor.get("/groups/hidden/blockers"), "/exception")).containsExactly("null");
        allow("auditor", "read", "topic", "secret");
        assertThat(each(auditor.get("/groups/hidden/blockers"), "/exception")).containsExactly("card 4711");
        auditor.expect(403, "DELETE", "/groups/hidden/offsets/secret", "");
    }

    @Test
    void theAclsOfAUserIncludeThoseOfAllUsers() {
        allow("ada", "read", "topic", "own");
        allow("adam", "read", "topic", "other");
        allow("*", "read", "transactional-id", "shared");

        assertThat(each(admin.get("/acls?user=ada"), "/resourceName")).containsExactlyInAnyOrder("own", "shared");
    }

    @Test
    void consumersAndClientIdsNeedTheirOwnRights() {
        ApiClient visitor = user("visitor");
        allow("visitor", "describe", "topic", "secret");
        assertThat(visitor.get("/topics/secret/consumers"))
                .isEqualTo(json("{'items':[],'total':0,'hidden':1,'warning':null}"));
        assertThat(each(visitor.get("/topics/secret/writers"), "/kind")).containsExactly("others");

        allow("visitor", "describe", "group", "hidden");
        allow("visitor", "describe", "cluster", "kafka-cluster");
        assertThat(each(visitor.get("/topics/secret/consumers"), "/name")).containsExactly("hidden");
        assertThat(each(visitor.get("/topics/secret/writers"), "/clientId")).containsExactly("rowlock-http");
    }

    @Test
    void aDeniedRedriveLosesNoDeadLetter() {
        ApiClient operator = user("operator");
        String source = admin.topic("source", 1);
        String letters = admin.topic("letters", 1);
        admin.produce(letters, "{'value':'v','headers':[{'name':'dead-letter-topic','value':'source'}]}");
        allow("operator", "read", "topic", "letters");

        assertThat(operator.problem(403, "POST", letters + "/redrive", "{'all':true}"))
                .contains("rowlock-redrive.letters");
        allow("operator", "read", "group", "rowlock-redrive.letters");
        assertThat(operator.problem(403, "POST", letters + "/redrive", "{'all':true}"))
                .contains("transactional id rowlock-redrive.letters");
        allow("operator", "write", "transactional-id", "rowlock-redrive.letters");
        assertThat(operator.problem(403, "POST", letters + "/redrive", "{'all':true}"))
                .contains("describe the topic source");
        allow("operator", "describe", "topic", "source");
        assertThat(operator.problem(403, "POST", letters + "/redrive", "{'all':true}"))
                .contains("write on the topic source");
        allow("operator", "write", "topic", "source");
        operator.post(letters + "/redrive", "{'all':true}");

        assertThat(each(admin.get(source + "/records"), "/value/text")).containsExactly("v");
    }

    @Test
    void aUserIsCreatedChangedAndDeleted() {
        String name = "eu/zoë x";
        String path = "/users/" + encode(name);
        user(name).get("/topics");
        admin.expect(409, "POST", "/users", "{'name':'%s','password':'other'}".formatted(name));
        assertThat(admin.get("/users?filter=eu/").get("items"))
                .isEqualTo(json("[{'name':'" + name + "','mechanisms':['SCRAM-SHA-256','SCRAM-SHA-512']}]"));

        admin.expect(204, "PUT", path, "{'password':'second'}");
        api.as(name, "second").get("/topics");
        api.as(name, "first").expect(401, "GET", "/topics", "");

        admin.expect(204, "DELETE", path, "");
        admin.expect(404, "PUT", path, "{'password':'third'}");
        admin.expect(404, "DELETE", path, "");
    }
}
