package io.rowlock.node.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.registry.store.CompatibilityLevel;
import io.rowlock.registry.store.Mode;
import io.rowlock.registry.store.RegistryEntry;
import io.rowlock.registry.store.RegistryStore;
import io.rowlock.registry.store.RegistryStore.Head;
import io.rowlock.registry.store.SchemaDefinition;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.SchemaReference;
import io.rowlock.registry.store.SettingsEntry;
import io.rowlock.registry.store.StoreUnavailableException;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.schema.SchemaType;
import io.rowlock.store.database.SharedPool;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
class PostgresRegistryStoreTest {

    private static final Head FIRST = new Head(1, 10);
    private static final SchemaEntry SCHEMA = SchemaEntry.of(
                    7,
                    new SchemaDefinition(
                            SchemaType.PROTOBUF, "// größe", List.of(new SchemaReference("a.proto", "a", 2))))
            .withImportedGuid(new UUID(1, 2))
            .stamped(1);
    private static final VersionEntry VERSION = new VersionEntry("s", 3, 7, VersionEntry.State.LIVE, 2);
    private static final SettingsEntry SETTINGS = new SettingsEntry("", CompatibilityLevel.FULL, true, Mode.IMPORT, 3);
    private static final List<RegistryEntry> ENTRIES = List.of(SCHEMA, VERSION, SETTINGS);

    private final AgroalDataSource dataSource;
    private final PostgresRegistryStore store;

    @Inject
    PostgresRegistryStoreTest(AgroalDataSource dataSource) {
        this.dataSource = dataSource;
        this.store = new PostgresRegistryStore(dataSource, new SharedPool(dataSource));
    }

    @BeforeEach
    void empty() throws SQLException {
        TestDatabase.run(
                dataSource,
                "DELETE FROM rowlock.registry_schema",
                "DELETE FROM rowlock.registry_version",
                "DELETE FROM rowlock.registry_settings",
                "UPDATE rowlock.registry_head SET revision = 0, checksum = 0");
        assertThat(store.readAfter(0).head()).isEqualTo(Head.EMPTY);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void entriesAreReplacedAndReadByRevision() {
        assertThat(store.commit(Head.EMPTY, FIRST, ENTRIES)).isTrue();
        assertThat(store.readAfter(0).entries()).isEqualTo(ENTRIES);

        List<RegistryEntry> replaced = List.of(SCHEMA.purged(), VERSION.in(VersionEntry.State.PURGED));
        assertThat(store.commit(FIRST, new Head(2, 3), replaced)).isTrue();
        assertThat(store.readAfter(1)).isEqualTo(new RegistryStore.Delta(new Head(2, 3), replaced));
        assertThat(store.readAfter(2).entries()).isEmpty();
    }

    @Test
    void aCommitOfSeveralBatchesReplacesOnlyItsOwnRows() {
        List<RegistryEntry> versions = IntStream.rangeClosed(1, 1_100)
                .<RegistryEntry>mapToObj(number -> new VersionEntry("{a,\"b\"}", number, 7, VersionEntry.State.LIVE, 4))
                .toList();
        assertThat(store.commit(Head.EMPTY, FIRST, ENTRIES)).isTrue();
        assertThat(store.commit(FIRST, new Head(2, 3), versions)).isTrue();

        List<RegistryEntry> replaced = Stream.concat(versions.stream(), Stream.of(SETTINGS))
                .map(entry -> entry.stamped(5))
                .toList();
        assertThat(store.commit(new Head(2, 3), new Head(3, 4), replaced)).isTrue();
        assertThat(store.readAfter(0).entries())
                .hasSize(replaced.size() + 2)
                .contains(SCHEMA, VERSION)
                .containsAll(replaced);
    }

    @Test
    void aCommitOnAnotherHeadWritesNothing() {
        assertThat(store.commit(new Head(0, 5), FIRST, ENTRIES)).isFalse();
        assertThat(store.commit(new Head(5, 0), FIRST, ENTRIES)).isFalse();
        assertThat(store.commit(Head.EMPTY, FIRST, List.of())).isTrue();
        assertThat(store.readAfter(0).entries()).isEmpty();
    }

    @Test
    void noCallWaitsForALock() throws SQLException {
        try (Connection other = dataSource.getConnection();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT FROM rowlock.registry_head FOR UPDATE");
            assertThat(store.commit(Head.EMPTY, FIRST, ENTRIES)).isFalse();
            other.rollback();

            statement.execute("SELECT FROM rowlock.cluster FOR UPDATE");
            assertThat(store.commit(Head.EMPTY, FIRST, ENTRIES)).isTrue();
            assertThat(store.readAfter(0).head()).isEqualTo(FIRST);
            other.rollback();
        }
    }

    @Test
    void theDatabaseOfAnotherClusterIsUnavailable() throws SQLException {
        String clusterId = TestDatabase.ask(dataSource, "SELECT cluster_id FROM rowlock.cluster");
        TestDatabase.run(dataSource, "UPDATE rowlock.cluster SET cluster_id = 'AAAAAAAAAAAAAAAAAAAAAA'");
        try {
            assertThatThrownBy(() -> store.readAfter(0)).isInstanceOf(StoreUnavailableException.class);
            assertThat(store.commit(Head.EMPTY, FIRST, ENTRIES)).isFalse();
        } finally {
            TestDatabase.run(dataSource, "UPDATE rowlock.cluster SET cluster_id = '" + clusterId + "'");
        }
    }
}
