package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.RawRequests;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;

/** A committed, an aborted and an open transaction. Each has one record, named after its transactional id, and one offset. */
final class SampleTransactions {
    private static final TopicPartition OUTPUT = new TopicPartition(BrokerContents.UNLISTED + "transactions", 0);
    private static final String GROUP = BrokerContents.UNLISTED + "pipeline";
    private static final String COMMITTED = "committed";
    private static final String ABORTED = "aborted";
    private static final String OPEN = "open";
    private static final String LATER = "later";
    private static final long COMMITTED_OFFSET = 3;
    private static final long PENDING_OFFSET = 5;

    private SampleTransactions() {}

    static void write(String bootstrap, Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(admin, OUTPUT.topic());
        try (Producer<String, String> producer = begin(bootstrap, COMMITTED, COMMITTED_OFFSET)) {
            producer.commitTransaction();
        }
        try (Producer<String, String> producer = begin(bootstrap, ABORTED, 4)) {
            producer.abortTransaction();
        }
        // A close that may wait would abort the transaction.
        begin(bootstrap, OPEN, PENDING_OFFSET).close(Duration.ZERO);
        SampleData.append(bootstrap, OUTPUT, List.of(LATER));
    }

    @SuppressWarnings("removal") // The group has no consumer that could provide its metadata.
    private static Producer<String, String> begin(String bootstrap, String id, long offset)
            throws ExecutionException, InterruptedException {
        Producer<String, String> producer = producer(bootstrap, id);
        producer.beginTransaction();
        producer.send(SampleData.record(OUTPUT, id)).get();
        producer.sendOffsetsToTransaction(
                Map.of(SampleData.ORDERS, new OffsetAndMetadata(offset)), new ConsumerGroupMetadata(GROUP));
        return producer;
    }

    static Producer<String, String> producer(String bootstrap, String id) {
        Producer<String, String> producer =
                SampleData.producer(bootstrap, Map.of("transactional.id", id, "transaction.timeout.ms", "900000"));
        producer.initTransactions();
        return producer;
    }

    /** The open transaction hides its record, a later one and its offset, until its producer commits it. */
    static void assertOpenTransactionCommits(RowlockProcess node) throws ExecutionException, InterruptedException {
        try (Admin admin = SampleData.admin(node.bootstrap());
                RawRequests requests = new RawRequests(node)) {
            assertThat(describe(admin, COMMITTED).state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
            assertThat(describe(admin, ABORTED).state()).isEqualTo(TransactionState.COMPLETE_ABORT);
            TransactionDescription open = describe(admin, OPEN);
            assertThat(open.state()).isEqualTo(TransactionState.ONGOING);
            assertThat(SampleData.committedValues(node.bootstrap(), OUTPUT)).containsExactly(COMMITTED);
            assertThat(offset(admin)).isEqualTo(COMMITTED_OFFSET);

            // A stock producer cannot resume a transaction.
            EndTxnRequestData commit = new EndTxnRequestData()
                    .setTransactionalId(OPEN)
                    .setProducerId(open.producerId())
                    .setProducerEpoch((short) open.producerEpoch())
                    .setCommitted(true);
            EndTxnRequest request = new EndTxnRequest.Builder(commit, true).build((short) 5);
            assertThat(requests.ask(ApiKeys.END_TXN, request, EndTxnResponse.class)
                            .error())
                    .isEqualTo(Errors.NONE);
            SampleData.awaitValues(node.bootstrap(), OUTPUT, List.of(COMMITTED, OPEN, LATER));
            Wait.until("the pending offset is committed", () -> offset(admin) == PENDING_OFFSET);
        }
    }

    /** The open transaction is aborted: by its timeout if that has passed since the recording, and otherwise by the next producer. */
    static void assertOpenTransactionAborts(String bootstrap) throws ExecutionException, InterruptedException {
        try (Admin admin = SampleData.admin(bootstrap);
                Producer<String, String> successor = producer(bootstrap, OPEN)) {
            successor.beginTransaction();
            successor.send(SampleData.record(OUTPUT, "successor")).get();
            successor.commitTransaction();
            SampleData.awaitValues(bootstrap, OUTPUT, List.of(COMMITTED, LATER, "successor"));
            assertThat(offset(admin)).isEqualTo(COMMITTED_OFFSET);
        }
    }

    private static TransactionDescription describe(Admin admin, String id)
            throws ExecutionException, InterruptedException {
        return admin.describeTransactions(List.of(id)).description(id).get();
    }

    private static long offset(Admin admin) throws ExecutionException, InterruptedException {
        var offsets = admin.listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get();
        return Objects.requireNonNull(offsets.get(SampleData.ORDERS)).offset();
    }
}
