package io.rowlock.quarkus.devservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the Dev Service's broker uses the schemas of its registry. */
class SchemasTest {

    @Test
    void aTableHasTheDecodedRecord(@TempDir Path data) throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.launch(data);
                RunningServers servers = new BrokerOptions(0, 0, null, Map.of("counts", 1)).start()) {
            postgres.awaitReady(Wait.TIMEOUT);
            assertThat(RegistryServerTest.register(servers.registry().port(), "counts-value", "int"))
                    .contains("{\"id\":1,");
            try (Connection connection = new SourceSettings(
                                    "dev", postgres.jdbcUrl(), postgres.username(), postgres.password(), null)
                            .connect();
                    Statement statement = connection.createStatement()) {
                InstallScript.install(connection);
                statement.execute("""
                        SELECT rowlock.materialize('counts', 'counts');
                        SELECT rowlock.schedule('a', now(), 'counts', 'k', decode('000000000154', 'hex'))""");
                servers.broker().attachOutbox("dev", postgres.jdbcUrl(), postgres.username(), postgres.password());

                Wait.until("the table has the value", () -> {
                    try (ResultSet rows = statement.executeQuery("SELECT FROM counts WHERE value = '42'")) {
                        return rows.next();
                    }
                });
            }
        }
    }
}
