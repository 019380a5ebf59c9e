package io.rowlock.registry;

import static io.rowlock.registry.TestNode.avro;
import static io.rowlock.registry.TestNode.referring;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.rowlock.registry.rest.RestResponse;
import io.rowlock.registry.rules.RegistryAccess;
import io.rowlock.registry.store.RegistryEntry;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.RegistryReplica;
import io.rowlock.registry.store.SchemaDefinition;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.SchemaReference;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.schema.SchemaType;
import io.rowlock.testkit.tier.SafetyTier;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bounds on the registry's memory and on the time of a request. */
@Timeout(120)
@SafetyTier
class ResourceLimitsTest {

    private final FaultyStore store = new FaultyStore();
    private final TestNode node = new TestNode(store);

    @AfterEach
    void close() {
        node.close();
    }

    /** Commits entries for the numbers from 1 to the count. */
    private void fill(int count, IntFunction<RegistryEntry> entry) {
        assertThat(node.replica.commit(
                        node.replica.image(),
                        IntStream.rangeClosed(1, count).mapToObj(entry).toList()))
                .isTrue();
    }

    private static VersionEntry live(String subject, int version, int id) {
        return new VersionEntry(subject, version, id, VersionEntry.State.LIVE, 0);
    }

    private static JsonObject documented(String name, String doc) {
        JsonObject record = new JsonObject(avro(name).getString("schema"));
        return new JsonObject().put("schema", record.put("doc", doc).encode());
    }

    @Test
    void aListIsLimitedByItsRenderedText() {
        node.register("large", documented("Large", "x".repeat(1_000_000)));
        int id = node.register("small", referring("Small", "Large", "large", 1));
        fill(10, number -> live("small" + number, 1, id));

        assertThat(node.ok("GET /schemas?subjectPrefix=small")).hasSizeLessThan(10_000);
        assertThat(node.fails(422, "GET /schemas?subjectPrefix=small&format=resolved"))
                .contains("limit=8.");
        assertThat(node.ok("GET /schemas?subjectPrefix=small&format=resolved&offset=10"))
                .hasSizeGreaterThan(1_000_000);
    }

    @Test
    void largeSchemasDoNotDelaySmallOnes() {
        CompletableFuture<Boolean> parsed = new CompletableFuture<>();
        node.access = new RegistryAccess() {
            @Override
            public boolean mayRead(String subject) {
                return true;
            }

            @Override
            public void require(Right right, String subject) {
                parsed.join();
            }
        };
        List<CompletableFuture<RestResponse>> large = IntStream.range(0, 3)
                .mapToObj(i -> node.send("POST /subjects/large" + i + "/versions", documented("L", "x".repeat(65_536))))
                .toList();
        node.access = RegistryAccess.UNRESTRICTED;

        try {
            assertThat(node.send("POST /subjects/small/versions", avro("Small")))
                    .succeedsWithin(Duration.ofSeconds(100))
                    .returns(200, RestResponse::status);
        } finally {
            parsed.complete(true);
        }
        assertThat(large).allMatch(response -> response.join().status() == 200);
    }

    @Test
    void aBodyIsLimitedByItsTokens() {
        IntFunction<String> withTokens =
                count -> "{'schema':'{}','schemaType':'JSON','ts':[" + "0,".repeat(count - 10) + "0]}";

        assertThat(node.ok("POST /subjects/s/versions", withTokens.apply(10_000)))
                .contains("'id':1");
        assertThat(node.fails(400, "POST /subjects/s/versions", withTokens.apply(10_001)))
                .contains("more than 10000 JSON tokens");
    }

    @Test
    void referencesAreLimitedByTheirElements() {
        for (String subject : List.of("a", "b")) {
            node.register(
                    subject,
                    TestNode.schema("JSON", "{'title':'" + subject + "','examples':[" + "0,".repeat(100_000) + "0]}"));
        }
        SchemaReference a = new SchemaReference("a", "a", 1);
        JsonObject referring = TestNode.schema("JSON", "{}");

        assertThat(node.register("s", referring.put("references", SchemaReference.toJson(List.of(a)))))
                .isEqualTo(3);
        referring.put("references", SchemaReference.toJson(List.of(a, new SchemaReference("b", "b", 1))));
        assertThat(node.fails(42201, "POST /subjects/t/versions", referring)).contains("at most 200000");
    }

    /** Allocation shows a copy or a scan of all entries, and does not depend on the machine's speed. */
    @Test
    void aChangeDoesNotCopyTheOtherEntries() {
        int id = node.register("s", avro("R"));
        fill(20_000, number -> live("filling" + number, 1, id));
        RegistryReplica other = new RegistryReplica(store, node.clock, RegistryImage.EMPTY, image -> {});
        other.refresh();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long least = Long.MAX_VALUE;
        for (int number = 1; number <= 3; number++) {
            SchemaEntry schema =
                    SchemaEntry.of(id + number, new SchemaDefinition(SchemaType.JSON, "[" + number + "]", List.of()));
            long before = threads.getCurrentThreadAllocatedBytes();
            assertThat(node.replica.commit(node.replica.image(), List.of(schema, live("t", number, schema.id()))))
                    .isTrue();
            other.refresh();
            assertThat(other.image().uses(schema.id())).hasSize(1);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isLessThan(100_000);
    }

    @Test
    void aListOfNamesIsLimitedToo() {
        int id = node.register("s", avro("R"));
        fill(17_000, number -> live("s".repeat(500) + number, 1, id));

        assertThat(node.fails(422, "GET /subjects")).contains("limit=");
    }

    @Test
    void aLargeResponseIsChargedInBytesUntilItIsSent() {
        node.register("large", documented("Large", "€".repeat(1_000_000)));
        int small = node.register("small", avro("Small"));
        fill(5_000, number -> live("many", number, small));
        node.responseSent = new CompletableFuture<>();
        for (int i = 0; i < (64 << 20) / 3_000_000; i++) {
            assertThat(node.send("GET /schemas/ids/1/schema", "").join().status())
                    .isEqualTo(200);
        }

        node.fails(429, "GET /schemas/ids/1/schema");
        assertThat(node.ok("GET /schemas/ids/2")).contains("Small");
        assertThat(new JsonArray(node.ok("DELETE /subjects/many"))).hasSize(5_000);

        node.responseSent.complete(true);
        assertThat(node.ok("GET /schemas/ids/1/schema")).contains("Large");
    }

    @Test
    void aRequestIsChargedUntilItsResponseIsSent() {
        node.responseSent = new CompletableFuture<>();
        assertThat(IntStream.range(0, 2_048)
                        .map(i -> node.send("GET /", "").join().status()))
                .containsOnly(200);
        node.fails(429, "GET /");

        node.responseSent.cancel(false);
        assertThat(node.ok("GET /")).isEqualTo("{}");
    }

    @Test
    void aPermanentDeletionMakesRoomInAFullRegistry() {
        int id = node.register("s", avro("R"));
        fill(99_998, number -> live("filling", number, id));
        assertThat(node.fails(42205, "POST /subjects/t/versions", avro("R"))).contains("Permanently delete");

        node.ok("DELETE /subjects/s");
        node.fails(42205, "PUT /config/t", "{'compatibility':'NONE'}");
        node.ok("DELETE /subjects/s?permanent=true");
        assertThat(node.register("t", avro("R"))).isEqualTo(id);
        node.fails(42205, "POST /subjects/s/versions", avro("R"));
    }

    @Test
    void tooManyTombstonesBlockOnlyAdditions() {
        fill(249_999, id -> new SchemaEntry(id, "purged", null, null, 0));
        node.register("s", avro("R"));
        node.register("t", avro("R"));
        node.ok("DELETE /subjects/s");
        node.ok("DELETE /subjects/s?permanent=true");

        assertThat(node.fails(42205, "POST /subjects/u/versions", avro("R"))).contains("250000 tombstones", "remove");
        assertThat(node.ok("DELETE /subjects/t")).isEqualTo("[1]");
    }

    /** Lets the request's deadline pass while it waits for the store. */
    private RestResponse sendLate(String request, Object body) {
        store.responding = new CompletableFuture<>();
        CompletableFuture<RestResponse> response = node.send(request, body);
        node.skip(Duration.ofSeconds(6));
        store.responding.complete(true);
        return response.join();
    }

    @Test
    void aLateRequestEndsBetweenTwoVersions() {
        node.register("s", avro("R", "a:int"));
        node.register("s", avro("R", "a:long"));
        assertThat(sendLate("POST /subjects/s/versions", avro("R", "a:float")).status())
                .isEqualTo(200);

        node.ok("PUT /config", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        assertThat(sendLate("POST /subjects/s/versions", avro("R", "a:double")).body())
                .contains("50002", "not transitive");
        assertThat(sendLate("GET /schemas?format=resolved", "").body()).contains("50002", "limit");
        assertThat(node.register("s", avro("R", "a:double"))).isEqualTo(4);
    }

    @Test
    void aVersionIsNormalizedOnlyOnce() {
        node.register("s", avro("R", "a:int"));
        node.register("s", avro("R", "a:long"));
        String lookUp = "POST /subjects/s?normalize=true";
        assertThat(sendLate(lookUp, avro("Other")).body()).contains("50002");

        node.fails(40403, lookUp, avro("Other"));
        assertThat(sendLate(lookUp, avro("Other")).body()).contains("40403");
    }
}
