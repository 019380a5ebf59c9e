package io.rowlock.store.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.ShareStateStoreContract;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Outcome;
import io.rowlock.broker.coordinator.store.share.ShareStateStore.Stored;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract, and calls that meet a running write. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresShareStateStoreTest extends ShareStateStoreContract {
    @Inject
    AgroalDataSource dataSource;

    @Inject
    PostgresMetadataStore metadata;

    @Inject
    PostgresCoordinatorStore groups;

    @BeforeEach
    void resetTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
        createSharePartitions();
    }

    @Override
    protected MetadataStore metadata() {
        return metadata;
    }

    @Override
    protected CoordinatorStore groups() {
        return groups;
    }

    @Test
    void aLockedRowDoesNotDelayTheOthers() throws SQLException {
        Stored locked = takeOver(KEY, 3);
        Stored other = takeOver(OF_OTHER_TOPIC, 3);
        List<Outcome> outcomes = Sql.inTransaction(dataSource, sql -> {
            ShareStateRows.write(sql, List.of(next(locked, 1, STATE)));
            return write(next(locked, 2, STATE), next(other, 1, STATE));
        });

        assertThat(outcomes).containsExactly(Outcome.LOCKED, Outcome.WRITTEN);
    }

    @Test
    void aTakeoverReturnsTheWriteThatItWaitedFor() throws SQLException {
        Stored old = takeOver(KEY, 3);
        CompletionStage<List<Stored>> taken = Sql.inTransaction(dataSource, sql -> {
            ShareStateRows.write(sql, List.of(next(old, 1, STATE)));
            CompletionStage<List<Stored>> waiting = store().takeOver(Map.of(KEY, 4));
            Wait.until(
                    "the takeover waits for the lock",
                    () -> TestDatabase.ask(dataSource, "SELECT count(*) > 0 FROM pg_locks WHERE NOT granted")
                            .equals("t"));
            return waiting;
        });

        assertThat(Wait.result(taken)).extracting(Stored::state).containsExactly(STATE);
    }
}
