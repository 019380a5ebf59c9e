package io.rowlock.ledgerapp;

import io.quarkus.hibernate.orm.panache.Panache;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Notes each transfer a second time, through an inbox if {@code ledger.inbox} is set. Some attempts fail after their write. */
@Singleton
public class Auditor {

    private static final int FAILURE_INTERVAL = 100;

    private final AtomicInteger attempts = new AtomicInteger();

    @Incoming("audit")
    @Transactional
    void note(String transfer) {
        Panache.getEntityManager()
                .createNativeQuery("INSERT INTO public.audit (transfer) VALUES (?1)")
                .setParameter(1, transfer)
                .executeUpdate();
        if (attempts.incrementAndGet() % FAILURE_INTERVAL == 0) {
            throw new IllegalStateException("A planned failure for " + transfer);
        }
    }
}
