package io.rowlock.node.backup;

import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.node.rebuild.MetadataSnapshot;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.testkit.MemoryObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Writes the backups of a cluster with the topics orders and archive, which is tiered. Each chunk has one record. */
final class SampleBackup {

    static final String CLUSTER = "original";
    static final PartitionId ORDERS = new PartitionId(new UUID(1, 1), 0);
    static final PartitionId ARCHIVE = new PartitionId(new UUID(2, 2), 0);

    /** Enough for a page. */
    static final int ORDERS_END = 20;

    /** Higher than in the metadata. */
    static final int RECORD_EPOCH = 7;

    /** It has a transaction without a marker in the last chunk of archive. */
    static final long PRODUCER = 4711;

    final MemoryObjectStore store = new MemoryObjectStore();
    final Bucket bucket = new Bucket(store, CLUSTER);
    final PartitionIndex orders;
    final PartitionIndex archive;
    MetadataEntries entries = MetadataEntries.NONE;
    List<SavedOffset> offsets = List.of();

    SampleBackup() {
        try {
            PartitionIndex index = PartitionIndex.EMPTY;
            while (index.end() < ORDERS_END) {
                index = append(ORDERS, index, new RecordBatchBuilder(CompressionType.NONE));
            }
            orders = new ExtentTree(bucket, ORDERS).fold(index, 1, () -> 1);
            RecordBatchBuilder open = new RecordBatchBuilder(CompressionType.NONE)
                    .producer(PRODUCER, (short) 0, 0)
                    .transactional();
            archive = append(ARCHIVE, PartitionIndex.startingAt(100, true), open);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PartitionIndex append(PartitionId partition, PartitionIndex index, RecordBatchBuilder batch)
            throws IOException {
        ChunkWriter chunk = new ChunkWriter(index, 0);
        batch.baseOffset(index.end()).leaderEpoch(RECORD_EPOCH).add(0, null, new byte[] {1});
        chunk.add(ByteBufUtil.getBytes(batch.build()), List.of());
        return chunk.upload(bucket, partition, 1, 1);
    }

    MetadataImage image(long version) {
        List<TopicInfo> topics = List.of(
                new TopicInfo(
                        ORDERS.topicId(),
                        "orders",
                        false,
                        List.of(partition(0, 1, 2, 3), partition(1, 2, 3, 4)),
                        Map.of()),
                new TopicInfo(
                        ARCHIVE.topicId(),
                        "archive",
                        false,
                        List.of(partition(0, 1)),
                        Map.of("remote.storage.enable", "true")));
        return MetadataSnapshot.image(CLUSTER, version, topics, BrokerOverrides.NONE, entries);
    }

    private static PartitionInfo partition(int index, Integer... replicas) {
        return new PartitionInfo(index, replicas[0], 2, 0, List.of(replicas), List.of(replicas));
    }

    /** The manifest begins, and is recoverable, {@code number} seconds after 1970. */
    Manifest write(long number, boolean complete) throws IOException {
        Map<String, ObjectId> sections = new HashMap<>();
        Map<String, byte[]> contents = Map.of(
                MetadataSection.NAME, MetadataSection.encode(image(number)),
                OffsetsSection.NAME, new OffsetsSection(PRODUCER + 1, offsets).encode(),
                NodeSections.SCHEMAS, RegistryFile.encode(RegistryImage.EMPTY));
        for (Map.Entry<String, byte[]> each : contents.entrySet()) {
            sections.put(each.getKey(), bucket.writeSection(each.getKey(), each.getValue(), number, 1));
        }
        Manifest manifest = new Manifest(
                CLUSTER,
                new ManifestId(number, number * 1_000, 1),
                complete ? number * 1_000 : -1,
                sections,
                Map.of(ORDERS, new Manifest.Listing(orders, 0), ARCHIVE, new Manifest.Listing(archive, 0)));
        bucket.write(manifest);
        return manifest;
    }

    Backup read() throws IOException {
        return Backup.read(bucket, write(1, true), false);
    }

    String ordersChunk(long offset) throws IOException {
        return bucket.keys()
                .extent(ORDERS, Objects.requireNonNull(new ExtentTree(bucket, ORDERS).chunkAt(orders, offset)));
    }

    String section(Manifest manifest, String name) {
        return bucket.keys()
                .section(name, Objects.requireNonNull(manifest.sections().get(name)));
    }

    /** The options for node 1. */
    static RestoreOptions options(Integer... nodes) {
        return new RestoreOptions(null, null, null, 1, Set.of(nodes), false, BrokerSettings.DEFAULTS, false);
    }
}
