package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.http.HttpFixture;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
@SafetyTier
class LinksApiTest extends OnOneNode {

    private HttpFixture source;

    @BeforeAll
    void link(@TempDir Path data) throws IOException {
        source = new HttpFixture(data, 1);
        ApiClient sourceApi = ApiClient.serve(source, 1, Map.of());
        sourceApi.produce(sourceApi.topic("orders", 2), "{'partition':1}", "{'partition':1}");
        sourceApi.topic("taken", 1);
        api.topic("taken", 1);
        create(fixture, source, ".*");
    }

    private static void create(HttpFixture target, HttpFixture origin, String topics) {
        AlterLinkRequest create = new AlterLinkRequest()
                .setOperation(LinkOperation.CREATE.code())
                .setName("old")
                .setSettings(List.of(
                        setting(
                                LinkSettingNames.SOURCE,
                                origin.cluster().node(1).bootstrap()),
                        setting(LinkSettingNames.TOPICS, topics),
                        setting(LinkSettingNames.REGISTRY_LOGIN, "user:s3cret")));
        AlterLinkResponse created = (AlterLinkResponse)
                Wait.result(target.gateway(1).send(1, new Caller(Principal.ANONYMOUS, null), create, (short) 0));
        assertThat(created.errorCode()).as(created.errorMessage()).isZero();
    }

    private static LinkSetting setting(String name, String value) {
        return new LinkSetting().setName(name).setValue(value);
    }

    @AfterAll
    void stopSource() throws IOException {
        source.close();
    }

    @Test
    void showsTheProgressAndTheProblemsButNoCredential() {
        Wait.await("the records are copied").untilAsserted(() -> {
            assertThat(each(api.get("/links/old/partitions?sort=lagRecords"), "/copiedEnd"))
                    .containsExactly("0", "2");
            assertThat(each(api.get("/links/old/problems"), "/subject")).containsExactly("topic taken");
            assertThat(api.get("/cluster").get("attention").findValuesAsText("kind"))
                    .containsExactly("link-problems");
        });

        JsonNode link = api.get("/links/old");
        assertThat(link.get("source").asText())
                .isEqualTo(source.cluster().node(1).bootstrap());
        assertThat(link.get("topics").asInt()).isEqualTo(1);
        assertThat(link.get("lagRecords").asInt()).isZero();
        assertThat(link.toString()).contains(LinkSettingNames.REGISTRY_LOGIN).doesNotContain("s3cret");
        assertThat(each(api.get("/links"), "/name")).containsExactly("old");
        assertThat(each(api.get("/links/old/topics?filter=ORD"), "/state")).containsExactly("copying");
        assertThat(each(api.get("/links/old/topics?filter=other"), "/name")).isEmpty();
    }

    @Test
    void pausesAndResumes() {
        api.expect(204, "POST", "/links/old/pause", "");
        assertThat(api.get("/links/old").get("state").asText()).isEqualTo("paused");
        api.expect(204, "POST", "/links/old/resume", "");
        assertThat(api.get("/links/old").get("state").asText()).isEqualTo("running");
    }

    @Test
    void aPausedLinkCountsNewPartitionsAndTopicsAsLag(@TempDir Path data) throws IOException {
        try (HttpFixture standby = new HttpFixture(data, 1)) {
            ApiClient standbyApi = ApiClient.serve(standby, 1, Map.of());
            ApiClient sourceApi = ApiClient.serve(fixture, 1, Map.of());
            String grown = sourceApi.topic("own-grown", 1);
            create(standby, fixture, "own-.*");
            Wait.until(
                    "the topic is copied",
                    () -> standbyApi.get("/links/old").get("topics").asInt() == 1);
            standbyApi.expect(204, "POST", "/links/old/pause", "");

            sourceApi.expect(204, "POST", grown + "/partitions", "{'count':2}");
            sourceApi.produce(grown, "{'partition':0}", "{'partition':1}", "{'partition':1}");
            sourceApi.produce(sourceApi.topic("own-new", 1), numbered(7));

            Wait.await("the lag")
                    .untilAsserted(() -> assertThat(standbyApi
                                    .get("/links/old")
                                    .get("lagRecords")
                                    .asInt())
                            .isEqualTo(10));
            assertThat(each(standbyApi.get("/links/old/problems"), "/subject"))
                    .containsExactly("topic own-grown", "topic own-new");
            standbyApi.expect(204, "POST", "/links/old/resume", "");
            Wait.await("the copy").untilAsserted(() -> {
                assertThat(each(standbyApi.get("/links/old/partitions"), "/copiedEnd"))
                        .containsExactly("1", "2", "7");
                assertThat(standbyApi.get("/links/old").get("lagRecords").asInt())
                        .isZero();
            });
        }
    }

    @Test
    void anUnknownLinkIsNotFound() {
        assertThat(api.problem(404, "GET", "/links/none", "")).contains("none").endsWith("RESOURCE_NOT_FOUND");
        api.expect(404, "POST", "/links/none/pause", "");
    }
}
