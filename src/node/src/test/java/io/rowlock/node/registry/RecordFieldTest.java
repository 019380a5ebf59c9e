package io.rowlock.node.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.api.records.RecordDecoder;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFieldTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  8,  users-value,       false
            true,  8,  users-key,         false
            true,  8,  orders-value,      false
            true,  8,  shop.Order,        false
            true,  16, users-value,       false
            true,  8,  orders-key,        true
            false, 8,  orders-eu-value,   false
            false, 8,  orders-value,      true
            false, 8,  orders-shop.Order, true
            false, 8,  shop.Order,        false
            true,  8,  orders-shop.Key,   true
            true,  8,  order-key,         false
            false, 20, users-value,       true
            """)
    void plainNumbersNeedASchemaOfTheirTopic(boolean isKey, int length, String subject, boolean decoded) {
        assertThat(new RecordDecoder.Field("orders", isKey).mayHave(Stream.of(subject), length))
                .isEqualTo(decoded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders-dlq", "dead-letter-topic-orders", "eu.orders"})
    void aCopyHasTheSchemasOfItsSource(String topic) {
        assertThat(new RecordDecoder.Field(topic, true).mayHave(Stream.of("orders-key"), 8))
                .isTrue();
    }
}
