package io.rowlock.node.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkDefinition.Mode;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.spi.MetadataCopier.Scope;
import io.rowlock.cli.schema.CappedRegistry;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.registry.rest.ExportJson;
import io.rowlock.registry.rules.Export;
import io.rowlock.registry.rules.ImportPlan;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaReference;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SafetyTier
class SchemaCopierTest {

    private static final String ALL = "/schemas?deleted=true";

    private final Vertx vertx = Vertx.vertx();
    private final ServedRegistry source = new ServedRegistry(vertx, new HttpServerOptions());
    private final ServedRegistry target = new ServedRegistry(vertx, new HttpServerOptions());
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    private final SchemaCopier copier = SchemaCopier.attachTo(
            target.registry, () -> MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0))), new SystemClock());
    private final SourceCluster brokers = new SourceCluster(
            (host, port, limit) -> CompletableFuture.failedFuture(new AssertionError("No broker is needed")),
            "source:1",
            null,
            new SystemClock());
    private final Map<String, String> settings = new HashMap<>(Map.of(LinkSettingNames.REGISTRY_URL, source.url()));

    SchemaCopierTest() throws Exception {}

    @AfterEach
    void close() {
        source.close();
        target.close();
        Wait.result(vertx.close().toCompletionStage());
    }

    @Test
    void importsWithIdsAndFollowsChanges() {
        change("PUT", "/mode", new JsonObject().put("mode", "IMPORT"));
        register("money", record("Money", "int").put("id", 70).put("version", 4));
        register(
                "a%2Fb%20c",
                record("Order", "Money")
                        .put("id", 7)
                        .put("references", SchemaReference.toJson(List.of(new SchemaReference("Money", "money", 4)))));
        change("PUT", "/mode", new JsonObject().put("mode", "READWRITE"));
        change("PUT", "/config", new JsonObject().put("compatibility", "NONE"));
        change("PUT", "/config/money", new JsonObject().put("compatibility", "FULL"));
        register("gone", record("Gone", "int"));
        register("gone", record("Gone", "string"));
        change("DELETE", "/subjects/gone/versions/1", new JsonObject());

        assertThat(check()).isEmpty();
        assertThat(target.get(ALL)).isEqualTo("200 []");
        copy();
        assertSame(ALL, "/config", "/config/money");
        assertThat(target.get("/schemas/ids/7")).contains("Order");

        register("a%2Fb%20c", record("Order", "long"));
        change("DELETE", "/subjects/gone", new JsonObject());
        change("DELETE", "/config/money", new JsonObject());
        copy();
        assertSame(ALL, "/config/money");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAGES", "IGNORES_OFFSET", "PAGES_WITHIN_THE_CAP"})
    void importsWhatCappedListsLeaveOutAndFollowsIt(CappedRegistry.Behavior behavior) throws Exception {
        try (CappedRegistry capped = new CappedRegistry(behavior)) {
            settings.put(LinkSettingNames.REGISTRY_URL, capped.url());
            awaitCopy();
            assertThat(target.registry.image().subjects("")).containsExactlyElementsOf(capped.subjects());
            assertThat(target.registry.image().liveVersions("a")).hasSize(CappedRegistry.VERSIONS_OF_A);
            assertThat(target.registry.image().lastId()).isGreaterThanOrEqualTo(CappedRegistry.WITHOUT_SUBJECT);

            capped.add("zz-later", CappedRegistry.WITHOUT_SUBJECT + 1);
            awaitCopy();
            assertThat(target.get("/subjects/zz-later/versions")).isEqualTo("200 [1]");
        }
    }

    @Test
    void aCappedListThatNothingCompletesImportsNothing() throws Exception {
        try (CappedRegistry capped = new CappedRegistry(CappedRegistry.Behavior.NAMES_NO_VERSIONS)) {
            settings.put(LinkSettingNames.REGISTRY_URL, capped.url());

            Wait.await("the link has read the source")
                    .untilAsserted(
                            () -> assertThatThrownBy(this::copy).hasMessageContaining("whose subjects cannot be read"));
            assertThat(target.get(ALL)).isEqualTo("200 []");
        }
    }

    /** On a busy machine, one read may not suffice. */
    private void awaitCopy() {
        Wait.await("the link has read the source").ignoreExceptions().untilAsserted(this::copy);
    }

    @Test
    void aFailoverSkipsTheIdsThatMayNotHaveArrived() {
        register("old", record("Old", "int"));
        copy();

        Wait.result(copier.beforeFailover(scope().link()));
        save(Mode.FAILED_OVER);

        assertThat(target.send("POST", "/subjects/new/versions", record("New", "int")))
                .contains("10002");
        assertThat(target.get("/schemas/ids/10001")).startsWith("404");
    }

    @Test
    void anUnchangedRegistryCostsFewRequestsAndNoWrite() {
        // These subjects need several transactions, and several pages of the list.
        List<Export.Version> versions = IntStream.rangeClosed(1, 210)
                .mapToObj(id ->
                        ExportJson.version("s" + id, 1, record("R" + id, "int").put("id", id)))
                .toList();
        Wait.until(
                "the source is filled",
                () -> !Wait.result(source.registry.write(image ->
                        ImportPlan.nextBatch(image, new Export(versions, Map.of()), source.registry.newDeadline()))));
        awaitCopy();
        assertSame(ALL);

        RegistryImage before = target.registry.image();
        source.requests.clear();
        copy();
        assertThat(source.requests)
                .as("two pages of each list, the global config, the highest id and five more, and the subjects in turn")
                .hasSize(4 + 1 + 6 + 3 * SourceRegistry.SUBJECTS_IN_TURN);
        assertThat(target.registry.image()).isSameAs(before);

        register("s99", record("R99", "long"));
        copy();
        assertSame(ALL);

        source.overrides.put(
                "/schemas", context -> context.response().setStatusCode(404).end());
        register("s98", record("R98", "long"));
        copy();
        assertSame("/subjects/s98/versions/2");
    }

    @Test
    void aRateLimitDelaysTheImportAndRepeatsNoFinishedRequest() {
        IntStream.range(0, 30).forEach(id -> register("s" + id, record("R" + id, "int")));
        AtomicInteger requests = new AtomicInteger();
        source.requests.clear();
        source.throttles = () -> requests.getAndIncrement() % 50 == 0 && requests.get() < 150;

        copy();

        assertThat(source.requests)
                .filteredOn(path -> !path.startsWith("/schemas/ids/"))
                .as("four for each subject, three others, and three rejected ones")
                .hasSize(4 * 30 + 3 + 3);
        source.throttles = () -> false;
        assertSame(ALL);
    }

    /** Each request takes 1 s by this clock. Without the list, one read must request all subjects. */
    @Test
    void aSlowRegistryWithoutAListIsReadCompletely() {
        IntStream.range(0, 12).forEach(id -> register("s" + id, record("R" + id, "int")));
        source.overrides.put(
                "/schemas", context -> context.response().setStatusCode(404).end());
        SourceRegistry slow = new SourceRegistry(settings, new Clock() {
            @Override
            public long wallMillis() {
                return source.requests.size() * 1_000L;
            }

            @Override
            public long monotonicNanos() {
                return wallMillis() * 1_000_000;
            }
        });

        Wait.await("one read covers all subjects")
                .ignoreExceptions()
                .until(() -> Wait.result(slow.read()).unread() == 0);
    }

    @Test
    void noRequestPrecedesTheEndOfARetryAfter() {
        source.overrides.put(
                "/subjects",
                context -> context.response()
                        .setStatusCode(503)
                        .putHeader("Retry-After", "600")
                        .end());

        assertThatThrownBy(this::copy).hasMessageContaining("limits the rate");
        assertThatThrownBy(this::copy).hasMessageContaining("limits the rate");
        assertThat(source.requests).hasSize(1);
    }

    @Test
    void theRegistryRejectsChangesUntilThePromotion() {
        register("orders", record("Order", "int"));
        copy();
        assertThat(target.send("POST", "/subjects/orders/versions", record("Order", "int")))
                .startsWith("200");
        assertThat(List.of(
                        target.send("POST", "/subjects/orders/versions", record("Order", "long")),
                        target.send("DELETE", "/subjects/orders", new JsonObject()),
                        target.send("PUT", "/mode", new JsonObject().put("mode", "READONLY"))))
                .allSatisfy(response -> assertThat(response).startsWith("422").contains("link 'kafka'"));

        register("late", record("Late", "int"));
        save(Mode.PROMOTED);
        Wait.result(copier.copy(scope()));
        assertThat(target.registry.image().subjects("")).containsExactly("orders");
        assertThat(target.send("POST", "/subjects/orders/versions", record("Order", "long")))
                .as("an id that the source has not used")
                .contains("\"id\":3");
    }

    @Test
    void anIdConflictImportsNothing() {
        assertThat(target.send("POST", "/subjects/orders/versions", record("Local", "int")))
                .startsWith("200");
        register("orders", record("Order", "int"));
        register("other", record("Other", "int"));

        assertThat(check())
                .extracting(LinkFinding::blocking, LinkFinding::subject)
                .containsExactly(tuple(true, "subject orders"));
        assertThatThrownBy(this::copy)
                .hasMessageContainingAll("id 1 was given to another schema", "migrating-from-kafka.md");
        assertThat(target.get("/subjects")).doesNotContain("other");
    }

    @Test
    void checkNamesWhatCannotBeImported() {
        register("rules", record("A", "int"));
        register("tagged", record("B", "int"));
        JsonObject set = new JsonObject().put("any", "value");
        respond("/subjects", "[\"rules\",\"tagged\",\":.staging:orders\"]");
        respond(
                "/subjects/rules/versions/1",
                record("A", "int").put("id", 1).put("ruleSet", set).encode());
        respond(
                "/subjects/tagged/versions/1",
                record("B", "int").put("id", 2).put("metadata", set).encode());

        assertThat(check())
                .extracting(LinkFinding::blocking, LinkFinding::subject)
                .containsExactly(
                        tuple(true, "subject rules"),
                        tuple(false, "subject :.staging:orders"),
                        tuple(false, "subject tagged"));
        assertThatThrownBy(this::copy).hasMessageContaining("It has rules");
    }

    @Test
    void badResponsesAreNamedAndNotQuoted() {
        source.overrides.put("/subjects", context -> context.redirect(target.url() + "/subjects"));
        assertThatThrownBy(this::copy).hasMessageContaining("follows no redirect");
        assertThat(target.requests).isEmpty();

        respond("/subjects", "<html>private</html>");
        assertThatThrownBy(this::copy).hasMessageContaining("not the JSON").hasMessageNotContaining("private");

        source.overrides.put(
                "/subjects", context -> context.end(Buffer.buffer(new byte[RegistryHttp.RESPONSE_BYTES_MAX + 1])));
        assertThatThrownBy(this::copy).hasMessageContaining("more than " + RegistryHttp.RESPONSE_BYTES_MAX + " bytes");

        settings.put(LinkSettingNames.REGISTRY_URL, source.url().replace("//", "//user:private@"));
        assertThatThrownBy(this::copy).hasMessageContaining("without a login").hasMessageNotContaining("private");
    }

    @Test
    void usesTheLoginAndTheCertificates() throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        HttpServerOptions tls = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(
                        KeyCertOptions.wrap(authority.issue("CN=registry").keyManagers()));
        try (ServedRegistry secured = new ServedRegistry(vertx, tls)) {
            secured.overrides.put(
                    "/subjects",
                    context -> context.response()
                            .setStatusCode(
                                    "Basic YTpi".equals(context.request().getHeader("Authorization")) ? 200 : 401)
                            .end("[]"));
            settings.put(LinkSettingNames.REGISTRY_URL, secured.url());
            assertThatThrownBy(this::copy).hasMessageContaining("not signed by an authority");
            settings.put(LinkSettingNames.REGISTRY_CERTIFICATES, authority.certificatePem());
            settings.put(LinkSettingNames.REGISTRY_LOGIN, "a:mistyped");
            assertThatThrownBy(this::copy)
                    .hasMessageContaining("401. Check the login")
                    .hasMessageNotContaining("mistyped");
            settings.put(LinkSettingNames.REGISTRY_LOGIN, "a:b");
            assertThat(check()).isEmpty();
        }
    }

    private static JsonObject record(String name, String fieldType) {
        String schema = "{'type':'record','name':'%s','fields':[{'name':'f','type':'%s'}]}".formatted(name, fieldType);
        return new JsonObject().put("schema", schema.replace('\'', '"'));
    }

    private void respond(String path, String body) {
        source.overrides.put(path, context -> context.end(body));
    }

    private void register(String subject, JsonObject schema) {
        change("POST", "/subjects/" + subject + "/versions", schema);
    }

    private void change(String method, String path, JsonObject body) {
        assertThat(source.send(method, path, body)).startsWith("200");
    }

    private void assertSame(String... paths) {
        for (String path : paths) {
            assertThat(target.get(path)).as(path).isEqualTo(source.get(path));
        }
    }

    private Scope scope() {
        return new Scope(
                new LinkDefinition("kafka", Mode.RUNNING, "", settings),
                brokers,
                any -> true,
                Set.of(),
                any -> true,
                Set.of());
    }

    private void save(Mode mode) {
        Wait.result(store.updateEntries(entries -> {
            scope().link().with(mode).storeIn(entries);
            return true;
        }));
    }

    private List<LinkFinding> check() {
        return Wait.result(copier.check(scope()));
    }

    private void copy() {
        save(Mode.RUNNING);
        Wait.result(copier.copy(scope()));
    }
}
