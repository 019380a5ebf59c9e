package io.rowlock.store.group;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.GroupStoreContract;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the {@code CoordinatorStore} contract tests against PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresCoordinatorStoreTest implements GroupStoreContract {

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;
    private final PostgresCoordinatorStore second;

    @Inject
    PostgresCoordinatorStoreTest(
            AgroalDataSource dataSource,
            @DataSource("coordinator") AgroalDataSource coordinatorSource,
            PostgresMetadataStore metadata,
            PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
        this.second = new PostgresCoordinatorStore(coordinatorSource);
    }

    @BeforeEach
    void emptyTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
    }

    @Override
    public MetadataStore metadata() {
        return metadata;
    }

    @Override
    public CoordinatorStore groups() {
        return groups;
    }

    @Override
    public CoordinatorStore secondGroups() {
        return second;
    }

    @Override
    public MetadataStore seenBy(LastSeenMetadata node) {
        metadata.detectRollbacks(node);
        return metadata;
    }

    @AfterEach
    void forgetTheNode() {
        metadata.detectRollbacks(LastSeenMetadata.NONE);
    }

    @Override
    public void elapse(Duration time) {
        TestDatabase.ageLeases(dataSource, time);
        TestDatabase.ageGroups(dataSource, time);
    }
}
