package io.rowlock.admin.redrive;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.admin.records.RecordBatches;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.message.TxnOffsetCommitRequest;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * A transactional producer on an admin session, with the transaction protocol V2 (KIP-890). The HTTP API has no client that could act in the
 * name of its caller. After a failure it must be closed, which aborts its transaction.
 */
final class RedriveProducer implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(RedriveProducer.class.getName());

    /** After a crash, the transaction holds back the readers of its partitions for this long. */
    private static final int TRANSACTION_TIMEOUT_MS = 30_000;

    private static final short ACKS_ALL = -1;
    private static final byte TRANSACTION_KEY = 1;

    private final AdminSession session;
    private final String id;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private long producerId;
    private short epoch;
    private boolean isOpen;

    /** Fences the previous producer with this id, and waits until its transaction has ended. */
    RedriveProducer(AdminSession session, String transactionalId) {
        this.session = session;
        this.id = transactionalId;
        InitProducerIdResponse response = call(
                new InitProducerIdRequest().setTransactionalId(id).setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS),
                InitProducerIdResponse.class,
                InitProducerIdResponse::errorCode);
        producerId = response.producerId();
        epoch = response.producerEpoch();
    }

    /**
     * Writes records of one partition in the current transaction.
     *
     * @param onRejected receives the reason and the index of each record that the topic does not accept
     */
    void send(TopicPartition target, List<OutgoingRecord> records, ObjIntConsumer<String> onRejected) {
        isOpen = true;
        try {
            produce(target, records, CompressionType.NONE);
        } catch (Rejected rejected) {
            int half = records.size() / 2;
            if (half > 0) {
                send(target, records.subList(0, half), onRejected);
                send(
                        target,
                        records.subList(half, records.size()),
                        (reason, index) -> onRejected.accept(reason, half + index));
                return;
            }
            try {
                // The source topic may have accepted the original only with compression.
                produce(target, records, CompressionType.GZIP);
            } catch (Rejected again) {
                onRejected.accept(String.valueOf(again.getMessage()), 0);
            }
        }
    }

    /** A retry has the same sequence, so the leader writes the batch once. */
    private void produce(TopicPartition target, List<OutgoingRecord> records, CompressionType compression)
            throws Rejected {
        int sequence = sequences.getOrDefault(target, 0);
        AtomicInteger attempts = new AtomicInteger();
        String action = "produce to " + target;
        PartitionProduceResponse result = session.retrying(() -> {
            Topics.Partition partition = Topics.select(
                            target.topic(), Topics.of(session, target.topic()), List.of(target.partition()))
                    .get(0);
            Integer leader = partition.leader();
            if (leader == null) {
                throw partition.noLeader();
            }
            RecordBatchBuilder batch = new RecordBatchBuilder(compression)
                    .producer(producerId, epoch, sequence)
                    .transactional();
            ProduceRequest request = new ProduceRequest()
                    .setTransactionalId(id)
                    .setAcks(ACKS_ALL)
                    .setTimeoutMs(session.requestTimeoutMs())
                    .setTopicData(List.of(new TopicProduceData()
                            .setName(target.topic())
                            .setPartitionData(List.of(new PartitionProduceData()
                                    .setIndex(target.partition())
                                    .setRecords(new BufferRecords(RecordBatches.build(batch, records)))))));
            attempts.incrementAndGet();
            PartitionProduceResponse response = AdminSession.await(
                            session.sendAsync(leader, request, ProduceResponse.class), action)
                    .responses()
                    .get(0)
                    .partitionResponses()
                    .get(0);
            if (!RecordBatches.RECORD_ERRORS.contains(ErrorCode.forCode(response.errorCode()))) {
                AdminErrors.checkLeader(response.errorCode(), response.errorMessage(), action);
            }
            return response;
        });
        if (result.errorCode() != ErrorCode.NONE.code()) {
            CommandException failure =
                    AdminErrors.ofLeader(ErrorCode.forCode(result.errorCode()), result.errorMessage(), action);
            if (attempts.get() > 1) {
                // An earlier attempt may have written the batch, and only an abort undoes that.
                throw failure;
            }
            throw new Rejected(failure);
        }
        sequences.put(target, sequence + records.size());
    }

    /** Returns a request for this transaction, which still lacks the group and its offsets. */
    TxnOffsetCommitRequest offsetCommit() {
        isOpen = true;
        return new TxnOffsetCommitRequest()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch);
    }

    void commit() {
        end(true);
    }

    /** Each transaction has its own epoch, and its sequences start at 0. */
    private void end(boolean commits) {
        // An abort must not follow a commit whose outcome is unknown.
        isOpen = false;
        EndTxnResponse response = call(
                new EndTxnRequest()
                        .setTransactionalId(id)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setCommitted(commits),
                EndTxnResponse.class,
                EndTxnResponse::errorCode);
        producerId = response.producerId();
        epoch = response.producerEpoch();
        sequences.clear();
    }

    /** A failure is only logged, because the transaction's timeout or the next redrive aborts it too. */
    @Override
    public void close() {
        try {
            if (isOpen) {
                end(false);
            }
        } catch (CommandException e) {
            LOG.log(System.Logger.Level.WARNING, "{0}. The transaction ends with its timeout.", e.getMessage());
        }
    }

    private <R extends ApiMessage> R call(ApiMessage request, Class<R> type, Function<R, Short> error) {
        String action = "use the transactional id " + id;
        return session.retrying(() -> {
            FindCoordinatorResponse.Coordinator found = session.sendToAny(
                            new FindCoordinatorRequest()
                                    .setKeyType(TRANSACTION_KEY)
                                    .setCoordinatorKeys(List.of(id)),
                            FindCoordinatorResponse.class)
                    .coordinators()
                    .get(0);
            AdminErrors.check(found.errorCode(), found.errorMessage(), action);
            R response = AdminSession.await(session.sendAsync(found.nodeId(), request, type), action);
            AdminErrors.check(error.apply(response), null, action);
            return response;
        });
    }

    /** The leader has written nothing of a batch, because of its size or of one record. */
    private static final class Rejected extends Exception {
        private static final long serialVersionUID = 1L;

        Rejected(CommandException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
