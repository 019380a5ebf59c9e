package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaTransactionsTest extends TransactionsContract {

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

    SmallRyeKafkaTransactionsTest() {
        super(new SmallRyeKafkaDialect(), Out.class);
    }
}
