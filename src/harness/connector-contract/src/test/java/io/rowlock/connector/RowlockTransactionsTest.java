package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.client.ProducerFencedException;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** Runs the contract on this connector, and tests its own guarantees. */
class RowlockTransactionsTest extends TransactionsContract {

    @ApplicationScoped
    static class Out implements Transactions {

        @Inject
        @Channel("out")
        KafkaTransactions<String> out;

        @Override
        public Uni<Void> run(BiFunction<Consumer<String>, Runnable, Uni<Void>> work) {
            return out.withTransaction(emitter -> work.apply(emitter::send, emitter::markForAbort));
        }

        @Override
        public Uni<Void> runAndAck(Message<?> message, BiFunction<Consumer<String>, Runnable, Uni<Void>> work) {
            return out.withTransactionAndAck(message, emitter -> work.apply(emitter::send, emitter::markForAbort));
        }

        @Override
        public boolean isInProgress() {
            return out.isTransactionInProgress();
        }
    }

    RowlockTransactionsTest() {
        super(new RowlockDialect(), Out.class);
    }

    @Test
    void anAbortDropsTheRecordsThatAreAlreadyBuffered(EmbeddedBroker broker) {
        new Topics(broker).write("topic", Topics.numbers(0, 15));
        try (Application application = Application.start(processor(broker), Out.class, RecordCopier.class)) {
            assertCopiedOnce(broker, 15);
            assertThat(application.isAlive()).isTrue();
        }
    }

    /** Holds its transactions open until the test releases them. */
    @ApplicationScoped
    static class StalledCopier {

        private final CompletableFuture<Void> released = new CompletableFuture<>();

        @Inject
        Transactions transactions;

        @Incoming("in")
        Uni<Void> read(Message<List<String>> batch) {
            return transactions.runAndAck(batch, (send, abort) -> {
                batch.getPayload().forEach(send);
                return Uni.createFrom().completionStage(released.copy());
            });
        }

        void release() {
            released.complete(null);
        }
    }

    @Test
    void aTransactionCannotCommitRecordsOfPartitionsThatHaveMoved(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", Topics.numbers(0, 10));
        // The range assignor revokes all partitions. With failure-strategy=fail, a nack would stop the channel.
        String[] attributes = {
            "batch",
            "true",
            "partition.assignment.strategy",
            "RangeAssignor",
            "revoke-timeout",
            "1",
            "failure-strategy",
            "fail"
        };
        try (Application stalled = Application.start(processor(broker, attributes), Out.class, StalledCopier.class)) {
            Wait.until("a transaction is open", () -> stalled.bean(Out.class).isInProgress());
            try (Application other = Application.start(processor(broker, attributes), Out.class, StalledCopier.class)) {
                other.bean(StalledCopier.class).release();
                Wait.until(
                        "the other member has committed",
                        () -> !topics.committed(IncomingConfig.GROUP, "topic").isEmpty());
                stalled.bean(StalledCopier.class).release();
                assertCopiedOnce(broker, 10);
                assertThat(stalled.isAlive()).isTrue();
            }
        }
    }

    @Test
    void aFencedChannelFailsItsTransactionsAndLiveness(EmbeddedBroker broker) {
        Map<String, String> config = writer(broker);
        try (Application old = Application.start(config, Out.class)) {
            await(write(old.bean(Out.class), Topics.numbers(0, 2_000)));
            try (Application successor = Application.start(config, Out.class)) {
                await(write(successor.bean(Out.class), "new"));
                assertThatThrownBy(() -> await(write(old.bean(Out.class), "zombie")))
                        .isInstanceOf(ProducerFencedException.class);
                assertThat(old.isAlive()).isFalse();
                assertThat(Topics.readCommitted(broker).readValues("out", 2_001))
                        .endsWith("1999", "new");
            }
        }
    }

    @Test
    void aChannelThatCommitsOffsetsItselfStopsWithTheReason(EmbeddedBroker broker) {
        new Topics(broker).write("topic", "a");
        try (Application application = Application.start(
                processor(broker, "commit-strategy", "throttled", "revoke-timeout", "1"),
                Out.class,
                RecordCopier.class)) {
            Wait.until("the channel has stopped", () -> !application.isAlive());
            assertThat(application.liveness()).contains("cannot be processed exactly once", "commit-strategy=ignore");
        }
    }

    @Test
    void transactionsWithoutATransactionalIdFailTheStart(EmbeddedBroker broker) {
        Map<String, String> config = writer(broker);
        config.remove("mp.messaging.outgoing.out.transactional.id");
        assertThatThrownBy(() -> Application.start(config, Out.class))
                .hasStackTraceContaining("needs an outgoing channel with connector=rowlock and a transactional.id");
    }

    @Test
    void aTransactionalChannelNacksMessagesOutsideATransaction(EmbeddedBroker broker) {
        try (Application application = Application.start(writer(broker), OutgoingContract.Writer.class)) {
            assertThatThrownBy(() -> application
                            .bean(OutgoingContract.Writer.class)
                            .send("plain")
                            .join())
                    .hasMessageContaining("only KafkaTransactions can write to it");
        }
    }
}
