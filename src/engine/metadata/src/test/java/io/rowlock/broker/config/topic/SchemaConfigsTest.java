package io.rowlock.broker.config.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.TopicSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaConfigsTest {
    private static final Map<String, String> CONFLUENT = Map.of("confluent.value.schema.validation", "true");

    private final BrokerSettings broker = BrokerSettings.of(Map.of());

    @Test
    void theHigherOfBothSettingsApplies() {
        assertThat(TopicSettings.resolve(CONFLUENT, broker).valueSchemas().level())
                .isEqualTo(SchemaRule.Level.ID);
        assertThat(TopicSettings.resolve(CONFLUENT, broker).keySchemas().level())
                .isEqualTo(SchemaRule.Level.NONE);
        Map<String, String> both =
                Map.of("confluent.key.schema.validation", "true", "key.schema.validation", "payload");
        assertThat(TopicSettings.resolve(both, broker).keySchemas().level()).isEqualTo(SchemaRule.Level.PAYLOAD);
    }

    @Test
    void onlyThoseThatAreSetAreDescribed() {
        assertThat(TopicSettings.describe(CONFLUENT, broker))
                .map(each -> each.setting().name())
                .filteredOn(SchemaConfigs::contains)
                .containsExactly("confluent.value.schema.validation");
    }
}
