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
        AlterLinkRequest create = new AlterLinkRequest()
                .setOperation(LinkOperation.CREATE.code())
                .setName("old")
                .setSettings(List.of(
                        setting(
                                LinkSettingNames.SOURCE,
                                source.cluster().node(1).bootstrap()),
                        setting(LinkSettingNames.TOPICS, ".*"),
                        setting(LinkSettingNames.REGISTRY_LOGIN, "user:s3cret")));
        AlterLinkResponse created = (AlterLinkResponse)
                Wait.result(fixture.gateway(1).send(1, new Caller(Principal.ANONYMOUS, null), create, (short) 0));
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
    void anUnknownLinkIsNotFound() {
        assertThat(api.problem(404, "GET", "/links/none", "")).contains("none").endsWith("RESOURCE_NOT_FOUND");
        api.expect(404, "POST", "/links/none/pause", "");
    }
}
