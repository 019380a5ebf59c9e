package io.rowlock.broker.records.produce;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.partition.AppendOutcome;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionAppend;
import io.rowlock.broker.partition.PartitionLookup;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.partition.metrics.TopicWriter;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.transaction.TransactionVerifier;
import io.rowlock.broker.partition.transaction.TransactionalWrite;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.TopicProduceResponse;
import io.rowlock.protocol.record.BatchValidation.Invalid;
import io.rowlock.protocol.record.BatchValidation.Rewritten;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Produce, versions 3 to 13. Checks batches on the event loop, and passes them to the partitions' owner threads. A
 * batch that needs decompression goes through the {@link BatchValidationPool} first.
 *
 * <p>Unlike in Kafka, a batch in an unknown format fails only its partition, and a partition without records is
 * rejected. An unknown codec, bytes that cannot be decompressed, trailing bytes that are too short for a batch, and a
 * producer id without an epoch return {@code INVALID_RECORD}.
 */
public final class ProduceHandler implements ApiHandler<ProduceRequest, ProduceResponse> {

    /** Since this version a request names topics by id. */
    private static final int TOPIC_ID_VERSION = 13;

    private static final int ACKS_ONE_TIMEOUT_MS_MIN = 30_000;

    /** Since this version a producer may use zstd (KIP-110). */
    private static final int ZSTD_VERSION = 7;

    /** Kafka lets a client with this id write to internal topics. */
    private static final String ADMIN_CLIENT = "__admin_client";

    private final ReplicaManager partitions;
    private final Clock clock;
    private final BatchValidationPool validationPool;
    private final boolean decompressAll;
    private final ProduceVerifier verifier;
    private final BooleanSupplier publishesOffsets;

    /** @param decompressAll {@code record.validation=full}: whether every compressed batch is decompressed, as in Kafka */
    public ProduceHandler(
            ReplicaManager partitions,
            Clock clock,
            BatchValidationPool validationPool,
            boolean decompressAll,
            TransactionVerifier verifier,
            BooleanSupplier publishesOffsets) {
        this.publishesOffsets = publishesOffsets;
        this.partitions = partitions;
        this.clock = clock;
        this.validationPool = validationPool;
        this.decompressAll = decompressAll;
        this.verifier = new ProduceVerifier(verifier);
    }

    @Override
    public void handle(RequestContext context, ProduceRequest request, Consumer<ProduceResponse> reply) {
        PendingProduce pending = new PendingProduce(reply);
        ErrorCode requestError = checkRequest(request);
        long deadline = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs(request));
        List<TopicProduceResponse> topics = new ArrayList<>(request.topicData().size());
        for (TopicProduceData topic : request.topicData()) {
            List<PartitionProduceResponse> responses =
                    new ArrayList<>(topic.partitionData().size());
            for (PartitionProduceData data : topic.partitionData()) {
                PartitionProduceResponse response = new PartitionProduceResponse().setIndex(data.index());
                responses.add(response);
                if (requestError != ErrorCode.NONE) {
                    response.setErrorCode(requestError.code()).setBaseOffset(-1);
                } else {
                    append(context, request, deadline, topic, data, response, pending);
                }
            }
            topics.add(new TopicProduceResponse()
                    .setName(topic.name())
                    .setTopicId(topic.topicId())
                    .setPartitionResponses(responses));
        }
        pending.response().setResponses(topics);
        pending.start(context);
    }

    @Override
    public boolean expectsResponse(ProduceRequest request) {
        return request.acks() != 0;
    }

    /** Kafka ignores the timeout of {@code acks=1}, so a client may send one that no follower could meet. */
    private static int timeoutMs(ProduceRequest request) {
        return Math.max(request.acks() == 1 ? ACKS_ONE_TIMEOUT_MS_MIN : 0, request.timeoutMs());
    }

    private static ErrorCode checkRequest(ProduceRequest request) {
        return request.acks() < PartitionAppend.ACKS_ALL || request.acks() > 1
                ? ErrorCode.INVALID_REQUIRED_ACKS
                : ErrorCode.NONE;
    }

    private void append(
            RequestContext context,
            ProduceRequest request,
            long deadline,
            TopicProduceData topic,
            PartitionProduceData data,
            PartitionProduceResponse response,
            PendingProduce pending) {
        PartitionLookup located = context.apiVersion() < TOPIC_ID_VERSION
                ? partitions.find(topic.name(), data.index())
                : partitions.find(topic.topicId(), "", data.index());
        ErrorCode error = located.checkLeader(-1);
        Partition partition = located.partition();
        if (error != ErrorCode.NONE || partition == null) {
            response.setErrorCode(error.code()).setBaseOffset(-1);
            return;
        }
        if (isReadOnly(partition.key().topic(), context)) {
            String message =
                    "Cannot append to internal topic " + partition.key().topic();
            PendingProduce.setError(response, new Invalid(ErrorCode.INVALID_TOPIC_EXCEPTION, message, List.of()));
            return;
        }
        if (!(data.records() instanceof BufferRecords produced)) {
            PendingProduce.setError(
                    response, new Invalid(ErrorCode.INVALID_RECORD, "there is no record batch", List.of()));
            return;
        }
        ByteBuf records = produced.buffer();
        RecordBatchValidator validator = partition.settings().validator();
        Invalid invalid = validator.validateFrame(records);
        if (invalid != null) {
            PendingProduce.setError(response, invalid);
            return;
        }
        RecordBatch batch = new RecordBatch(records);
        String transactionalId = request.transactionalId();
        invalid = check(context.apiVersion(), validator, batch, transactionalId);
        if (invalid != null) {
            rejectAppend(partition, response, invalid);
            return;
        }
        short acks = request.acks() == 1 && !partition.settings().flushPolicy().leaderMayAckAlone()
                ? PartitionAppend.ACKS_ALL
                : request.acks();
        TransactionalWrite transaction = transactionalId != null && batch.isTransactional()
                ? verifier.write(transactionalId, context.apiVersion())
                : null;
        AppendOrderQueue queue = context.attachment(AppendOrderQueue.class, AppendOrderQueue::new);
        TopicWriter writer = TopicWriter.client(context.clientId());
        if (!partition.settings().records().acceptInPlace(batch, clock.wallMillis(), decompressAll)) {
            validateAndAppend(context, partition, records, queue, pending, response, (validated, completion) -> {
                PartitionAppend append = new PartitionAppend(partition, validated, acks, deadline, completion);
                append.setSource(queue, transaction);
                append.setWriter(writer);
                return append;
            });
            return;
        }
        PartitionAppend append = new PartitionAppend(
                partition, records.retain(), acks, deadline, outcome -> pending.complete(response, outcome));
        append.setSource(queue, transaction);
        append.setWriter(writer);
        if (queue.isEmpty()) {
            if (context.isTimed() && acks != 0) {
                append.measure();
            }
            pending.add(append);
        } else {
            pending.expectOutcome();
            queue.reserve().complete(append, context);
        }
    }

    /** Validates a batch on the pool, and appends it after the connection's earlier batches. */
    private void validateAndAppend(
            RequestContext context,
            Partition partition,
            ByteBuf records,
            AppendOrderQueue queue,
            PendingProduce pending,
            PartitionProduceResponse response,
            BiFunction<ByteBuf, Consumer<AppendOutcome>, PartitionAppend> append) {
        pending.expectOutcome();
        AppendOrderQueue.Entry entry = queue.reserve();
        records.retain();
        validationPool.validate(
                partition.settings().records(),
                records,
                validated -> context.execute(() -> {
                    if (validated.result() instanceof Invalid invalid) {
                        records.release();
                        entry.complete(null, context);
                        rejectAppend(partition, response, invalid);
                        pending.onRejected();
                    } else if (validated.result() instanceof Rewritten rewritten) {
                        records.release();
                        PartitionAppend rewrittenAppend =
                                append.apply(rewritten.batch(), outcome -> pending.complete(response, outcome));
                        rewrittenAppend.onRecordsReleased(() -> validationPool.release(validated.heldBytes()));
                        entry.complete(rewrittenAppend, context);
                    } else {
                        entry.complete(append.apply(records, outcome -> pending.complete(response, outcome)), context);
                    }
                }));
    }

    /** For invalid record content, Kafka includes the log start offset, as it does for an append. */
    private static void rejectAppend(Partition partition, PartitionProduceResponse response, Invalid invalid) {
        PendingProduce.setError(response, invalid);
        LogSnapshot log = partition.view().snapshot();
        boolean contentAtFault =
                invalid.error() == ErrorCode.INVALID_RECORD || invalid.error() == ErrorCode.INVALID_TIMESTAMP;
        if (log != null && contentAtFault) {
            response.setLogStartOffset(log.startOffset());
        }
    }

    private static @Nullable Invalid check(
            int version, RecordBatchValidator validator, RecordBatch batch, @Nullable String transactionalId) {
        if (version < ZSTD_VERSION && batch.compressionType() == CompressionType.ZSTD) {
            return new Invalid(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs Produce version " + ZSTD_VERSION + " or later");
        }
        Invalid invalid = validator.validateHeader(batch);
        if (invalid == null && batch.isTransactional() && transactionalId == null) {
            return new Invalid(
                    ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "a transactional batch needs a request with a transactional id");
        }
        return invalid;
    }

    private boolean isReadOnly(String topic, RequestContext context) {
        return TopicNames.isInternal(topic)
                && (!ADMIN_CLIENT.equals(context.clientId())
                        || (topic.equals(TopicNames.CONSUMER_OFFSETS) && publishesOffsets.getAsBoolean()));
    }
}
