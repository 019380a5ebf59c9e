package io.rowlock.broker.backup.download;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.backup.format.ChunkWriter;
import io.rowlock.broker.backup.format.ExtentTree;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.log.LogEnvironment;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.MemoryObjectStore;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EvictedReadsTest {

    private static final PartitionId PARTITION = new PartitionId(new UUID(1, 2), 0);
    private static final int CHUNKS = 94;

    private final SimClock clock = new SimClock();
    private final MemoryObjectStore objects = new MemoryObjectStore();
    private final List<Object> requestedKeys = new ArrayList<>();
    private final ObjectStore recording = (ObjectStore) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("get")) {
                    requestedKeys.add(arguments[0]);
                }
                return method.invoke(objects, arguments);
            });
    private final Deque<Runnable> downloads = new ArrayDeque<>();
    private final BucketContext node = new BucketContext(
            new BackupConfig(
                    recording,
                    Duration.ofMinutes(5),
                    Duration.ofDays(1),
                    List.of(),
                    BackupConfig.Sizes.DEFAULT,
                    new BackupConfig.Pools(downloads::add, downloads::add, downloads::add)),
            () -> MetadataImage.EMPTY,
            clock,
            new SimScheduler(clock),
            new SimRandom(1));

    @Test
    void smallChunksAreRequestedOnceAndInParallel() throws IOException {
        PartitionIndex index = upload();
        EvictedReads reads = new EvictedReads(
                node,
                new BlockCache(new LogEnvironment(new SimDisk(1), clock, new SimRandom(1)), Path.of("/data"), 1 << 20),
                new DamagedReadsFile(new SimDisk(1), Path.of("/data")),
                any -> PartitionIndex.EMPTY);
        int waits = 0;
        for (long offset = 0; offset < CHUNKS; ) {
            if (reads.read(PARTITION, index, offset, CHUNKS, 1, true, false) instanceof PartitionRead.Found found) {
                assertThat(new RecordBatch(Unpooled.wrappedBuffer(
                                        found.slice().records().readAndRelease()))
                                .baseOffset())
                        .isEqualTo(offset++);
            } else {
                assertThat(++waits).isLessThan(CHUNKS / 2);
                while (!downloads.isEmpty()) {
                    downloads.remove().run();
                }
            }
        }
        assertThat(requestedKeys).containsExactlyInAnyOrderElementsOf(objects.keys());
    }

    private PartitionIndex upload() throws IOException {
        PartitionIndex index = PartitionIndex.EMPTY;
        for (int i = 0; i < CHUNKS; i++) {
            ChunkWriter chunk = new ChunkWriter(index, 0);
            chunk.add(
                    ByteBufUtil.getBytes(new RecordBatchBuilder(CompressionType.NONE)
                            .baseOffset(i)
                            .leaderEpoch(1)
                            .add(i, null, new byte[1])
                            .build()),
                    List.of());
            index = new ExtentTree(node.bucket(), PARTITION)
                    .fold(chunk.upload(node.bucket(), PARTITION, 1, node.nonce()), 1, node::nonce);
        }
        return index;
    }
}
