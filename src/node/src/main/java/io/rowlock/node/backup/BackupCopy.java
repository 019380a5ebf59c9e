package io.rowlock.node.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.ports.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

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
                .rebuildingPagesIn(target)
                .run(backup.manifest().partitions(), partition -> {
                    Set<String> present = resumes ? keys(target.keys().partition(partition)) : Set.of();
                    return extent -> {
                        if (!present.contains(target.keys().extent(partition, extent))) {
                            copy(partition, extent);
                        }
                    };
                });
    }

    /** Reads all copied records, and returns the backup without the damaged ones. */
    Backup salvage() throws IOException, InterruptedException {
        Map<PartitionId, Manifest.Listing> listings =
                new ConcurrentHashMap<>(backup.manifest().partitions());
        Set<Loss> losses = new ConcurrentSkipListSet<>(Comparator.comparing(Loss::message));
        try (ParallelRequests requests = new ParallelRequests()) {
            for (PartitionId id : backup.manifest().partitions().keySet()) {
                TopicInfo topic = backup.metadata().topic(id.topicId());
                if (topic == null) {
                    continue;
                }
                requests.submit(() -> {
                    PartitionSalvage salvage = new PartitionSalvage(
                            target,
                            id,
                            backup.manifest().listing(id).index(),
                            backup.manifest().id().number());
                    PartitionIndex intact = salvage.run();
                    listings.put(id, new Manifest.Listing(intact, 0));
                    if (!salvage.gaps().isEmpty()) {
                        losses.add(new Loss(
                                Backup.ORIGIN,
                                topic.name(),
                                List.of(id.index()),
                                "Partition " + topic.name() + "-" + id.index()
                                        + " was restored from a damaged backup. Its transactions may be partial,"
                                        + " and its keys may have earlier values. New records begin at offset "
                                        + intact.recordsEnd() + ". It lacks the offsets "
                                        + String.join(", ", salvage.gaps()) + "."));
                    }
                });
            }
            requests.await();
        }
        return backup.salvaged(listings, List.copyOf(losses));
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
