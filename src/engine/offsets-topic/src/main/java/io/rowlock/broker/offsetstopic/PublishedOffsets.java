package io.rowlock.broker.offsetstopic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import io.rowlock.broker.offsetstopic.OffsetRecords.RecordKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that the topic holds, and their differences from the committed ones. Only records that were read from the log change
 * it, so the outcome of an append does not matter. Not thread-safe.
 */
final class PublishedOffsets {

    /** A record to append. A null value is a tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Change(byte[] key, byte @Nullable [] value) {}

    /** The latest value of a key. A checksum saves the memory for its metadata. */
    private static final class Value {
        final long checksum;
        boolean committed;

        Value(long checksum) {
            this.checksum = checksum;
        }
    }

    private final int offsetsMax;
    private final Map<RecordKey, Value> latest = new HashMap<>();

    /** One instance of each group id and topic name in {@link #latest}. */
    private final Map<String, String> names = new HashMap<>();

    private long latestWeight;

    // The results of the current scan.
    private final Set<String> committedGroups = new HashSet<>();
    private long weight;
    private int omitted;

    PublishedOffsets(int offsetsMax) {
        this.offsetsMax = offsetsMax;
    }

    /** Applies the log's next record. Ignores it unless it is about an offset, and within the limit. */
    void apply(@Nullable ByteBuf keyBytes, @Nullable ByteBuf value) {
        RecordKey key = keyBytes == null ? null : OffsetRecords.readKey(keyBytes);
        if (key == null) {
            return;
        }
        if (value == null) {
            latestWeight -= latest.remove(key) == null ? 0 : weight(key);
        } else if (latest.containsKey(key)) {
            latest.put(key, new Value(checksum(value)));
        } else if (latestWeight + weight(key) <= offsetsMax) {
            latestWeight += weight(key);
            latest.put(
                    new RecordKey(shared(key.group()), shared(key.topic()), key.partition()),
                    new Value(checksum(value)));
        }
    }

    private String shared(String name) {
        if (names.size() > 2 * latest.size()) {
            names.clear();
        }
        return names.computeIfAbsent(name, first -> first);
    }

    /** Starts a scan, which calls {@link #compare} for each committed offset, and then {@link #removals}. */
    void startScan() {
        latest.values().forEach(value -> value.committed = false);
        committedGroups.clear();
        weight = latestWeight;
        omitted = 0;
    }

    /** Returns the record for a committed offset, or null if the topic has it or is at its limit. */
    @Nullable
    Change compare(String topic, OffsetPage.Entry entry) {
        RecordKey key = new RecordKey(entry.groupId(), topic, entry.offset().partition());
        Value published = latest.get(key);
        if (published != null) {
            published.committed = true;
        } else if (weight + weight(key) <= offsetsMax) {
            weight += weight(key);
        } else {
            omitted++;
            return null;
        }
        committedGroups.add(key.group());
        byte[] value = OffsetRecords.value(entry);
        return published != null && published.checksum == checksum(Unpooled.wrappedBuffer(value))
                ? null
                : new Change(OffsetRecords.key(key), value);
    }

    /**
     * Returns the tombstones for the offsets that the scan did not find, and for the groups that have none left. A group's tombstone comes
     * first, because nothing would repeat it once the group's offsets are gone from the topic.
     */
    List<Change> removals() {
        List<Change> tombstones = new ArrayList<>();
        Set<String> removedGroups = new HashSet<>();
        latest.forEach((key, value) -> {
            if (!value.committed) {
                if (!committedGroups.contains(key.group()) && removedGroups.add(key.group())) {
                    tombstones.add(new Change(OffsetRecords.groupKey(key.group()), null));
                }
                tombstones.add(new Change(OffsetRecords.key(key), null));
            }
        });
        return tombstones;
    }

    /** The number of offsets that the last scan left out because of the limit. */
    int omitted() {
        return omitted;
    }

    /** An offset counts once more for each 100 characters of its names, so that the limit bounds the memory. */
    private static int weight(RecordKey key) {
        return 1 + (key.group().length() + key.topic().length()) / 100;
    }

    private static long checksum(ByteBuf value) {
        CRC32C crc = new CRC32C();
        crc.update(value.nioBuffer());
        return ((long) ByteBufUtil.hashCode(value) << Integer.SIZE) | crc.getValue();
    }
}
