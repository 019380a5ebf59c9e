package io.rowlock.sqlapp;

import io.quarkus.arc.Unremovable;
import io.smallrye.reactive.messaging.MutinyEmitter;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Sends to an outbox in each phase of a transaction, and has an inbox whose method throws an error. */
@Singleton
@Unremovable
class Senders {

    record Phases(String origin) {}

    final List<String> rejections = new CopyOnWriteArrayList<>();
    private final MutinyEmitter<Ticket> tickets;

    Senders(@Channel("tickets") MutinyEmitter<Ticket> tickets) {
        this.tickets = tickets;
    }

    void send(Ticket ticket) {
        tickets.sendAndForget(ticket);
    }

    void before(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Phases event) {
        trySend(event, "before");
    }

    void after(@Observes(during = TransactionPhase.AFTER_SUCCESS) Phases event) {
        trySend(event, "after");
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void afterInNewTransaction(@Observes(during = TransactionPhase.AFTER_SUCCESS) Phases event) {
        trySend(event, "new");
    }

    private void trySend(Phases event, String phase) {
        Ticket ticket = new Ticket();
        ticket.origin = event.origin();
        ticket.text = phase;
        try {
            send(ticket);
        } catch (IllegalStateException e) {
            rejections.add(phase + ": " + e.getMessage());
        }
    }

    @Incoming("fatal")
    @Transactional
    void fatal(String value) {
        throw new OutOfMemoryError(value);
    }
}
