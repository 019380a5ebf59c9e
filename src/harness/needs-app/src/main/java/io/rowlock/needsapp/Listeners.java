package io.rowlock.needsapp;

import io.rowlock.connector.KafkaRequestReply;
import io.rowlock.connector.KafkaTransactions;
import io.rowlock.connector.ScheduledDelivery;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.inject.Singleton;
import java.time.Instant;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The channels that use only the brokers. */
@Singleton
public class Listeners {

    private final MutinyEmitter<String> results;
    private final KafkaTransactions<String> transactions;
    private final KafkaRequestReply<String, String> requests;

    Listeners(
            @Channel("results") MutinyEmitter<String> results,
            @Channel("atomic") KafkaTransactions<String> transactions,
            @Channel("requests") KafkaRequestReply<String, String> requests) {
        this.results = results;
        this.transactions = transactions;
        this.requests = requests;
    }

    @Incoming("shop-plain")
    Uni<Void> plain(String payment) {
        return results.send("plain " + Payments.check(payment));
    }

    @Incoming("queue")
    Uni<Void> queue(String payment) {
        return results.send("queue " + Payments.check(payment));
    }

    @Incoming("copied")
    Uni<Void> copy(Message<String> payment) {
        return transactions.withTransactionAndAck(payment, emitter -> {
            emitter.send("copied " + payment.getPayload());
            return Uni.createFrom().voidItem();
        });
    }

    /** The result is a reply that has waited in the scheduling topic. */
    @Incoming("watched")
    Uni<Void> watch(String payment) {
        return requests.request(payment)
                .chain(quote ->
                        results.sendMessage(Message.of(quote).addMetadata(ScheduledDelivery.at(Instant.EPOCH))));
    }

    @Incoming("prices")
    @Outgoing("quotes")
    String quote(String payment) {
        return "quoted " + payment;
    }
}
