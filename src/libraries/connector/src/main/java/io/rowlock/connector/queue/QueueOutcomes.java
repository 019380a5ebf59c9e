package io.rowlock.connector.queue;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.connector.ShareGroupAcknowledgement;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelMetrics;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.support.Failures;
import io.rowlock.positions.JvmExit;
import io.rowlock.positions.Positions;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a queue's messages in process, and turns their acks and nacks into acknowledgements. A failure counts only if it belongs to one
 * record. After a stop, an outage of the database or the failure of a batch, the records stay locked and are emitted again. Thread-safe.
 */
final class QueueOutcomes {

    private static final System.Logger LOG = System.getLogger(QueueOutcomes.class.getName());

    /** One message in process. Only its first ack or nack counts. */
    final class InProcess {

        final ShareGroupAcknowledgement choice = new ShareGroupAcknowledgement();
        final long startNanos = metrics.now();
        final AcquiredRecord acquired;

        /** The messages that the method receives in one call, including this one. */
        private final List<InProcess> batch;

        private InProcess(AcquiredRecord acquired, List<InProcess> batch) {
            this.acquired = acquired;
            this.batch = batch;
        }

        CompletionStage<Void> ack(@Nullable Metadata metadata) {
            pause.reset();
            lastOutage = null;
            return end(chosen(metadata).orElse(AcknowledgeType.ACCEPT), null, metadata);
        }

        CompletionStage<Void> nack(Throwable reason, @Nullable Metadata metadata) {
            if (!inProcess.contains(this)) {
                return CompletableFuture.completedFuture(null);
            }
            if (failsChannel(reason)) {
                return end(AcknowledgeType.RELEASE, reason, metadata);
            }
            Optional<AcknowledgeType> chosen = chosen(metadata);
            if (chosen.isPresent()) {
                return end(chosen.get(), reason, metadata);
            }
            if (isUnreadable(reason)) {
                return unreadable(reason, metadata);
            }
            Blockage before = outages.get(acquired);
            int earlierAttempts = acquired.deliveryCount() - 1 + (before == null ? 0 : before.ownFailures());
            boolean isShared =
                    batch.stream().filter(inProcess::contains).limit(2).count() > 1;
            // A lasting outage can be that of one record's database, for which the rest of its batch must not wait.
            boolean splitsAnyway = isShared && before != null && before.isLasting();
            if (isStopping() || (!splitsAnyway && SqlFailures.isTransient(reason, earlierAttempts))) {
                waitForOutage(take(batch, reason), before, reason);
            } else if (isShared) {
                outages.remove(acquired);
                split(take(batch, reason), reason);
            }
            return end(settings.onNack(), reason, metadata);
        }

        private boolean isUnreadable(Throwable reason) {
            IncomingRecord unreadable = decoder.unreadableRecord(reason);
            return unreadable != null
                    && unreadable.offset() == acquired.record().offset()
                    && unreadable.topicPartition().equals(acquired.record().topicPartition());
        }

        /** Accepts a record that is not for this channel. Unlike an ack, that says nothing about an outage. */
        CompletionStage<Void> skip() {
            return end(AcknowledgeType.ACCEPT, null, null);
        }

        /** Ends a record that cannot be deserialized. */
        CompletionStage<Void> unreadable(Throwable reason, @Nullable Metadata metadata) {
            if (failsChannel(reason)) {
                return end(AcknowledgeType.RELEASE, reason, metadata);
            }
            if (isStopping()) {
                waitForOutage(take(List.of(this), reason), null, reason);
            }
            return end(settings.onUnreadable(), reason, metadata);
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
                outages.remove(acquired);
                metrics.processingEnded(acquired.record(), startNanos, reason);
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

        /**
         * Accepts a record that the strategy has copied to a topic, or the broker would write a second dead letter. If the strategy fails, the
         * record is released and the channel stops.
         */
        private CompletionStage<Void> reject(Throwable reason, @Nullable Metadata metadata) {
            return Uni.createFrom()
                    .deferred(() ->
                            failures.handle(acquired.record(), reason, metadata == null ? Metadata.empty() : metadata))
                    .invoke(() ->
                            send(failures.outputTopics().isEmpty() ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT))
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
    private final ShareConsumer consumer;
    private final QueueSettings settings;
    private final RecordDecoder decoder;
    private final FailureStrategy failures;
    private final ChannelMetrics metrics;
    private final Consumer<Throwable> failChannel;
    private final Set<InProcess> inProcess = ConcurrentHashMap.newKeySet();
    private final OutagePause pause = new OutagePause();

    /** By the first record of each batch that waits for its database. The keys are weak, because a lost lock is not reported. */
    private final Map<AcquiredRecord, Blockage> outages = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile @Nullable Blockage lastOutage;
    private volatile boolean isClosing;

    QueueOutcomes(
            String channel,
            ShareConsumer consumer,
            QueueSettings settings,
            RecordDecoder decoder,
            FailureStrategy failures,
            ChannelMetrics metrics,
            Consumer<Throwable> failChannel) {
        this.channel = channel;
        this.consumer = consumer;
        this.settings = settings;
        this.decoder = decoder;
        this.failures = failures;
        this.metrics = metrics;
        this.failChannel = failChannel;
    }

    private static String name(AcknowledgeType type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Yields whether these records may be processed now. Otherwise it postpones them, so that their locks are renewed, and completes when the
     * pause has ended.
     */
    Uni<Boolean> awaitTurn(List<AcquiredRecord> records) {
        if (!pause.isActive()) {
            return Uni.createFrom().item(true);
        }
        postpone(records, Duration.ZERO);
        return pause.await().replaceWith(false);
    }

    /** Begins the records of one call of the method. */
    List<InProcess> begin(List<AcquiredRecord> records) {
        List<InProcess> batch = new ArrayList<>();
        records.forEach(record -> batch.add(new InProcess(record, batch)));
        for (InProcess each : batch) {
            inProcess.add(each);
            metrics.processingStarted();
        }
        return batch;
    }

    /** After an error such as {@link OutOfMemoryError}, the JVM may be broken. The attempt counts, because the record may be the cause. */
    private boolean failsChannel(Throwable reason) {
        Optional<Throwable> error = Failures.errorOf(reason);
        error.ifPresent(failChannel);
        return error.isPresent();
    }

    /** Ends those of the messages that are in process, without an acknowledgement. Their own nacks then have no effect. */
    private List<AcquiredRecord> take(List<InProcess> messages, Throwable reason) {
        List<AcquiredRecord> taken = new ArrayList<>();
        for (InProcess each : messages) {
            if (inProcess.remove(each)) {
                metrics.processingEnded(each.acquired.record(), each.startNanos, reason);
                taken.add(each.acquired);
            }
        }
        return taken;
    }

    private void waitForOutage(List<AcquiredRecord> records, @Nullable Blockage before, Throwable reason) {
        if (records.isEmpty()) {
            return;
        }
        IncomingRecord first = records.get(0).record();
        Blockage blockage = Blockage.after(before, first.topicPartition(), first.offset(), reason);
        Blockage ongoing = outage();
        outages.put(records.get(0), blockage);
        lastOutage = ongoing == null ? blockage : blockage.following(ongoing);
        pause.onFailure();
        LOG.log(
                Level.WARNING,
                "Channel {0} processes {1} again, and the attempt does not count: {2}",
                channel,
                first,
                blockage.cause());
        postpone(records, Duration.ofMillis(Positions.backoffMillis(blockage.attempts())));
    }

    /** Emits both halves again, until the failing record is alone. */
    private void split(List<AcquiredRecord> records, Throwable reason) {
        LOG.log(Level.INFO, "Channel {0} splits a failed batch of {1} records: {2}", channel, records.size(), reason);
        postpone(records.subList(0, records.size() / 2), Duration.ZERO);
        postpone(records.subList(records.size() / 2, records.size()), Duration.ZERO);
    }

    private void postpone(List<AcquiredRecord> records, Duration delay) {
        consumer.postpone(records, delay)
                .subscribe()
                .with(
                        done -> {},
                        failure ->
                                LOG.log(Level.WARNING, "Channel " + channel + " failed to postpone records", failure));
    }

    /** Returns the last failure for which records wait, with the start of the outage. Null if a message has succeeded since. */
    @Nullable
    Blockage outage() {
        return outages.isEmpty() ? null : lastOutage;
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
        pause.reset();
    }

    private boolean isStopping() {
        return isClosing || JvmExit.hasBegun();
    }
}
