package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.config.StartupSettings;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaEntry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A manifest with the content of its sections.
 *
 * @param manifest lists only the sections that were read
 * @param settings null if the backup lacks them, as those of release 1.0.0 do
 * @param losses what damaged objects have cost
 */
record Backup(
        Bucket bucket,
        Manifest manifest,
        MetadataImage metadata,
        OffsetsSection offsets,
        RegistryImage schemas,
        @Nullable StartupSettings settings,
        List<Loss> losses) {

    static final String ORIGIN = "the restore";

    /** Records may have the ids of lost schemas, and a new schema with such an id would decode them wrongly. */
    private static final int SCHEMA_IDS_SKIPPED = 1_000_000;

    /** @param ignoreDamage whether an earlier version, or nothing, replaces a damaged section. The metadata must be intact */
    static Backup read(Bucket bucket, Manifest manifest, boolean ignoreDamage) throws IOException {
        for (String name : List.of(MetadataSection.NAME, OffsetsSection.NAME, NodeSections.SCHEMAS)) {
            if (!manifest.sections().containsKey(name) && (!ignoreDamage || name.equals(MetadataSection.NAME))) {
                throw new IOException("manifest " + manifest.id().number() + " has no section " + name);
            }
        }
        SectionReader sections = new SectionReader(bucket, manifest);
        MetadataImage metadata =
                MetadataSection.decode(Objects.requireNonNull(sections.read(MetadataSection.NAME, false)));
        byte[] offsets = sections.read(OffsetsSection.NAME, ignoreDamage);
        byte[] settings = sections.read(SettingsSection.NAME, ignoreDamage);
        RegistryImage schemas = readSchemas(sections, ignoreDamage);
        return new Backup(
                bucket,
                new Manifest(
                        manifest.clusterId(),
                        manifest.id(),
                        manifest.recoverableAtMillis(),
                        sections.objects,
                        manifest.partitions()),
                metadata,
                offsets == null ? new OffsetsSection(0, List.of()) : OffsetsSection.decode(offsets),
                schemas,
                settings == null ? null : SettingsSection.decode(settings),
                List.copyOf(sections.losses.values()));
    }

    private static RegistryImage readSchemas(SectionReader sections, boolean ignoreDamage) throws IOException {
        byte[] content = sections.read(NodeSections.SCHEMAS, ignoreDamage);
        RegistryImage schemas = content == null
                ? RegistryImage.EMPTY
                : RegistryFile.decode(content, "the section " + NodeSections.SCHEMAS);
        return sections.losses.containsKey(NodeSections.SCHEMAS) && schemas.lastId() < Integer.MAX_VALUE / 2
                ? schemas.with(
                        List.of(new SchemaEntry(schemas.lastId() + SCHEMA_IDS_SKIPPED, "skipped", null, null, 1)))
                : schemas;
    }

    /** The same backup without its damaged records. */
    Backup salvaged(Map<PartitionId, Manifest.Listing> partitions, List<Loss> lost) {
        return new Backup(
                bucket,
                new Manifest(
                        manifest.clusterId(),
                        manifest.id(),
                        manifest.recoverableAtMillis(),
                        manifest.sections(),
                        partitions),
                metadata,
                offsets,
                schemas,
                settings,
                Stream.concat(losses.stream(), lost.stream()).toList());
    }
}
