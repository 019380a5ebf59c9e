package io.rowlock.ledgerapp;

import io.rowlock.connector.Record;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Debits the payer or credits the payee, depending on the setting {@code ledger.side}. */
@Singleton
public class Bookkeeper {

    /** Prolongs each transaction, so that faults often strike an open one. */
    private static final long WORK_MILLIS = Long.getLong("ledger.work-ms", 5);

    private final boolean debits;

    Bookkeeper(@ConfigProperty(name = "ledger.side") String side) {
        this.debits = side.equals("debit");
    }

    /** @param transfer its number, payer, payee and amount, separated by spaces */
    @Incoming("in")
    @Outgoing("out")
    @Transactional
    Record<String, String> book(String transfer) throws InterruptedException {
        String[] fields = transfer.split(" ", -1);
        long amount = Long.parseLong(fields[3]);
        Account.add(Integer.parseInt(fields[debits ? 1 : 2]), debits ? -amount : amount);
        Posting posting = new Posting();
        posting.transfer = transfer;
        posting.persist();
        Thread.sleep(WORK_MILLIS);
        return Record.of(fields[1], transfer);
    }
}
