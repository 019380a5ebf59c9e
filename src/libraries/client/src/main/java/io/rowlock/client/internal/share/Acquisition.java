package io.rowlock.client.internal.share;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.consumer.BatchDecoder;
import io.rowlock.client.internal.group.TopicIdPartition;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.rowlock.protocol.message.ShareFetchResponse.PartitionData;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One partition's part of a ShareFetch response. The response has whole batches, of which only some records may be acquired. */
final class Acquisition {

    private static final System.Logger LOG = System.getLogger(Acquisition.class.getName());

    private final TopicIdPartition id;
    private final BatchDecoder decoder;
    private final TreeMap<Long, AcquiredRecords> ranges = new TreeMap<>();
    private final List<RecordBatch> batches = new ArrayList<>();
    private final List<IncomingRecord> records = new ArrayList<>();

    /** Whether acquired records are missing from {@link #records}, because they are corrupt or did not fit. */
    private boolean isIncomplete;

    /** @param data its records must stay retained until {@link #decode} has run */
    Acquisition(TopicIdPartition id, TopicPartition partition, PartitionData data) {
        this.id = id;
        this.decoder = new BatchDecoder(partition, id.topicId());
        data.acquiredRecords().forEach(range -> ranges.put(range.firstOffset(), range));
        ByteBuf bytes = data.records() instanceof BufferRecords received ? received.buffer() : Unpooled.EMPTY_BUFFER;
        int index = bytes.readerIndex();
        while (bytes.writerIndex() - index >= RecordBatch.HEADER_BYTES) {
            RecordBatch batch = new RecordBatch(bytes, index);
            if (batch.magic() != RecordBatch.MAGIC
                    || batch.sizeInBytes() < RecordBatch.HEADER_BYTES
                    || batch.sizeInBytes() > bytes.writerIndex() - index) {
                // A response may end with part of a batch, which is not acquired.
                long end =
                        batches.isEmpty() ? 0 : batches.get(batches.size() - 1).nextOffset();
                if (data.acquiredRecords().stream().anyMatch(range -> range.lastOffset() >= end)) {
                    markCorrupt("a batch is incomplete or has an invalid header");
                }
                break;
            }
            batches.add(batch);
            index += batch.sizeInBytes();
        }
    }

    TopicIdPartition id() {
        return id;
    }

    /** Returns whether decoding needs decompression, which is too slow for an event loop. */
    boolean isCompressed() {
        return batches.stream().anyMatch(batch -> batch.compressionType() != CompressionType.NONE);
    }

    /**
     * Decodes batches until they have filled the room, which compressed ones can exceed many times. May run on any thread.
     *
     * @return the bytes that are left
     */
    long decode(long roomBytes) {
        long room = roomBytes;
        for (RecordBatch batch : batches) {
            if (room <= 0) {
                isIncomplete = true;
                break;
            }
            int before = records.size();
            try {
                if (!batch.hasValidCrc()) {
                    markCorrupt("a batch has an invalid checksum");
                } else if (!batch.isControl()) {
                    decoder.decode(batch, this::deliveryCount, records);
                }
            } catch (InvalidRecordsException e) {
                records.subList(before, records.size()).clear();
                markCorrupt(String.valueOf(e.getMessage()));
            }
            room -= records.subList(before, records.size()).stream()
                    .mapToLong(Delivery::sizeOf)
                    .sum();
        }
        return room;
    }

    private void markCorrupt(String reason) {
        isIncomplete = true;
        LOG.log(System.Logger.Level.WARNING, "Releasing unreadable records of {0}: {1}", decoder.partition(), reason);
    }

    private int deliveryCount(long offset) {
        Map.Entry<Long, AcquiredRecords> range = ranges.floorEntry(offset);
        return range == null || offset > range.getValue().lastOffset()
                ? BatchDecoder.SKIP
                : Math.max(1, range.getValue().deliveryCount());
    }

    /** Returns the decoded records, in offset order. */
    List<IncomingRecord> records() {
        return records;
    }

    /** Acknowledges the acquired offsets that have no record. If records are missing, they are released instead. */
    List<Acknowledgement> gaps(long deadlineNanos) {
        byte type = isIncomplete ? Acknowledgement.RELEASE : Acknowledgement.GAP;
        List<Acknowledgement> gaps = new ArrayList<>();
        int next = 0;
        for (AcquiredRecords range : ranges.values()) {
            long from = range.firstOffset();
            while (from <= range.lastOffset()) {
                long end = Math.min(
                        range.lastOffset() + 1,
                        next < records.size() ? records.get(next).offset() : Long.MAX_VALUE);
                if (end > from) {
                    gaps.add(new Acknowledgement(id, from, end - 1, type, deadlineNanos));
                    from = end;
                } else {
                    from++;
                    next++;
                }
            }
        }
        return gaps;
    }
}
