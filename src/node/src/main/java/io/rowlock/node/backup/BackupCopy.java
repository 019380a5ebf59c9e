package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies the objects that a manifest lists to the new cluster's prefix, and skips those that are there. It verifies sections, pages and
 * the footers of chunks. The nodes verify the records when they read them.
 */
record BackupCopy(Backup backup, Bucket target, Clock clock, PrintWriter out) {

    /** Returns a sentence for each object that it left out, because it is damaged or missing. */
    List<String> run() throws IOException, InterruptedException {
        Bucket source = backup.bucket();
        boolean resumes = !target.store().list(target.keys().root(), "").isEmpty();
        Set<String> sections = resumes ? keys(target.keys().sections()) : Set.of();
        for (Map.Entry<String, ObjectId> section : backup.manifest().sections().entrySet()) {
            ObjectId object = section.getValue();
            String key = target.keys().section(section.getKey(), object);
            if (!sections.contains(key)) {
                target.store()
                        .copyFrom(source.store(), source.keys().section(section.getKey(), object), key, object.size());
            }
        }
        return new ExtentWalk(source, backup.metadata(), clock, out)
                .run(backup.manifest().partitions(), partition -> {
                    Set<String> present = resumes ? keys(target.keys().partition(partition)) : Set.of();
                    return extent -> {
                        if (!present.contains(target.keys().extent(partition, extent))) {
                            copy(partition, extent);
                        }
                    };
                });
    }

    private void copy(PartitionId partition, Extent extent) throws IOException {
        Bucket source = backup.bucket();
        if (extent.isChunk()) {
            source.readFooter(partition, extent);
        }
        target.store()
                .copyFrom(
                        source.store(),
                        source.keys().extent(partition, extent),
                        target.keys().extent(partition, extent),
                        extent.object().size());
    }

    private Set<String> keys(String prefix) throws IOException {
        Set<String> keys = new HashSet<>();
        target.forEachKey(prefix, "", keys::add);
        return keys;
    }
}
