package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SafetyTier
class SecuredRegistryTest {

    private static final Map<String, String> SETTINGS = Map.of(
            "rowlock.listeners.client.protocol", "SASL_PLAINTEXT",
            "rowlock.security.admin.username", "admin",
            "rowlock.security.admin.password", "secret");

    @Test
    void theRegistryObeysTheAclsOfTopics(@TempDir Path files) throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=unused");
        PemFiles pem = PemFiles.write(files, authority, authority);
        try (RowlockCluster cluster = RowlockCluster.direct(
                TestServers.freshHome("secured-registry"), 1, TestServers.nodeOptions(), id -> SETTINGS)) {
            cluster.start();
            try (Admin admin =
                    new Login(cluster.bootstrap(), "SASL_PLAINTEXT", "SCRAM-SHA-256", "admin", "secret", pem).admin()) {
                Rights.createUser(admin, "alice", "secret");
                Rights.grant(admin, Rights.produceAndConsume("alice", "orders"));
            }
            RegistryHttp root = new RegistryHttp(cluster.node(1), "admin:secret");
            RegistryHttp alice = new RegistryHttp(cluster.node(1), "alice:secret");
            alice.awaitServing();

            assertThat(root.register("salaries-value", "long")).startsWith("200 {'id':1,");
            assertThat(alice.register("orders-value", "int")).startsWith("200 {'id':2,");
            assertThat(alice.get("/subjects")).isEqualTo("200 ['orders-value']");
            assertThat(alice.get("/schemas/ids/2")).startsWith("200");
            assertThat(List.of(
                            alice.get("/schemas/ids/1"),
                            alice.register("salaries-value", "long"),
                            alice.send("DELETE", "/subjects/orders-value", ""),
                            alice.send("PUT", "/mode", "{'mode':'IMPORT'}")))
                    .allMatch(response -> response.startsWith("403 {'error_code':40301"));
            assertThat(new RegistryHttp(cluster.node(1), null).get("/subjects")).startsWith("401 {'error_code':40101");
        }
    }
}
