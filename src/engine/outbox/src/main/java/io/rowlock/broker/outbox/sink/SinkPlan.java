package io.rowlock.broker.outbox.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.PositionEpoch;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.Sink.Position;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkChanges.Parked;
import io.rowlock.broker.outbox.source.SinkChanges.Reason;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.protocol.message.SinkReadResponse.SinkResult;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatches;
import io.rowlock.protocol.record.RecordReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the results of one read into changes, and into the positions after exactly those changes. Not thread-safe.
 *
 * <p>After a truncation, the leader may have no record of the sink's last epoch. It may then have the uncommitted end
 * of an earlier epoch at offsets that the sink has passed. The position does not tell where that begins, and reading
 * the earlier epoch again would repeat effects. The notice therefore says that the sink may have skipped records.
 */
final class SinkPlan {
    static final int RECORDS_MAX = 5_000;

    /** A write ends with the record that reaches this, counted like {@link OutboxRow#memoryBytes}. */
    private static final long MEMORY_MAX = 8 << 20;

    /** This is also the limit of an outbox. */
    private static final int RECORD_BYTES_MAX = 8 << 20;

    private static final int PARTITIONS_MAX = 100_000;
    private static final long DECOMPRESSED_BYTES_MAX = 64 << 20;
    private static final long CONFIRMATION_MILLIS_MIN = 10_000;

    final SinkChanges changes;

    /** The partitions that have had their turn. */
    final List<Integer> served = new ArrayList<>();

    private final Map<Integer, Position> start;
    private final boolean isTable;
    private final Sink.Mode mode;
    private final List<Divergence> restores;
    private final int recordsMax;
    private final long tombstoneMillis;
    /** Null unless the sink has yet to read from a re-created topic. */
    private @Nullable TopicStart recreated;

    private int records;
    private long memory;

    /** @throws IllegalStateException if the sink cannot read this topic now */
    SinkPlan(Sink sink, TopicInfo topic, List<Divergence> restores, int recordsMax, long tombstoneMillis) {
        this.tombstoneMillis = tombstoneMillis;
        this.mode = sink.mode();
        this.restores = restores;
        this.recordsMax = recordsMax;
        if (LinkedTopic.isLinked(topic.configs())) {
            throw new IllegalStateException("A link copies topic " + topic.name() + ": promote it first");
        }
        changes = new SinkChanges(topic.id());
        topic.partitions().forEach(partition -> changes.behind().add(partition.index()));
        isTable = mode == Sink.Mode.LATEST || mode == Sink.Mode.ALL;
        // An inbox can have positions before its first write.
        if (sink.topicId() == null || topic.id().equals(sink.topicId())) {
            start = new TreeMap<>(sink.positions());
            if (isTable && !restores.isEmpty()) {
                sink.positions().forEach((partition, position) -> restartIfLost(topic, partition, position));
            }
            return;
        }
        start = new TreeMap<>();
        LinkedTopic link = LinkedTopic.of(topic.configs());
        RestoredTopic restored = RestoredTopic.of(topic.configs());
        if (link != null && link.sourceTopicId().equals(sink.topicId())) {
            sink.positions().forEach((partition, position) -> moveToCopy(link.copiedEnds(), partition, position));
        } else if (restored != null && restored.formerId().equals(sink.topicId())) {
            sink.positions().forEach((partition, position) -> moveToCopy(restored.ends(), partition, position));
        } else if (restored != null && !isTable) {
            skipRestored(sink, restored);
        } else if (isTable) {
            // The table may be the only copy of the deleted topic.
            throw new IllegalStateException(
                    "Topic " + topic.name() + " was re-created: call rowlock.dematerialize, empty the table,"
                            + " and call rowlock.materialize again. If its deletion was a mistake, run rowlock topic restore --replace instead");
        } else {
            recreated = TopicStart.of(topic.configs());
            noteSkipped(sink, "The topic was re-created, and the sink starts at its beginning");
        }
    }

    /** The stored lag cannot tell whether records were left, because the sink may have been closed or cut off. */
    private void noteSkipped(Sink sink, String event) {
        int last = sink.positions().keySet().stream().reduce(0, Math::max);
        List<Long> offsets = IntStream.rangeClosed(0, Math.min(last, PARTITIONS_MAX))
                .mapToObj(sink.positions()::get)
                .map(position -> position == null ? 0 : position.nextOffset())
                .toList();
        String message =
                event + ". It has skipped any records of its previous topic from these offsets on, by partition: "
                        + offsets.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
        changes.parked().add(Parked.at(0, offsets.get(0), Reason.RECORDS_DELETED, message));
    }

    /** Clients often create a deleted topic again. Until the sink reads from that one, it keeps the positions that a restore would need. */
    boolean keepsFormerPositions() {
        TopicStart first = recreated;
        return first != null
                && changes.positions().entrySet().stream()
                        .allMatch(each -> each.getValue().nextOffset() <= first.offset(each.getKey()));
    }

    /** A partition that was added after the backup begins at offset 0 if it is added again. */
    private void restartIfLost(TopicInfo topic, int partition, Position position) {
        if (topic.partition(partition) == null && position.nextOffset() > 0) {
            Position first = truncate(partition, position, new Position(0, -1, 0), true, false);
            start.put(partition, first);
            changes.positions().put(partition, first);
        }
    }

    /** The sink's positions belong to a successor of the deleted topic, or precede an earlier restore. Reading again would repeat effects. */
    private void skipRestored(Sink sink, RestoredTopic restored) {
        for (int partition = 0; partition < restored.ends().size(); partition++) {
            long end = restored.end(partition);
            moveToCopy(restored.ends(), partition, new Position(end, -1, end));
        }
        noteSkipped(
                sink,
                "The restored topic is not the one that the sink read last. The sink continues at the restored end");
    }

    /** A promoted or restored copy has the source's offsets up to its copied end, but other leader epochs. */
    private void moveToCopy(List<Long> ends, int partition, Position position) {
        long copiedEnd = partition < ends.size() ? ends.get(partition) : 0;
        Position moved = position.nextOffset() > copiedEnd
                ? truncate(partition, position, new Position(copiedEnd, -1, copiedEnd), true, false)
                : new Position(position.nextOffset(), -1, copiedEnd);
        start.put(partition, moved);
        changes.positions().put(partition, moved);
    }

    /** The positions to read from. A partition without one starts at its log start offset. */
    Map<Integer, Position> start() {
        return start;
    }

    /** All positions after the write. */
    Map<Integer, Position> end() {
        Map<Integer, Position> all = new TreeMap<>(start);
        all.putAll(changes.positions());
        return all;
    }

    boolean isBehind() {
        return isFull() || changes.positions().values().stream().anyMatch(each -> each.nextOffset() < each.endOffset());
    }

    long memory() {
        return memory;
    }

    private boolean isFull() {
        return records >= recordsMax || changes.parked().size() >= RECORDS_MAX || memory >= MEMORY_MAX;
    }

    void add(int partition, SinkResult result, RecordMapper mapper) {
        Position before = start.get(partition);
        if (isFull()) {
            // The stored lag includes the partitions that wait for their turn.
            int bound = PositionEpoch.atMost(PositionEpoch.highest(result.lastEpoch()));
            Position waiting = before == null ? new Position(result.logStartOffset(), bound, -1) : before;
            if (result.lastStableOffset() > waiting.endOffset()) {
                changes.positions()
                        .put(
                                partition,
                                new Position(waiting.nextOffset(), waiting.leaderEpoch(), result.lastStableOffset()));
            }
            return;
        }
        if (before != null && before.nextOffset() < 0) {
            clear(partition, result.logStartOffset());
            before = null;
        }
        if (before != null && result.divergingOffset() >= 0) {
            changes.positions().put(partition, afterDivergence(partition, before, result));
            return;
        }
        if (before != null && before.nextOffset() < result.logStartOffset()) {
            String message = "The offsets %s to %s were deleted before the sink could read them"
                    .formatted(before.nextOffset(), result.logStartOffset() - 1);
            changes.parked().add(Parked.at(partition, before.nextOffset(), Reason.RECORDS_DELETED, message));
        }
        Position after = addBatches(
                partition, Math.max(result.logStartOffset(), before == null ? 0 : before.nextOffset()), result, mapper);
        if (before == null
                || after.nextOffset() != before.nextOffset()
                || after.leaderEpoch() != before.leaderEpoch()
                || after.endOffset() > before.endOffset()) {
            changes.positions().put(partition, after);
        }
        if (after.nextOffset() >= after.endOffset()) {
            changes.behind().remove(partition);
        }
        if (result.compacted() && mode == Sink.Mode.LATEST) {
            changes.compacted().put(partition, tombstoneMillis);
        }
        if (result.batches().length > 0) {
            served.add(partition);
        }
    }

    /** Writes the positions of idle partitions too. The database notes the time, from which it tells whether a tombstone can have expired. */
    void confirmIdlePositions() {
        start.forEach((partition, position) -> {
            if (!changes.behind().contains(partition)) {
                changes.positions().putIfAbsent(partition, position);
            }
        });
    }

    /** Whether that is due after this time. */
    boolean needsConfirmation(Duration elapsed) {
        return mode == Sink.Mode.LATEST && elapsed.toMillis() > Math.max(CONFIRMATION_MILLIS_MIN, tombstoneMillis / 8);
    }

    /** Adds a parked record, unless the write is full. */
    void retry(long id, SinkRecord record, RecordMapper mapper) {
        if (!isFull()) {
            changes.retried().add(id);
            memory += mapper.add(record, changes);
        }
    }

    private boolean precedesRestore(int partition, Position position) {
        return restores.stream()
                .anyMatch(each -> each.mayFollow(partition, PositionEpoch.highest(position.leaderEpoch())));
    }

    /** If the leader has no record of the sink's last epoch, neither of them knows where their histories part. */
    private Position afterDivergence(int partition, Position before, SinkResult result) {
        Position next = new Position(result.divergingOffset(), result.divergingEpoch(), result.lastStableOffset());
        boolean maySkip = next.nextOffset() > result.logStartOffset()
                && next.leaderEpoch() != before.leaderEpoch()
                && !isNewInbox(before);
        return truncate(partition, before, next, precedesRestore(partition, before), maySkip);
    }

    private boolean isNewInbox(Position position) {
        return mode == Sink.Mode.INBOX && position.endOffset() < 0 && position.leaderEpoch() < 0;
    }

    /**
     * @param keepsRows true after a restore or a failover, when the table may have the only copy of the lost records
     * @param maySkip whether the records before {@code next} may differ from those that the sink has read
     */
    private Position truncate(int partition, Position before, Position next, boolean keepsRows, boolean maySkip) {
        long divergingOffset = next.nextOffset();
        String message = isNewInbox(before)
                ? "The inbox was opened at offset %s, which the partition does not have. It starts at offset %s"
                        .formatted(before.nextOffset(), divergingOffset)
                : "The sink had read up to offset %s, but the partition has lost its records from offset %s on"
                        .formatted(before.nextOffset() - 1, divergingOffset);
        if (keepsRows && mode == Sink.Mode.ALL) {
            throw new IllegalStateException(
                    "Only the table has the offsets " + divergingOffset + " to " + (before.nextOffset() - 1)
                            + " of partition " + partition
                            + ", and new records may take them. Save the table's rows, call rowlock.dematerialize, empty the table, and call rowlock.materialize again");
        }
        boolean continues = !isTable || keepsRows;
        if (isTable && keepsRows) {
            message += ". The table keeps their values";
        }
        if (continues && maySkip) {
            message += ". The loss may begin earlier, so the sink may have skipped the last records before offset "
                    + divergingOffset;
        }
        changes.parked().add(Parked.at(partition, divergingOffset, Reason.TRUNCATED, message));
        if (continues) {
            return next;
        }
        // The lost records may have replaced the values of earlier ones, so the table needs the whole partition again.
        clear(partition, divergingOffset);
        return new Position(-1, -1, next.endOffset());
    }

    private void clear(int partition, long from) {
        changes.cleared().merge(partition, from, Math::min);
    }

    private Position addBatches(int partition, long from, SinkResult result, RecordMapper mapper) {
        ByteBuf batches = Unpooled.wrappedBuffer(result.batches());
        for (RecordBatch batch : RecordBatches.in(batches)) {
            long next = addRecords(partition, from, batch, mapper);
            if (isFull()) {
                return new Position(next, batch.partitionLeaderEpoch(), result.lastStableOffset());
            }
        }
        return new Position(result.nextOffset(), result.lastEpoch(), result.lastStableOffset());
    }

    /** Returns the offset to continue at. A leader accepts most compressed batches unread, so their records may be malformed. */
    private long addRecords(int partition, long from, RecordBatch batch, RecordMapper mapper) {
        long next = batch.baseOffset();
        try (RecordReader reader = RecordReader.open(batch, DECOMPRESSED_BYTES_MAX)) {
            reader.limitHeaders();
            while (reader.next()) {
                if (reader.offset() < next || reader.offset() > batch.lastOffset()) {
                    parkRest(partition, Math.max(from, next), batch, "a record has the offset " + reader.offset());
                    break;
                }
                next = reader.offset() + 1;
                if (reader.offset() >= from) {
                    addRecord(partition, reader, mapper);
                    if (isFull()) {
                        return next;
                    }
                }
            }
        } catch (InvalidRecordsException e) {
            parkRest(partition, Math.max(from, next), batch, String.valueOf(e.getMessage()));
        }
        return batch.nextOffset();
    }

    private void parkRest(int partition, long offset, RecordBatch batch, String cause) {
        String message = "The batch that ends at offset %s cannot be read from this offset on: %s"
                .formatted(batch.lastOffset(), cause);
        changes.parked().add(Parked.at(partition, offset, Reason.UNREADABLE, message));
    }

    private void addRecord(int partition, RecordReader reader, RecordMapper mapper) {
        long bytes = length(reader.key()) + length(reader.value());
        for (RecordReader.Header header : reader.headers()) {
            bytes += 2 + length(header.key()) + length(header.value());
        }
        if (bytes > RECORD_BYTES_MAX) {
            String message = "The record has " + bytes + " bytes, but the limit is " + RECORD_BYTES_MAX;
            // An inbox holds the record's key, so that later records do not take effect without this one.
            byte[] key =
                    mode == Sink.Mode.INBOX && length(reader.key()) <= RECORD_BYTES_MAX ? copy(reader.key()) : null;
            memory += key == null ? 0 : key.length;
            SinkRecord keyOnly = key == null
                    ? null
                    : new SinkRecord(partition, reader.offset(), reader.timestamp(), key, null, List.of());
            changes.parked().add(new Parked(partition, reader.offset(), keyOnly, Reason.TOO_LARGE, message));
            return;
        }
        memory += bytes + OutboxRow.OBJECT_BYTES * (1L + reader.headers().size());
        List<OutboxRow.Header> headers = reader.headers().stream()
                .map(header -> new OutboxRow.Header(header.key().toString(UTF_8), copy(header.value())))
                .toList();
        records++;
        memory += mapper.add(
                new SinkRecord(
                        partition,
                        reader.offset(),
                        reader.timestamp(),
                        copy(reader.key()),
                        copy(reader.value()),
                        headers),
                changes);
    }

    private static long length(@Nullable ByteBuf bytes) {
        return bytes == null ? 0 : bytes.readableBytes();
    }

    private static byte @Nullable [] copy(@Nullable ByteBuf bytes) {
        return bytes == null ? null : ByteBufUtil.getBytes(bytes);
    }
}
