package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.rules.LeaderIsolation;
import io.rowlock.broker.cluster.store.BalancerContract;
import io.rowlock.broker.cluster.store.LeadershipStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the leadership contracts on PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@SafetyTier
class PostgresLeadershipTest extends BalancerContract {

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore store;

    @Inject
    PostgresLeadershipTest(AgroalDataSource dataSource, PostgresMetadataStore store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    @BeforeEach
    void emptyTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
    }

    private Set<PartitionId> forsaken(Map<Integer, Set<Integer>> witnesses) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return new PostgresReader(new Sql(connection), null)
                    .partitionsLedBy(1, witnesses.keySet(), LeaderIsolation.CONNECTED_REPLICAS_MIN)
                    .keySet();
        }
    }

    /** Or each word of a witness would bring all that the silent node leads. */
    @Test
    void onlyPartitionsThatOthersMayLeadAreRead() throws SQLException {
        join(1, 2, 3, 4);
        PartitionId three = create(1, 2, 3);
        create(1, 2);
        create(1);
        assertThat(forsaken(Map.of(2, Set.of(3), 3, Set.of(2)))).containsExactly(three);
        assertThat(forsaken(Map.of(2, Set.of()))).isEmpty();
        assertThat(forsaken(Map.of(3, Set.of(4), 4, Set.of(3)))).isEmpty();
    }

    @Test
    void olderNodesAreFoundBeforeTheMigration() throws SQLException {
        NodeFeatures none = new NodeFeatures(FeatureLevels.NONE, FeatureUpgrade.AUTO);
        for (int id = 1; id <= 3; id++) {
            register(registration(id, new UUID(id, id), false).with(none));
        }
        Wait.result(store.releaseLease(3, epoch(3)));
        try (Connection connection = dataSource.getConnection()) {
            assertThat(OlderNodes.running(connection, 1)).containsExactly(2);

            Wait.result(store.releaseLease(1, epoch(1)));
            join(2);
            assertThat(OlderNodes.running(connection, 1)).isEmpty();
        }
    }

    /** Release 0.0.1 raises its broker epoch and declares no features. */
    @Test
    void theDatabaseRejectsARegistrationThatDeclaresNoFeatures() throws SQLException {
        join(1);
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("UPDATE rowlock.node SET broker_epoch = broker_epoch + 1"))
                    .hasMessageContaining("Node 1 runs a release that does not support")
                    .hasFieldOrPropertyWithValue("SQLState", "58000");
        }
    }

    @Test
    void everyTableStaysWritableInAPublication() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            assertThat(new Sql(connection).list("""
                    SELECT relname FROM pg_class AS c
                    WHERE relnamespace = 'rowlock'::regnamespace AND relkind = 'r' AND relpersistence = 'p' AND relreplident <> 'f'
                      AND pg_get_replica_identity_index(c.oid) IS NULL
                    """, row -> row.getString(1))).isEmpty();
        }
    }

    @Test
    void noViewLetsACallersConditionSeeOtherEntries() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            assertThat(new Sql(connection).list("""
                    SELECT coalesce('security_barrier=true' = ANY (c.reloptions), false)
                    FROM information_schema.view_table_usage AS u
                    JOIN pg_class AS c ON c.oid = ('rowlock.' || u.view_name)::regclass
                    WHERE u.table_schema = 'rowlock' AND u.table_name = 'entry'
                    """, row -> row.getBoolean(1)))
                    .isNotEmpty()
                    .containsOnly(true);
        }
    }

    @Test
    void aViewShowsTheStoredAcls() throws SQLException {
        join(1);
        Acl acl = new Acl(
                ResourceType.TOPIC,
                PatternType.PREFIXED,
                "a,\"b",
                "User:c",
                "10.0.0.0/8",
                AclOperation.READ,
                Permission.DENY);
        Wait.result(store.updateEntries(entries -> AclRules.create(entries, List.of(acl))));
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT concat_ws(' ', resource_type, pattern_type, resource_name, principal, host, operation, permission)"
                                + " FROM rowlock.v_acls")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getString(1)).isEqualTo("TOPIC PREFIXED a,\"b User:c 10.0.0.0/8 READ DENY");
        }
    }

    @Test
    void aViewShowsTheOwnerOfADeclaredDatabase() throws SQLException {
        join(1);
        Wait.result(store.updateEntries(entries -> {
            new DatabaseDefinition("shop", "url", "nodes", "", "", List.of("a", "b"), "team", false, "secret")
                    .storeIn(entries);
            new DatabaseDefinition("manual", "url", "nodes", "", "", List.of(), "", false, "secret").storeIn(entries);
            return true;
        }));
        assertThat(TestDatabase.ask(
                        dataSource,
                        "SELECT string_agg(concat_ws(' ', owner, kind, name), ',') FROM rowlock.v_declarations"))
                .isEqualTo("team database shop");
    }

    @Override
    public MetadataStore store() {
        return store;
    }

    @Override
    public LeadershipStore leadership() {
        return store;
    }

    @Override
    public void elapse(Duration time) {
        TestDatabase.ageLeases(dataSource, time);
    }
}
