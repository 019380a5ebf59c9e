package io.rowlock.registry;

import static io.rowlock.registry.TestNode.avro;
import static io.rowlock.registry.TestNode.referring;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rowlock.ports.RealDisk;
import io.rowlock.registry.rest.RestResponse;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several nodes on one store, which fails and is restored. No node receives notifications. */
@Timeout(120)
@SafetyTier
class ReplicationTest {

    private final FaultyStore store = new FaultyStore();
    private final List<TestNode> nodes = new ArrayList<>();
    private final TestNode first = start(RegistryImage.EMPTY);
    private final TestNode second = start(RegistryImage.EMPTY);

    private TestNode start(RegistryImage remembered) {
        TestNode node = new TestNode(store, remembered);
        nodes.add(node);
        return node;
    }

    @AfterEach
    void close() {
        store.responding.complete(true);
        nodes.forEach(TestNode::close);
    }

    @Test
    void aWriteIsVisibleOnAnotherNodeAtOnce() {
        first.register("s", avro("R", "a:int"));
        assertThat(second.ok("GET /schemas/ids/1")).contains("int");
        first.register("s", avro("R", "a:long"));
        assertThat(second.ok("GET /subjects/s/versions/latest")).contains("long");
    }

    @Test
    void concurrentRegistrationsAreSerialized() {
        List<CompletableFuture<RestResponse>> distinct = new ArrayList<>();
        List<CompletableFuture<RestResponse>> conflicting = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            distinct.add(nodes.get(i % 2).send("POST /subjects/s" + i + "/versions", avro("R" + i)));
            conflicting.add(nodes.get(i % 2).send("POST /subjects/shared/versions", avro("Shared" + i)));
        }
        assertThat(distinct.stream().map(response -> response.join().body()))
                .allMatch(body -> body.startsWith("{\"id\""))
                .doesNotHaveDuplicates();
        assertThat(conflicting.stream().map(response -> response.join().status()))
                .containsOnly(200, 409)
                .containsOnlyOnce(200);
    }

    @Test
    void readsAndKnownSchemasWorkWhileTheStoreIsDown() {
        first.register("s", avro("R"));
        store.down = true;

        assertThat(first.ok("GET /subjects")).isEqualTo("['s']");
        assertThat(first.register("s", avro("R"))).isEqualTo(1);
        first.fails(50001, "POST /subjects/t/versions", avro("T"));
        second.fails(50001, "GET /schemas/ids/1");

        store.down = false;
        await().until(() -> second.replica.image().lastId() == 1);
        assertThat(first.register("t", avro("T"))).isEqualTo(2);
    }

    @Test
    void noOtherWriteIsDecidedOnAnOutdatedImage() {
        first.ok("PUT /config", "{'compatibility':'FULL'}");
        first.ok("PUT /mode", "{'mode':'READWRITE'}");
        second.register("s", avro("R"));
        second.ok("PUT /config", "{'compatibility':'NONE'}");
        second.ok("PUT /mode", "{'mode':'READONLY'}");
        store.down = true;

        first.fails(50001, "PUT /config", "{'compatibility':'FULL'}");
        first.fails(50001, "PUT /mode", "{'mode':'READWRITE'}");
        first.fails(50001, "DELETE /subjects/s");
    }

    @Test
    void readsWorkWhileTheStoreHangs() {
        first.register("s", avro("R"));
        store.down = true;
        first.ok("GET /subjects");
        store.responding = new CompletableFuture<>();

        CompletableFuture<RestResponse> blocked = first.send("POST /subjects/t/versions", avro("T"));
        assertThat(first.ok("GET /subjects")).isEqualTo("['s']");
        assertThat(first.ok("GET /schemas/ids/1")).contains("record");
        assertThat(first.register("s", avro("R"))).isEqualTo(1);

        store.responding.complete(true);
        assertThat(blocked.join().status()).isEqualTo(500);
    }

    @Test
    void concurrentReadsShareAQueryAndKnownIdsNeedNone() {
        first.register("s", avro("R"));
        int before = store.reads.get();
        first.ok("GET /schemas/ids/1");
        assertThat(store.reads).hasValue(before);

        store.responding = new CompletableFuture<>();
        List<CompletableFuture<RestResponse>> reads = IntStream.range(0, 500)
                .mapToObj(i -> first.send("GET /subjects/unknown" + i + "/versions", ""))
                .toList();
        store.responding.complete(true);

        assertThat(reads).allMatch(read -> read.join().status() == 404);
        assertThat(store.reads.get() - before).isBetween(1, 2);
    }

    @Test
    void aRunningNodeWritesBackWhatARestoreLost() {
        first.register("purged", avro("Purged"));
        List<FaultyStore.Commit> backup = store.backUp();
        first.ok("DELETE /subjects/purged");
        first.ok("DELETE /subjects/purged?permanent=true");
        first.register("s", avro("R"));
        first.ok("PUT /config/s", "{'compatibility':'FULL'}");
        store.restore(backup);

        assertThat(first.register("t", avro("T"))).isEqualTo(3);

        TestNode fresh = start(RegistryImage.EMPTY);
        assertThat(fresh.ok("GET /subjects?deleted=true")).isEqualTo("['s','t']");
        assertThat(fresh.ok("GET /config/s")).contains("FULL");
        fresh.fails(40403, "GET /schemas/ids/1");
    }

    @Test
    void aRestoreIsDetectedAfterTheRevisionHasCaughtUp() {
        List<FaultyStore.Commit> empty = store.backUp();
        first.register("s", avro("R"));
        first.ok("PUT /config", "{'compatibility':'FULL'}");
        store.restore(empty);
        second.ok("PUT /config/s", "{'compatibility':'FORWARD'}");
        second.ok("PUT /config", "{'compatibility':'NONE'}");

        assertThat(first.ok("GET /config")).contains("NONE");
        assertThat(first.ok("GET /config/s")).contains("FORWARD");
        assertThat(second.register("t", avro("T"))).isEqualTo(2);
    }

    @Test
    void theStoreWinsAnIdThatWasGivenTwice() {
        List<FaultyStore.Commit> empty = store.backUp();
        first.register("lost", avro("Lost"));
        first.register("s", avro("R"));
        store.restore(empty);
        assertThat(second.register("winner", avro("Winner"))).isEqualTo(1);

        assertThat(first.ok("GET /subjects")).isEqualTo("['s','winner']");
        assertThat(first.ok("GET /schemas")).isEqualTo(second.ok("GET /schemas"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVersionThatLosesItsNumberIsRetainedAsDeleted(boolean lostVersionIsLater) {
        List<FaultyStore.Commit> empty = store.backUp();
        first.register("s", avro("Lost"));
        RegistryImage known = first.replica.image();
        store.restore(empty);
        // The state after the first commit of a write-back.
        start(RegistryImage.EMPTY.with(known.entries().limit(1).toList()));
        assertThat(second.register("s", avro("New"))).isEqualTo(2);

        TestNode writer = start(
                lostVersionIsLater
                        ? known.with(List.of(new VersionEntry("s", 1, 1, VersionEntry.State.LIVE, 1L << 40)))
                        : known);

        for (TestNode node : List.of(second, writer)) {
            assertThat(node.ok("GET /subjects/s/versions?deleted=true&deletedAsNegative=true"))
                    .isEqualTo("[1,-2]");
            assertThat(node.ok("GET /subjects/s/versions/1")).contains(lostVersionIsLater ? "Lost" : "New");
            assertThat(node.ok("GET /schemas/ids/1")).contains("Lost");
            assertThat(node.ok("GET /schemas/ids/2")).contains("New");
        }
    }

    @Test
    void aSchemaReplacesAnIdThatWasSkippedAfterARestore() {
        List<FaultyStore.Commit> empty = store.backUp();
        first.register("s", avro("Lost"));
        store.restore(empty);
        second.ok("PUT /mode", "{'mode':'IMPORT'}");
        assertThat(second.ok("PUT /schemas/max-id", "{'maxId':1}")).isEqualTo("{'maxId':1}");
        second.ok("PUT /mode", "{'mode':'READWRITE'}");

        assertThat(first.register("t", avro("New"))).isEqualTo(2);
        assertThat(second.ok("GET /schemas/ids/1")).contains("Lost");
    }

    @Test
    void anOrdinaryReuseOfANumberRetainsNothing() {
        first.register("s", avro("Old"));
        first.register("shared", avro("Shared"));
        first.register("t", avro("Shared"));
        for (String subject : List.of("s", "t")) {
            second.ok("DELETE /subjects/" + subject);
            second.ok("DELETE /subjects/" + subject + "?permanent=true");
            second.register(subject, avro("New"));
        }

        assertThat(first.ok("GET /subjects/s/versions?deleted=true")).isEqualTo("[1]");
        assertThat(first.ok("GET /subjects/t/versions?deleted=true")).isEqualTo("[1]");
    }

    @Test
    void aLostPurgeSparesASchemaThatIsInUseAgain() {
        first.register("s", avro("R"));
        List<FaultyStore.Commit> backup = store.backUp();
        first.ok("DELETE /subjects/s");
        first.ok("DELETE /subjects/s?permanent=true");
        store.restore(backup);
        assertThat(second.register("t", avro("R"))).isEqualTo(1);

        assertThat(first.ok("GET /schemas/ids/1/subjects")).isEqualTo("['t']");
        assertThat(first.ok("GET /schemas/ids/1")).contains("record");
    }

    @Test
    void theFileFillsAnEmptyStoreInSeveralCommits(@TempDir Path directory) throws IOException {
        List<FaultyStore.Commit> empty = store.backUp();
        first.register("money", avro("Money"));
        first.register("s", referring("Order", "Money", "money", 1));
        first.ok("PUT /config/s", "{'compatibility':'FULL','normalize':true}");
        first.ok("PUT /mode/s", "{'mode':'READONLY'}");
        RegistryImage image = first.replica
                .image()
                .with(IntStream.rangeClosed(3, 250)
                        .mapToObj(id -> new SchemaEntry(id, "purged", null, null, id))
                        .toList());
        RegistryFile file = RegistryFile.in(new RealDisk(), directory);
        file.write(image);
        store.restore(empty);

        TestNode restarted = start(file.read());
        assertThat(second.ok("GET /subjects")).isEqualTo("[]");
        assertThat(second.replica.image().lastId())
                .as("the highest id is written first")
                .isEqualTo(250);

        assertThat(restarted.register("t", avro("T"))).isEqualTo(251);
        assertThat(start(RegistryImage.EMPTY).replica.image().entries())
                .containsAll(image.entries().toList());
    }
}
