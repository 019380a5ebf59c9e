package io.rowlock.connector.reply;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.KafkaRequestReply;
import io.rowlock.connector.OutgoingKafkaRecordMetadata;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.EmitterConfiguration;
import io.smallrye.reactive.messaging.providers.extension.MutinyEmitterImpl;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** An emitter whose messages are requests. Thread-safe. */
final class RequestReplyEmitter<Q, A> extends MutinyEmitterImpl<Q> implements KafkaRequestReply<Q, A> {

    private final ReplyConsumer replies;
    private final Duration timeout;
    private final SerdeWorker worker;
    private final @Nullable Decoder decoder;
    /** Known once somebody has it injected. */
    private volatile Function<byte[], Object> reader = bytes -> {
        throw new IllegalStateException("nobody said what answers are");
    };

    /** @param decoder null to read replies as the injected type */
    RequestReplyEmitter(
            EmitterConfiguration configuration,
            long bufferSize,
            ReplyConsumer replies,
            Duration limit,
            SerdeWorker worker,
            @Nullable Decoder decoder) {
        super(configuration, bufferSize);
        this.replies = replies;
        this.timeout = limit;
        this.worker = worker;
        this.decoder = decoder;
    }

    /** @param byType makes what this emitter says that answers are */
    void setReplyReader(Function<byte[], Object> byType) {
        reader = byType;
    }

    @Override
    public Uni<A> request(Q request) {
        // An answer may be null, as no item of a Multi may.
        return request(Message.of(request)).map(Message::getPayload);
    }

    @Override
    public Uni<Message<A>> request(Message<Q> request) {
        return requestMulti(request).toUni();
    }

    @Override
    public Multi<A> requestMulti(Q request) {
        return requestMulti(Message.of(request)).map(Message::getPayload);
    }

    @Override
    public Multi<Message<A>> requestMulti(Message<Q> request) {
        Multi<Message<A>> answers = replies.sendRequest(
                        headers -> sendMessage(withReplyHeaders(request, headers)), timeout)
                .onItem()
                .transformToUniAndConcatenate(
                        record -> worker.run(() -> Uni.createFrom().item(toReply(record))));
        Context context = Vertx.currentContext();
        // Where the application asked, so that it does not hold up the client. A worker may be waiting there for the
        // answer.
        return context != null && context.isEventLoopContext()
                ? answers.emitOn(task -> context.runOnContext(any -> task.run()))
                : answers;
    }

    @SuppressWarnings("unchecked")
    private Message<A> toReply(IncomingRecord record) {
        worker.checkOpen();
        byte[] value = record.value();
        Object payload = decoder != null
                ? decoder.decode(record.topic(), new ArrayList<>(record.headers()), value)
                : value == null ? null : reader.apply(value);
        return Message.of((A) payload, Metadata.of(record));
    }

    /** With the headers by which it is answered, and all that the message says otherwise. */
    private static <Q> Message<Q> withReplyHeaders(Message<Q> request, List<RecordHeader> headers) {
        OutgoingKafkaRecordMetadata<?> wanted =
                request.getMetadata(OutgoingKafkaRecordMetadata.class).orElse(null);
        OutgoingKafkaRecordMetadata.Builder<?> marked =
                wanted == null ? OutgoingKafkaRecordMetadata.builder() : OutgoingKafkaRecordMetadata.from(wanted);
        return request.addMetadata(
                marked.addHeaders(headers.toArray(RecordHeader[]::new)).build());
    }
}
