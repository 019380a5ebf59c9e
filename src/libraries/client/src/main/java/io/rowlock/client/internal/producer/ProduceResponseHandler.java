package io.rowlock.client.internal.producer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.RefusedException;
import io.rowlock.client.SentRecord;
import io.rowlock.client.TimedOutException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerGoneException;
import io.rowlock.client.internal.producer.ProduceRequestBatches.Part;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.rowlock.protocol.message.ProduceResponse.LeaderIdAndEpoch;
import io.rowlock.protocol.message.ProduceResponse.NodeEndpoint;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce responses and failures. Each batch is completed, failed, or scheduled for a retry. Confined to the
 * client's event loop.
 */
final class ProduceResponseHandler {

    /**
     * The permanent errors that a broker returns only before it appends a batch. After any other, the batch may be in the log. The
     * broker would then take the next batch with the same sequence for a duplicate, and acknowledge it without writing it.
     */
    private static final Set<ErrorCode> BEFORE_APPEND = Set.of(
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            ErrorCode.INVALID_TOPIC_EXCEPTION,
            ErrorCode.INVALID_REQUIRED_ACKS,
            ErrorCode.RECORD_LIST_TOO_LARGE,
            ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);

    private final ProducerConfig config;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ProducerSession ids;
    private final Consumer<List<PendingRecord>> onDone;
    private final Consumer<Duration> wakeAfter;
    private final Backoff backoff;

    /**
     * @param onDone receives the records that have left the producer's buffer
     * @param wakeAfter wakes the sender after a delay
     */
    ProduceResponseHandler(
            ProducerConfig config,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            ProducerSession ids,
            Consumer<List<PendingRecord>> onDone,
            Consumer<Duration> wakeAfter) {
        this.config = config;
        this.cluster = cluster;
        this.loop = loop;
        this.ids = ids;
        this.onDone = onDone;
        this.wakeAfter = wakeAfter;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
    }

    /** Handles a request that got no response. */
    void handleFailure(ProduceRequestBatches call, Throwable failure) {
        boolean notSent = failure instanceof RejectedExecutionException
                || failure instanceof BrokerGoneException
                || (failure instanceof PeerUnreachableException unreachable && unreachable.refused());
        for (Part part : call.parts()) {
            if (failure instanceof ClientException rejection) {
                rejectBatch(part, rejection);
                continue;
            }
            if (!notSent) {
                part.batch().markOutcomeUnknown();
            }
            retry(part, String.valueOf(failure.getMessage()), null);
        }
        cluster.refresh();
    }

    void handleResponse(ProduceRequestBatches call, ProduceResponse produced) {
        Map<TopicPartition, PartitionProduceResponse> responses = new HashMap<>();
        for (TopicProduceResponse topic : produced.responses()) {
            topic.partitionResponses()
                    .forEach(each -> responses.put(new TopicPartition(topic.name(), each.index()), each));
        }
        for (Part part : call.parts()) {
            PartitionProduceResponse response = responses.get(
                    new TopicPartition(part.queue().topic(), part.queue().partition()));
            if (response == null) {
                part.batch().markOutcomeUnknown();
                retry(part, "the response did not include this partition", null);
            } else {
                handleResponse(part, response, produced.nodeEndpoints());
            }
        }
    }

    private void handleResponse(Part part, PartitionProduceResponse response, List<NodeEndpoint> endpoints) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE, DUPLICATE_SEQUENCE_NUMBER -> handleSuccess(part, response);
            case MESSAGE_TOO_LARGE -> handleTooLarge(part, response);
            case INVALID_RECORD, INVALID_TIMESTAMP -> handleInvalidRecords(part, response);
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH ->
                handleUnknownProducer(part, rejection(part, response));
            case REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> {
                part.batch().markOutcomeUnknown();
                retry(part, reason(response), null);
            }
            default -> {
                if (error.isRetriable()) {
                    // A fenced leader also rejects batches that it has written, and the next leader may have them.
                    part.batch().markOutcomeUnknown();
                    retry(part, reason(response), applyLeaderHint(part, response.currentLeader(), endpoints));
                } else if (BEFORE_APPEND.contains(error)) {
                    rejectBatch(part, rejection(part, response));
                } else {
                    part.batch().markOutcomeUnknown();
                    rejectBatch(part, rejection(part, response));
                }
            }
        }
    }

    private void handleSuccess(Part part, PartitionProduceResponse response) {
        List<PendingRecord> records = part.batch().records();
        part.queue().onDelivered(part.batch());
        for (int i = 0; i < records.size(); i++) {
            PendingRecord record = records.get(i);
            record.result()
                    .complete(new SentRecord(
                            part.queue().topic(),
                            part.queue().partition(),
                            response.baseOffset() < 0 ? SentRecord.UNKNOWN : response.baseOffset() + i,
                            response.logAppendTimeMs() < 0 ? record.timestampMillis() : response.logAppendTimeMs()));
        }
        onDone.accept(records);
    }

    private void handleTooLarge(Part part, PartitionProduceResponse response) {
        if (part.batch().records().size() == 1) {
            rejectSentRecords(part, rejection(part, response));
        } else {
            part.queue().split(part.batch());
        }
    }

    /** Fails only the records that the broker names (KIP-467). Nothing was written, so the others are retried. */
    private void handleInvalidRecords(Part part, PartitionProduceResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        Map<Integer, PendingRecord> invalid = new HashMap<>();
        List<PendingRecord> records = part.batch().records();
        for (BatchIndexAndErrorMessage each : response.recordErrors()) {
            if (each.batchIndex() >= 0 && each.batchIndex() < records.size()) {
                PendingRecord record = records.get(each.batchIndex());
                invalid.put(each.batchIndex(), record);
                String message = each.batchIndexErrorMessage();
                fail(record, newRejection(part, error, message == null ? response.errorMessage() : message));
            }
        }
        if (invalid.isEmpty() || invalid.size() == records.size()) {
            rejectSentRecords(part, rejection(part, response));
            return;
        }
        part.queue().retryWithout(part.batch(), invalid.keySet());
        onDone.accept(List.copyOf(invalid.values()));
    }

    /**
     * Handles a broker that has lost the producer's state. A batch that was certainly not written is retried under a
     * new producer id. Any other batch fails, because a retry could duplicate it. A transaction fails in both cases.
     */
    private void handleUnknownProducer(Part part, ClientException rejection) {
        ids.invalidate(part.batch().producer(), rejection);
        if (part.batch().mayBeWritten()) {
            failBatch(part.queue(), part.batch(), rejection);
        } else {
            part.queue().requeue(part.batch());
        }
    }

    /** Returns whether the response named a new leader (KIP-951). */
    private boolean applyLeaderHint(Part part, LeaderIdAndEpoch now, List<NodeEndpoint> endpoints) {
        BrokerAddress address = endpoints.stream()
                .filter(node -> node.nodeId() == now.leaderId())
                .findFirst()
                .map(node -> new BrokerAddress(node.host(), node.port()))
                .orElse(null);
        return now.leaderId() >= 0
                && cluster.applyLeaderHint(
                        part.queue().topic(),
                        part.queue().partition(),
                        new Leader(now.leaderId(), now.leaderEpoch()),
                        address);
    }

    /** @param hasNewLeader null if the error is unrelated to leadership */
    private void retry(Part part, String reason, @Nullable Boolean hasNewLeader) {
        long now = loop.now();
        PartitionQueue queue = part.queue();
        if (part.batch().isExpired(now)) {
            failBatch(queue, part.batch(), late(reason));
            return;
        }
        boolean known = hasNewLeader != null && hasNewLeader;
        if (hasNewLeader != null && !known) {
            cluster.refresh();
        }
        // Only the first retry is immediate. A second rejection means that the hinted broker is not the leader yet.
        Duration pause =
                known && queue.failures() == 0 ? Duration.ZERO : backoff.pause(queue.failures() + 1, loop.random());
        queue.retryAfter(reason, pause, now);
        wakeAfter.accept(pause);
    }

    /** Fails the records that were sent. Held-back records may be valid, and are retried if possible. */
    private void rejectSentRecords(Part part, ClientException rejection) {
        if (part.queue().retryHeldBack(part.batch())) {
            List<PendingRecord> sent = part.batch().records();
            sent.forEach(record -> fail(record, rejection));
            onDone.accept(sent);
        } else {
            rejectBatch(part, rejection);
        }
    }

    private void rejectBatch(Part part, ClientException rejection) {
        failBatch(part.queue(), part.batch(), rejection);
    }

    /** Fails a batch that is not in flight. */
    private void failBatch(PartitionQueue queue, ProducerBatch batch, ClientException why) {
        if (batch.mayBeWritten()) {
            ids.invalidate(batch.producer(), why);
            queue.onOutcomeUnknown();
        } else {
            queue.onRejected();
        }
        batch.all().forEach(record -> fail(record, why));
        onDone.accept(batch.all());
    }

    /** Fails all records of a partition, except a batch in flight. */
    void failAll(PartitionQueue queue, ClientException why) {
        ProducerBatch tried = queue.current();
        if (tried != null && !queue.isInFlight()) {
            failBatch(queue, tried, why);
        }
        List<PendingRecord> waiting = queue.takeWaiting();
        waiting.forEach(record -> fail(record, why));
        onDone.accept(waiting);
    }

    /** Fails all records of a partition, including a batch in flight. */
    void abort(PartitionQueue queue, ClientException why) {
        ProducerBatch tried = queue.current();
        if (tried != null && queue.isInFlight()) {
            tried.all().forEach(record -> fail(record, why));
        }
        failAll(queue, why);
    }

    /**
     * Fails expired records. Their batch stays while it has unexpired records. It also stays while it is in flight,
     * because the next batch depends on its outcome.
     */
    void checkDeadline(PartitionQueue queue, long nowNanos) {
        ProducerBatch tried = queue.current();
        if (tried != null && tried.isExpired(nowNanos) && !queue.isInFlight()) {
            failBatch(queue, tried, late(queue.lastReason()));
        } else if (tried != null) {
            tried.all().stream()
                    .filter(record ->
                            record.isExpired(nowNanos) && !record.result().isDone())
                    .forEach(record -> fail(record, late(queue.lastReason())));
        }
        late(queue.takeExpired(nowNanos), queue.lastReason());
    }

    /** Fails expired records, and releases their buffer space. */
    void late(List<PendingRecord> records, String reason) {
        records.forEach(record -> fail(record, late(reason)));
        onDone.accept(records);
    }

    TimedOutException late(String reason) {
        return ApiAccess.get()
                .timedOut("not delivered within " + config.deliveryTimeout().toMillis() + " ms: " + reason, null);
    }

    private static void fail(PendingRecord record, ClientException why) {
        record.result().completeExceptionally(why);
    }

    private static RefusedException rejection(Part part, PartitionProduceResponse response) {
        return newRejection(part, ErrorCode.forCode(response.errorCode()), response.errorMessage());
    }

    private static RefusedException newRejection(Part part, ErrorCode error, @Nullable String message) {
        return ApiAccess.get()
                .refused(
                        error,
                        part.queue() + " rejected the record: " + error + ", "
                                + (message == null ? error.defaultMessage() : message)
                                + (part.batch().mayBeWritten() ? " (the record may have been written)" : ""));
    }

    private static String reason(PartitionProduceResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        return error + ", " + (response.errorMessage() == null ? error.defaultMessage() : response.errorMessage());
    }
}
