package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.Cluster;
import io.rowlock.testkit.tier.LongTier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Repeats {@link LedgerTest} with Quarkus in the cluster's database, and Spring Boot in an attached one. */
@LongTier
class SwappedLedgerTest {

    @RegisterExtension
    @Order(1)
    static final Ledger ledger = new Ledger(LedgerApplication.QUARKUS, LedgerApplication.SPRING);

    @RegisterExtension
    @Order(2)
    static final Cluster cluster = Cluster.linked("swapped-ledger", ledger::nodeSettings);

    @Test
    @Timeout(value = 2, unit = TimeUnit.DAYS)
    void everyTransferIsBookedAndEmittedOnceAndInOrder() {
        new LedgerScenario(ledger, cluster).run();
    }
}
