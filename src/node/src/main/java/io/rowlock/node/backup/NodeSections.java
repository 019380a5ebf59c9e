package io.rowlock.node.backup;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.StartupSettings;
import io.rowlock.node.registry.NodeRegistry;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.store.database.DirectConnections;
import io.rowlock.store.jdbc.Sql;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The parts of the cluster's state that a backup has besides the records. */
@Singleton
public class NodeSections {

    static final String SCHEMAS = "schemas";

    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    interface Reader {
        byte[] read(MetadataImage image) throws IOException;
    }

    private record Section(String name, boolean precedesRecords, Reader reader) implements BackupSection {
        @Override
        public byte[] read(MetadataImage image) throws IOException {
            return reader.read(image);
        }

        @Override
        public Collection<TopicInfo> topics(BackupSection.Content content) throws IOException {
            return name.equals(MetadataSection.NAME)
                    ? MetadataSection.decode(content.read()).topics()
                    : List.of();
        }

        @Override
        public List<SavedOffset> offsets(BackupSection.Content content) throws IOException {
            return name.equals(OffsetsSection.NAME)
                    ? OffsetsSection.decode(content.read()).offsets()
                    : List.of();
        }
    }

    private final AgroalDataSource dataSource;
    private final NodeRegistry registry;

    NodeSections(AgroalDataSource dataSource, NodeRegistry registry) {
        this.dataSource = dataSource;
        this.registry = registry;
    }

    /** The sections can be read once the registry has started. */
    public List<BackupSection> all(BrokerSettings settings) {
        return of(settings, this::readOffsets, image -> readSchemas());
    }

    static List<BackupSection> of(BrokerSettings settings, Reader offsets, Reader schemas) {
        return List.of(
                new Section(
                        SettingsSection.NAME,
                        false,
                        image -> SettingsSection.encode(StartupSettings.of(NodeDefaults.applyTo(settings, -1, image)))),
                new Section(OffsetsSection.NAME, true, offsets),
                new Section(MetadataSection.NAME, false, MetadataSection::encode),
                new Section(SCHEMAS, false, schemas));
    }

    /** Opens a connection of its own, because elections and offset commits would wait for a pooled one. */
    private byte[] readOffsets(MetadataImage image) throws IOException {
        try (AgroalDataSource direct = DirectConnections.withTimeout(dataSource, READ_TIMEOUT)) {
            return Sql.inAutoCommit(direct, sql -> OffsetsSection.read(sql, image))
                    .encode();
        } catch (SQLException e) {
            throw new IOException("cannot read the group offsets from PostgreSQL: " + e.getMessage(), e);
        }
    }

    private byte[] readSchemas() throws IOException {
        if (!registry.registry().catchUp().toCompletableFuture().join()) {
            throw new IOException("cannot read the schemas from PostgreSQL");
        }
        return RegistryFile.encode(registry.registry().image());
    }
}
