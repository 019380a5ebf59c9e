package io.rowlock.log.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TopicPartition;
import io.rowlock.log.compaction.CleanableLog;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention, rolling and compaction of records that arrive with old timestamps, at the default settings. */
class ArrivalTest {

    private static final Path ROOT = Path.of("/data");
    private static final Path DIRECTORY = ROOT.resolve("t-0");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Duration DAY = Duration.ofDays(1);
    private static final long OLD = SimClock.START_MILLIS - Duration.ofDays(30).toMillis();

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private PartitionLog log;

    @BeforeEach
    void create() throws IOException {
        disk.useClock(clock);
        LogFiles.createDurably(disk, ROOT);
        log = open(DIRECTORY);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, RecordBatch.NO_TIMESTAMP})
    void aLateRecordStaysForTheRetentionAfterItsArrival(long timestamp) throws IOException {
        append(timestamp);
        assertExpiresAfter(Duration.ofDays(7));
    }

    @Test
    void aRecordThatIsOnTimeNeedsNoFile() throws IOException {
        append(clock.wallMillis() - 5_000);
        log.close(true);
        assertThat(disk.list(DIRECTORY)).noneMatch(name -> name.startsWith(LogFiles.ARRIVALS));
    }

    @Test
    void aProcessThatIsKilledBeforeItsSyncKeepsTheArrival() throws IOException {
        append(OLD);
        log.close(false);
        clock.advance(Duration.ofDays(3));
        log = open(DIRECTORY);
        assertExpiresAfter(Duration.ofDays(4));
    }

    @Test
    void aFollowerThatIsKilledAfterItsTruncationKeepsTheArrivalOfItsNewRecords() throws IOException {
        append(clock.wallMillis());
        append(OLD);
        log.close(true);
        log = open(DIRECTORY);
        log.truncateFullyAndStartAt(0);
        ByteBuf fetched = batch(OLD);
        new RecordBatch(fetched).setPartitionLeaderEpoch(1);
        log.appendAsFollower(fetched, ArrivalTimes.NONE.plus(0, clock.wallMillis() - DAY.toMillis()));
        log.close(false);
        log = open(DIRECTORY);
        assertExpiresAfter(Duration.ofDays(6));
    }

    @Test
    void aSyncMakesTheArrivalSurviveAPowerLoss() throws IOException {
        append(OLD);
        SyncRequest sync = Objects.requireNonNull(log.durability().captureSync());
        sync.run();
        log.durability().completeSync(sync, null);
        disk.losePower();
        clock.advance(Duration.ofDays(3));
        log = open(DIRECTORY);
        assertExpiresAfter(Duration.ofDays(4));
    }

    @Test
    void aCopyOfTheDirectoryWithNewFileTimesKeepsTheArrival() throws IOException {
        ArrivalMarker.arrivalsSince(disk, ROOT, clock.wallMillis());
        append(OLD);
        log.close(true);
        clock.advance(Duration.ofDays(3));
        log = open(copy(DIRECTORY));
        assertExpiresAfter(Duration.ofDays(4));
    }

    @Test
    void damagedTimesLoseNoRecord() throws IOException {
        append(OLD);
        log.close(true);
        disk.replace(DIRECTORY.resolve(LogFiles.ARRIVALS), new byte[3]);
        clock.advance(DAY);
        log = open(DIRECTORY);
        assertThat(log.view().ageStartMillis(0)).isEqualTo(SimClock.START_MILLIS + 1_000);

        log.close(false);
        disk.deleteIfExists(DIRECTORY.resolve(LogFiles.UNSYNCED_ARRIVALS));
        QuietLog quiet = new QuietLog(ArrivalFiles.class.getName());
        try (quiet) {
            log = open(DIRECTORY);
        }
        assertExpiresAfter(Duration.ofDays(7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSegmentOfAnEarlierReleaseCountsFromItsLastWriteBeforeTheUpgrade(boolean copied) throws IOException {
        log.stage(batch(clock.wallMillis() - DAY.toMillis()), 0, AppendOrigin.CLIENT);
        log.write();
        clock.advance(Duration.ofDays(2));
        ArrivalMarker.arrivalsSince(disk, ROOT, clock.wallMillis());
        clock.advance(DAY);
        if (copied) {
            log = open(copy(DIRECTORY));
        }
        assertExpiresAfter(Duration.ofDays(copied ? 3 : 4));
    }

    @ParameterizedTest
    @CsvSource({"1000, 4", "-1, 6"})
    void aBackfillOfAnEarlierReleaseKeepsItsArrivalInACopy(long timestamp, int daysLeft) throws IOException {
        Path root = Path.of("/upgraded");
        try (LogDirectory earlier = openDirectory(root)) {
            log = openIn(earlier);
            log.stage(batch(timestamp), 0, AppendOrigin.CLIENT);
            log.write();
            log.close(true);
            earlier.registry().writeCheckpoints(Map.of(PARTITION, LogDirectory.Checkpoint.of(log, 1)));
            earlier.markCleanShutdown(1);
        }
        disk.deleteIfExists(root.resolve("arrivals-since"));
        clock.advance(Duration.ofDays(2));
        try (LogDirectory upgraded = openDirectory(root)) {
            openIn(upgraded).close(true);
        }
        clock.advance(DAY);

        log = open(copy(root.resolve("t-0")));

        assertExpiresAfter(Duration.ofDays(daysLeft));
    }

    @Test
    void aSegmentOfAnEarlierReleaseWithoutTimestampsCountsFromTheUpgrade() throws IOException {
        log.stage(batch(RecordBatch.NO_TIMESTAMP), 0, AppendOrigin.CLIENT);
        log.write();
        clock.advance(Duration.ofDays(30));
        assertExpiresAfter(Duration.ofDays(7));
    }

    @Test
    void recordsWithOneOldTimestampRollTheirSegmentByArrival() throws IOException {
        append(OLD);
        for (int day = 0; day < 8; day++) {
            clock.advance(DAY);
            append(OLD);
        }
        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void theCompactionLagsCountFromTheArrival() throws IOException {
        append(OLD);
        log.roll();
        CompactionConfig config = new CompactionConfig(0.5, DAY.toMillis(), 3 * DAY.toMillis(), 0);
        assertThat(CleanableLog.range(log.view(), 0, 1, clock.wallMillis(), config)
                        .dirtyBytes())
                .isZero();
        clock.advance(Duration.ofDays(2));
        assertThat(CleanableLog.range(log.view(), 0, 1, clock.wallMillis(), config))
                .matches(range -> range.dirtyBytes() > 0 && !range.overdue());
    }

    @Test
    void theNextAppendCorrectsTheEntryOfAClockThatWasAhead() throws IOException {
        long now = clock.wallMillis();
        RecordBatch onTime = new RecordBatch(batch(now));
        ArrivalTimes wrong =
                LateRecords.stamp(ArrivalTimes.NONE, onTime, 0, RetentionConfig.DEFAULT, now + 365 * DAY.toMillis());
        log.appendAsFollower(fetched(0), wrong);

        ArrivalTimes corrected = LateRecords.stamp(wrong, onTime, 1, RetentionConfig.DEFAULT, now);
        log.appendAsFollower(fetched(1), corrected);
        log.close(true);

        assertThat(corrected).isEqualTo(ArrivalTimes.NONE.plus(0, now + 1_000));
        assertThat(open(DIRECTORY).view().arrivals()).as("a follower").isEqualTo(corrected);
        assertThat(wrong.plus(corrected, 1, 2)).as("the bucket").isEqualTo(corrected);
        assertThat(LateRecords.stamp(corrected, onTime, 2, RetentionConfig.DEFAULT, now - DAY.toMillis()))
                .as("a clock that is behind")
                .isEqualTo(corrected);
    }

    private ByteBuf fetched(long offset) {
        RecordBatch batch = new RecordBatch(batch(clock.wallMillis()));
        batch.setBaseOffset(offset);
        batch.setPartitionLeaderEpoch(0);
        return batch.buffer();
    }

    @Test
    void aYearOfLateRecordsFitsTheLimitAndMakesNoneOlder() {
        RecordBatch late = new RecordBatch(batch(OLD));
        int minutes = 365 * 24 * 60;
        ArrivalTimes times = ArrivalTimes.NONE;
        for (int minute = 0; minute < minutes; minute++) {
            times = LateRecords.stamp(
                    times, late, minute, RetentionConfig.KEEP_ALL, SimClock.START_MILLIS + minute * 60_000L);
        }
        assertThat(ArrivalTimes.decode(times.encode())).isEqualTo(times);
        for (int minute = 0; minute < minutes; minute += 97) {
            long error = times.of(minute) - (SimClock.START_MILLIS + minute * 60_000L);
            assertThat(error).isBetween(0L, 600_000 + (minutes - minute) * 60_000L / 12);
        }
    }

    private void assertExpiresAfter(Duration time) throws IOException {
        assertThat(firstKept()).isZero();
        clock.advance(time.minusMillis(1));
        assertThat(firstKept()).isZero();
        clock.advance(Duration.ofMillis(1_002));
        assertThat(firstKept()).isEqualTo(1);
    }

    private long firstKept() throws IOException {
        ExpiryCheck expiry = new ExpiryCheck(0, ArrivalMarker.arrivalsSince(disk, ROOT, clock.wallMillis()));
        return log.view()
                .firstRetainedOffset(RetentionConfig.DEFAULT, log.view().logEndOffset(), clock.wallMillis(), expiry);
    }

    private Path copy(Path original) throws IOException {
        Path copy = ROOT.resolve("t-1");
        disk.createDirectories(copy);
        for (String name : disk.list(original)) {
            disk.replace(copy.resolve(name), disk.readAll(original.resolve(name)));
        }
        return copy;
    }

    private LogDirectory openDirectory(Path root) throws IOException {
        return LogDirectory.open(new LogEnvironment(disk, clock, new SimRandom(3)), root);
    }

    private static PartitionLog openIn(LogDirectory directory) throws IOException {
        return directory.openLog(PARTITION, new UUID(7, 8), LogConfig.DEFAULT, ProducerStateConfig.DEFAULT);
    }

    private PartitionLog open(Path directory) throws IOException {
        return PartitionLog.open(
                new LogEnvironment(disk, clock, new SimRandom(3)),
                directory,
                new UUID(7, 8),
                LogConfig.DEFAULT,
                ProducerStateConfig.DEFAULT,
                LogOpenContext.unknown());
    }

    private void append(long timestamp) throws IOException {
        ByteBuf batch = batch(timestamp);
        log.stampArrival(batch, AppendOrigin.CLIENT);
        log.stage(batch, 0, AppendOrigin.CLIENT);
        log.write();
    }

    private static ByteBuf batch(long timestamp) {
        RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE);
        builder.add(timestamp, null, new byte[20]);
        return builder.build();
    }
}
