package io.rowlock.broker.security.api.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotaValidatorTest {

    @ParameterizedTest
    @ValueSource(strings = {"user", "client-id"})
    void aQuotaWithAnEmptyNameCanOnlyBeRemoved(String type) throws InvalidQuotaException {
        var set = new AlterClientQuotasRequest.OpData()
                .setKey("producer_byte_rate")
                .setValue(1);
        var remove = new AlterClientQuotasRequest.OpData()
                .setKey("consumer_byte_rate")
                .setRemove(true);
        var entry = new AlterClientQuotasRequest.EntryData()
                .setEntity(List.of(new AlterClientQuotasRequest.EntityData()
                        .setEntityType(type)
                        .setEntityName("")));

        assertThatThrownBy(() -> QuotaValidator.alteration(entry.setOps(List.of(set))))
                .hasMessageContaining("cannot be empty");
        assertThatThrownBy(() -> QuotaValidator.alteration(entry.setOps(List.of(set, remove))))
                .hasMessageContaining("cannot be empty");
        assertThat(QuotaValidator.alteration(entry.setOps(List.of(remove))).removed())
                .containsExactly(QuotaKey.CONSUMER_BYTE_RATE);
    }
}
