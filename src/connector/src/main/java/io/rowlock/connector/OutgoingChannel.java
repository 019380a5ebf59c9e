package io.rowlock.connector;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.SentRecord;
import io.rowlock.ports.SystemClock;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.providers.helpers.MultiUtils;
import io.smallrye.reactive.messaging.providers.helpers.SenderProcessor;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of one channel. Each is acknowledged once its record is kept, or nacked as soon as it is clear that it will not be:
 * what can be tried again the client has tried.
 */
final class OutgoingChannel {

    private static final System.Logger LOG = System.getLogger(OutgoingChannel.class.getName());

    /** Where an application asks for no bound. */
    private static final long IN_FLIGHT_MAX = 100_000;

    private final String name;
    private final RowlockClient client;
    private final Producer producer;
    private final SerdeWorker worker;
    private final RecordEncoder encoder;
    private final Tracing tracing;
    private final ChannelMetrics metrics;
    private final Handlers handlers;
    private final Duration closeLimit;
    private final SenderProcessor sender;
    private final ChannelHealth health;

    OutgoingChannel(
            Vertx vertx,
            RowlockOutgoingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans) {
        name = config.getChannel();
        tracing = new Tracing(
                config.getTracingEnabled() ? telemetry : OpenTelemetry.noop(), ClientSettings.clientId(config));
        metrics = new ChannelMetrics(telemetry, name, new SystemClock());
        worker = new SerdeWorker(name);
        encoder = new RecordEncoder(config, attributes, beans, worker);
        closeLimit = Duration.ofMillis(config.getCloseTimeout());
        client = RowlockClient.create(vertx, ClientSettings.client(config));
        client.connect();
        producer = client.producer(ClientSettings.producer(config));
        handlers = new Handlers(vertx);
        health = new ChannelHealth(config, client);
        long limit = config.getMaxInflightMessages();
        sender = new SenderProcessor(limit <= 0 ? IN_FLIGHT_MAX : limit, true, this::send);
    }

    Flow.Subscriber<? extends Message<?>> subscriber() {
        return MultiUtils.via(sender, messages -> messages.onFailure().invoke(health::failed));
    }

    /** Never fails: what comes of a message is told to the message. */
    private Uni<Void> send(Message<?> message) {
        Context caller = Context.current();
        // The worker also hands each record to the producer, which keeps their order. max-inflight-messages bounds its
        // queue.
        return worker.run(() -> write(message, caller));
    }

    private Uni<Void> write(Message<?> message, Context caller) {
        OutgoingRecord record;
        try {
            record = encoder.encode(message);
        } catch (RuntimeException | LinkageError e) {
            return nack(message, e);
        }
        Context trace = tracing.begin(message, record, caller);
        long begin = metrics.now();
        Uni<SentRecord> sending = producer.send(tracing.marked(record, trace))
                .onTermination()
                .invoke((sent, failure, isCancelled) -> {
                    Tracing.ended(trace, failure);
                    metrics.sent(record.topic(), begin, failure);
                });
        return sending.onItemOrFailure().transformToUni((sent, failure) -> {
            if (failure != null) {
                return nack(message, failure);
            }
            OutgoingMessageMetadata.setResultOnMessage(message, sent);
            return ack(message);
        });
    }

    private Uni<Void> ack(Message<?> message) {
        return tell(message, message::ack);
    }

    private Uni<Void> nack(Message<?> message, Throwable why) {
        logFailure("a message was not written", why);
        // Where this record was to go is not where the one belongs that the message comes from.
        return tell(message, () -> message.nack(why, ForeignTypes.withoutOutgoing(message.getMetadata())));
    }

    private Uni<Void> tell(Message<?> message, Supplier<CompletionStage<Void>> outcome) {
        return handlers.call(message, outcome)
                .onFailure()
                .invoke(failure -> logFailure("the sender of a message failed to hear what came of it", failure))
                .onFailure()
                .recoverWithNull();
    }

    private void logFailure(String what, @Nullable Throwable why) {
        LOG.log(System.Logger.Level.WARNING, "Channel " + name + ": " + what, why);
    }

    /** Takes no more messages; completes when those under way are written or their time is over. */
    Uni<Void> close() {
        sender.cancel();
        return worker.close(closeLimit)
                .chain(() -> producer.close(closeLimit))
                .onItemOrFailure()
                .transformToUni((done, failure) -> client.close());
    }

    ChannelHealth health() {
        return health;
    }
}
