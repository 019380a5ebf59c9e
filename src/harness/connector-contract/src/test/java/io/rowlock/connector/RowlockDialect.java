package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.rowlock.client.RecordHeader;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The dialect of this connector. */
final class RowlockDialect implements Dialect {

    @Override
    public String connector() {
        return "rowlock";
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

    private static List<RecordHeader> headers(Target target) {
        return target.headers().entrySet().stream()
                .map(header ->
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
        return new Origin(
                from.getTopic(),
                from.getPartition(),
                from.getOffset(),
                from.getKey(),
                from.getTimestamp(),
                from.getHeaders().stream()
                        .collect(toMap(
                                RecordHeader::name,
                                header -> header.value() == null ? "" : new String(header.value(), UTF_8),
                                (earlier, later) -> later)));
    }
}
