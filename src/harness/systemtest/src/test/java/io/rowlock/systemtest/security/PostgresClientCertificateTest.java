package io.rowlock.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.PostgresPair;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a node whose PostgreSQL accepts only client certificates. Only the default datasource is configured. */
@LongTier
class PostgresClientCertificateTest {

    @Test
    void oneConfigurationServesAllConnections() throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        RequiredTool.isThere(RequiredTool.isOnPath("openssl"), "openssl", "apt-get install openssl");
        try (PostgresPair postgres = PostgresPair.start("postgres-certificates")) {
            Map<String, String> tls = postgres.requireClientCertificates();
            String url = "jdbc:postgresql://127.0.0.1:" + postgres.primaryPort() + "/postgres";
            Map<String, String> settings =
                    new HashMap<>(new PostgresAccess(url, PostgresPair.USER, "unused").nodeSettings());
            try (RowlockProcess node = TestServers.node("no-certificate", settings)) {
                node.launch();
                assertThat(node.awaitExit(Clients.PATIENCE)).as(node::output).isEqualTo(4);
                assertThat(node.standardError()).contains("sslcert").doesNotContain("password");
            }

            tls.forEach(
                    (name, value) -> settings.put("quarkus.datasource.jdbc.additional-jdbc-properties." + name, value));
            // The start connects every datasource.
            try (RowlockProcess node = TestServers.node("certificate", settings)) {
                node.start();
                assertThat(node.run("sql", "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()", "--json")
                                .expectSuccess()
                                .out())
                        .as("the command's connection uses TLS")
                        .contains("true");
                NodeHttp http = new NodeHttp(node);
                Wait.until(
                        "a renewal of the lease is confirmed",
                        () -> http.metrics()
                                .lines()
                                .anyMatch(line -> line.matches("rowlock_lease_renewals.*confirmed.* [1-9].*")));
            }
        }
    }
}
