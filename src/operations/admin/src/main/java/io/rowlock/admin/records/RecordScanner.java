package io.rowlock.admin.records;

import io.netty.buffer.ByteBuf;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.wire.BatchReader;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/** Reads ranges of a topic's partitions with Fetch requests that do not wait for records. It follows leader changes. */
public final class RecordScanner {

    /** The end of a range that never ends. */
    public static final long ENDLESS = Long.MAX_VALUE;

    /** How long a scan waits for partitions that make no progress, as during a leader change. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private static final int FETCH_BYTES = 1 << 20;
    private static final int PARTITION_BYTES_MIN = 16 << 10;

    /** Receives each partition's records in order. */
    public interface Visitor {
        /** Returns false to leave this record and the rest of its partition to a later poll. */
        boolean accept(IncomingRecord record);
    }

    private final AdminSession session;
    private final String topic;
    private final boolean committed;
    private List<Topics.Partition> partitions;

    private final SortedMap<Integer, Long> positions = new TreeMap<>();

    /** The ends of the unfinished ranges. A partition moves to the back when it advances, so that all get their turn. */
    private final Map<Integer, Long> ends = new LinkedHashMap<>();

    private final Set<Integer> failing = new TreeSet<>();
    private Deadline patience = Deadline.after(PATIENCE);
    private boolean polledInVain;
    private boolean sampling;

    /**
     * Fails if the topic does not exist.
     *
     * @param bestEffort for the requests that the scan repeats itself
     */
    public RecordScanner(AdminSession patient, AdminSession bestEffort, String topic, boolean committed) {
        this.session = bestEffort;
        this.topic = topic;
        this.committed = committed;
        this.partitions = Topics.of(patient, topic);
    }

    /** Reads one record, if it exists and is visible. */
    public Optional<IncomingRecord> single(int partition, long offset) {
        Topics.select(topic, partitions, List.of(partition));
        Offsets.Range range = awaitRanges(Set.of(partition)).get(partition);
        List<IncomingRecord> found = new ArrayList<>();
        if (range != null && offset >= range.start() && offset < range.end()) {
            read(partition, offset, offset + 1);
            while (isActive()) {
                pollOrPause(found::add);
            }
        }
        if (range == null) {
            throw partitions.get(partition).noLeader();
        }
        if (ends.remove(partition) != null) {
            throw AdminErrors.failure(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "The leader of " + topic + "-" + partition + " has not returned offset " + offset
                            + " in time. It may be unreachable, or its disk or the bucket may fail: run rowlock doctor.");
        }
        return found.stream().findFirst();
    }

    /** Like {@link #single}, but fails without a record. */
    public IncomingRecord require(int partition, long offset) {
        return single(partition, offset)
                .orElseThrow(() -> AdminErrors.failure(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        "There is no readable record at offset " + offset + " of "
                                + partitions.get(partition).id() + "."));
    }

    public List<Topics.Partition> partitions() {
        return partitions;
    }

    /** Fails if the topic has been deleted. */
    public void refresh() {
        List<Topics.Partition> current = Topics.of(session, topic);
        if (!current.get(0).topicId().equals(partitions.get(0).topicId())) {
            throw AdminErrors.failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic " + topic + " has been deleted.");
        }
        partitions = current;
    }

    /** Returns the readable offsets of those partitions whose leader responds. */
    public Map<Integer, Offsets.Range> ranges(Collection<Integer> indexes) {
        Map<Integer, Offsets.Range> ranges = new TreeMap<>();
        Offsets.ranges(session, indexes.stream().map(partitions::get).toList(), committed)
                .forEach((id, range) -> ranges.put(id.partition(), range));
        return ranges;
    }

    /** Like {@link #ranges}, but waits for leaders that do not serve their partitions yet. */
    public Map<Integer, Offsets.Range> awaitRanges(Set<Integer> indexes) {
        Deadline deadline = Deadline.after(PATIENCE);
        Map<Integer, Offsets.Range> ranges = ranges(indexes);
        while (!deadline.hasPassed()) {
            List<Integer> missing = indexes.stream()
                    .filter(index ->
                            !ranges.containsKey(index) && partitions.get(index).leader() != null)
                    .toList();
            if (missing.isEmpty()) {
                break;
            }
            AdminSession.pause(RETRY_PAUSE);
            refresh();
            ranges.putAll(ranges(missing));
        }
        return ranges;
    }

    /** Sets the range of a partition. {@code end} is exclusive. */
    public void read(int partition, long from, long end) {
        positions.put(partition, from);
        patience = Deadline.after(PATIENCE);
        if (from < end) {
            ends.put(partition, end);
        }
    }

    /** Fetches little of each partition, for a caller that needs only its first record. */
    public void sample() {
        sampling = true;
    }

    public void stop(int partition) {
        ends.remove(partition);
        failing.remove(partition);
    }

    /** Returns the next offset of every partition that has or had a range. */
    public SortedMap<Integer, Long> positions() {
        return Collections.unmodifiableSortedMap(positions);
    }

    public Set<Integer> unfinished() {
        return new TreeSet<>(ends.keySet());
    }

    /** Returns the partitions whose last fetch failed. */
    public Set<Integer> failing() {
        return new TreeSet<>(failing);
    }

    /** Whether ranges are unfinished, and the scan has not stalled. */
    public boolean isActive() {
        return !ends.isEmpty() && !(patience.hasPassed() && polledInVain);
    }

    public void pollOrPause(Visitor visitor) {
        if (!poll(visitor)) {
            AdminSession.pause(RETRY_PAUSE);
        }
    }

    /** Fetches once from each leader. Returns whether any partition had data. */
    public boolean poll(Visitor visitor) {
        if (!failing.isEmpty()) {
            refresh();
        }
        Map<Integer, List<TopicPartition>> byLeader =
                Topics.byLeader(ends.keySet().stream().map(partitions::get).toList());
        failing.addAll(ends.keySet());
        List<PartitionData> fetched = new ArrayList<>();
        session.gather(
                byLeader.keySet(),
                leader -> request(Objects.requireNonNull(byLeader.get(leader))),
                FetchResponse.class,
                (leader, response) -> {
                    AdminErrors.checkLeader(response.errorCode(), null, "read the topic " + topic);
                    byLeader.getOrDefault(leader, List.of()).forEach(id -> failing.remove(id.partition()));
                    response.responses().forEach(each -> fetched.addAll(each.partitions()));
                });
        boolean progress = false;
        for (PartitionData data : fetched) {
            progress |= handle(data, visitor);
        }
        polledInVain = !progress;
        if (progress) {
            patience = Deadline.after(PATIENCE);
        }
        return progress;
    }

    private FetchRequest request(List<TopicPartition> led) {
        int partitionBytes = sampling ? PARTITION_BYTES_MIN : Math.max(PARTITION_BYTES_MIN, FETCH_BYTES / led.size());
        List<FetchPartition> wanted = led.stream()
                .map(id -> new FetchPartition()
                        .setPartition(id.partition())
                        .setFetchOffset(position(id.partition()))
                        .setPartitionMaxBytes(partitionBytes))
                .toList();
        return new FetchRequest()
                .setMaxBytes(FETCH_BYTES)
                .setIsolationLevel((byte) (committed ? 1 : 0))
                .setTopics(List.of(
                        new FetchTopic().setTopicId(partitions.get(0).topicId()).setPartitions(wanted)));
    }

    public long position(int partition) {
        return Objects.requireNonNull(positions.get(partition));
    }

    private boolean handle(PartitionData data, Visitor visitor) {
        int partition = data.partitionIndex();
        Long end = ends.get(partition);
        if (end == null) {
            return false;
        }
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            return moveIntoRange(partition, end);
        }
        if (error.isRetriable()) {
            failing.add(partition);
            return false;
        }
        AdminErrors.check(
                data.errorCode(), null, "read " + partitions.get(partition).id());
        if (!(data.records() instanceof BufferRecords records) || records.sizeInBytes() == 0) {
            return false;
        }
        return decode(
                partition,
                end,
                records.buffer(),
                Objects.requireNonNullElse(data.abortedTransactions(), List.of()),
                visitor);
    }

    /** Retention has deleted the position, or an unclean election has truncated the log. */
    private boolean moveIntoRange(int partition, long end) {
        Offsets.Range range = ranges(List.of(partition)).get(partition);
        if (range == null) {
            failing.add(partition);
            return false;
        }
        long position = position(partition);
        boolean truncated = position > range.end() && end != ENDLESS;
        advance(partition, truncated ? end : Math.min(end, range.limit(position)), end);
        return position != position(partition);
    }

    /** Returns whether there was a complete batch. The response may end with a partial one. */
    private boolean decode(
            int partition, long end, ByteBuf batches, List<FetchResponse.AbortedTransaction> aborted, Visitor visitor) {
        BatchReader reader = new BatchReader(partitions.get(partition).id(), aborted);
        int index = batches.readerIndex();
        boolean complete = false;
        while (batches.writerIndex() - index >= RecordBatch.HEADER_BYTES && ends.containsKey(partition)) {
            RecordBatch batch = new RecordBatch(batches, index);
            if (batch.sizeInBytes() > batches.writerIndex() - index) {
                break;
            }
            complete = true;
            if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES || !batch.hasValidCrc()) {
                throw unreadable(partition, batch, "its checksum is wrong");
            }
            long next = visit(partition, end, reader, batch, visitor);
            if (next > position(partition)) {
                advance(partition, Math.min(end, next), end);
            }
            if (next < batch.nextOffset()) {
                break;
            }
            index += batch.sizeInBytes();
        }
        return complete;
    }

    /** Returns the offset of the first record that the visitor has not accepted. */
    private long visit(int partition, long end, BatchReader reader, RecordBatch batch, Visitor visitor) {
        AtomicLong from = new AtomicLong(position(partition));
        AtomicLong next = new AtomicLong(batch.nextOffset());
        try {
            Decompression.run(bytesMax -> reader.read(
                    batch, bytesMax, offset -> offset >= from.get() && offset < Math.min(end, next.get()), record -> {
                        from.set(record.offset() + 1);
                        if (!visitor.accept(record)) {
                            next.set(record.offset());
                        }
                    }));
        } catch (InvalidRecordsException e) {
            throw unreadable(partition, batch, String.valueOf(e.getMessage()));
        }
        return next.get();
    }

    private void advance(int partition, long position, long end) {
        positions.put(partition, position);
        if (ends.remove(partition) != null && position < end) {
            ends.put(partition, end);
        }
    }

    private CommandException unreadable(int partition, RecordBatch batch, String reason) {
        return CommandException.failed(
                ErrorCode.CORRUPT_MESSAGE,
                "Cannot read the batch at offset " + batch.baseOffset() + " of "
                        + partitions.get(partition).id() + ": " + reason + ". Read from offset "
                        + batch.nextOffset() + " to skip it.");
    }
}
