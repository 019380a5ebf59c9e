package io.rowlock.serviceapp;

import io.rowlock.connector.Record;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The service with a method for batches, which emits a receipt for each payment. */
@Singleton
public class RowlockBatches {

    /** It is created at its first use, so its channel may be disabled. */
    @ApplicationScoped
    static class Receipts {
        private final Emitter<Record<String, String>> emitter;

        Receipts(@Channel("batch-receipts") Emitter<Record<String, String>> emitter) {
            this.emitter = emitter;
        }

        void send(String key, String receipt) {
            var unused = emitter.send(Record.of(key, receipt));
        }
    }

    private final Receipts receipts;

    RowlockBatches(Receipts receipts) {
        this.receipts = receipts;
    }

    @Incoming("batches")
    @Transactional
    void book(List<String> payments) {
        payments.forEach(payment -> receipts.send(payment.strip(), Account.book(payment)));
    }
}
