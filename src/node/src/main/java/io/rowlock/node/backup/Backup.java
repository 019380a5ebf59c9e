package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import java.io.IOException;

/** A manifest with the content of its sections. */
record Backup(Bucket bucket, Manifest manifest, MetadataImage metadata, OffsetsSection offsets, RegistryImage schemas) {

    static Backup read(Bucket bucket, Manifest manifest) throws IOException {
        return new Backup(
                bucket,
                manifest,
                MetadataSection.decode(section(bucket, manifest, MetadataSection.NAME)),
                OffsetsSection.decode(section(bucket, manifest, OffsetsSection.NAME)),
                RegistryFile.decode(
                        section(bucket, manifest, NodeSections.SCHEMAS), "the section " + NodeSections.SCHEMAS));
    }

    private static byte[] section(Bucket bucket, Manifest manifest, String name) throws IOException {
        ObjectId object = manifest.sections().get(name);
        if (object == null) {
            throw new IOException("manifest " + manifest.id().number() + " has no section " + name);
        }
        return bucket.readSection(name, object);
    }
}
