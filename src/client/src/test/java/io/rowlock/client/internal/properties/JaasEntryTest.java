package io.rowlock.client.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JaasEntryTest {

    @Test
    void aJaasValueMayHaveQuotesAndSemicolons() {
        JaasEntry entry = JaasEntry.parse("a.B required\n password=\"x\\\";\\\\ //y\" ;");
        assertThat(entry.options().exact("password")).contains("x\";\\ //y");
    }
}
