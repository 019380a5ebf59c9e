package io.rowlock.log.journal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.FileHandleCache;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.Disk;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One process on a data directory with a small journal. The journal's background tasks run when the test says so. */
final class JournaledNode {

    static final int THRESHOLD = 2_000;
    static final int SEGMENT_BYTES = 24_000;
    static final JournalConfig CONFIG = new JournalConfig(96 << 10, THRESHOLD);

    final LogEnvironment environment;
    final LogDirectory directory;
    final Journal journal;
    final List<Runnable> upkeep = new ArrayList<>();

    /** The groups that the test has sealed, and not finished yet. */
    final List<GroupWrite> writes = new ArrayList<>();

    private final SimRandom random;

    JournaledNode(Disk disk, Path root, SimRandom random, int openFiles) throws IOException {
        this(disk, root, null, random, openFiles);
    }

    JournaledNode(Disk disk, Path root, @Nullable Path journalDirectory, SimRandom random, int openFiles)
            throws IOException {
        this.random = random;
        environment = new LogEnvironment(disk, new SimClock(), random, new FileHandleCache(openFiles));
        directory = LogDirectory.open(environment, root, journalDirectory);
        journal = directory.configureJournal(CONFIG, 0, upkeep::add);
    }

    static TopicPartition partition(int index) {
        return new TopicPartition("orders", index);
    }

    PartitionLog open(int index) throws IOException {
        PartitionLog log = directory.openLog(
                partition(index),
                new UUID(7, 8),
                new LogConfig(SEGMENT_BYTES, Long.MAX_VALUE, 0, 4096, 1 << 20, TimestampType.CREATE_TIME),
                ProducerStateConfig.DEFAULT);
        log.durability().useJournal(true);
        return log;
    }

    /** Stages a batch of 1 record with a random value, and returns its bytes. */
    byte[] stage(PartitionLog log, int valueBytes, int leaderEpoch) throws IOException {
        byte[] value = new byte[valueBytes];
        for (int i = 0; i < valueBytes; i++) {
            value[i] = (byte) (1 + random.nextInt(255));
        }
        ByteBuf batch =
                new RecordBatchBuilder(CompressionType.NONE).add(1, null, value).build();
        try {
            log.stage(batch, leaderEpoch, AppendOrigin.CLIENT);
            return ByteBufUtil.getBytes(batch);
        } finally {
            batch.release();
        }
    }

    void append(PartitionLog log, int valueBytes) throws IOException {
        stage(log, valueBytes, 0);
        log.write();
    }

    /** Syncs the log's own files if the journal has rejected the append. */
    void appendDurably(PartitionLog log, int valueBytes) throws IOException {
        append(log, valueBytes);
        journal.commit();
        log.durability().confirmJournaled();
        if (log.durability().durableEndOffset() < log.view().logEndOffset()) {
            syncFiles(log);
        }
    }

    static void syncFiles(PartitionLog log) throws IOException {
        run(log, Objects.requireNonNull(log.durability().captureSync()));
    }

    /** Advances the recovery point to the log end. */
    static void checkpoint(PartitionLog log) throws IOException {
        run(log, Objects.requireNonNull(log.durability().captureCheckpoint()));
    }

    private static void run(PartitionLog log, SyncRequest request) throws IOException {
        request.run();
        log.durability().completeSync(request, null);
    }

    void runUpkeep() {
        while (!upkeep.isEmpty()) {
            upkeep.remove(0).run();
        }
    }
}
