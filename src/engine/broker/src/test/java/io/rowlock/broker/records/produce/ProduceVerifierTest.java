package io.rowlock.broker.records.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.transaction.TransactionVerifier;
import io.rowlock.broker.partition.transaction.TransactionalWrite;
import io.rowlock.protocol.ErrorCode;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProduceVerifierTest {

    private static final PartitionId PARTITION = new PartitionId(new UUID(1, 1), 0);

    @ParameterizedTest
    @CsvSource({
        "3, NOT_COORDINATOR, NOT_ENOUGH_REPLICAS",
        "13, COORDINATOR_NOT_AVAILABLE, NOT_ENOUGH_REPLICAS",
        "11, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
        "12, CONCURRENT_TRANSACTIONS, CONCURRENT_TRANSACTIONS",
        "10, TRANSACTION_ABORTABLE, INVALID_TXN_STATE",
        "11, TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
        "12, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "9, INVALID_PRODUCER_ID_MAPPING, INVALID_PRODUCER_ID_MAPPING"
    })
    void translatesErrorsForEachVersion(int version, ErrorCode fromCoordinator, ErrorCode forProducer) {
        ProduceVerifier verifier = new ProduceVerifier((id, producerId, epoch, partition, add) -> {
            assertThat(add).isEqualTo(version >= 12);
            return CompletableFuture.completedFuture(new TransactionVerifier.Result(fromCoordinator, 4, 9));
        });
        assertThat(verifier.write("t", version).verify(1, (short) 0, PARTITION))
                .isCompletedWithValue(new TransactionVerifier.Result(forProducer, 4, 9));
    }

    @Test
    void limitsTheRunningVerifications() {
        CompletableFuture<TransactionVerifier.Result> response = new CompletableFuture<>();
        TransactionalWrite write =
                new ProduceVerifier((id, producerId, epoch, partition, add) -> response).write("t", 12);
        for (int i = 0; i < ProduceVerifier.RUNNING_MAX; i++) {
            assertThat(write.verify(i, (short) 0, PARTITION)).isNotDone();
        }
        assertThat(write.verify(0, (short) 0, PARTITION))
                .isCompletedWithValue(new TransactionVerifier.Result(ErrorCode.NOT_ENOUGH_REPLICAS, -1));
        TransactionVerifier.Result verified = new TransactionVerifier.Result(ErrorCode.NONE, 1);
        response.complete(verified);
        assertThat(write.verify(0, (short) 0, PARTITION)).isCompletedWithValue(verified);
    }
}
