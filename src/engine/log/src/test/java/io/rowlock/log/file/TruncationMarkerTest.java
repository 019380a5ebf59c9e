package io.rowlock.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.DiskFile;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimulatedCrashException;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Kills a process at each step of a truncation. The next process appends, and then the machine loses power. */
@SafetyTier
class TruncationMarkerTest {

    private static final Path DIRECTORY = Path.of("/data/t-0");
    private static final int SEEDS = 10;
    private static final int NEW_EPOCH = 1;

    /** One sector, so that a truncated batch can return intact behind a new one. */
    private static final int BATCH = 512;

    private static final LogConfig CONFIG =
            new LogConfig(4 * BATCH, Long.MAX_VALUE, 0, 4096, 1 << 20, TimestampType.CREATE_TIME);

    private final QuietLog quiet = new QuietLog("io.rowlock.log");
    private SimDisk disk = new SimDisk(0);

    private interface Truncation {
        void run() throws IOException;
    }

    private interface Scenario {
        /** Starts with a log of 6 synced batches in 2 segments. */
        Truncation prepare(PartitionLog log) throws IOException;
    }

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    @Test
    void aFollowerTruncates() throws IOException {
        killAtEachStep(log -> () -> log.truncateTo(2));
    }

    @Test
    void aFollowerDiscardsItsLog() throws IOException {
        killAtEachStep(log -> () -> log.truncateFullyAndStartAt(0));
    }

    @Test
    void aWriteToAFullDiskIsRolledBack() throws IOException {
        killAtEachStep(log -> {
            disk.setCapacity(disk.usedBytes() + 4 * BATCH);
            assertThatThrownBy(() -> append(log, 6, 0)).isInstanceOf(LogFailedException.class);
            disk.setCapacity(Long.MAX_VALUE);
            disk.syncDirectory(DIRECTORY);
            SyncFailureMarker.sync(disk, LogFiles.log(DIRECTORY, 4));
            return log::rollBackFailedWrite;
        });
    }

    @Test
    void recoveryRemovesATornWrite() throws IOException {
        killAtEachStep(log -> {
            try (DiskFile segment = disk.openOrCreate(LogFiles.log(DIRECTORY, 0))) {
                segment.write(2 * BATCH, ByteBuffer.allocate(BATCH));
                segment.sync();
            }
            disk.losePower();
            return this::open;
        });
    }

    private void killAtEachStep(Scenario scenario) throws IOException {
        boolean killed = true;
        for (int step = 1; killed; step++) {
            for (int seed = 0; seed < SEEDS; seed++) {
                disk = new SimDisk((long) step * SEEDS + seed);
                killed = isKilledAt(step, scenario.prepare(syncedLog()));
                PartitionLog log = open();
                assertThat(disk.list(DIRECTORY)).doesNotContain(LogFiles.TRUNCATING);
                long end = log.view().logEndOffset();
                append(log, 1, NEW_EPOCH);

                disk.losePower();

                PartitionLog after = open();
                long endAfter = after.view().logEndOffset();
                assertThat(endAfter).as("step %d, seed %d", step, seed).isLessThanOrEqualTo(end + 1);
                if (endAfter > end) {
                    assertThat(after.view().epochOf(end))
                            .as("step %d, seed %d", step, seed)
                            .isEqualTo(NEW_EPOCH);
                }
            }
        }
    }

    private boolean isKilledAt(int step, Truncation truncation) throws IOException {
        disk.crashAtOperation(step);
        try {
            truncation.run();
            return false;
        } catch (SimulatedCrashException e) {
            return true;
        } finally {
            disk.killProcess();
        }
    }

    private PartitionLog syncedLog() throws IOException {
        disk.createDirectories(DIRECTORY);
        disk.syncDirectory(Path.of("/"));
        PartitionLog log = open();
        append(log, 6, 0);
        log.close(true);
        return open();
    }

    private PartitionLog open() throws IOException {
        return PartitionLog.open(
                new LogEnvironment(disk, new SimClock(), new SimRandom(1)),
                DIRECTORY,
                new UUID(7, 8),
                CONFIG,
                ProducerStateConfig.DEFAULT,
                new LogOpenContext(false, 0, 0, (recoveryPoint, logStart) -> {}));
    }

    private static void append(PartitionLog log, int batches, int leaderEpoch) throws IOException {
        for (int i = 0; i < batches; i++) {
            ByteBuf batch = Batches.ofSize(BATCH);
            log.stage(batch, leaderEpoch, AppendOrigin.CLIENT);
            batch.release();
        }
        log.write();
    }
}
