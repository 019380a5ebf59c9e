package io.rowlock.log.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.log.LogConfig;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.LogOpenContext;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.ReadAhead;
import io.rowlock.log.ReadResult;
import io.rowlock.log.check.SegmentScrub;
import io.rowlock.log.compaction.SegmentReplacement;
import io.rowlock.log.compaction.SegmentRewriter;
import io.rowlock.log.file.FileRecords;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.recovery.SegmentGaps;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimulatedCrashException;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests verified reads, the scrub and the rewriter on a log with transactions and two leader epochs. */
@SafetyTier
class DamagedSegmentTest {
    private static final Path DIRECTORY = Path.of("/data/topic-0");
    private static final Path FIRST = LogFiles.log(DIRECTORY, 0);
    private static final LogConfig CONFIG =
            new LogConfig(700, Long.MAX_VALUE, 0, 100, 1 << 20, TimestampType.CREATE_TIME);

    private final List<RecordBatch> batches = new ArrayList<>();
    private SimDisk disk = new SimDisk(1);
    private PartitionLog log = open(0);

    /** Each transaction has two records and a marker. Those at the offsets 0, 6, 12 and so on commit, and the others abort. */
    DamagedSegmentTest() throws IOException {
        for (int i = 0; i < 12; i++) {
            append(new RecordBatchBuilder(CompressionType.NONE)
                    .producer(7, (short) 0, 2 * i)
                    .transactional()
                    .add(i, new byte[1], new byte[1])
                    .add(i, new byte[1], new byte[1])
                    .build());
            append(new EndTransactionMarker(i % 2 == 0, 0).toBatch(7, (short) 0, i));
        }
        log.roll();
        log.close(true);
        log = open(36);
    }

    private PartitionLog open(long recoveryPoint) throws IOException {
        return open(recoveryPoint, 0);
    }

    private PartitionLog open(long recoveryPoint, long logStart) throws IOException {
        LogFiles.createDurably(disk, DIRECTORY);
        return PartitionLog.open(
                new LogEnvironment(disk, new SimClock(), new SimRandom(1)),
                DIRECTORY,
                new UUID(1, 1),
                CONFIG,
                ProducerStateConfig.DEFAULT,
                new LogOpenContext(false, recoveryPoint, logStart, (point, start) -> {}));
    }

    private void append(ByteBuf bytes) throws IOException {
        RecordBatch batch = new RecordBatch(bytes);
        batch.setBaseOffset(log.view().logEndOffset());
        batch.setPartitionLeaderEpoch(batch.baseOffset() < 6 ? 0 : 1);
        batches.add(batch);
        log.appendAsFollower(bytes);
    }

    private ReadResult.FetchSlice slice(long offset, int maxBytes) throws IOException {
        return (ReadResult.FetchSlice) log.reads().readCommitted(log.view(), offset, Long.MAX_VALUE, maxBytes, true);
    }

    private LogDamage.@Nullable Finding scrub(int segment) throws IOException {
        SegmentScrub scrub = new SegmentScrub(log.repair(), log.view(), segment);
        scrub.step(Integer.MAX_VALUE);
        return scrub.finding();
    }

    private void swap(SegmentReplacement replacement) throws IOException {
        assertThat(log.cleanup().beginReplacement(replacement)).isTrue();
        replacement.commit();
        log.cleanup().publishReplacement(replacement);
        replacement.finishRenames();
        log.cleanup().endReplacement();
    }

    /** The base offsets of the batches with committed records. */
    private List<Long> committed() throws IOException {
        List<Long> found = new ArrayList<>();
        for (long offset = 0; offset < log.view().logEndOffset(); ) {
            ReadResult.FetchSlice slice = slice(offset, 1);
            RecordBatch batch =
                    new RecordBatch(Unpooled.wrappedBuffer(slice.records().readAndRelease()));
            if (!batch.isControl()
                    && batch.count() > 0
                    && !slice.abortedBatches().test(batch)) {
                found.add(batch.baseOffset());
            }
            offset = batch.nextOffset();
        }
        return found;
    }

    @Test
    void noFlippedBitReachesAReaderOrHidesAnotherBatch() throws IOException {
        int start = 0;
        for (RecordBatch damaged : batches.subList(0, 8)) {
            for (int bit = 0; bit < 8 * damaged.sizeInBytes(); bit++) {
                disk.flipBit(FIRST, start + bit / 8, bit % 8);
                assertThat(unreadableOffsets())
                        .as("bit %d of %s", bit, damaged)
                        .isEqualTo(LongStream.range(damaged.baseOffset(), damaged.nextOffset())
                                .boxed()
                                .toList());
                assertThat(scrub(0)).isNotNull();
                disk.flipBit(FIRST, start + bit / 8, bit % 8);
            }
            start += damaged.sizeInBytes();
        }
    }

    private List<Long> unreadableOffsets() throws IOException {
        List<Long> unreadable = new ArrayList<>();
        for (int offset = 0; offset < 15; offset++) {
            try {
                ByteBuf read =
                        Unpooled.wrappedBuffer(slice(offset, 250).records().readAndRelease());
                int next = 2 * (offset / 3) + offset % 3 / 2;
                do {
                    ByteBuf expected = batches.get(next++).buffer();
                    assertThat(read.readSlice(expected.readableBytes())).isEqualTo(expected);
                } while (read.isReadable());
            } catch (DamagedRecordsException e) {
                unreadable.add((long) offset);
            }
        }
        return unreadable;
    }

    @Test
    void nothingDamagedIsReadAhead() throws IOException {
        ReadAhead.Read first = new ReadAhead.Read(0, 36, 100, false);
        ReadAhead.Read second = new ReadAhead.Read(2, 36, 100, false);
        ReadAhead before =
                log.reads().readAhead(log.view(), first, slice(0, 100).records(), null, 1_000);
        FileRecords current = slice(2, 100).records();
        assertThat(log.reads().readAhead(log.view(), second, current, before, 1_000))
                .isNotNull();

        disk.flipBit(FIRST, current.endPositionIn(log.view().segmentFile(0)) + 70, 0);

        assertThat(log.reads().readAhead(log.view(), second, current, before, 1_000))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {LogFiles.INDEX, LogFiles.TRANSACTION_INDEX})
    void theScrubFindsEachFlippedBitOfAnIndex(String suffix) throws IOException {
        Path index = LogFiles.file(DIRECTORY, log.view().segmentBaseOffset(1), suffix);
        assertThat(scrub(1)).isNull();
        for (int bit = 0; bit < 8 * disk.readAll(index).length; bit++) {
            disk.flipBit(index, bit / 8, bit % 8);
            assertThat(scrub(1)).as("bit %d", bit).isNotNull();
            disk.flipBit(index, bit / 8, bit % 8);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 5})
    void aTransactionKeepsItsOutcomeIfItsMarkerIsDropped(long marker) throws IOException {
        SegmentRewriter rewriter =
                SegmentRewriter.ofSegment(log.repair(), log.cleanup().captureCompaction(false), 0, 0);
        for (RecordBatch batch : batches) {
            if (batch.baseOffset() == marker) {
                rewriter.drop(marker, marker + 1);
            } else if (batch.baseOffset() < log.view().segmentEndOffset(0)) {
                rewriter.append(batch);
            }
        }
        swap(rewriter.finish());

        assertThat(committed()).containsExactly(0L, 6L, 12L, 18L, 24L, 30L);
        assertThat(scrub(0)).isNull();
    }

    @Test
    void aCrashLeavesAllOldSegmentsOrAllNewOnes() throws IOException {
        SimDisk original = disk;
        List<Long> before = committed();
        List<Long> after = List.of(6L, 12L, 18L, 24L);
        boolean crashed = true;
        for (int run = 0; crashed; run++) {
            disk = original.copy(run);
            log = open(36);
            SegmentRewriter rewriter =
                    SegmentRewriter.ofLog(log.repair(), log.cleanup().captureCompaction(false), 0);
            for (RecordBatch batch : batches.subList(2, 20)) {
                rewriter.append(batch);
            }
            disk.crashAtOperation(1 + run / 10);
            try {
                swap(rewriter.finish());
                crashed = false;
            } catch (SimulatedCrashException e) {
                crashed = true;
            }
            disk.losePower();
            log = open(36);
            assertThat(committed()).as("run %d", run).isIn(crashed ? before : after, after);
        }
    }

    private void storeEpochs(String entries) throws IOException {
        String text = "0\n" + entries.split(",", -1).length + "\n" + entries.replace(',', '\n') + "\n";
        disk.replace(DIRECTORY.resolve(LogFiles.EPOCHS), text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 7})
    void aScanBelowTheLogStartKeepsTheLaterEpochs(long logStart) throws IOException {
        RecordBatch later = Placeholders.empty(log.view(), 36);
        later.setPartitionLeaderEpoch(2);
        log.appendAsFollower(later.buffer());
        log.roll();
        log.close(true);
        open(37, logStart).close(true);
        disk.deleteIfExists(LogFiles.index(DIRECTORY, 0));

        assertThat(open(37, logStart).view().epochOf(36)).isEqualTo(2);
    }

    @Test
    void aWrongEpochFileHidesNoRecords() throws IOException {
        for (int start = 9; start <= 36; start++) {
            log.close(true);
            storeEpochs("0 0,1 " + start);
            log = open(36);

            assertThat(committed()).containsExactly(0L, 6L, 12L, 18L, 24L, 30L);
            assertThat(unreadableOffsets()).isEmpty();
            assertThat(scrub(0)).isEqualTo(LogDamage.WRONG_EPOCHS);
            assertThat(scrub(1)).isEqualTo(start > firstBatchOf(1).lastOffset() ? LogDamage.WRONG_EPOCHS : null);
        }
        log.close(true);
        disk.deleteIfExists(DIRECTORY.resolve(LogFiles.EPOCHS));
        assertThat(open(36).view().epochOf(6)).isEqualTo(1);
    }

    @Test
    void aDropWaitsForATransactionThatWasOpenInItsView() throws IOException {
        append(new RecordBatchBuilder(CompressionType.NONE)
                .producer(8, (short) 0, 0)
                .transactional()
                .add(0, new byte[1], new byte[1])
                .build());
        append(Placeholders.empty(log.view(), 37).buffer());
        log.roll();
        SegmentRewriter rewriter = SegmentRewriter.ofSegment(
                log.repair(), log.cleanup().captureCompaction(false), log.view().segmentIndexOf(36), 0);
        rewriter.append(batches.get(24));
        append(new EndTransactionMarker(false, 0).toBatch(8, (short) 0, 0));

        assertThatThrownBy(() -> rewriter.drop(37, 38)).hasMessageContaining("waits for the end of the transaction");
    }

    @Test
    void aMarkedSegmentAboveTheRecoveryPointIsKeptForItsRepair() throws IOException {
        disk.flipBit(FIRST, 65, 0);
        assertThat(unreadableOffsets()).containsExactly(0L, 1L);
        log.repair().damage().persist(log.view());
        disk.losePower();
        log = open(0);

        assertThat(log.view().logEndOffset()).isEqualTo(36);
        assertThat(unreadableOffsets()).containsExactly(0L, 1L);
    }

    @Test
    void aLostTransactionIndexFailsReadsAlsoAfterARestart() throws IOException {
        for (String suffix : List.of(LogFiles.LOG, LogFiles.INDEX, LogFiles.TIME_INDEX, LogFiles.TRANSACTION_INDEX)) {
            disk.deleteIfExists(LogFiles.file(DIRECTORY, 0, suffix));
        }
        log.repair().damage().report(log.view(), 0, new LogDamage.Finding("missing", true));
        log.repair().damage().persist(log.view());
        disk.losePower();
        log = open(36);

        SegmentGaps.requireNone(disk, DIRECTORY, log.view());
        assertThatThrownBy(() -> log.view().transactionIndex(0)).isInstanceOf(IOException.class);
    }

    @Test
    void batchesInsideADamagedValueAreNotServed() throws IOException {
        byte[] value = ByteBufUtil.getBytes(Unpooled.wrappedBuffer(
                Placeholders.empty(log.view(), 36).buffer(),
                Placeholders.empty(log.view(), 37).buffer()));
        append(new RecordBatchBuilder(CompressionType.NONE)
                .add(0, new byte[1], value)
                .build());
        append(Placeholders.empty(log.view(), 37).buffer());
        log.roll();
        disk.flipBit(LogFiles.log(DIRECTORY, 36), 30, 0);

        assertThatThrownBy(() -> slice(36, 1)).isInstanceOf(DamagedRecordsException.class);
    }

    private RecordBatch firstBatchOf(int segment) throws IOException {
        return new RecordBatch(Unpooled.wrappedBuffer(
                slice(log.view().segmentBaseOffset(segment), 1).records().readAndRelease()));
    }

    @Test
    void aRepairReplaysNoDamagedProducerId() throws IOException {
        disk.deleteIfExists(LogFiles.snapshot(DIRECTORY, log.view().segmentBaseOffset(1)));
        assertThat(log.repair().producersBefore(log.view(), 1).count()).isOne();
        disk.flipBit(FIRST, 50, 0);
        assertThatThrownBy(() -> log.repair().producersBefore(log.view(), 1))
                .hasMessage("it waits for the repair of segment 0");
    }

    @Test
    void damagedBytesIdentifyTheirCopyAmongBatchesOfTheSameSize() throws IOException {
        DamagedRange range = new DamagedRange(0, 2, 0, batches.get(0).sizeInBytes(), "changed");
        for (int at = 0; at < range.bytes(); at++) {
            disk.flipBit(FIRST, at, 0);
            assertThat(VerifiedBatches.hasRemainsOf(log.view(), range, 0, batches.get(0)))
                    .isTrue();
            assertThat(VerifiedBatches.hasRemainsOf(log.view(), range, 0, batches.get(2)))
                    .isFalse();
            disk.flipBit(FIRST, at, 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noOldSegmentSurvivesInAHoleAfterACrash(boolean batchAfterHole) throws IOException {
        RecordBatch far = Placeholders.empty(log.view(), 1L << 33);
        far.setPartitionLeaderEpoch(1);
        log.appendAsFollower(far.buffer());
        log.roll();
        log.close(true);
        log = open(far.nextOffset());
        SegmentRewriter rewriter =
                SegmentRewriter.ofLog(log.repair(), log.cleanup().captureCompaction(false), 0);
        rewriter.append(batches.get(0));
        rewriter.append(batches.get(1));
        if (batchAfterHole) {
            rewriter.append(far);
        }
        rewriter.finish().commit();
        disk.losePower();
        log = open(far.nextOffset());

        assertThat(committed()).containsExactly(0L);
    }

    @Test
    void aDropRecreatesALinkBoundaryOrWaitsForASnapshot() throws IOException {
        LinkBoundary boundary = new LinkBoundary(new UUID(2, 2), 36, 36);
        append(boundary.toBatch(1, 0));
        log.roll();
        log.close(true);
        log = open(37);
        int segment = log.view().segmentIndexOf(36);
        SegmentRewriter rewriter =
                SegmentRewriter.ofSegment(log.repair(), log.cleanup().captureCompaction(false), segment, 0);
        rewriter.drop(36, 37);
        swap(rewriter.finish());
        assertThat(LinkBoundary.of(firstBatchOf(segment))).isEqualTo(boundary);
        disk.deleteIfExists(LogFiles.snapshot(DIRECTORY, 37));
        assertThatThrownBy(() -> log.repair().snapshots().boundaryIn(36, 37))
                .hasMessageContaining("waits for the producer snapshot");
    }

    @Test
    void aChangedEpochInAScannedBatchDoesNotReplaceTheEpochFile() throws IOException {
        log.close(true);
        int lastByteOfEpoch = log.view().segmentSizeInBytes(0)
                - batches.get(lastBatchOfFirstSegment()).sizeInBytes()
                + 15;
        disk.flipBit(FIRST, lastByteOfEpoch, 3);
        disk.deleteIfExists(LogFiles.index(DIRECTORY, 0));
        log = open(36);

        assertThat(log.view().epochOf(35)).isOne();
        assertThat(scrub(0)).isNotNull().isNotEqualTo(LogDamage.WRONG_EPOCHS);
    }

    private int lastBatchOfFirstSegment() {
        return batches.stream()
                .map(RecordBatch::nextOffset)
                .toList()
                .indexOf(log.view().segmentEndOffset(0));
    }

    @Test
    void anEmptiedTransactionIndexExposesNoAbortedRecords() throws IOException {
        List<Long> before = committed();
        disk.replace(LogFiles.transactionIndex(DIRECTORY, 0), new byte[0]);

        assertThatThrownBy(this::committed).hasMessageContaining("has shrunk");
        assertThat(scrub(0)).isNotNull();

        log.close(true);
        log = open(36);
        assertThat(committed()).isEqualTo(before);
    }

    @Test
    void noFlippedBitOfATransactionIndexReachesAReader() throws IOException {
        Path index = LogFiles.transactionIndex(DIRECTORY, 0);
        List<Long> reported = new ArrayList<>();
        log.repair().damage().listen((base, finding) -> reported.add(base));
        for (int bit = 0; bit < 8 * disk.readAll(index).length; bit++) {
            disk.flipBit(index, bit / 8, bit % 8);
            assertThatThrownBy(this::committed).hasMessageContaining("fails its CRC check");
            disk.flipBit(index, bit / 8, bit % 8);
        }
        assertThat(reported).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {LogFiles.TRANSACTION_INDEX, LogFiles.TRANSACTION_CHECKSUMS})
    void aFileOfTransactionsThatShrinksWhileStoppedExposesNoAbortedRecords(String suffix) throws IOException {
        List<Long> before = committed();
        Path file = LogFiles.file(DIRECTORY, 0, suffix);
        byte[] whole = disk.readAll(file);
        for (int size = whole.length - 1; size >= -1; size--) {
            log.close(true);
            if (size < 0) {
                disk.deleteIfExists(file);
            } else {
                disk.replace(file, Arrays.copyOf(whole, size));
            }
            log = open(36);

            assertThat(committed()).as("%d bytes", size).isEqualTo(before);
        }
    }

    @Test
    void theScrubFindsEachFlippedBitOfATransactionIndexWithoutChecksums() throws IOException {
        log.close(true);
        disk.deleteIfExists(LogFiles.transactionChecksums(DIRECTORY, 0));
        log = open(36);
        assertThat(disk.exists(LogFiles.transactionChecksums(DIRECTORY, 0))).isFalse();
        assertThat(scrub(0)).isNull();
        Path index = LogFiles.transactionIndex(DIRECTORY, 0);
        for (int bit = 0; bit < 8 * disk.readAll(index).length; bit++) {
            disk.flipBit(index, bit / 8, bit % 8);
            assertThat(scrub(0)).as("bit %d", bit).isNotNull();
            disk.flipBit(index, bit / 8, bit % 8);
        }
    }
}
