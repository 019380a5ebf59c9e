package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.StoreModelCheck;
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the PostgreSQL store with the in-memory store under random calls. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresStoreModelTest {

    private static final int STEPS = 250;

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore store;

    @Inject
    PostgresStoreModelTest(AgroalDataSource dataSource, PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    @Test
    @Simulation
    void behavesLikeTheInMemoryStore() throws Exception {
        // The check that every outcome occurs is made for all of these seeds.
        Seeds seeds = Seeds.of(8, 8);
        Map<String, Integer> happened = new TreeMap<>();
        seeds.runOneAtATime(
                seed -> {
                    TestDatabase.empty(dataSource);
                    return new StoreModelCheck(seed, store, store, time -> TestDatabase.ageLeases(dataSource, time))
                            .run(STEPS);
                },
                events -> events.forEach((what, times) -> happened.merge(what, times, Integer::sum)));
        System.getLogger(getClass().getName()).log(System.Logger.Level.INFO, "compared: {0}", happened);
        if (seeds.includeTheFixedOnes()) {
            assertEveryOutcomeOccurred(happened);
        }
    }

    private static void assertEveryOutcomeOccurred(Map<String, Integer> happened) {
        assertThat(happened.keySet())
                .anyMatch(what -> what.matches("depose of [1-9]"))
                .anyMatch(what -> what.matches("silent [1-9]"));
        assertThat(happened)
                .containsKeys(
                        "alter ALTERED",
                        "alter INELIGIBLE",
                        "alter NOT_LEADER",
                        "alter STALE",
                        "depose of 0",
                        "elect PREFERRED PREFERRED_NOT_AVAILABLE",
                        "elect UNCLEAN ELECTED",
                        "reassign ACCEPTED",
                        "reassign DONE",
                        "reassign REPLICATION_FACTOR_CHANGED",
                        "reassign NOT_IN_PROGRESS",
                        "register again",
                        "register elsewhere",
                        "register lacking",
                        "register refused",
                        "renew CONFIRMED",
                        "renew FENCED",
                        "renew REPLACED",
                        "report false",
                        "report true",
                        "testify false",
                        "testify true");
    }
}
