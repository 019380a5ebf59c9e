package io.rowlock.broker.simulation;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Checks invariant 14. Every manifest is one committed history of each partition, and has the records that precede its offsets. Whatever
 * a replica has evicted is in every manifest that a restored PostgreSQL could adopt.
 */
public final class BackupInvariants implements Invariant {

    public static final int RULE = 14;

    private static final String OFFSETS = "offsets";
    private static final int FULL_CHECK_MILLIS = 3_000;

    /** A leader epoch writes an offset once. */
    private record BatchId(int partition, int epoch, long offset) {
        static BatchId of(int partition, RecordBatch batch) {
            return new BatchId(partition, batch.partitionLeaderEpoch(), batch.baseOffset());
        }
    }

    private final SimCluster cluster;
    private final SimBucket bucket;
    private final boolean tiered;

    /** The highest high watermarks so far. They stand for group offsets, which never exceed them. */
    private final long[] committed;

    /** The checksum of each batch that was below a high watermark. */
    private final Map<BatchId, Long> checksums = new HashMap<>();

    /** The epoch of the batch before each one, where a replica had both. */
    private final Map<BatchId, Integer> epochsBefore = new HashMap<>();

    private final Map<Partition, List<Long>> observed = new HashMap<>();
    private final TreeMap<ManifestId, Manifest> published = new TreeMap<>();
    private long fullCheckAtMillis;
    private List<Long> checked = List.of();

    BackupInvariants(SimCluster cluster, SimBucket bucket, boolean tiered) {
        this.cluster = cluster;
        this.bucket = bucket;
        this.tiered = tiered;
        this.committed = new long[cluster.topic.partitions()];
        bucket.sections.add(new BackupSection() {
            @Override
            public String name() {
                return OFFSETS;
            }

            @Override
            public boolean precedesRecords() {
                return true;
            }

            @Override
            public byte[] read(MetadataImage image) {
                ByteBuffer bytes = ByteBuffer.allocate(committed.length * Long.BYTES);
                bytes.asLongBuffer().put(committed);
                return bytes.array();
            }
        });
    }

    @Override
    public void check(TopicInfo topic) {
        long[] evicted = new long[committed.length];
        for (SimNode node : cluster.nodes) {
            SimBrokerProcess run = node.run();
            for (int index = 0; run != null && index < committed.length; index++) {
                Partition replica = run.replica(topic.id(), index);
                LogSnapshot log = replica == null ? null : replica.view().snapshot();
                if (replica != null && log != null) {
                    observe(replica, index, log);
                    evicted[index] = Math.max(evicted[index], log.startOffset());
                }
            }
        }
        List<Long> state = LongStream.concat(LongStream.of(evicted), LongStream.of(bucket.requests.size()))
                .boxed()
                .toList();
        try {
            if (!state.equals(checked)) {
                checked = state;
                checkBucket(evicted);
            }
        } catch (IOException e) {
            throw violation(String.valueOf(e.getMessage()));
        }
    }

    private void observe(Partition replica, int index, LogSnapshot log) {
        long until = replica.view().highWatermark();
        List<Long> last = observed.put(replica, List.of(log.truncationCount(), until));
        committed[index] = Math.max(committed[index], until);
        long from = Math.max(log.startOffset(), last != null && last.get(0) == log.truncationCount() ? last.get(1) : 0);
        while (from < until) {
            List<RecordBatch> batches = new ArrayList<>();
            Records.forEachBatch(ReplicaInvariants.read(log, from, until), batches::add);
            for (RecordBatch batch : batches) {
                checksums.put(BatchId.of(index, batch), batch.crc());
                if (batch.baseOffset() > log.startOffset()) {
                    epochsBefore.put(BatchId.of(index, batch), log.epochOf(batch.baseOffset() - 1));
                }
            }
            from = batches.isEmpty() ? until : batches.get(batches.size() - 1).nextOffset();
        }
    }

    private void checkBucket(long[] evicted) throws IOException {
        MetadataImage image = cluster.image();
        Bucket objects = bucket.of(image.clusterId());
        ManifestId named = BackupState.in(image).manifest();
        // A restored store may name a manifest that has expired.
        if (named.number() > 0
                && !published.containsKey(named)
                && (published.isEmpty() || named.number() >= published.lastKey().number())) {
            published.put(named, objects.readManifest(named));
            checkContent(objects, Objects.requireNonNull(published.get(named)));
            cluster.world.events.count("manifests");
        }
        List<ManifestId> stored =
                objects.manifests(published.isEmpty() ? 0 : published.lastKey().number());
        for (ManifestId id : stored) {
            if (id.number() == stored.get(stored.size() - 1).number()) {
                checkEvictions(
                        published.containsKey(id)
                                ? Objects.requireNonNull(published.get(id))
                                : objects.readManifest(id),
                        evicted);
            }
        }
        if (cluster.world.nowMillis() >= fullCheckAtMillis) {
            fullCheckAtMillis = cluster.world.nowMillis() + FULL_CHECK_MILLIS;
            long retainedFrom = cluster.world.clock.wallMillis() - SimBucket.RETENTION.toMillis();
            for (Manifest manifest : published.values()) {
                if (manifest.id().startedAtMillis() > retainedFrom + 100
                        || manifest.id().equals(published.lastKey())) {
                    checkContent(objects, objects.readManifest(manifest.id()));
                }
            }
        }
    }

    private void checkEvictions(Manifest manifest, long[] evicted) {
        for (int index = 0; index < committed.length; index++) {
            PartitionIndex listed = manifest.listing(id(index)).index();
            // A manifest's losses are stored when it is published.
            if (((listed.start() > 0 || listed.recordsEnd() < evicted[index])
                            && !(published.containsKey(manifest.id())
                                    ? cluster.losses.excusesGapInBucket(index)
                                    : cluster.wasGivenUp(index)))
                    || (evicted[index] > 0 && !tiered)) {
                throw violation("partition " + index + " is evicted up to " + evicted[index] + ", but manifest "
                        + manifest.id() + " has " + listed);
            }
        }
    }

    private void checkContent(Bucket objects, Manifest manifest) throws IOException {
        ObjectId section = manifest.sections().get(OFFSETS);
        ByteBuffer offsets = ByteBuffer.wrap(
                section == null ? new byte[committed.length * Long.BYTES] : objects.readSection(OFFSETS, section));
        for (int index = 0; index < committed.length; index++) {
            PartitionIndex listed = manifest.listing(id(index)).index();
            long offset = offsets.getLong();
            if (offset > listed.end() && !cluster.wasGivenUp(index)) {
                throw violation("manifest " + manifest.id() + " has offset " + offset + " of partition " + index
                        + ", but only the records up to " + listed.end());
            }
            checkHistory(index, listed, SimBucket.read(objects, id(index), listed));
        }
    }

    private void checkHistory(int index, PartitionIndex listed, List<RecordBatch> batches) {
        RecordBatch before = null;
        for (RecordBatch batch : batches) {
            BatchId id = BatchId.of(index, batch);
            // A node may have died before this check saw its high watermark.
            boolean same = checksums.getOrDefault(id, batch.crc()) == batch.crc();
            boolean adjacent = before != null && before.nextOffset() == batch.baseOffset();
            boolean follows = before == null
                    || (adjacent
                            ? epochsBefore.getOrDefault(id, before.partitionLeaderEpoch())
                                    == before.partitionLeaderEpoch()
                            : before.nextOffset() < batch.baseOffset() && cluster.losses.excusesGapInBucket(index));
            if (!same || !follows || listed.epochs().epochOf(batch.lastOffset()) != batch.partitionLeaderEpoch()) {
                throw violation("the backup of partition " + index + " is not one history: " + batch + " follows "
                        + before + " in " + listed);
            }
            before = batch;
        }
        if (before != null && before.nextOffset() != listed.recordsEnd()) {
            throw violation("the backup of partition " + index + " ends with " + before + " in " + listed);
        }
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        Manifest last = published.isEmpty() ? null : published.lastEntry().getValue();
        return last != null
                && topic.partitions().stream().allMatch(info -> {
                    PartitionView view = cluster.view(info.leader(), info.index());
                    return view == null
                            ? cluster.waitsForOperator(info)
                            : view.status() == PartitionView.Status.LEADING
                                    && last.listing(id(info.index())).index().end() >= view.lastStableOffset();
                });
    }

    /** The objects of partitions that the last manifest does not list. */
    List<String> orphans() throws IOException {
        Bucket objects = bucket.of(cluster.image().clusterId());
        List<String> keys = new ArrayList<>(bucket.objects.keys());
        keys.removeIf(key -> !key.startsWith(objects.keys().partitions()));
        for (int index = 0; index < committed.length; index++) {
            PartitionId id = id(index);
            new ExtentTree(objects, id)
                    .forEach(
                            published.lastEntry().getValue().listing(id).index().extents(),
                            extent -> keys.remove(objects.keys().extent(id, extent)));
        }
        return keys;
    }

    @Override
    public String toString() {
        return "the backup " + BackupState.in(cluster.image());
    }

    private PartitionId id(int index) {
        return new PartitionId(cluster.topic.id(), index);
    }

    static AssertionError violation(String what) {
        return new ClientHistory.Violation(RULE, what);
    }
}
