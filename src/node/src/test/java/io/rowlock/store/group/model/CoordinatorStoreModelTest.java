package io.rowlock.store.group.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.tier.BothTiers;
import io.rowlock.testkit.tier.Tier;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the group, transaction and share stores in PostgreSQL with those in memory under random calls. {@code
 * -Drowlock.coordinator.histories=<n>} runs more histories, starting at {@code -Drowlock.coordinator.seed=<n>}.
 *
 * <p>Calls run one at a time. Races, the positions of {@code rowlock.consume} and an operator's abort requests exist only in
 * PostgreSQL, and have their own tests.
 */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@BothTiers
class CoordinatorStoreModelTest {

    private static final int STEPS = 200;
    private static final int DEFAULT_HISTORIES = 4;

    /** The minimum count of each event in {@link #DEFAULT_HISTORIES} histories. A longer run needs proportionally more. */
    private static final Map<String, Integer> MINIMUM_COUNTS = Map.ofEntries(
            Map.entry("claim continued a hold", 6),
            Map.entry("claim got no slot", 10),
            Map.entry("claim got slots", 20),
            Map.entry("commit found after a restore", 1),
            Map.entry("commit of a single offset", 5),
            Map.entry("commit to a missing topic", 5),
            Map.entry("copy COMMITTED_LOCALLY", 10),
            Map.entry("copy STALE", 1),
            Map.entry("copy STORED", 10),
            Map.entry("decision met another producer's offset", 7),
            Map.entry("expiry met a committed and a pending offset", 20),
            Map.entry("group deleted with pending offsets", 2),
            Map.entry("group expired", 10),
            Map.entry("group written in part", 4),
            Map.entry("invalid call rejected", 3),
            Map.entry("offset expired", 10),
            Map.entry("pending offset aborted", 7),
            Map.entry("pending offset committed", 25),
            Map.entry("pending offset deleted", 2),
            Map.entry("pending offset for a missing topic", 8),
            Map.entry("pending offset rejected", 15),
            Map.entry("pending offset superseded", 5),
            Map.entry("share takeover fenced", 1),
            Map.entry("share write FENCED", 15),
            Map.entry("share write WRITTEN", 8),
            Map.entry("share-partition deleted", 1),
            Map.entry("share-partition taken over", 7),
            Map.entry("slots released", 3),
            Map.entry("slots split", 1),
            Map.entry("timeline started", 1),
            Map.entry("topic deleted with pending offsets", 2),
            Map.entry("transactional id deleted", 3),
            Map.entry("write after a lost write", 4),
            Map.entry("write lost all slots", 25),
            Map.entry("write lost some slots", 3));

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;

    @Inject
    CoordinatorStoreModelTest(
            AgroalDataSource dataSource, PostgresMetadataStore metadata, PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
    }

    @Test
    @Timeout(3_600)
    void behavesLikeTheInMemoryStores() throws SQLException {
        long first = Long.getLong("rowlock.coordinator.seed", 0);
        int histories = Integer.getInteger("rowlock.coordinator.histories", Tier.choose(DEFAULT_HISTORIES, 24));
        Map<String, Integer> events = new TreeMap<>();
        Map<Long, Throwable> failures = new TreeMap<>();
        for (long seed = first; seed < first + histories; seed++) {
            TestDatabase.empty(dataSource);
            StorePair stores = new StorePair(new ComparedStore(metadata, groups, this::seenBy, this::elapse));
            try {
                new RandomHistory(seed, stores).run(STEPS);
            } catch (AssertionError | RuntimeException e) {
                failures.put(seed, new AssertionError(describe(seed, e, stores), e));
            } finally {
                metadata.detectRollbacks(LastSeenMetadata.NONE);
            }
            stores.events().forEach((event, count) -> events.merge(event, count, Integer::sum));
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "The stores differ with the seeds " + failures.keySet(),
                    failures.values().iterator().next());
        }
        System.getLogger(getClass().getName())
                .log(System.Logger.Level.INFO, "Compared {0} histories: {1}", histories, events);
        MINIMUM_COUNTS.forEach((event, minimum) -> assertThat(events.getOrDefault(event, 0))
                .as(event)
                .isGreaterThanOrEqualTo(minimum * (histories / DEFAULT_HISTORIES)));
    }

    private static String describe(long seed, Throwable failure, StorePair stores) {
        String text = "-Drowlock.coordinator.histories=1 -Drowlock.coordinator.seed=" + seed + "\n"
                + failure.getMessage() + "\nHistory:\n" + stores.history();
        return text.replace("\0", "\\0");
    }

    private MetadataStore seenBy(LastSeenMetadata node) {
        metadata.detectRollbacks(node);
        return metadata;
    }

    private void elapse(Duration time) {
        TestDatabase.ageLeases(dataSource, time);
        TestDatabase.ageGroups(dataSource, time);
    }
}
