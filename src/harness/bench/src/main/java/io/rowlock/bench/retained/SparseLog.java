package io.rowlock.bench.retained;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.index.OffsetIndex;
import io.rowlock.log.index.TimeIndex;
import io.rowlock.log.producer.ProducerState;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes segments of 1 GiB with complete indexes, for batches of one record and about 16 KiB. Only the batches at the start, the middle
 * and the end of a segment are stored, and the rest of the file is a hole.
 *
 * @param firstTimestamp each later record is 1 ms newer
 */
record SparseLog(Path directory, long firstTimestamp) {

    static final int SEGMENT_RECORDS = 65_536;

    private static final int STORED_BATCHES = 8;
    private static final byte[] VALUE = new byte[16_300];

    /** Replaces the log of a stopped node with closed segments and an empty active one. */
    void write(int segments) throws IOException {
        for (int i = 0; i < segments; i++) {
            writeSegment((long) i * SEGMENT_RECORDS);
        }
        long end = (long) segments * SEGMENT_RECORDS;
        Files.write(LogFiles.log(directory, end), new byte[0]);
        Files.write(LogFiles.snapshot(directory, end), new ProducerState(ProducerStateConfig.DEFAULT).encode());
        Files.write(
                directory.resolve(LogFiles.EPOCHS),
                LeaderEpochs.NONE.assign(0, 0).encode());
    }

    /** The offset of a stored batch. */
    static long middleOf(int segment) {
        return (long) segment * SEGMENT_RECORDS + SEGMENT_RECORDS / 2 + 2;
    }

    private void writeSegment(long base) throws IOException {
        int batchBytes = batch(base).remaining();
        try (FileChannel file =
                FileChannel.open(LogFiles.log(directory, base), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int first : List.of(0, SEGMENT_RECORDS / 2, SEGMENT_RECORDS - STORED_BATCHES)) {
                for (int i = first; i < first + STORED_BATCHES; i++) {
                    file.write(batch(base + i), (long) i * batchBytes);
                }
            }
        }
        ByteBuffer offsets = ByteBuffer.allocate((SEGMENT_RECORDS - 1) * OffsetIndex.ENTRY_BYTES);
        ByteBuffer times = ByteBuffer.allocate((SEGMENT_RECORDS - 1) * TimeIndex.ENTRY_BYTES);
        for (int i = 1; i < SEGMENT_RECORDS; i++) {
            offsets.putInt(i).putInt(i * batchBytes);
            times.putLong(firstTimestamp + base + i).putInt(i);
        }
        Files.write(LogFiles.index(directory, base), offsets.array());
        Files.write(LogFiles.timeIndex(directory, base), times.array());
    }

    private ByteBuffer batch(long offset) {
        return new RecordBatchBuilder(CompressionType.NONE)
                .baseOffset(offset)
                .leaderEpoch(0)
                .add(firstTimestamp + offset, null, VALUE)
                .build()
                .nioBuffer();
    }
}
