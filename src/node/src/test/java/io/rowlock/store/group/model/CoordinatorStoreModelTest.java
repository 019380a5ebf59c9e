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
import io.rowlock.testkit.seed.Seeds;
import io.rowlock.testkit.seed.Simulation;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Compares the group, transaction and share stores in PostgreSQL with those in memory under random calls.
 *
 * <p>Calls run one at a time. Races, the positions of {@code rowlock.consume} and an operator's abort requests exist only in
 * PostgreSQL, and have their own tests.
 */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class CoordinatorStoreModelTest {

    private static final int STEPS = 200;
    private static final int COUNTED_HISTORIES = 4;

    /** The minimum count of each event in {@link #COUNTED_HISTORIES} histories. A longer run needs proportionally more. */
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
    @Simulation
    void behavesLikeTheInMemoryStores() throws InterruptedException {
        Seeds seeds = Seeds.of(8, COUNTED_HISTORIES);
        Map<String, Integer> events = new TreeMap<>();
        seeds.runOneAtATime(
                this::run,
                stores -> stores.events().forEach((event, count) -> events.merge(event, count, Integer::sum)));
        System.getLogger(getClass().getName()).log(System.Logger.Level.INFO, "Compared {0}: {1}", seeds, events);
        if (seeds.includeTheFixedOnes()) {
            MINIMUM_COUNTS.forEach((event, minimum) -> assertThat(events.getOrDefault(event, 0))
                    .as(event)
                    .isGreaterThanOrEqualTo(minimum * (seeds.count() / COUNTED_HISTORIES)));
        }
    }

    private StorePair run(long seed) throws SQLException {
        TestDatabase.empty(dataSource);
        StorePair stores = new StorePair(new ComparedStore(metadata, groups, this::seenBy, this::elapse));
        try {
            new RandomHistory(seed, stores).run(STEPS);
            return stores;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError((e.getMessage() + "\nHistory:\n" + stores.history()).replace("\0", "\\0"), e);
        } finally {
            metadata.detectRollbacks(LastSeenMetadata.NONE);
        }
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
