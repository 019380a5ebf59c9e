package io.rowlock.systemtest.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the schema registry of two nodes with a killed node, and with a PostgreSQL that stops, hangs and is restored. */
@LongTier
class SchemaRegistryFaultsTest {

    private final RowlockCluster cluster = RowlockCluster.direct(
            TestServers.freshHome("registry-faults"), 2, TestServers.nodeOptions(), id -> Map.of());
    private final PostgresServer postgres = cluster.postgres();
    private final RegistryHttp first = new RegistryHttp(cluster.node(1), null);
    private final RegistryHttp second = new RegistryHttp(cluster.node(2), null);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void schemasAndIdsSurvive() {
        cluster.start();
        assertThat(awaitRegistration(first, "int")).isEqualTo(1);
        Path backup = TestServers.freshHome("registry-faults-backup");

        // The second node has received no request, so only a notification can have told it.
        awaitFile(second.node(), "int");
        postgres.stop();
        postgres.copyTo(backup);
        assertOnlyReadsWork(second);
        postgres.startAgain();
        assertThat(awaitRegistration(second, "long")).isEqualTo(2);

        postgres.pause();
        assertOnlyReadsWork(second);
        postgres.resume();

        assertThat(awaitRegistration(first, "float")).isEqualTo(3);
        first.node().kill();
        Wait.until(
                "the other node serves the schema",
                () -> second.get("/schemas/ids/3").contains("float"));

        restore(backup);
        Wait.until("the running node has written the ids back", () -> storedSchemas() == 3);
        int fourth = awaitRegistration(second, "double");
        assertThat(fourth).isGreaterThan(3);

        second.node().stop();
        restore(backup);
        second.node().start();
        assertThat(awaitRegistration(second, "string")).isGreaterThan(fourth);
        first.node().start();
        first.awaitServing();
        assertThat(first.get("/subjects")).isEqualTo("200 ['double','float','int','long','string']");
    }

    /** Returns the schema's id. */
    private static int awaitRegistration(RegistryHttp registry, String type) {
        String response = Wait.await("the registry accepts writes")
                .until(() -> registry.register(type, type), received -> !received.startsWith("5"));
        assertThat(response).startsWith("200 {'id':");
        return Integer.parseInt(response.substring("200 {'id':".length(), response.indexOf(',')));
    }

    private static void awaitFile(RowlockProcess node, String content) {
        Wait.await("the node has stored the schema")
                .untilAsserted(() -> assertThat(node.dataDirectory().resolve("schema-registry.json"))
                        .content()
                        .contains(content));
    }

    /** The rejected write changes a config, so that it takes no id if PostgreSQL commits it late. */
    private static void assertOnlyReadsWork(RegistryHttp registry) {
        assertThat(registry.get("/schemas/ids/1")).startsWith("200").contains("int");
        assertThat(registry.get("/subjects/int/versions")).isEqualTo("200 [1]");
        assertThat(registry.register("int", "int")).startsWith("200 {'id':1,");
        assertThat(registry.get("/schemas/ids/99")).startsWith("500 {'error_code':50001");
        assertThat(registry.send("PUT", "/config", "{'compatibility':'FULL'}"))
                .matches("500 \\{'error_code':5000[12].*database.*");
    }

    private void restore(Path backup) {
        postgres.stop();
        postgres.putBack(backup);
        postgres.startAgain();
    }

    private int storedSchemas() throws SQLException {
        try (Connection connection = postgres.access().connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(schema_text) FROM rowlock.registry_schema")) {
            return row.next() ? row.getInt(1) : 0;
        }
    }
}
