package io.rowlock.connector.outgoing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.Producer;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.SentRecord;
import io.rowlock.client.TransactionConfig;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ChannelTracing;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Results;
import io.rowlock.connector.transaction.ChannelTransactions;
import io.rowlock.ports.SystemClock;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.providers.helpers.MultiUtils;
import io.smallrye.reactive.messaging.providers.helpers.SenderProcessor;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of one outgoing channel. A message is acknowledged when the broker has acknowledged its record.
 * It is nacked when the send fails, after the client's own retries.
 */
public final class OutgoingChannel {

    private static final System.Logger LOG = System.getLogger(OutgoingChannel.class.getName());

    /** The limit for {@code max-inflight-messages=0}. */
    private static final long IN_FLIGHT_MAX = 100_000;

    private final String name;
    private final RowlockClient client;
    private final Producer producer;

    /** Replaces the producer if the channel has a {@code transactional.id}. */
    private final @Nullable ChannelTransactions transactions;

    private final SerdeWorker worker;
    private final RecordEncoder encoder;
    private final ChannelTracing tracing;
    private final ChannelMetrics metrics;
    private final ClientMeters meters;
    private final ChannelContext context;
    private final Duration closeTimeout;
    private final Duration deliveryTimeout;
    private final SenderProcessor sender;
    private final ChannelHealth health;

    public OutgoingChannel(
            Vertx vertx,
            ConnectorAttributesOutgoingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans) {
        name = config.getChannel();
        tracing = new ChannelTracing(
                config.getTracingEnabled() ? telemetry : OpenTelemetry.noop(), ClientConfigMapper.clientId(config));
        metrics = new ChannelMetrics(telemetry, name, new SystemClock());
        worker = new SerdeWorker(name);
        closeTimeout = Duration.ofMillis(config.getCloseTimeout());
        client = ClientConfigMapper.createClient(vertx, config, attributes, beans);
        deliveryTimeout = Duration.ofMillis(config.getDeliveryTimeoutMs());
        CustomPartitioning partitioning = config.getPartitionerClass()
                .filter(type -> !type.isBlank())
                .map(type -> new CustomPartitioning(
                        type.strip(), attributes, worker, topic -> client.partitionLeaders(topic, deliveryTimeout)))
                .orElse(null);
        encoder = new RecordEncoder(config, attributes, beans, worker, partitioning);
        client.connect();
        producer = client.producer(ClientConfigMapper.producer(config));
        context = new ChannelContext(vertx);
        health = new ChannelHealth(config, client);
        transactions = config.getTransactionalId()
                .map(id -> new ChannelTransactions(
                        name,
                        client.transactionalProducer(
                                ClientConfigMapper.producer(config),
                                TransactionConfig.of(id)
                                        .withTimeout(Duration.ofMillis(config.getTransactionTimeoutMs()))),
                        health))
                .orElse(null);
        // The work of a transaction cannot wait for its sends, so a lower limit would overflow the emitter.
        long limit = transactions == null ? config.getMaxInflightMessages() : 0;
        sender = new SenderProcessor(limit <= 0 ? IN_FLIGHT_MAX : limit, true, this::send);
        meters = ClientMeters.of("producer", config);
        meters.startProducer();
    }

    public Flow.Subscriber<? extends Message<?>> subscriber() {
        return encoder.splits()
                ? MultiUtils.<Message<?>, Message<?>>via(
                        results -> MultiUtils.via(Results.splitAll(name, results, true), sender)
                                .onFailure()
                                .invoke(health::markFailed))
                : MultiUtils.via(sender, messages -> messages.onFailure().invoke(health::markFailed));
    }

    /** Never fails: the outcome goes to the message's ack or nack. */
    private Uni<Void> send(Message<?> message) {
        Context caller = Context.current();
        // The worker also hands each record to the producer, which keeps their order. max-inflight-messages bounds its
        // queue.
        return worker.run(() -> write(message, caller));
    }

    private Uni<Void> write(Message<?> message, Context caller) {
        OutgoingRecord record;
        try {
            record = Intake.route(message, encoder.encode(message));
        } catch (RuntimeException | LinkageError e) {
            return nack(message, e);
        }
        Context trace = tracing.startSend(message, record, caller);
        long begin = metrics.now();
        OutgoingRecord traced = tracing.withTraceHeaders(record, trace);
        Uni<SentRecord> sending = (transactions == null ? producer.send(traced) : transactions.send(message, traced))
                .onTermination()
                .invoke((sent, failure, isCancelled) -> {
                    ChannelTracing.endSend(trace, failure);
                    metrics.recordSend(record.topic(), begin, failure);
                    meters.sent(record, failure == null);
                });
        return sending.onItemOrFailure().transformToUni((sent, failure) -> {
            if (failure != null) {
                return nack(message, failure);
            }
            OutgoingMessageMetadata.setResultOnMessage(message, sent);
            return ack(message);
        });
    }

    /** Writes a cancellation to the scheduling topic. A record without a key may be in any partition, so each of them then gets one. */
    public Uni<Void> sendCancellation(@Nullable Object key, String id) {
        String topic = encoder.topic();
        if (key != null) {
            return worker.<SentRecord>run(
                            () -> producer.send(Intake.cancellation(topic, null, encoder.encodeKey(key), id)))
                    .replaceWithVoid();
        }
        return client.partitionLeaders(Intake.of(topic), deliveryTimeout)
                .chain(leaders -> Uni.join()
                        .all(IntStream.range(0, leaders.size())
                                .mapToObj(partition -> producer.send(Intake.cancellation(topic, partition, null, id)))
                                .toList())
                        .andFailFast())
                .replaceWithVoid();
    }

    private Uni<Void> ack(Message<?> message) {
        return signalOutcome(message, message::ack);
    }

    private Uni<Void> nack(Message<?> message, Throwable why) {
        logFailure("failed to write a message", why);
        // Remove the outgoing metadata, or it would also redirect the dead letter of the upstream record.
        return signalOutcome(message, () -> message.nack(why, ForeignTypes.withoutOutgoing(message.getMetadata())));
    }

    private Uni<Void> signalOutcome(Message<?> message, Supplier<CompletionStage<Void>> outcome) {
        return context.call(message, outcome)
                .onFailure()
                .invoke(failure -> logFailure("the ack or nack handler of a message failed", failure))
                .onFailure()
                .recoverWithNull();
    }

    private void logFailure(String what, @Nullable Throwable why) {
        LOG.log(System.Logger.Level.WARNING, "Channel " + name + ": " + what, why);
    }

    /** Stops accepting messages. Completes when the messages in flight are written, or after the close timeout. */
    public Uni<Void> close() {
        meters.close();
        metrics.close();
        sender.cancel();
        return worker.close(closeTimeout)
                .chain(() -> transactions == null ? producer.close(closeTimeout) : transactions.close(closeTimeout))
                .onItemOrFailure()
                .transformToUni((done, failure) -> client.close());
    }

    public String name() {
        return name;
    }

    public Optional<ChannelTransactions> transactions() {
        return Optional.ofNullable(transactions);
    }

    public ChannelHealth health() {
        return health;
    }
}
