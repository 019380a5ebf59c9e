package io.rowlock.connector.incoming;

import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeMetadata;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.observability.ChannelTracing;
import io.rowlock.connector.observability.ProcessingSpan;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.RecordDecoder.Decoded;
import io.rowlock.connector.support.ApiAccess;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import io.smallrye.reactive.messaging.ce.CloudEventMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Creates the messages of one incoming channel, with their metadata and their spans. Thread-safe. */
public final class MessageFactory {

    private final String channel;
    private final String group;
    private final RecordDecoder decoder;
    private final boolean addsSmallRyeMetadata;
    private final ChannelTracing tracing;
    private final ChannelContext context;

    public MessageFactory(
            ConnectorAttributesIncomingConfiguration config,
            String group,
            RecordDecoder decoder,
            boolean addsSmallRyeMetadata,
            OpenTelemetry telemetry,
            ChannelContext context) {
        this.channel = config.getChannel();
        this.group = group;
        this.decoder = decoder;
        this.addsSmallRyeMetadata = addsSmallRyeMetadata;
        this.tracing = new ChannelTracing(
                config.getTracingEnabled() ? telemetry : OpenTelemetry.noop(), ClientConfigMapper.clientId(config));
        this.context = context;
    }

    /**
     * @param lease null for a record of a queue
     * @param more further metadata
     * @param hiddenFailure returns why an acknowledged record has failed nevertheless, or null
     */
    public IncomingKafkaRecord<Object, Object> message(
            IncomingRecord record,
            Decoded decoded,
            @Nullable Lease lease,
            List<Object> more,
            Supplier<@Nullable Throwable> hiddenFailure,
            Function<Metadata, CompletionStage<Void>> ack,
            BiFunction<Throwable, Metadata, CompletionStage<Void>> nack) {
        IncomingKafkaRecordMetadata<Object, Object> source = ApiAccess.get()
                .recordMetadata(decoded.record(), channel, decoder, lease, decoded.key(), decoded.value());
        List<Object> metadata = new ArrayList<>(List.of(source, context.newContext()));
        metadata.addAll(more);
        if (ForeignTypes.HAS_SMALLRYE_METADATA && addsSmallRyeMetadata) {
            metadata.add(SmallRyeMetadata.incoming(source));
        }

        CloudEventMetadata<Object> event = decoder.event(decoded.record(), decoded.key(), decoded.value());
        if (event != null) {
            metadata.add(event);
        }
        ProcessingSpan span = tracing.startReceive(record, group);
        if (span == null) {
            return ApiAccess.get().message(source, Metadata.from(metadata), ack, nack);
        }
        metadata.add(span);
        metadata.add(span.trace());
        return ApiAccess.get()
                .message(
                        source,
                        Metadata.from(metadata),
                        with -> {
                            span.end(hiddenFailure.get());
                            return ack.apply(with);
                        },
                        (reason, with) -> {
                            span.end(reason);
                            return nack.apply(reason, with);
                        });
    }

    /** Shows the failure of a record that gets no message in its trace. */
    public void traceUnreadable(IncomingRecord record, Throwable failure) {
        ProcessingSpan span = tracing.startReceive(record, group);
        if (span != null) {
            span.end(failure);
        }
    }

    /** Combines at least one message into a batch. */
    public Message<Object> batch(List<IncomingKafkaRecord<Object, Object>> messages) {
        Message<Object> batch = BatchMessage.of(messages, context.newContext());
        List<ProcessingSpan> records = messages.stream()
                .flatMap(each -> each.getMetadata(ProcessingSpan.class).stream())
                .toList();
        if (records.isEmpty()) {
            return batch;
        }
        ProcessingSpan span = tracing.startBatch(messages.get(0).getTopic(), group, records);
        return batch.addMetadata(span)
                .addMetadata(span.trace())
                .withAckWithMetadata(with -> {
                    // A record may yet show a hidden failure.
                    CompletionStage<Void> acked = batch.ack(with);
                    span.end(null);
                    return acked;
                })
                .withNackWithMetadata((reason, with) -> {
                    span.end(reason);
                    return batch.nack(reason, with);
                });
    }
}
