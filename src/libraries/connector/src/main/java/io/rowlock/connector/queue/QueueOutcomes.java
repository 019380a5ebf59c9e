package io.rowlock.connector.queue;

import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.connector.ShareGroupAcknowledgement;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.positions.JvmExit;
import io.smallrye.mutiny.Uni;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** Tracks a queue's messages in process, and turns their acks and nacks into acknowledgements. Thread-safe. */
final class QueueOutcomes {

    private static final System.Logger LOG = System.getLogger(QueueOutcomes.class.getName());

    /** One message in process. Only its first ack or nack counts. */
    final class InProcess {

        final ShareGroupAcknowledgement choice = new ShareGroupAcknowledgement();
        final long startNanos = metrics.now();
        private final AcquiredRecord acquired;

        private InProcess(AcquiredRecord acquired) {
            this.acquired = acquired;
        }

        CompletionStage<Void> ack(@Nullable Metadata metadata) {
            return end(chosen(metadata).orElse(AcknowledgeType.ACCEPT), null, metadata);
        }

        CompletionStage<Void> nack(Throwable reason, @Nullable Metadata metadata) {
            AcknowledgeType byDefault =
                    decoder.unreadableRecord(reason) == null ? settings.onNack() : settings.onUnreadable();
            return end(chosen(metadata).orElse(isStopping() ? AcknowledgeType.RELEASE : byDefault), reason, metadata);
        }

        /** Ends a record for which no message could be created. */
        CompletionStage<Void> unreadable(Throwable reason) {
            return end(isStopping() ? AcknowledgeType.RELEASE : settings.onUnreadable(), reason, null);
        }

        private Optional<AcknowledgeType> chosen(@Nullable Metadata metadata) {
            return Optional.ofNullable(metadata)
                    .flatMap(all -> all.get(ShareGroupAcknowledgement.class))
                    .map(ShareGroupAcknowledgement::getAcknowledgeType)
                    .or(() -> Optional.ofNullable(choice.getAcknowledgeType()));
        }

        /** Does not wait for the broker's confirmation, so that the next message need not either. */
        private CompletionStage<Void> end(
                AcknowledgeType type, @Nullable Throwable reason, @Nullable Metadata metadata) {
            if (inProcess.remove(this)) {
                metrics.processingEnded(acquired.record().topic(), startNanos, reason);
                if (type == AcknowledgeType.REJECT && settings.hasFailureStrategy()) {
                    return reject(
                            reason == null ? new IllegalStateException("the application rejected " + this) : reason,
                            metadata);
                }
                if (reason != null) {
                    LOG.log(
                            Level.WARNING,
                            "Channel " + channel + ": delivery " + acquired.deliveryCount() + " of " + this
                                    + " failed, with the outcome " + name(type),
                            reason);
                }
                send(type);
            }
            return CompletableFuture.completedFuture(null);
        }

        /** If the strategy fails, the record is released and the channel stops. */
        private CompletionStage<Void> reject(Throwable reason, @Nullable Metadata metadata) {
            return Uni.createFrom()
                    .deferred(() ->
                            failures.handle(acquired.record(), reason, metadata == null ? Metadata.empty() : metadata))
                    .invoke(() -> send(AcknowledgeType.REJECT))
                    .onFailure()
                    .invoke(failure -> {
                        // In this order, so that the consumer does not acquire the record again.
                        failChannel.accept(failure);
                        send(AcknowledgeType.RELEASE);
                    })
                    .subscribeAsCompletionStage();
        }

        private void send(AcknowledgeType type) {
            acquired.acknowledge(type)
                    .subscribe()
                    .with(
                            done -> {},
                            failure -> LOG.log(
                                    Level.WARNING,
                                    "Channel {0} failed to {1} {2}: {3}",
                                    channel,
                                    name(type),
                                    this,
                                    failure.getMessage()));
        }

        @Override
        public String toString() {
            return acquired.record().toString();
        }
    }

    private final String channel;
    private final QueueSettings settings;
    private final RecordDecoder decoder;
    private final FailureStrategy failures;
    private final ChannelMetrics metrics;
    private final Consumer<Throwable> failChannel;
    private final Set<InProcess> inProcess = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosing;

    QueueOutcomes(
            String channel,
            QueueSettings settings,
            RecordDecoder decoder,
            FailureStrategy failures,
            ChannelMetrics metrics,
            Consumer<Throwable> failChannel) {
        this.channel = channel;
        this.settings = settings;
        this.decoder = decoder;
        this.failures = failures;
        this.metrics = metrics;
        this.failChannel = failChannel;
    }

    private static String name(AcknowledgeType type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    InProcess begin(AcquiredRecord acquired) {
        InProcess begun = new InProcess(acquired);
        inProcess.add(begun);
        metrics.processingStarted();
        return begun;
    }

    /** Returns null if no message is in process. */
    @Nullable
    InProcess oldest() {
        long now = metrics.now();
        return inProcess.stream()
                .max(Comparator.comparingLong(each -> now - each.startNanos))
                .orElse(null);
    }

    /** From now on, a failure is not the record's, and returns it to the queue. */
    void beginStop() {
        isClosing = true;
    }

    private boolean isStopping() {
        return isClosing || JvmExit.hasBegun();
    }
}
