package io.rowlock.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AuditLogTest {

    @Test
    void aClientsTextCannotForgeAFieldOrALine() {
        assertThat(AuditLog.quote("a\" user=\\b\nevent=changed")).isEqualTo("\"a\\\" user=\\\\b\\u000aevent=changed\"");
        assertThat(AuditLog.quote("x".repeat(5_000))).hasSize(2_005).endsWith("...\"");
    }
}
