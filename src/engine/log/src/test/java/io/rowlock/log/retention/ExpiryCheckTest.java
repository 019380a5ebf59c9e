package io.rowlock.log.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.segment.MaxTimestampScan;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention by time on stored batches whose headers understate their records' timestamps. */
class ExpiryCheckTest {

    private static final Path ROOT = Path.of("/data");
    private static final Path DIRECTORY = ROOT.resolve("t-0");
    private static final Duration WEEK = Duration.ofDays(7);
    private static final long START = SimClock.START_MILLIS;
    private static final long OLD = START - Duration.ofDays(8).toMillis();
    private static final RetentionConfig RETENTION =
            new RetentionConfig(true, WEEK.toMillis(), RetentionConfig.UNLIMITED, 0);

    private final SimDisk disk = new SimDisk(1);
    private final SimClock clock = new SimClock();
    private PartitionLog log;

    @BeforeEach
    void open() throws IOException {
        disk.useClock(clock);
        log = PartitionLog.open(
                new LogEnvironment(disk, clock, new SimRandom(3)),
                DIRECTORY,
                new UUID(7, 8),
                new LogConfig(1 << 20, Long.MAX_VALUE, 0, 4096, 1 << 20, TimestampType.CREATE_TIME),
                ProducerStateConfig.DEFAULT,
                LogOpenContext.unknown());
    }

    @ParameterizedTest
    @EnumSource
    void retainsASegmentUntilItsNewestRecordExpires(CompressionType codec) throws IOException {
        append(batch(codec, OLD));
        log.roll();
        append(batch(codec, OLD, START));
        log.roll();
        assertThat(firstKept()).isEqualTo(1);
        assertThat(log.view().ageStartMillis(1)).isEqualTo(START);
        clock.advance(WEEK);
        assertThat(firstKept()).isEqualTo(1);
        clock.advance(Duration.ofMillis(1));
        assertThat(firstKept()).isEqualTo(3);
    }

    @Test
    void readsTheActiveSegmentOnceAndThenWhatIsAppended() throws IOException {
        append(batch(CompressionType.NONE, OLD));
        assertThat(firstKept()).isEqualTo(1);
        long before = disk.bytesRead();
        int appended = append(batch(CompressionType.NONE, OLD, START));
        assertThat(firstKept()).isZero();
        assertThat(firstKept()).isZero();
        assertThat(disk.bytesRead() - before).isEqualTo(appended);
    }

    @Test
    void aSegmentFromBeforeTheMarkerIsReadHoweverOldItsFileIs() throws IOException {
        append(batch(CompressionType.NONE, OLD, START + Duration.ofDays(30).toMillis()));
        clock.advance(WEEK.multipliedBy(2));
        assertThat(firstKept()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLaterSegmentIsReadOnlyWhileItsLastWriteIsRetained(boolean writeExpired) throws IOException {
        TimestampValidationMarker.validatedSince(disk, ROOT);
        clock.advance(Duration.ofSeconds(1));
        int size = append(batch(CompressionType.NONE, OLD));
        clock.advance(writeExpired ? WEEK.plusMillis(1) : WEEK);
        long before = disk.bytesRead();
        assertThat(firstKept()).isEqualTo(1);
        assertThat(disk.bytesRead() - before).isEqualTo(writeExpired ? 0 : size);
    }

    @Test
    void unreadableRecordsExpireByTheLastWrite() throws IOException {
        ByteBuf damaged = batch(CompressionType.NONE, OLD).setByte(RecordBatch.HEADER_BYTES, 0);
        append(damaged);
        QuietLog quiet = new QuietLog(MaxTimestampScan.class.getName());
        try (quiet) {
            assertThat(firstKept()).isZero();
        }
        clock.advance(WEEK.plusMillis(1));
        assertThat(firstKept()).isEqualTo(1);
    }

    @Test
    void aCheckStopsAtItsScanLimitAndTheNextOneContinues() throws IOException {
        int size = 0;
        for (int i = 0; i < 3; i++) {
            size = append(batch(CompressionType.NONE, OLD));
            log.roll();
        }
        ExpiryCheck first = new ExpiryCheck(Long.MAX_VALUE, 0, size + 1);
        assertThat(log.view().firstRetainedOffset(RETENTION, 3, START, first)).isEqualTo(2);
        assertThat(first.isIncomplete()).isTrue();
        ExpiryCheck second = new ExpiryCheck(Long.MAX_VALUE, 0, size + 1);
        assertThat(log.view().firstRetainedOffset(RETENTION, 3, START, second)).isEqualTo(3);
        assertThat(second.isIncomplete()).isFalse();
    }

    @Test
    void aFullDiskWithoutAMarkerTrustsNoSegment() {
        disk.setCapacity(0);
        disk.refuseNamesWhenFull();
        QuietLog quiet = new QuietLog(TimestampValidationMarker.class.getName());
        try (quiet) {
            assertThat(TimestampValidationMarker.validatedSince(disk, ROOT)).isEqualTo(Long.MAX_VALUE);
        }
    }

    private long firstKept() throws IOException {
        ExpiryCheck expiry = new ExpiryCheck(TimestampValidationMarker.validatedSince(disk, ROOT));
        return log.view().firstRetainedOffset(RETENTION, log.view().logEndOffset(), clock.wallMillis(), expiry);
    }

    private int append(ByteBuf batch) throws IOException {
        log.stage(batch, 0, AppendOrigin.CLIENT);
        log.write();
        return batch.readableBytes();
    }

    /** As release d81aebf stored a batch with max timestamp -1: the header has the first record's timestamp. */
    private static ByteBuf batch(CompressionType codec, long... timestamps) {
        RecordBatchBuilder builder = new RecordBatchBuilder(codec);
        for (long timestamp : timestamps) {
            builder.add(timestamp, null, new byte[20]);
        }
        ByteBuf batch = builder.build();
        new RecordBatch(batch).setTimestamp(TimestampType.CREATE_TIME, timestamps[0]);
        return batch;
    }
}
