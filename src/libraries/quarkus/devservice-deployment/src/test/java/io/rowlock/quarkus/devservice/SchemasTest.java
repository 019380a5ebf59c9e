package io.rowlock.quarkus.devservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the Dev Service's broker uses the schemas of its registry. */
@SafetyTier
class SchemasTest {

    @Test
    void theBrokerDecodesAndValidatesRecords(@TempDir Path data) throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.launch(data);
                RunningServers servers = new BrokerOptions(0, 0, null, Map.of("counts", 1)).start()) {
            postgres.awaitReady(Wait.TIMEOUT);
            assertThat(RegistryServerTest.register(servers.registry().port(), "counts-value", "int"))
                    .contains("{\"id\":1,");
            servers.broker().createTopic("strict", 1, Map.of("value.schema.validation", "payload"));
            RegistryServerTest.register(servers.registry().port(), "strict-value", "int");
            try (Connection connection = new SourceSettings(
                                    "dev", postgres.jdbcUrl(), postgres.username(), postgres.password(), null)
                            .connect();
                    Statement statement = connection.createStatement()) {
                InstallScript.install(connection);
                statement.execute("""
                        SELECT rowlock.materialize('counts', 'counts');
                        SELECT rowlock.produce('strict', 'k', decode(v, 'hex')) FROM unnest('{000000000154,0000000001}'::text[]) AS v;
                        SELECT rowlock.schedule('a', now(), 'counts', 'k', decode('000000000154', 'hex'))""");
                servers.broker().attachOutbox("dev", postgres.jdbcUrl(), postgres.username(), postgres.password());

                Wait.until("the table has the value, and the invalid row is parked", () -> {
                    try (ResultSet rows = statement.executeQuery(
                            "SELECT FROM counts, rowlock.v_outbox_parked AS p WHERE counts.value = '42' AND message LIKE '%not match schema 1%'")) {
                        return rows.next();
                    }
                });
            }
        }
    }
}
