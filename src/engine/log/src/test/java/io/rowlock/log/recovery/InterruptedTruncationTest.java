package io.rowlock.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.rowlock.log.AppendOrigin;
import io.rowlock.log.Batches;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.file.LogFiles;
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
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts the power at each step of a truncation that keeps an unsynced batch, which ends a few bytes into a sector. */
@SafetyTier
class InterruptedTruncationTest {

    private static final Path DIRECTORY = Path.of("/data/t-0");
    private static final int BATCH_BYTES = 512 + 5;
    private static final int SEEDS = 100;
    private static final LogConfig CONFIG = new LogConfig(1 << 20, 1000, 0, 0, 1 << 20, TimestampType.CREATE_TIME);

    private final QuietLog quiet = new QuietLog("io.rowlock.log");

    @AfterEach
    void restoreLogging() {
        quiet.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLogOpensWithoutARepair(boolean byRecovery) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            boolean crashed = true;
            for (int operation = 1; crashed; operation++) {
                SimDisk disk = new SimDisk(seed);
                ThrowingCallable truncation = prepare(disk, byRecovery);
                disk.crashAtOperation(operation);
                crashed = catchThrowableOfType(SimulatedCrashException.class, truncation) != null;
                disk.losePower();

                assertThat(open(disk).view().logEndOffset())
                        .as("seed %d, operation %d", seed, operation)
                        .isIn(crashed ? List.of(0L, 1L, 2L) : List.of(1L));
            }
        }
    }

    /** Writes a batch and more bytes after it, and returns the step that removes those. */
    private static ThrowingCallable prepare(SimDisk disk, boolean byRecovery) throws IOException {
        PartitionLog log = open(disk);
        disk.syncDirectory(Path.of("/"));
        disk.syncDirectory(Path.of("/data"));
        disk.syncDirectory(DIRECTORY);
        append(log, BATCH_BYTES);
        if (!byRecovery) {
            append(log, 3_200);
            return () -> log.truncateTo(1);
        }
        try (DiskFile file = disk.openOrCreate(LogFiles.log(DIRECTORY, 0))) {
            file.write(BATCH_BYTES, ByteBuffer.allocate(1024));
        }
        disk.killProcess();
        return () -> open(disk);
    }

    private static void append(PartitionLog log, int bytes) throws IOException {
        log.stage(Batches.ofSize(bytes), 1, AppendOrigin.CLIENT);
        log.write();
    }

    private static PartitionLog open(SimDisk disk) throws IOException {
        LogEnvironment environment = new LogEnvironment(disk, new SimClock(), new SimRandom(3));
        LogOpenContext context = new LogOpenContext(false, 0, 0, (point, logStart) -> {});
        return PartitionLog.open(environment, DIRECTORY, new UUID(7, 8), CONFIG, ProducerStateConfig.DEFAULT, context);
    }
}
