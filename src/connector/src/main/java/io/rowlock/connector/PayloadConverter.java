package io.rowlock.connector;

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
 * Gives methods what they want of a record: its payload as their parameter has it, a {@link Record} with the key, too, or a {@link
 * ConsumerRecord} with all there is; and on channels with {@code batch} lists of these, or {@link ConsumerRecords}.
 */
@ApplicationScoped
public class PayloadConverter implements MessageConverter {

    private @Nullable RecordReader reader;
    private @Nullable Signatures signatures;
    private @Nullable KeyedRecords keyed;

    @Inject
    void initialize(BeanManager beans, Instance<KeyValueExtractor> extractors) {
        reader = new RecordReader(beans);
        signatures = new Signatures(beans);
        keyed = new KeyedRecords(reader, signatures, extractors);
    }

    @Override
    public boolean canConvert(Message<?> in, Type target) {
        return sources(in).stream()
                .findFirst()
                .filter(first -> isWanted(in, first, target))
                .isPresent();
    }

    private static boolean isWanted(Message<?> in, IncomingKafkaRecordMetadata<?, ?> source, Type target) {
        if (isKeyed(in, target)) {
            return true;
        }
        if (isBatch(in) && (RecordReader.raw(target) == ConsumerRecords.class || isKafkaRecords(target))) {
            return true;
        }
        Class<?> type = RecordReader.raw(isBatch(in) ? RecordReader.argument(target, 0) : target);
        return RecordReader.isRecord(type) || (source.decoder().leavesPayloads() && (type != null || isBatch(in)));
    }

    /** A record that has nothing for the streams of a {@link KeyedMulti} is done, and the runtime goes on with the next. */
    @Override
    public Uni<Message<?>> convertUni(Message<?> in, Type target) {
        Uni<Message<?>> converted = MessageConverter.super.convertUni(in, target);
        return isKeyed(in, target)
                ? converted
                        .onItem()
                        .ifNull()
                        .switchTo(
                                () -> Uni.createFrom().completionStage(in::ack).replaceWith((Message<?>) null))
                : converted;
    }

    /** Null for a record that has nothing for the streams of a {@link KeyedMulti}. */
    @Override
    public @Nullable Message<?> convert(Message<?> in, Type target) {
        RecordReader records = Objects.requireNonNull(reader);
        Type wanted =
                Objects.requireNonNull(signatures).complete(sources(in).get(0).getChannel(), target);
        if (isKeyed(in, target)) {
            return Objects.requireNonNull(keyed).convert(in, sources(in).get(0), wanted);
        }
        if (!isBatch(in)) {
            return in.withPayload(records.read(sources(in).get(0), wanted));
        }
        if (ForeignTypes.HAS_KAFKA && isKafkaRecords(wanted)) {
            return in.withPayload(records.kafkaRecords(sources(in), wanted));
        }
        if (RecordReader.raw(wanted) == ConsumerRecords.class) {
            return in.withPayload(new ConsumerRecords<>(sources(in).stream()
                    .<ConsumerRecord<Object, Object>>map(source ->
                            records.whole(source, RecordReader.argument(wanted, 0), RecordReader.argument(wanted, 1)))
                    .toList()));
        }
        List<@Nullable Object> payloads = new ArrayList<>();
        sources(in).forEach(source -> payloads.add(records.read(source, RecordReader.argument(wanted, 0))));
        return in.withPayload(payloads);
    }

    private static boolean isKafkaRecords(Type type) {
        return ForeignTypes.is(RecordReader.raw(type), ForeignTypes.CONSUMER_RECORDS);
    }

    private static boolean isKeyed(Message<?> in, Type target) {
        return RecordReader.raw(target) == KeyedMulti.class && !isBatch(in);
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
