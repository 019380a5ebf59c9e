package io.rowlock.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.LogFiles;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CleanedSegmentWriterTest {
    private static final Path ROOT = Path.of("/data");
    private static final int BUFFER_BYTES = 64 << 10;

    @Test
    void theOutputIsSyncedInSteps() throws IOException {
        SimDisk disk = new SimDisk(1);
        disk.createDirectories(ROOT);
        disk.syncDirectory(Path.of("/"));
        LogEnvironment environment = new LogEnvironment(disk, new SimClock(), new SimRandom(1));
        CleanedSegmentWriter writer = new CleanedSegmentWriter(environment, ROOT, 0, 4_096, BUFFER_BYTES);
        Path file = LogFiles.withSuffix(LogFiles.log(ROOT, 0), LogFiles.CLEANED_FILE);
        disk.syncDirectory(ROOT);
        ByteBuf bytes = new RecordBatchBuilder(CompressionType.NONE)
                .add(1, null, new byte[BUFFER_BYTES / 4])
                .build();
        RecordBatch batch = new RecordBatch(bytes);
        for (int offset = 0; writer.size() < 3.5 * CleanedSegmentWriter.SYNC_INTERVAL_BYTES; offset++) {
            batch.setBaseOffset(offset);
            writer.append(batch);
        }
        bytes.release();

        byte[] written = disk.readAll(file);
        disk.losePower();

        int firstDifference = Arrays.mismatch(written, disk.readAll(file));
        assertThat(firstDifference < 0 ? written.length : firstDifference)
                .as("the bytes that survive a power loss")
                .isGreaterThan(writer.size() - CleanedSegmentWriter.SYNC_INTERVAL_BYTES);
    }
}
