package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkFooter;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.ports.Clock;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads every object of a cluster's newest manifest, and verifies its checksums. Only reads. */
public record BucketCheck(ObjectStore store, Clock clock, PrintWriter out) {

    /**
     * Prints the findings, and returns whether there is no damage.
     *
     * @param clusterId null for the only cluster in the bucket
     */
    public boolean run(@Nullable String clusterId) throws IOException, InterruptedException {
        Bucket bucket = new BackupSource(store).cluster(clusterId);
        List<String> damage = new ArrayList<>();
        Manifest manifest = newestReadable(bucket, damage);
        if (manifest != null) {
            out.println("Checking manifest " + manifest.id().number() + " of cluster " + manifest.clusterId() + " in "
                    + store.location() + ".");
            out.println(
                    manifest.recoverableAtMillis() < 0
                            ? "The first backup is not complete yet, so it cannot be restored."
                            : "Recoverable time: " + Instant.ofEpochMilli(manifest.recoverableAtMillis()));
            ExtentWalk walk = new ExtentWalk(bucket, checkSections(bucket, manifest, damage), clock, out);
            damage.addAll(
                    walk.run(manifest.partitions(), partition -> extent -> checkBlocks(bucket, partition, extent)));
            out.println("Intact chunks and pages: " + walk.visited());
        }
        damage.forEach(out::println);
        out.println(damage.isEmpty() ? "No damage." : "Damaged or missing objects: " + damage.size());
        return damage.isEmpty();
    }

    private static @Nullable Manifest newestReadable(Bucket bucket, List<String> damage) throws IOException {
        List<ManifestId> all = bucket.manifests(0);
        for (int i = all.size() - 1; i >= 0; i--) {
            try {
                return bucket.readManifest(all.get(i));
            } catch (DamagedObjectException e) {
                damage.add("DAMAGE manifest " + all.get(i).number() + ": " + e.getMessage() + ".");
            }
        }
        return null;
    }

    /** Returns the metadata, which is empty if its section is damaged. */
    private static MetadataImage checkSections(Bucket bucket, Manifest manifest, List<String> damage)
            throws IOException {
        MetadataImage metadata = MetadataImage.EMPTY;
        for (Map.Entry<String, ObjectId> section : new TreeMap<>(manifest.sections()).entrySet()) {
            try {
                byte[] content = bucket.readSection(section.getKey(), section.getValue());
                if (section.getKey().equals(MetadataSection.NAME)) {
                    metadata = MetadataSection.decode(content);
                }
            } catch (DamagedObjectException e) {
                damage.add("DAMAGE section " + section.getKey() + ": " + e.getMessage() + ".");
            }
        }
        return metadata;
    }

    private static void checkBlocks(Bucket bucket, PartitionId partition, Extent extent) throws IOException {
        if (extent.isChunk()) {
            for (ChunkFooter.Block block : bucket.readFooter(partition, extent).blocks()) {
                bucket.readBlock(partition, extent, block);
                // The blocks after a truncation do not count.
                if (block.end() >= extent.end()) {
                    return;
                }
            }
        }
    }
}
