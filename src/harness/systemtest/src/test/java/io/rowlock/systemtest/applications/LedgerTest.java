package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.Cluster;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the {@link LedgerScenario} with Spring Boot in the cluster's database, and Quarkus in an attached one. */
@SafetyTier
class LedgerTest {

    @RegisterExtension
    @Order(1)
    static final Ledger ledger = new Ledger(LedgerApplication.SPRING, LedgerApplication.QUARKUS);

    @RegisterExtension
    @Order(2)
    static final Cluster cluster = Cluster.linked("ledger", ledger::nodeSettings);

    @Test
    @Timeout(value = 2, unit = TimeUnit.DAYS)
    void everyTransferIsBookedAndEmittedOnceAndInOrder() {
        new LedgerScenario(ledger, cluster).run();
    }
}
