package io.rowlock.connector.queue;

import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.client.Admin;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.Subscription;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.connector.IncomingKafkaRecord;
import io.rowlock.connector.ShareGroupAcknowledgement;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.incoming.Inbound;
import io.rowlock.connector.incoming.MessageFactory;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.observability.ClientMeters;
import io.rowlock.connector.queue.QueueOutcomes.InProcess;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.RecordDecoder.Decoded;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.serde.SkippedRecordException;
import io.rowlock.connector.support.ChannelContext;
import io.rowlock.connector.support.Timers;
import io.rowlock.ports.SystemClock;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Runs one incoming channel with {@code share-group=true}. The channel has no buffer, so the application's demand reaches the share
 * consumer, which acquires records accordingly.
 */
public final class QueueChannel implements Inbound {

    private static final System.Logger LOG = System.getLogger(QueueChannel.class.getName());

    private static final long CHECK_MILLIS = 500;

    /** The age at which a message causes a warning, although its lock is still renewed. */
    private static final Duration WARNING_AGE = Duration.ofMinutes(1);

    /** How long closing waits for a deserializer before it interrupts it. The records are not delivered any more. */
    private static final Duration SERDE_CLOSE_LIMIT = Duration.ofSeconds(1);

    private final String name;
    private final boolean isBatch;
    private final Duration grace;
    private final QueueSettings settings;
    private final SerdeWorker worker;
    private final RecordDecoder decoder;
    private final RowlockClient client;
    private final ShareConsumer consumer;
    private final ChannelContext context;
    private final MessageFactory factory;
    private final FailureStrategy failures;
    private final QueueOutcomes outcomes;
    private final ChannelHealth health;
    private final ChannelMetrics metrics;
    private final ClientMeters meters;
    private final ScheduledFuture<?> periodicCheck;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    /** Confined to the timer's thread. */
    private @Nullable String lastWarning;

    /**
     * @param acknowledgesEarly whether the runtime acknowledges payloads as they enter a stream, although the application has not requested that
     * @throws IllegalArgumentException if it does, or if an attribute is invalid
     */
    public QueueChannel(
            Vertx vertx,
            ConnectorAttributesIncomingConfiguration config,
            Map<String, String> attributes,
            OpenTelemetry telemetry,
            ApplicationBeans beans,
            boolean addsSmallRyeMetadata,
            boolean acknowledgesEarly) {
        name = config.getChannel();
        // The acks of a consumer group can trail those of a stream. A queue would have to keep a minute of records
        // locked.
        if (acknowledgesEarly) {
            throw new IllegalArgumentException(
                    "Channel " + name
                            + " is a queue, but its records would be accepted before they are processed, and lost at a stop."
                            + " Take messages instead of payloads, or return no stream. To accept the loss, annotate the method with @Acknowledgment(PRE_PROCESSING)");
        }
        isBatch = config.getBatch();
        grace = Duration.ofMillis(config.getGracefulShutdown() ? config.getRevokeTimeout() : 0);
        settings = QueueSettings.of(config, new GroupAttributes(attributes));
        // The attribute check has rejected patterns and fixed partitions.
        Subscription.Topics topics = (Subscription.Topics) TopicSelection.of(config, Set.of());
        worker = new SerdeWorker(name);
        decoder = beans.decoder(config, attributes, worker);
        client = ClientConfigMapper.createClient(vertx, config, attributes, beans);
        failures = FailureStrategy.of(config, attributes, client, beans, null);
        client.connect();
        consumer = client.shareConsumer(settings.consumer(), topics.names());
        context = new ChannelContext(vertx);
        factory = new MessageFactory(
                config, settings.consumer().groupId(), decoder, addsSmallRyeMetadata, telemetry, context);
        health = new ChannelHealth(config, client);
        metrics = new ChannelMetrics(telemetry, name, new SystemClock(), beans.supervisor());
        meters = ClientMeters.of("consumer", config);
        outcomes = new QueueOutcomes(name, consumer, settings, decoder, failures, metrics, this::fail);
        periodicCheck = Timers.SCHEDULER.scheduleWithFixedDelay(
                this::checkOldest, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public Multi<? extends Message<?>> messages() {
        Multi<List<AcquiredRecord>> batches =
                consumer.batches(isBatch ? settings.consumer().acquiredMax() : 1);
        return batches.onItem()
                .<Message<?>>transformToUniAndConcatenate(records -> outcomes.awaitTurn(records)
                        .chain(isOpen ->
                                isOpen ? message(records) : Uni.createFrom().nullItem()))
                .onFailure()
                .invoke(this::fail)
                .onCompletion()
                .switchTo(Multi.createFrom().nothing());
    }

    /** Yields null if no record can be deserialized. */
    private Uni<@Nullable Message<?>> message(List<AcquiredRecord> records) {
        Uni<Function<IncomingRecord, Decoded>> decoding = decoder.mayBlock()
                ? decoder.decodeOnWorker(
                        records.stream().map(AcquiredRecord::record).toList())
                : Uni.createFrom().item(() -> decoder::decode);
        return decoding.emitOn(context)
                .chain(decoded -> Multi.createFrom()
                        .iterable(outcomes.begin(records))
                        .onItem()
                        .transformToUniAndConcatenate(message -> message(message, decoded))
                        .collect()
                        .asList())
                .map(all -> all.isEmpty() ? null : combine(all));
    }

    private Message<?> combine(List<IncomingKafkaRecord<Object, Object>> messages) {
        return isBatch
                ? factory.batch(messages)
                        .addMetadata(new ShareGroupAcknowledgement())
                        .addMetadata(new QueueBatch(messages))
                : messages.get(0);
    }

    private Uni<@Nullable IncomingKafkaRecord<Object, Object>> message(
            InProcess message, Function<IncomingRecord, Decoded> decoded) {
        IncomingRecord record = message.acquired.record();
        try {
            return Uni.createFrom()
                    .item(factory.message(
                            record,
                            decoded.apply(record),
                            null,
                            List.of(message.choice),
                            () -> null,
                            message::ack,
                            message::nack));
        } catch (SkippedRecordException e) {
            return Uni.createFrom()
                    .completionStage(message.skip())
                    .replaceWith(Uni.createFrom().nullItem());
        } catch (RuntimeException | Error e) {
            factory.traceUnreadable(record, e);
            // A failure strategy that fails has stopped the channel.
            return Uni.createFrom()
                    .completionStage(message.unreadable(e, null))
                    .onFailure()
                    .recoverWithUni(Uni.createFrom().nothing())
                    .emitOn(context)
                    .replaceWith(Uni.createFrom().nullItem());
        }
    }

    private void checkOldest() {
        InProcess oldest = outcomes.oldest();
        metrics.oldest(oldest == null ? null : oldest.startNanos);
        Blockage outage = outcomes.outage();
        List<Blockage> lasting =
                Stream.ofNullable(outage).filter(Blockage::isLasting).toList();
        metrics.blocked(lasting);
        meters.blocked(lasting);
        String overdue = oldest == null ? null : overdue(oldest);
        if (overdue != null && !overdue.equals(lastWarning)) {
            LOG.log(Level.WARNING, "Channel {0}: {1}", name, overdue);
        }
        lastWarning = overdue;
        health.warning(overdue != null || outage == null ? overdue : "records wait for the database: " + outage);
    }

    /** Describes a message that has been unacknowledged for too long, or returns null. */
    private @Nullable String overdue(InProcess message) {
        Duration limit = settings.consumer().renewalLimit();
        Duration age = Duration.ofNanos(metrics.now() - message.startNanos);
        if (!limit.isZero() && age.compareTo(limit) >= 0) {
            return message + " is not acknowledged after " + limit.toMillis()
                    + " ms, so its lock is no longer renewed. For slower work, raise " + GroupAttributes.RENEWAL_LIMIT;
        }
        return age.compareTo(WARNING_AGE) < 0
                ? null
                : message + " is not acknowledged after " + WARNING_AGE.toMillis() + " ms";
    }

    /** Stops the channel and closes its consumer, so that other members take over the records. */
    private void fail(Throwable why) {
        if (hasFailed.compareAndSet(false, true)) {
            LOG.log(Level.ERROR, "Channel " + name + " failed and has stopped consuming", why);
            health.markFailed(why);
            outcomes.beginStop();
            // Without a grace, the stop would overtake the release of the failing record, which must count as an
            // attempt.
            consumer.close(grace.isZero() ? Duration.ofSeconds(1) : grace)
                    .subscribe()
                    .with(
                            done -> {},
                            failure -> LOG.log(
                                    Level.WARNING, "Channel " + name + " failed to close its consumer", failure));
        }
    }

    @Override
    public Admin admin() {
        return client.admin();
    }

    @Override
    public ChannelHealth health() {
        return health;
    }

    @Override
    public Uni<Void> close() {
        periodicCheck.cancel(false);
        metrics.close();
        meters.close();
        outcomes.beginStop();
        return consumer.close(grace)
                .onItemOrFailure()
                .transformToUni((done, failure) -> failures.close())
                .onItemOrFailure()
                .transformToUni((done, failure) -> worker.close(SERDE_CLOSE_LIMIT))
                .onItemOrFailure()
                .transformToUni((done, failure) -> client.close());
    }
}
