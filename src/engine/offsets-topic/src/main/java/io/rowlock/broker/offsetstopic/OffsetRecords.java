package io.rowlock.broker.offsetstopic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.coordinator.store.group.OffsetPage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Kafka's record format in {@code __consumer_offsets}, in the versions that the most readers know. */
final class OffsetRecords {

    private static final short OFFSET_KEY_VERSION = 1;
    private static final short OFFSET_VALUE_VERSION = 3;
    private static final short GROUP_KEY_VERSION = 2;

    /** The key of an offset's record. */
    record RecordKey(String group, String topic, int partition) {}

    private OffsetRecords() {}

    static byte[] key(RecordKey key) {
        ByteBuf out = Unpooled.buffer().writeShort(OFFSET_KEY_VERSION);
        writeString(out, key.group());
        writeString(out, key.topic());
        return ByteBufUtil.getBytes(out.writeInt(key.partition()));
    }

    /** The key of a group's record. Its tombstone tells readers that the group is gone. */
    static byte[] groupKey(String group) {
        ByteBuf out = Unpooled.buffer().writeShort(GROUP_KEY_VERSION);
        writeString(out, group);
        return ByteBufUtil.getBytes(out);
    }

    static byte[] value(OffsetPage.Entry entry) {
        ByteBuf out = Unpooled.buffer()
                .writeShort(OFFSET_VALUE_VERSION)
                .writeLong(entry.offset().offset())
                .writeInt(entry.offset().leaderEpoch());
        writeString(out, entry.offset().metadata());
        return ByteBufUtil.getBytes(out.writeLong(entry.committedAtMillis()));
    }

    /** Returns null unless the bytes are a key that {@link #key} could have written. */
    static @Nullable RecordKey readKey(ByteBuf bytes) {
        ByteBuf in = bytes.slice();
        if (in.readableBytes() < Short.BYTES || in.readShort() != OFFSET_KEY_VERSION) {
            return null;
        }
        String group = readString(in);
        String topic = readString(in);
        if (group == null || topic == null || in.readableBytes() != Integer.BYTES) {
            return null;
        }
        RecordKey key = new RecordKey(group, topic, in.readInt());
        // A tombstone for a key with invalid UTF-8 would have other bytes, and so be written again and again.
        return Arrays.equals(key(key), ByteBufUtil.getBytes(bytes)) ? key : null;
    }

    /** Truncates at the format's limit, which only metadata from a request with compact strings can exceed. */
    private static void writeString(ByteBuf out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, Short.MAX_VALUE);
        out.writeShort(length).writeBytes(bytes, 0, length);
    }

    private static @Nullable String readString(ByteBuf in) {
        int length = in.readableBytes() < Short.BYTES ? -1 : in.readShort();
        return length < 0 || length > in.readableBytes()
                ? null
                : in.readCharSequence(length, StandardCharsets.UTF_8).toString();
    }
}
