package io.rowlock.spring.listener;

import io.rowlock.positions.InboxRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.kafka.core.ConsumerFactory;

/** Deserializes the records of an inbox as a listener's Kafka consumer would. Confined to the consumer's thread. */
final class InboxDecoder implements AutoCloseable {
    private final List<Deserializer<?>> created = new ArrayList<>();
    private final Deserializer<?> keys;
    private final Deserializer<?> values;

    InboxDecoder(ConsumerFactory<?, ?> factory, Map<String, Object> settings) {
        keys = deserializer(factory::getKeyDeserializer, settings, true);
        values = deserializer(factory::getValueDeserializer, settings, false);
    }

    /** The factory has configured a deserializer that all its consumers share. One from a supplier is new, like one from a class name. */
    @SuppressWarnings("ReferenceEquality")
    private Deserializer<?> deserializer(
            Supplier<@Nullable Deserializer<?>> factory, Map<String, Object> settings, boolean isKey) {
        Deserializer<?> found = factory.get();
        if (found == null) {
            String name = isKey
                    ? ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG
                    : ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG;
            found = BeanUtils.instantiateClass(
                    (Class<?>) ConfigDef.parseType(name, settings.get(name), ConfigDef.Type.CLASS), Deserializer.class);
        } else if (found == factory.get()) {
            return found;
        }
        found.configure(settings, isKey);
        created.add(found);
        return found;
    }

    ConsumerRecord<Object, Object> decode(String topic, InboxRecord record) {
        Headers headers = new RecordHeaders();
        record.headers().forEach(each -> headers.add(each.name(), each.value()));
        byte[] key = record.key();
        byte[] value = record.value();
        return new ConsumerRecord<>(
                topic,
                record.partition(),
                record.offset(),
                record.timestamp(),
                TimestampType.CREATE_TIME,
                key == null ? ConsumerRecord.NULL_SIZE : key.length,
                value == null ? ConsumerRecord.NULL_SIZE : value.length,
                key == null ? null : keys.deserialize(topic, headers, key),
                value == null ? null : values.deserialize(topic, headers, value),
                headers,
                Optional.empty());
    }

    @Override
    public void close() {
        created.forEach(Deserializer::close);
    }
}
