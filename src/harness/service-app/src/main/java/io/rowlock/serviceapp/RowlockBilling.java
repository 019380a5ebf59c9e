package io.rowlock.serviceapp;

import io.rowlock.connector.Record;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The service with an exactly-once channel and an outbox channel. */
@Singleton
public class RowlockBilling {

    @Incoming("payments")
    @Outgoing("receipts")
    @Transactional
    Record<String, String> book(String payment) {
        return Record.of(payment.strip(), Account.book(payment));
    }
}
