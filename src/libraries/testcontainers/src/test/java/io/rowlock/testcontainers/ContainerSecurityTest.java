package io.rowlock.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Checks the container's environment, without Docker. */
class ContainerSecurityTest {

    private final RowlockContainer container = new RowlockContainer("rowlock");

    @Test
    void anAdministratorAndAKeySecureBothListeners() {
        assertThat(container.getSecurityProtocol()).isEqualTo("PLAINTEXT");
        assertThat(container.getEnvMap()).containsEntry("ROWLOCK_SECURITY_OPEN", "true");
        assertThat(container.withTls("chain", "key").getSecurityProtocol()).isEqualTo("SSL");
        assertThat(container.withAdministrator("admin", "secret").getEnvMap())
                .containsEntry("ROWLOCK_SECURITY_ADMIN_USERNAME", "admin")
                .containsEntry("ROWLOCK_SECURITY_ADMIN_PASSWORD", "secret")
                .containsEntry("ROWLOCK_LISTENERS_CLIENT_PROTOCOL", "SASL_SSL")
                .containsEntry("ROWLOCK_LISTENERS_EXTERNAL_PROTOCOL", "SASL_SSL")
                .containsEntry("ROWLOCK_LISTENERS_EXTERNAL_SASL_MECHANISMS", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
                .containsEntry("ROWLOCK_LISTENERS_EXTERNAL_TLS_CONFIGURATION_NAME", "kafka")
                .containsEntry("ROWLOCK_HTTP_TLS_PROXY", "true")
                .containsKeys("QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_CERT", "QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_KEY");
    }

    @Test
    void aPasswordThatTheNodeWouldExpandIsRejected() {
        assertThatThrownBy(() -> container.withAdministrator("admin", "${secret}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }
}
