package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RecoveryContract;
import io.rowlock.broker.cluster.store.RegistrationResult.Registered;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.testkit.tier.SafetyTier;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the recovery contract on PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@SafetyTier
class PostgresRecoveryTest extends RecoveryContract<PostgresMetadataStore> {

    private final AgroalDataSource dataSource;
    private final AgroalDataSource leaseSource;

    @Inject
    PostgresRecoveryTest(AgroalDataSource dataSource, @DataSource("lease") AgroalDataSource leaseSource) {
        this.dataSource = dataSource;
        this.leaseSource = leaseSource;
    }

    @BeforeEach
    void emptyTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
    }

    /** Its lease runs already, and a slow disk may take longer than that. */
    @Test
    void aRegistrationCompletesBeforeItsPositionIsPersisted() {
        List<Long> noted = new ArrayList<>();
        PostgresMetadataStore store = access(new LastSeenMetadata() {
            @Override
            public @Nullable TimelinePosition latest() {
                return null;
            }

            @Override
            public void advanceTo(TimelinePosition mark) {
                noted.add(mark.version());
            }

            @Override
            public MetadataImage image() {
                return MetadataImage.EMPTY;
            }

            @Override
            public Set<Integer> nodes() {
                return Set.of();
            }
        });
        NodeRegistration node = new NodeRegistration(1, new UUID(1, 1), null, Map.of(), Duration.ofSeconds(6));
        Registered registered =
                (Registered) store.register(node).toCompletableFuture().join();
        assertThat(noted).isEmpty();
        store.changesSince(0).toCompletableFuture().join();
        assertThat(noted).contains(registered.version());
    }

    @Override
    public PostgresMetadataStore access(LastSeenMetadata witness) {
        PostgresMetadataStore store = new PostgresMetadataStore(dataSource, leaseSource);
        store.detectRollbacks(witness);
        return store;
    }

    @Override
    public Runnable backUp() {
        return TestDatabase.backUp(dataSource);
    }

    @Override
    public void confirmAccessRights() {
        assertThatNoException()
                .isThrownBy(() -> TestDatabase.run(dataSource, "SELECT rowlock.confirm_access_rights()"));
    }

    @Override
    public void goOnWithout(int nodeId) {
        try {
            TestDatabase.run(dataSource, "SELECT rowlock.go_on_without(" + nodeId + ")");
        } catch (SQLException e) {
            // A node that may still say it itself is not given up: the operator hears until when.
            assertThat(e.getMessage()).contains("its lease runs until");
        }
    }
}
