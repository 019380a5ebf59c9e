package io.rowlock.broker.backup.control;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.DeletionKey;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.ObjectKeys;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Deletes expired manifests, and the objects that no remaining one lists. Thread-safe.
 *
 * <p>It reads only the oldest manifest that stays. A later one lists either objects of that manifest, or new ones, and those are at most
 * {@link ObjectId#GENERATIONS_MAX} generations older. So a second collector on another node is harmless too.
 *
 * <p>It deletes the object of a deleted topic together with the manifest that the object names, and before any chunk. A
 * listed topic would otherwise lack its chunks.
 */
final class ObjectCollector {

    private static final System.Logger LOG = System.getLogger(ObjectCollector.class.getName());
    private static final int RUNS_PER_RETENTION = 4;

    private final BucketContext node;
    private final OutageLogger outage;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long dueAtNanos;
    private volatile long collectedBelow;

    ObjectCollector(BucketContext node) {
        this.node = node;
        this.outage = new OutageLogger(node.clock(), LOG, "Deleting expired objects from the bucket");
        this.dueAtNanos = node.clock().monotonicNanos();
    }

    /** A complete sweep has deleted all objects of earlier generations that its oldest manifest did not list. */
    long collectedBelow() {
        return collectedBelow;
    }

    void report(AlertSink alerts) {
        alerts.report(AlertKind.BUCKET_FAILING, outage);
    }

    void startIfDue(ManifestId published) {
        if (node.clock().monotonicNanos() - dueAtNanos < 0 || !running.compareAndSet(false, true)) {
            return;
        }
        node.run(node.config().pools().control(), () -> new Sweep(node.bucket()).run(published))
                .whenComplete((deleted, failure) -> {
                    if (failure == null) {
                        outage.succeeded();
                        LOG.log(System.Logger.Level.DEBUG, "Deleted {0} objects from the bucket", deleted);
                        dueAtNanos = node.clock().monotonicNanos()
                                + node.config().retention().toNanos() / RUNS_PER_RETENTION;
                    } else {
                        outage.failed(failure);
                    }
                    running.set(false);
                });
    }

    private final class Sweep {
        private final Bucket bucket;
        private final ObjectKeys keys;
        private final List<String> doomed = new ArrayList<>();
        private long deleted;
        private boolean incomplete;

        Sweep(Bucket bucket) {
            this.bucket = bucket;
            this.keys = bucket.keys();
        }

        long run(ManifestId published) throws IOException {
            List<ManifestId> all = bucket.manifests(0);
            Map<Long, Long> twins =
                    all.stream().collect(Collectors.groupingBy(ManifestId::number, Collectors.counting()));
            long expiredAt =
                    node.clock().wallMillis() - node.config().retention().toMillis();
            // Of several manifests with one number, nothing tells which was published.
            Optional<ManifestId> oldest = all.stream()
                    .filter(id -> id.number() < published.number() - 1
                            && id.startedAtMillis() <= expiredAt
                            && twins.getOrDefault(id.number(), 0L) == 1)
                    .max(Comparator.naturalOrder());
            if (oldest.isEmpty()) {
                return 0;
            }
            Manifest kept = bucket.readManifest(oldest.get());
            for (ManifestId id : all) {
                if (id.number() < kept.id().number()) {
                    delete(keys.manifest(id));
                }
            }
            for (DeletionKey deletion : bucket.deletions()) {
                if (deletion.manifest() < kept.id().number()) {
                    delete(keys.deleted() + deletion);
                }
            }
            flush();
            sweepSections(kept);
            sweepPartitions(kept);
            flush();
            if (!incomplete) {
                collectedBelow = Math.subtractExact(kept.id().number(), ObjectId.GENERATIONS_MAX);
            }
            return deleted;
        }

        private static boolean isTooOld(long generation, Manifest kept) {
            return generation < kept.id().number() - ObjectId.GENERATIONS_MAX;
        }

        private void sweepSections(Manifest kept) throws IOException {
            Set<String> listed = kept.sections().entrySet().stream()
                    .map(each -> keys.section(each.getKey(), each.getValue()))
                    .collect(Collectors.toSet());
            bucket.forEachKey(keys.sections(), "", key -> {
                if (isTooOld(ObjectKeys.generationOfSection(key), kept) && !listed.contains(key)) {
                    delete(key);
                }
            });
        }

        /** Counts first, so that it reads no page of a partition that has no unlisted object. */
        private void sweepPartitions(Manifest kept) throws IOException {
            Map<PartitionId, Long> counts = new LinkedHashMap<>();
            bucket.forEachKey(keys.partitions(), "", key -> {
                ObjectKeys.ExtentKey parsed = ObjectKeys.parseExtent(key);
                if (parsed != null && parsed.generation() <= kept.id().number()) {
                    counts.merge(parsed.partition(), weight(key, parsed, kept), Long::sum);
                }
            });
            for (Map.Entry<PartitionId, Long> each : counts.entrySet()) {
                PartitionIndex index = kept.listing(each.getKey()).index();
                if (each.getValue() > index.objects()) {
                    sweep(each.getKey(), index, kept);
                }
            }
        }

        /** A lost object would hide an unlisted one in the count. So one that is plainly unlisted outweighs the whole index. */
        private long weight(String key, ObjectKeys.ExtentKey parsed, Manifest kept) {
            PartitionIndex index = kept.listing(parsed.partition()).index();
            boolean mayBeListed = index.extents().stream()
                    .filter(each -> each.start() <= parsed.start() && parsed.start() < each.end())
                    .anyMatch(each -> !each.isChunk()
                            || keys.extent(parsed.partition(), each).equals(key));
            return mayBeListed ? 1 : 1 + index.objects();
        }

        private void sweep(PartitionId partition, PartitionIndex index, Manifest kept) throws IOException {
            ExtentTree tree = new ExtentTree(bucket, partition);
            try {
                bucket.forEachKey(keys.partition(partition), "", key -> {
                    ObjectKeys.ExtentKey parsed = ObjectKeys.parseExtent(key);
                    if (parsed != null
                            && isTooOld(parsed.generation(), kept)
                            && !tree.lists(index, parsed.start(), key)) {
                        delete(key);
                    }
                });
            } catch (DamagedObjectException e) {
                incomplete = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot delete the expired objects of one partition: {0}",
                        e.getMessage());
            }
        }

        private void delete(String key) throws IOException {
            doomed.add(key);
            if (doomed.size() == ObjectStore.KEYS_MAX) {
                flush();
            }
        }

        private void flush() throws IOException {
            if (!doomed.isEmpty()) {
                bucket.store().delete(List.copyOf(doomed));
                deleted += doomed.size();
                doomed.clear();
            }
        }
    }
}
