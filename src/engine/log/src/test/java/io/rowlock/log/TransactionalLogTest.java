package io.rowlock.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.netty.buffer.ByteBuf;
import io.rowlock.log.check.DirectoryCheck;
import io.rowlock.log.check.Finding;
import io.rowlock.log.compaction.CompactionConfig;
import io.rowlock.log.compaction.CompactionRun;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.file.LogFiles;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.ports.RealDisk;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.TimestampType;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a log with transactions, on a real disk. */
class TransactionalLogTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final LogConfig CONFIG =
            new LogConfig(1 << 20, Long.MAX_VALUE, 0, 4096, 1 << 20, TimestampType.CREATE_TIME);

    private final RealDisk disk = new RealDisk();
    private final SimClock clock = new SimClock();
    private final LogEnvironment environment = new LogEnvironment(disk, clock, new SimRandom(1));
    private Path root;
    private LogDirectory directory;
    private PartitionLog log;

    @BeforeEach
    void create(@TempDir Path temporary) throws IOException {
        root = temporary.resolve("data");
        open();
    }

    @AfterEach
    void close() throws IOException {
        log.close(false);
        directory.close();
    }

    @Test
    void committedTransactionsNeedNoIndexFile() throws IOException {
        data(1, 0, "a");
        marker(1, true);
        log.roll();
        stop();
        assertThat(disk.list(log.directory())).noneMatch(name -> name.endsWith(".txnindex"));
    }

    @Test
    void kafkaReadsTheSegmentTheIndexAndTheSnapshot() throws IOException {
        data(1, 0, "a");
        data(2, 0, "b");
        marker(1, false);
        stop();

        try (var index = new org.apache.kafka.storage.internals.log.TransactionIndex(
                0, indexFile(0).toFile())) {
            assertThat(index.allAbortedTxns())
                    .map(each ->
                            tuple(each.producerId(), each.firstOffset(), each.lastOffset(), each.lastStableOffset()))
                    .containsExactly(tuple(1L, 0L, 2L, 1L));
        }
        assertThat(ProducerStateManager.readSnapshot(
                        LogFiles.snapshot(log.directory(), 3).toFile()))
                .map(each -> tuple(
                        each.producerId(),
                        each.coordinatorEpoch(),
                        each.currentTxnFirstOffset().orElse(-1)))
                .containsExactlyInAnyOrder(tuple(1L, 9, -1L), tuple(2L, -1, 1L));
        MemoryRecords records =
                MemoryRecords.readableRecords(ByteBuffer.wrap(disk.readAll(LogFiles.log(log.directory(), 0))));
        assertThat(records.batches())
                .allMatch(batch -> batch.isValid() && batch.isTransactional())
                .last()
                .satisfies(batch -> {
                    var marker = org.apache.kafka.common.record.internal.EndTransactionMarker.deserialize(
                            batch.iterator().next());
                    assertThat(batch.isControlBatch()).isTrue();
                    assertThat(marker.controlType().name()).isEqualTo("ABORT");
                    assertThat(marker.coordinatorEpoch()).isEqualTo(9);
                });
    }

    @Test
    void aReadListsOnlyTheTransactionsThatOverlapItsRecords() throws IOException {
        for (int sequence = 0; sequence < 10; sequence++) {
            data(1, sequence, "a");
            marker(1, false);
        }
        assertThat(aborted(4, 1)).containsExactly(new AbortedTransaction(1, 4, 5, 6));
        log.roll();
        assertThat(aborted(4, 1)).containsExactly(new AbortedTransaction(1, 4, 5, 6));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCheckFindsALostIndexAndItsAdviceRestoresIt(boolean closedSegment) throws IOException {
        data(1, 0, "a");
        marker(1, false);
        if (closedSegment) {
            log.roll();
        }
        stop();
        assertThat(findings()).isEmpty();
        byte[] content = disk.readAll(indexFile(0));
        Files.delete(indexFile(0));
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.isDamage()).isTrue();
            assertThat(finding.file()).isEqualTo(indexFile(0));
            assertThat(finding.remedy()).isEqualTo(Finding.Remedy.DELETE_OFFSET_INDEX);
        });
        Files.delete(LogFiles.index(log.directory(), 0));
        open();
        assertThat(indexFile(0)).hasBinaryContent(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {LogFiles.TRANSACTION_INDEX, LogFiles.TRANSACTION_CHECKSUMS})
    void theCheckFindsAChangedByteAndAStartRebuildsTheActiveIndex(String suffix) throws IOException {
        data(1, 0, "a");
        marker(1, false);
        stop();
        changeAByte(suffix);
        assertThat(findings()).singleElement().matches(Finding::isDamage);

        open();
        assertThat(aborted(0, 1)).containsExactly(new AbortedTransaction(1, 0, 1, 2));
        stop();
        assertThat(findings()).isEmpty();
    }

    @Test
    void theCleanerReportsAChangedIndexAsDamage() throws IOException {
        data(1, 0, "a");
        marker(1, false);
        log.roll();
        changeAByte(LogFiles.TRANSACTION_INDEX);

        assertThatThrownBy(this::compact)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(".txnindex fails its CRC check");
    }

    @Test
    void theCheckDoesNotBlameTheIndexForADamagedMarker() throws IOException {
        data(1, 0, "a");
        marker(1, false);
        log.roll();
        stop();
        Path segment = LogFiles.log(log.directory(), 0);
        byte[] content = Files.readAllBytes(segment);
        content[content.length - 2] ^= 1;
        Files.write(segment, content);

        assertThat(findings()).extracting(Finding::file).containsExactly(segment);
    }

    private void changeAByte(String suffix) throws IOException {
        Path file = LogFiles.file(log.directory(), 0, suffix);
        byte[] content = Files.readAllBytes(file);
        content[7] ^= 1;
        Files.write(file, content);
    }

    @Test
    void aTornIndexIsRebuilt() throws IOException {
        data(1, 0, "a");
        log.roll();
        marker(1, false);
        log.roll();
        stop();
        Files.write(indexFile(1), new byte[20]);
        assertThat(findings()).singleElement().matches(Finding::isDamage);
        open();
        assertThat(aborted(0, 1000)).containsExactly(new AbortedTransaction(1, 0, 1, 2));
    }

    @Test
    void anIndexEntryStaysAsLongAsItsMarker() throws IOException {
        append(Batches.plain(1, 1), AppendOrigin.CLIENT);
        data(1, 0, "a");
        marker(1, false);
        data(1, 1, "a");
        marker(1, true);
        compact();
        assertThat(aborted(0, 1000)).containsExactly(new AbortedTransaction(1, 1, 2, 3));
        compact();
        compact();
        assertThat(aborted(0, 1000)).isEmpty();
        assertThat(indexFile(0)).doesNotExist();
    }

    /** The first segment is full, so the snapshot after it survives compaction. */
    @Test
    void aReplayFromAnOldSnapshotEndsATransactionWhoseMarkerWasCompacted() throws IOException {
        log.updateConfig(new LogConfig(1000, Long.MAX_VALUE, 0, 4096, 1 << 20, TimestampType.CREATE_TIME));
        append(
                new RecordBatchBuilder(CompressionType.NONE)
                        .add(1, new byte[] {1}, new byte[800])
                        .build(),
                AppendOrigin.CLIENT);
        data(1, 0, "a");
        append(
                new RecordBatchBuilder(CompressionType.NONE)
                        .add(1, new byte[] {2}, new byte[300])
                        .build(),
                AppendOrigin.CLIENT);
        marker(1, false);
        clock.advance(Duration.ofDays(1));
        log.producers().expireProducers(Duration.ofMillis(Long.MAX_VALUE));
        for (int i = 0; i < 4; i++) {
            compact();
        }
        log.cleanup().advanceLogStart(2);
        log.truncateTo(5);
        assertThat(log.view().segmentBaseOffset(0)).isEqualTo(2);
        assertThat(log.producers().openTransactions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkBoundaryOutlivesCompactionAndEndsTheProducersBeforeIt(boolean snapshotsAreLost) throws IOException {
        append(Batches.ofProducer(1, 0, 0, 1), AppendOrigin.CLIENT);
        LinkBoundary boundary = new LinkBoundary(new UUID(3, 4), 1, 1);
        append(boundary.toBatch(0, 1), AppendOrigin.LINK);
        for (int i = 0; i < 4; i++) {
            compact();
        }
        stop();
        assertThat(findings()).noneMatch(Finding::isDamage);
        for (String name : disk.list(log.directory())) {
            if (snapshotsAreLost && name.endsWith(".snapshot")) {
                Files.delete(log.directory().resolve(name));
            }
        }
        open();

        assertThat(log.producers().boundary()).isEqualTo(boundary);
        assertThat(log.producers().producerCount()).isZero();
        append(Batches.ofProducer(1, 0, 0, 1), AppendOrigin.CLIENT);
    }

    @Test
    void aLinkBoundaryOutlivesItsSegmentButNotATruncation() throws IOException {
        LinkBoundary boundary = new LinkBoundary(new UUID(3, 4), 0, 0);
        append(boundary.toBatch(0, 1), AppendOrigin.LINK);
        log.truncateTo(0);
        assertThat(log.producers().boundary()).isNull();

        append(boundary.toBatch(0, 1), AppendOrigin.LINK);
        compact();
        log.cleanup().advanceLogStart(2);
        stop();
        open();
        assertThat(log.view().logStartOffset()).isEqualTo(2);
        assertThat(log.producers().boundary()).isEqualTo(boundary);
    }

    private void compact() throws IOException {
        append(
                new RecordBatchBuilder(CompressionType.NONE)
                        .add(1, new byte[] {(byte) (log.view().logEndOffset() + 10)}, new byte[1])
                        .build(),
                AppendOrigin.CLIENT);
        log.roll();
        SyncRequest request = Objects.requireNonNull(log.durability().captureCheckpoint());
        request.run();
        log.durability().completeSync(request, null);
        CompactionRun.begin(environment, log, 0, new CompactionConfig(0, 0, Long.MAX_VALUE, 10), 1 << 20)
                .runToEnd();
        clock.advance(Duration.ofSeconds(1));
    }

    private List<AbortedTransaction> aborted(long offset, int maxBytes) throws IOException {
        long stable = log.producers().lastStableOffset(log.view().logEndOffset());
        ReadResult.FetchSlice slice =
                (ReadResult.FetchSlice) log.reads().readCommitted(log.view(), offset, stable, maxBytes, true);
        slice.records().release();
        return slice.aborted();
    }

    private List<Finding> findings() throws IOException {
        return new DirectoryCheck(disk, root)
                .run(any -> true, Runnable::run)
                .partitions()
                .get(0)
                .findings();
    }

    private Path indexFile(long baseOffset) {
        return LogFiles.transactionIndex(log.directory(), baseOffset);
    }

    private void data(long producerId, int sequence, String key) throws IOException {
        append(
                new RecordBatchBuilder(CompressionType.NONE)
                        .producer(producerId, (short) 0, sequence)
                        .transactional()
                        .add(1, key.getBytes(StandardCharsets.UTF_8), new byte[1])
                        .build(),
                AppendOrigin.CLIENT);
    }

    private void marker(long producerId, boolean commit) throws IOException {
        append(new EndTransactionMarker(commit, 9).toBatch(producerId, (short) 0, 1), AppendOrigin.COORDINATOR);
    }

    private void append(ByteBuf batch, AppendOrigin origin) throws IOException {
        assertThat(log.stage(batch, 0, origin)).isInstanceOf(StageResult.Staged.class);
        log.write();
    }

    private void open() throws IOException {
        directory = LogDirectory.open(environment, root);
        log = directory.openLog(PARTITION, new UUID(1, 2), CONFIG, new ProducerStateConfig(60_000, 10));
    }

    private void stop() throws IOException {
        log.close(true);
        directory.registry().writeCheckpoints(Map.of(PARTITION, LogDirectory.Checkpoint.of(log, 0)));
        directory.markCleanShutdown(1);
        directory.close();
    }
}
