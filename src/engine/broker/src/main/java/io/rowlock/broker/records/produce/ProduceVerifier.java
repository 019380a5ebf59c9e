package io.rowlock.broker.records.produce;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.transaction.TransactionVerifier;
import io.rowlock.broker.partition.transaction.TransactionalWrite;
import io.rowlock.protocol.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Adapts a {@link TransactionVerifier} to Produce: limits the node's running verifications, and translates the
 * coordinator's errors into those that each request version knows. Thread-safe.
 */
final class ProduceVerifier {

    static final int RUNNING_MAX = 65_536;

    /** Since this version a producer understands TRANSACTION_ABORTABLE. */
    private static final int ABORTABLE_VERSION = 11;

    /** Since this version a request adds its partitions to the transaction (transaction version 2). */
    private static final int IMPLICIT_ADD_VERSION = 12;

    private final TransactionVerifier verifier;
    private final AtomicInteger running = new AtomicInteger();

    ProduceVerifier(TransactionVerifier verifier) {
        this.verifier = verifier;
    }

    /** The transaction of a request with this id and version. */
    TransactionalWrite write(String transactionalId, int version) {
        return new TransactionalWrite() {
            @Override
            public boolean bumpsEpoch() {
                return version >= IMPLICIT_ADD_VERSION;
            }

            @Override
            public CompletionStage<TransactionVerifier.Result> verify(
                    long producerId, short epoch, PartitionId partition) {
                if (running.incrementAndGet() > RUNNING_MAX) {
                    running.decrementAndGet();
                    return CompletableFuture.completedFuture(
                            new TransactionVerifier.Result(ErrorCode.NOT_ENOUGH_REPLICAS, -1));
                }
                return verifier.verify(transactionalId, producerId, epoch, partition, bumpsEpoch())
                        .thenApply(result -> {
                            running.decrementAndGet();
                            return new TransactionVerifier.Result(
                                    translate(result.error(), version),
                                    result.transactionNumber(),
                                    result.coordinatorEpoch());
                        });
            }
        };
    }

    /** As in Kafka, a transient error becomes NOT_ENOUGH_REPLICAS, which every producer retries. */
    private static ErrorCode translate(ErrorCode error, int version) {
        return switch (error) {
            case NETWORK_EXCEPTION, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                ErrorCode.NOT_ENOUGH_REPLICAS;
            case CONCURRENT_TRANSACTIONS -> version >= IMPLICIT_ADD_VERSION ? error : ErrorCode.NOT_ENOUGH_REPLICAS;
            case TRANSACTION_ABORTABLE -> version >= ABORTABLE_VERSION ? error : ErrorCode.INVALID_TXN_STATE;
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            default -> error;
        };
    }
}
