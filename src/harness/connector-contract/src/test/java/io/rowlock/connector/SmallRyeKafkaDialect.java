package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.smallrye.reactive.messaging.kafka.Record;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The dialect of SmallRye's Kafka connector. */
final class SmallRyeKafkaDialect implements Dialect {

    @Override
    public String connector() {
        return "smallrye-kafka";
    }

    @Override
    public Object pair(@Nullable Object key, @Nullable Object value) {
        return Record.of(key, value);
    }

    @Override
    public Object record(Target target, Object value) {
        return new ProducerRecord<>(
                Objects.requireNonNull(target.topic()),
                target.partition(),
                Objects.requireNonNull(target.timestamp()).toEpochMilli(),
                target.key(),
                value,
                headers(target));
    }

    private static List<Header> headers(Target target) {
        return target.headers().entrySet().stream()
                .<Header>map(header ->
                        new RecordHeader(header.getKey(), header.getValue().getBytes(UTF_8)))
                .toList();
    }

    @Override
    public Object metadata(Target target) {
        var builder = OutgoingKafkaRecordMetadata.builder().withPartition(target.partition());
        if (target.topic() != null) {
            builder.withTopic(target.topic());
        }
        if (target.key() != null) {
            builder.withKey(target.key());
        }
        if (target.timestamp() != null) {
            builder.withTimestamp(target.timestamp());
        }
        target.headers().forEach((name, value) -> builder.addHeaders(new RecordHeader(name, value.getBytes(UTF_8))));
        return builder.build();
    }

    @Override
    public Origin origin(Message<?> message) {
        IncomingKafkaRecordMetadata<?, ?> from =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElseThrow();
        Map<String, String> headers = new HashMap<>();
        from.getHeaders()
                .forEach(header ->
                        headers.put(header.key(), header.value() == null ? "" : new String(header.value(), UTF_8)));
        return new Origin(
                from.getTopic(), from.getPartition(), from.getOffset(), from.getKey(), from.getTimestamp(), headers);
    }
}
