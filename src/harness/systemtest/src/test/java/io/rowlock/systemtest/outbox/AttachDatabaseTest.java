package io.rowlock.systemtest.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.backup.BackupWait;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Attaches databases to a secured cluster while it runs. Most requests use the HTTP API, because each command starts a JVM. */
@SafetyTier
@SuppressWarnings("NullAway.Init")
class AttachDatabaseTest {
    private static final String PASSWORD = "password-of-all";
    private static final String FIRST = "first-password";
    private static final String SECOND = "second-password";
    private static final String KEY = "0123456789abcdef".repeat(4);
    private static final String STORED = "SELECT value::text FROM rowlock.entry WHERE kind = 'database'";
    private static final String STOCK = """
            apiVersion: rowlock.io/v1
            kind: Database
            metadata: {name: stock-service}
            spec:
              url: %s
              username: stock
              password: {valueFrom: {secretKeyRef: {name: stock-db, key: password}}}
            """;
    private static final String OF_ANOTHER_TOOL = """
            {apiVersion: postgresql.cnpg.io/v1, kind: Database, metadata: {name: stock}, spec: {owner: stock}}
            ---
            {apiVersion: v1, kind: List, items: []}
            """;

    private final Path home = TestServers.freshHome("attach");
    private final String bucket = home.resolve("bucket").toUri().toString();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "rowlock.listeners.client.protocol", "SASL_PLAINTEXT",
            "rowlock.security.admin.username", "admin",
            "rowlock.security.admin.password", PASSWORD,
            "rowlock.object-storage.url", bucket,
            "rowlock.object-storage.backup-interval", "1s"));
    private final RowlockProcess client = TestServers.commandLine("attach-command");
    private final HttpClient http = HttpClient.newHttpClient();

    private RowlockCluster cluster;
    private PostgresAccess admin;
    private RowlockProcess node;

    /** Its owner is the application's role. The nodes log in as {@code relay}. */
    private OutboxDatabase shop;

    private String url;
    private int produced;

    @Test
    @Timeout(900)
    void databasesComeAndGoWithoutARestart() throws Exception {
        try (RowlockCluster nodes =
                RowlockCluster.direct(home.resolve("cluster"), 2, TestServers.nodeOptions(), id -> settings)) {
            cluster = nodes;
            node = cluster.node(1);
            admin = cluster.postgres().access();
            PostgresAccess application = OutboxDatabase.createEmpty(admin, "shop");
            url = application.url();
            shop = new OutboxDatabase(new PostgresAccess(url, admin.user(), admin.password()), application);
            OutboxDatabase.run(admin, "CREATE ROLE relay LOGIN PASSWORD '" + FIRST + "'");
            PostgresAccess configured =
                    OutboxDatabase.create(admin, "configured").owner();
            node.set("rowlock.outbox.sources.configured.url", configured.url() + "?password=" + configured.password());
            node.set("rowlock.outbox.sources.configured.username", configured.user());
            cluster.start();
            assertThat(send("POST", "/users", Map.of("name", "alice", "password", PASSWORD)))
                    .startsWith("201");
            assertThat(send("POST", "/topics", Map.of("name", "orders", "partitions", 1)))
                    .startsWith("201");

            aUserWithoutRightsIsDenied();
            theNodesCheckTheirLoginAndInstallTheFunctions();
            aDatabaseIsAttachedOnlyOnce(configured);
            aNewPasswordNeedsNoRestart();
            aTableOfItIsPublished();
            rowsWaitWhileItIsPausedAndPreventDetaching();
            applyAttachesAndDetaches();
            aLaterNodeServesItAfterTheFirstIsKilled();
            aKeyInTheSettingsReplacesTheGeneratedOne();
            aRestoredClusterLeavesItAloneUntilItIsDetached();

            assertThat(cluster.output())
                    .contains("api=AlterDatabase change=\"attach database shop url=" + url)
                    .doesNotContain(FIRST, SECOND, "stock-secret");
        }
    }

    private void aUserWithoutRightsIsDenied() throws Exception {
        assertThat(List.of(
                        send(node, "alice", "GET", "/databases", Map.of()),
                        send(node, "alice", "PUT", "/databases/shop", login(url, "relay", FIRST)),
                        send(node, "alice", "POST", "/databases/shop/pause", Map.of()),
                        send(node, "alice", "POST", "/databases/shop/resume", Map.of()),
                        send(node, "alice", "DELETE", "/databases/shop", Map.of())))
                .allSatisfy(response -> assertThat(response).startsWith("403"));
        CommandResult denied = run("alice", FIRST, "database", "attach", "shop", url, "--username=relay");
        assertThat(denied.exitCode()).as(denied::toString).isEqualTo(4);
    }

    private void theNodesCheckTheirLoginAndInstallTheFunctions() throws Exception {
        assertThat(attach("shop", url, "relay", "wrong")).startsWith("400").contains("cannot log in as relay");
        assertThat(attach("shop", url + "?sslkey=key", "relay", FIRST)).contains("sslkey, which is not allowed");
        assertThat(attach("shop", url, "relay", FIRST)).contains("run: CREATE SCHEMA rowlock AUTHORIZATION relay");
        assertThat(list()).doesNotContain("'shop'");
        shop.run("CREATE SCHEMA rowlock");
        assertThat(attach("shop", url, "relay", FIRST)).contains("belongs to the role shop");
        shop.own("ALTER SCHEMA rowlock OWNER TO relay");

        assertThat(run(
                                "admin",
                                FIRST,
                                "database",
                                "attach",
                                "shop",
                                url,
                                "--username=relay",
                                "--grant=shop",
                                "--principal=User:admin")
                        .expectSuccess()
                        .out())
                .isEqualTo("Attached the database shop, and installed Rowlock's functions in it.\n");

        produceAndAwait();
        assertThat(send(cluster.node(2), "admin", "GET", "/outboxes/shop/backlog", Map.of()))
                .startsWith("200");
        assertThat(run("admin", "", "database", "list").expectSuccess().out())
                .containsPattern("shop +attached +[12] +command +relay")
                .containsPattern("configured +attached +1 +settings")
                .doesNotContain(FIRST, "configured-secret");
        assertThat(new OutboxDatabase(admin, admin).query(STORED))
                .singleElement()
                .asString()
                .contains("rowlock-encrypted:")
                .doesNotContain(FIRST);
    }

    private void aDatabaseIsAttachedOnlyOnce(PostgresAccess configured) throws Exception {
        String alias = url.replace("/shop", "/%73hop");
        assertThat(attach("again", url, "relay", FIRST)).startsWith("409").contains("already attached as shop");
        assertThat(attach("again", alias, "relay", FIRST)).contains("already attached as shop");
        assertThat(attach("again", configured.url(), configured.user(), configured.password()))
                .contains("already attached as configured");
        assertThat(attach("own", admin.url(), admin.user(), admin.password()))
                .contains("metadata of a Rowlock cluster");
        assertThat(attach("cluster", url, "relay", FIRST)).contains("the name 'cluster' is invalid");
        assertThat(send(cluster.node(2), "admin", "POST", "/databases/configured/pause", Map.of()))
                .contains("a node's settings attach it");
        assertThat(send("DELETE", "/databases/unknown", Map.of())).startsWith("404");
    }

    private void aNewPasswordNeedsNoRestart() throws Exception {
        shop.own(
                "ALTER ROLE relay PASSWORD '" + SECOND + "'",
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'relay'");
        Wait.await("the list shows the failure")
                .untilAsserted(
                        () -> assertThat(list()).contains("'state':'failing'", "password authentication failed"));

        assertThat(attach("shop", url, "relay", SECOND)).startsWith("200").contains("'changes':['password']");

        produceAndAwait();
        assertThat(attach("shop", url, "relay", SECOND)).contains("'changes':[]");
        assertThat(list()).contains("'principal':'User:admin'", "'grantedRoles':['shop']");
        Map<String, Object> granting = new HashMap<>(login(url, "relay", SECOND));
        granting.put("grantedRoles", List.of("shop", "nobody"));
        assertThat(send("PUT", "/databases/shop", granting)).contains("the role nobody does not exist");
    }

    private void aTableOfItIsPublished() {
        shop.run("CREATE TABLE customer (id integer PRIMARY KEY)", "INSERT INTO customer VALUES (1), (2)");

        assertThat(run(
                                "admin",
                                shop.application().password(),
                                "publish",
                                "customer",
                                "--topic=customers",
                                "--database=shop",
                                "--username=shop")
                        .expectSuccess()
                        .out())
                .contains("with a copy of 2 rows");
    }

    private void rowsWaitWhileItIsPausedAndPreventDetaching() throws Exception {
        assertThat(send("POST", "/databases/shop/pause", Map.of())).startsWith("200");
        produce();
        shop.await("SELECT pid FROM pg_stat_activity WHERE usename = 'relay'");
        Wait.await("the doctor lists the pause")
                .untilAsserted(
                        () -> assertThat(run("admin", "", "doctor").out()).contains("The database shop is paused"));

        CommandResult rejected = run("admin", "", "database", "detach", "shop");
        assertThat(rejected.exitCode()).as(rejected::toString).isEqualTo(1);
        assertThat(rejected.err()).contains("it has 1 outbox row, which would never arrive");
        PostgresAccess other = OutboxDatabase.createEmpty(admin, "other");
        assertThat(attach("shop", other.url(), other.user(), other.password())).contains("still has 1 outbox row");

        assertThat(send("POST", "/databases/shop/resume", Map.of())).startsWith("200");
        produceAndAwait();
    }

    private void applyAttachesAndDetaches() throws Exception {
        PostgresAccess stock =
                OutboxDatabase.createReleased(Release.FIFTH, admin, "stock").owner();
        Files.writeString(Files.createDirectories(home.resolve("stock-db")).resolve("password"), stock.password());
        String declared = STOCK.formatted(stock.url());
        assertThat(apply("alice", declared).exitCode()).isEqualTo(4);

        assertThat(apply("admin", declared).expectSuccess().out()).containsPattern("create +database +stock-service");
        new OutboxDatabase(stock, stock)
                .await(
                        "SELECT rowlock.sql_revision() FROM rowlock.v_outbox_relay WHERE alive",
                        Integer.toString(InstallScript.REVISION));
        assertThat(apply("admin", declared, "--check").expectSuccess().err())
                .contains("The cluster matches the files.");

        assertThat(apply("admin", OF_ANOTHER_TOOL).expectSuccess().out())
                .containsPattern("delete +database +stock-service");
        assertThat(list()).contains("'shop'").doesNotContain("stock-service");
        OutboxDatabase.run(admin, "DROP DATABASE stock");
    }

    /** Node 1 has generated the key. */
    private void aLaterNodeServesItAfterTheFirstIsKilled() throws Exception {
        node.kill();
        node = cluster.addNode(TestServers.nodeOptions(), settings);
        node.start();
        Wait.await("node 3 has the key")
                .untilAsserted(() -> assertThat(send("GET", "/outboxes/shop/backlog", Map.of()))
                        .startsWith("200"));
        cluster.node(2).kill();
        produce();
        shop.await("SELECT node_id FROM rowlock.v_outbox_relay WHERE alive", "3");
    }

    /** The restored cluster gets this key too, so only the backup's lack of the password keeps it from logging in. */
    private void aKeyInTheSettingsReplacesTheGeneratedOne() throws Exception {
        OutboxDatabase metadata = new OutboxDatabase(admin, admin);
        String before = metadata.query(STORED).get(0);
        node.kill();
        settings.put("rowlock.link.secret-key", KEY);
        cluster.nodes().forEach(each -> each.set("rowlock.link.secret-key", KEY));
        cluster.start();

        Wait.until(
                "the password is encrypted again", () -> !metadata.query(STORED).contains(before));
        produceAndAwait();
    }

    private void aRestoredClusterLeavesItAloneUntilItIsDetached() throws Exception {
        BackupWait.awaitCurrent(admin);
        try (RowlockProcess restored = TestServers.node(home.resolve("restored"), settings)) {
            assertThat(restored.run("restore", "--from", bucket).expectSuccess().out())
                    .contains("The database shop is paused");
            restored.start();
            assertThat(send(restored, "admin", "GET", "/databases", Map.of())).contains("'state':'paused'");
            assertThat(send(restored, "admin", "POST", "/databases/shop/resume", Map.of()))
                    .contains("has no password");
            Map<String, Object> login = login(url, "relay", SECOND);
            assertThat(send(restored, "admin", "PUT", "/databases/shop?takeOver=true", login))
                    .contains("relays this database's outbox");

            assertThat(send("DELETE", "/databases/shop", Map.of())).startsWith("200");
            assertThat(send(restored, "admin", "PUT", "/databases/shop", login)).startsWith("200");
            produce();
            shop.awaitEmpty();
            assertThat(records(restored)).isEqualTo(produced);

            assertThat(send(restored, "admin", "POST", "/databases/shop/pause", Map.of()))
                    .startsWith("200");
            shop.await("SELECT alive FROM rowlock.v_outbox_relay", "f");
            assertThat(attach("shop", url, "relay", SECOND)).contains("may only be down", "--take-over");
            assertThat(send("PUT", "/databases/shop?takeOver=true", login)).startsWith("200");
        }
    }

    private void produce() {
        shop.run("SELECT rowlock.produce('orders', 'key', '" + ++produced + "')");
    }

    private void produceAndAwait() {
        produce();
        shop.awaitEmpty();
        Wait.await("the topic has each row once")
                .untilAsserted(() -> assertThat(records(node)).isEqualTo(produced));
    }

    private long records(RowlockProcess target) throws Exception {
        String page = send(target, "admin", "GET", "/topics/orders/records", Map.of());
        return Pattern.compile("'offset':").matcher(page).results().count();
    }

    private String list() throws Exception {
        return send("GET", "/databases", Map.of());
    }

    private String attach(String name, String jdbcUrl, String role, String password) throws Exception {
        return send("PUT", "/databases/" + name, login(jdbcUrl, role, password));
    }

    private static Map<String, Object> login(String jdbcUrl, String role, String password) {
        return Map.of("url", jdbcUrl, "username", role, "password", password);
    }

    private String send(String method, String path, Map<String, Object> body) throws Exception {
        return send(node, "admin", method, path, body);
    }

    /** Returns the status, a space, and the body with single quotes. */
    private String send(RowlockProcess target, String user, String method, String path, Map<String, Object> body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + target.httpPort() + "/api/v1" + path))
                .header("Content-Type", "application/json")
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8)))
                .method(
                        method,
                        HttpRequest.BodyPublishers.ofString(
                                body.isEmpty() ? "" : new ObjectMapper().writeValueAsString(body)))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    private CommandResult apply(String user, String yaml, String... options) throws IOException {
        Path file = Files.writeString(home.resolve("stock.yaml"), yaml);
        return run(
                user,
                "",
                Stream.concat(
                                Stream.of("apply", "-f=" + file, "--secrets-dir=" + home, "--owner=stock", "--yes"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private CommandResult run(String user, String databasePassword, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("env", "ROWLOCK_CLI_PASSWORD=" + PASSWORD, "PGPASSWORD=" + databasePassword));
        command.addAll(client.commandLine(arguments));
        command.addAll(List.of("--user=" + user, "--bootstrap-server=" + node.bootstrap()));
        return CommandResult.of(command, "");
    }
}
