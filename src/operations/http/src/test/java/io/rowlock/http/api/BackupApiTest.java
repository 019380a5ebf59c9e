package io.rowlock.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.broker.BucketInProcess;
import io.rowlock.http.HttpFixture;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SafetyTier
class BackupApiTest {

    @Test
    void theOverviewShowsTheBackupAndItsProblem(@TempDir Path data) throws IOException {
        try (BucketInProcess bucket = new BucketInProcess()) {
            bucket.fail("access denied");
            try (HttpFixture fixture = new HttpFixture(data, 1, Map.of(), bucket.config())) {
                ApiClient api = ApiClient.serve(fixture, 1, Map.of());
                api.produce(api.topic("orders", 1), "{'value':'a'}");
                Wait.await("the overview shows the failure").untilAsserted(() -> {
                    JsonNode cluster = api.get("/cluster");
                    assertThat(cluster.get("attention").findValuesAsText("kind"))
                            .containsExactly("backup-problem");
                    assertThat(cluster.at("/backup/problem").asText()).contains("access denied");
                    assertThat(cluster.at("/backup/recoverableAtMs").isNull()).isTrue();
                });

                long recovered = System.currentTimeMillis();
                bucket.recover();
                Wait.await("the overview shows a complete backup").untilAsserted(() -> {
                    JsonNode cluster = api.get("/cluster");
                    assertThat(cluster.get("attention")).isEmpty();
                    assertThat(cluster.at("/backup/location").asText()).isEqualTo("memory:");
                    assertThat(cluster.at("/backup/bytes").asLong()).isPositive();
                    assertThat(cluster.at("/backup/ageMs").isNumber()).isTrue();
                    assertThat(cluster.at("/backup/recoverableAtMs").asLong()).isGreaterThan(recovered);
                });
            }
        }
    }

    @Test
    void aDeletedTopicIsListedAndRestored(@TempDir Path data) throws IOException {
        try (BucketInProcess bucket = new BucketInProcess();
                HttpFixture fixture = new HttpFixture(data, 1, Map.of(), bucket.config(Duration.ofHours(1)))) {
            ApiClient api = ApiClient.serve(fixture, 1, Map.of());
            String topic = api.topic("orders", 1);
            api.produce(topic, "{'value':'a'}");
            Wait.until(
                    "the record is uploaded",
                    () -> api.get("/cluster").at("/backup/bytes").asLong() > 0);
            String id = api.get(topic).get("id").asText();
            api.expect(204, "DELETE", topic, "");
            assertThat(ApiClient.each(api.get("/deleted-topics"), "/id")).containsExactly(id);
            JsonNode preview = api.post("/deleted-topics/preview", "{'topic':'orders'}");
            assertThat(preview.get("records").asInt()).isEqualTo(1);
            assertThat(preview.at("/warnings/0").asText()).contains("retention.ms was the default");
            api.expect(400, "POST", "/topic-restores", "{'topic':'orders','id':'short'}");
            api.expect(404, "POST", "/topic-restores", "{'topic':'other'}");
            api.expect(204, "POST", "/topic-restores", "{'topic':'orders','id':'" + id + "'}");
            Wait.until(
                    "the topic exists",
                    () -> api.get("/topic-restores").get("total").asInt() == 0);
            Wait.until("it has its record", () -> api.get(topic).get("records").asInt() > 0);
            api.expect(409, "POST", "/topic-restores", "{'topic':'orders'}");
            api.expect(404, "DELETE", "/topic-restores/orders", "");
        }
    }

    @Test
    void aDeletionThatWaitsForTheBucketSaysSo(@TempDir Path data) throws IOException {
        try (BucketInProcess bucket = new BucketInProcess();
                HttpFixture fixture = new HttpFixture(data, 1, Map.of(), bucket.config(Duration.ofHours(1)))) {
            ApiClient api = ApiClient.serve(fixture, 1, Map.of());
            String topic = api.topic("orders", 1);
            bucket.fail("access denied");
            api.produce(topic, "{'value':'a'}");

            assertThat(api.expect(202, "DELETE", topic, "").get("detail").asText())
                    .contains("not deleted yet", "access denied");

            bucket.recover();
            Wait.until(
                    "the topic is gone", () -> api.get("/topics").get("total").asInt() == 0);
            assertThat(ApiClient.each(api.get("/deleted-topics"), "/complete")).containsExactly("true");
        }
    }
}
