package io.rowlock.log.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.ReadAhead;
import io.rowlock.log.ReadResult;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.VerifiedRanges;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fetch has verified the first batches of a segment. A bit of the first one then flips, which shows who verifies it again. */
class VerifiedOnceTest {
    private static final int BATCH_BYTES = 50_000;
    private static final int READ_BYTES = 4 * BATCH_BYTES;

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private PartitionLog log;

    @BeforeEach
    void verifyAndDamage() throws IOException {
        disk.setBytesReadFromDisks(0);
        log = LogDirectory.open(new LogEnvironment(disk, clock, new SimRandom(1)), Path.of("/data"))
                .openLog(
                        new TopicPartition("t", 0),
                        new UUID(7, 8),
                        new LogConfig(1 << 20, Long.MAX_VALUE, 0, 1_000, 1 << 20, TimestampType.CREATE_TIME),
                        ProducerStateConfig.DEFAULT);
        for (int i = 0; i < 10; i++) {
            ByteBuf batch = Batches.ofSize(BATCH_BYTES);
            log.stage(batch, 1, AppendOrigin.CLIENT);
            log.write();
            batch.release();
        }
        log.roll();
        assertThat(fetch(READ_BYTES)).isEqualTo(READ_BYTES);
        disk.flipBit(log.view().segmentFile(0).path(), 1_000, 0);
    }

    private int fetch(int maxBytes) throws IOException {
        return size(log.reads().read(log.view(), 0, Long.MAX_VALUE, maxBytes, true));
    }

    private static int size(ReadResult read) throws IOException {
        return ((ReadResult.FetchSlice) read).records().readAndRelease().length;
    }

    private void assertFetchFindsTheDamage() {
        assertThatThrownBy(() -> fetch(READ_BYTES)).isInstanceOf(DamagedRecordsException.class);
    }

    @Test
    void theNextFetchTrustsThePageCache() throws IOException {
        assertThat(fetch(READ_BYTES)).isEqualTo(READ_BYTES);
    }

    @Test
    void aFetchBeyondTheRangeVerifies() {
        assertThatThrownBy(() -> fetch(2 * READ_BYTES)).isInstanceOf(DamagedRecordsException.class);
    }

    @Test
    void anyReadFromADiskEndsTheTrust() {
        disk.setBytesReadFromDisks(4_096);
        assertFetchFindsTheDamage();
    }

    @Test
    void theTrustExpires() {
        clock.advance(VerifiedRanges.LIFETIME);
        assertFetchFindsTheDamage();
    }

    @Test
    void aCopyAlwaysVerifiesAndItsFindingEndsTheTrust() {
        ReadAhead.Read read = new ReadAhead.Read(0, Long.MAX_VALUE, READ_BYTES, false);
        assertThatThrownBy(() -> log.reads().readVerified(log.view(), read))
                .isInstanceOf(DamagedRecordsException.class);
        assertFetchFindsTheDamage();
    }

    @Test
    void aCopyHasTheBytesThatWereVerified() throws IOException {
        Path file = log.view().segmentFile(0).path();
        ReadResult read = log.reads().readVerified(log.view(), new ReadAhead.Read(1, 3, READ_BYTES, false));
        byte[] intact = disk.readAll(file);
        disk.flipBit(file, BATCH_BYTES + 1_000, 0);

        assertThat(((ReadResult.FetchSlice) read).records().readAndRelease())
                .isEqualTo(Arrays.copyOfRange(intact, BATCH_BYTES, 3 * BATCH_BYTES));
    }
}
