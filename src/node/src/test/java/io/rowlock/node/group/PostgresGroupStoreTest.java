package io.rowlock.node.group;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.broker.group.store.GroupStoreContract;
import io.rowlock.node.metadata.PostgresMetadataStore;
import io.rowlock.node.metadata.PostgresResource;
import io.rowlock.node.metadata.TestDatabase;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the {@code GroupStore} contract tests against PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresGroupStoreTest implements GroupStoreContract {

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresGroupStore groups;
    private final PostgresGroupStore second;

    @Inject
    PostgresGroupStoreTest(
            AgroalDataSource dataSource,
            @DataSource("coordinator") AgroalDataSource coordinatorSource,
            PostgresMetadataStore metadata,
            PostgresGroupStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
        this.second = new PostgresGroupStore(coordinatorSource);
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
    public GroupStore groups() {
        return groups;
    }

    @Override
    public GroupStore secondGroups() {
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
