package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.GroupStoreContract;
import io.rowlock.broker.coordinator.store.GroupStoreFixture;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@code CoordinatorStore} contract tests against PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresCoordinatorStoreTest implements GroupStoreContract {

    private final AgroalDataSource dataSource;
    private final AgroalDataSource coordinatorSource;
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
        this.coordinatorSource = coordinatorSource;
        this.metadata = metadata;
        this.groups = groups;
        this.second = new PostgresCoordinatorStore(coordinatorSource);
    }

    @BeforeEach
    void emptyTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnchangedOffsetIsWrittenAgainAfterASecondOrOnANewConnection(boolean fromMember) throws SQLException {
        SimClock clock = new SimClock();
        RecentCommits recent = new RecentCommits(clock);
        Map<Integer, Long> held = held();
        List<OffsetCommit> same =
                List.of(new OffsetCommit(new OffsetKey("g", topic("t"), 0), 7, -1, "", null, fromMember));
        List<Integer> written = new ArrayList<>();
        for (AgroalDataSource source : List.of(coordinatorSource, dataSource)) {
            try (Connection connection = source.getConnection()) {
                for (int millis : List.of(0, 999, 1)) {
                    clock.advance(Duration.ofMillis(millis));
                    recent.write(connection, held, same);
                    written.add(new Sql(connection).update("DELETE FROM rowlock.committed_offset"));
                }
            }
        }
        assertThat(written).containsExactly(1, 0, 1, 1, 0, 1);
    }

    /** With the plan for the small table, the last page would reach the statement timeout. */
    @Test
    void aScanWorksAfterTheTableHasGrownSuddenly() throws SQLException {
        Wait.result(groups.commitOffsets(held(), List.of(GroupStoreFixture.commit("g", topic("t"), 0, 1))));
        for (int i = 0; i < 20; i++) {
            assertThat(Wait.result(groups.scanOffsets(null, 500)).entries()).hasSize(1);
        }
        Sql.inTransaction(dataSource, sql -> {
            sql.executeUnprepared("SET LOCAL statement_timeout = 0");
            return sql.update("""
                    INSERT INTO rowlock.committed_offset
                        (group_id, topic_id, partition_index, committed_offset, leader_epoch, metadata, committed_at)
                    SELECT group_id, topic_id, n, 1, -1, '', now() FROM rowlock.committed_offset, generate_series(1, 100000) AS n""");
        });
        assertThat(Wait.result(groups.scanOffsets(null, 2_000)).entries()).hasSize(2_000);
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
