package io.rowlock.connector.converter;

import io.rowlock.connector.ConsumerRecord;
import io.rowlock.connector.ConsumerRecords;
import io.rowlock.connector.IncomingKafkaRecordBatchMetadata;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.Record;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.queue.QueueBatch;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MessageConverter;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message to the parameter type of its method: a payload type, a {@link Record} or a {@link ConsumerRecord}.
 * With {@code batch=true}, it converts to a list of these or to {@link ConsumerRecords}.
 */
@ApplicationScoped
public class PayloadConverter implements MessageConverter {

    private @Nullable RecordConverter reader;
    private @Nullable ChannelSignatures signatures;
    private @Nullable KeyedMultiConverter keyed;

    @Inject
    void initialize(BeanManager beans, Instance<KeyValueExtractor> extractors, KeyedStreams streams) {
        reader = new RecordConverter();
        signatures = new ChannelSignatures(beans);
        keyed = new KeyedMultiConverter(reader, signatures, extractors, streams);
    }

    @Override
    public boolean canConvert(Message<?> in, Type target) {
        return sources(in).stream()
                .findFirst()
                .filter(first -> needsConversion(in, first, target))
                .isPresent();
    }

    private static boolean needsConversion(Message<?> in, IncomingKafkaRecordMetadata<?, ?> source, Type target) {
        if (isKeyed(in, target)) {
            return true;
        }
        if (isBatch(in) && (RecordConverter.rawClass(target) == ConsumerRecords.class || isKafkaRecords(target))) {
            return true;
        }
        Class<?> type = RecordConverter.rawClass(isBatch(in) ? RecordConverter.typeArgument(target, 0) : target);
        return RecordConverter.isRecord(type)
                || (ApiAccess.get().decoderOf(source).defersPayloads() && (type != null || isBatch(in)));
    }

    /** Acknowledges and skips a record that has no value for a {@link KeyedMulti}. */
    @Override
    public Uni<Message<?>> convertUni(Message<?> in, Type target) {
        Uni<Message<?>> converted = Uni.createFrom().item(() -> convert(in, target));
        return isKeyed(in, target)
                ? converted
                        .onItem()
                        .ifNull()
                        .switchTo(
                                () -> Uni.createFrom().completionStage(in::ack).replaceWith((Message<?>) null))
                : converted;
    }

    /** Returns null for a record that has no value for a {@link KeyedMulti}. Leaves unreadable records out of a queue's batch. */
    @Override
    public @Nullable Message<?> convert(Message<?> in, Type target) {
        Message<?> rest = in;
        while (true) {
            try {
                return convertAll(rest, target);
            } catch (SerializationException e) {
                QueueBatch batch = rest.getMetadata(QueueBatch.class).orElse(null);
                rest = batch == null ? null : batch.withoutUnreadable(rest, e);
                if (rest == null) {
                    throw e;
                }
            }
        }
    }

    private @Nullable Message<?> convertAll(Message<?> in, Type target) {
        if (isKeyed(in, target)) {
            return Objects.requireNonNull(keyed).convert(in, sources(in).get(0));
        }
        RecordConverter records = Objects.requireNonNull(reader);
        Type wanted = Objects.requireNonNull(signatures)
                .genericType(sources(in).get(0).getChannel(), target);
        if (!isBatch(in)) {
            return in.withPayload(records.read(sources(in).get(0), wanted));
        }
        if (ForeignTypes.HAS_KAFKA && isKafkaRecords(wanted)) {
            return in.withPayload(records.kafkaRecords(sources(in), wanted));
        }
        if (RecordConverter.rawClass(wanted) == ConsumerRecords.class) {
            return in.withPayload(new ConsumerRecords<>(sources(in).stream()
                    .<ConsumerRecord<Object, Object>>map(source -> records.consumerRecord(
                            source, RecordConverter.typeArgument(wanted, 0), RecordConverter.typeArgument(wanted, 1)))
                    .toList()));
        }
        List<@Nullable Object> payloads = new ArrayList<>();
        sources(in).forEach(source -> payloads.add(records.read(source, RecordConverter.typeArgument(wanted, 0))));
        return in.withPayload(payloads);
    }

    private static boolean isKafkaRecords(Type type) {
        return ForeignTypes.is(RecordConverter.rawClass(type), ForeignTypes.CONSUMER_RECORDS);
    }

    private static boolean isKeyed(Message<?> in, Type target) {
        return RecordConverter.rawClass(target) == KeyedMulti.class && !isBatch(in);
    }

    private static boolean isBatch(Message<?> in) {
        return in.getMetadata(IncomingKafkaRecordBatchMetadata.class).isPresent();
    }

    private static List<IncomingKafkaRecordMetadata<?, ?>> sources(Message<?> in) {
        List<IncomingKafkaRecordMetadata<?, ?>> sources = new ArrayList<>();
        in.getMetadata(IncomingKafkaRecordMetadata.class).ifPresent(sources::add);
        IncomingKafkaRecordBatchMetadata<?, ?> batch =
                in.getMetadata(IncomingKafkaRecordBatchMetadata.class).orElse(null);
        if (batch != null) {
            sources.addAll(batch.getRecords());
        }
        return sources;
    }
}
