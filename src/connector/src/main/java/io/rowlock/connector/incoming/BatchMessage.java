package io.rowlock.connector.incoming;

import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.IncomingKafkaRecordBatchMetadata;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeMetadata;
import io.smallrye.reactive.messaging.providers.locals.LocalContextMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Several records as one message: what is said of it is said of each. Its payload is a list; where payloads are to be read as a method wants
 * them it is an array of their bytes, which is no list, so that the runtime asks for a conversion.
 */
final class BatchMessage {

    private BatchMessage() {}

    /** @param records at least one */
    static Message<Object> of(List<IncomingKafkaRecord<Object, Object>> records, LocalContextMetadata context) {
        List<@Nullable Object> payloads = new ArrayList<>();
        records.forEach(record -> payloads.add(record.getPayload()));
        boolean isRaw = records.get(0).source().decoder().defersPayloads();
        Metadata metadata = Metadata.of(
                new IncomingKafkaRecordBatchMetadata<>(
                        records.stream().map(IncomingKafkaRecord::source).toList()),
                context);
        Object smallRyes = ForeignTypes.HAS_SMALLRYE_METADATA
                ? SmallRyeMetadata.batch(records.get(0).source().getChannel(), records)
                : null;
        return Message.of(
                isRaw ? payloads.toArray(byte[][]::new) : payloads,
                smallRyes == null ? metadata : metadata.with(smallRyes),
                with -> all(records, record -> record.ack(with)),
                (reason, with) -> all(records, record -> record.nack(reason, with)));
    }

    private static CompletionStage<Void> all(
            List<IncomingKafkaRecord<Object, Object>> records,
            Function<IncomingKafkaRecord<Object, Object>, CompletionStage<Void>> what) {
        return CompletableFuture.allOf(records.stream()
                .map(record -> what.apply(record).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }
}
