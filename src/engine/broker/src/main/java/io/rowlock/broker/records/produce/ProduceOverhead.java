package io.rowlock.broker.records.produce;

import io.netty.buffer.ByteBuf;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.MessageReader;

/**
 * Measures the bytes of a produce request that are not records. Records stay in the frame, but all other fields become
 * objects many times their size. A request with only empty partitions could need gigabytes. So a large request is
 * scanned, without allocation, before it is decoded.
 */
public final class ProduceOverhead {
    private static final int TOPIC_ID_VERSION = 13;
    private static final int UUID_BYTES = 16;
    private static final int ACKS_AND_TIMEOUT_BYTES = Short.BYTES + Integer.BYTES;

    private final ByteBuf in;
    private final boolean flexible;
    private final int start;
    private final int limit;
    private long records;

    private ProduceOverhead(ByteBuf body, short version, int limit) {
        this.in = body.duplicate();
        this.flexible = ApiKey.PRODUCE.isRequestFlexible(version);
        this.start = in.readerIndex();
        this.limit = limit;
    }

    /**
     * Whether a produce request's body has at most {@code limit} bytes besides records. The scan stops at malformed
     * data, as decoding does. Does not move the reader index.
     */
    public static boolean within(int limit, ByteBuf body, short version) {
        ProduceOverhead plain = new ProduceOverhead(body, version, limit);
        try {
            return plain.scan(version);
        } catch (MalformedMessageException | IndexOutOfBoundsException endsHere) {
            return plain.within();
        }
    }

    private boolean scan(short version) {
        skipText();
        in.skipBytes(ACKS_AND_TIMEOUT_BYTES);
        for (int topics = count(); topics > 0; topics--) {
            if (version >= TOPIC_ID_VERSION) {
                in.skipBytes(UUID_BYTES);
            } else {
                skipText();
            }
            for (int partitions = count(); partitions > 0; partitions--) {
                in.skipBytes(Integer.BYTES);
                int length = Math.max(0, count());
                in.skipBytes(length);
                records += length;
                skipTags();
                if (!within()) {
                    return false;
                }
            }
            skipTags();
            if (!within()) {
                return false;
            }
        }
        skipTags();
        return within();
    }

    private boolean within() {
        return in.readerIndex() - start - records <= limit;
    }

    private void skipText() {
        int length = flexible ? count() : MessageReader.readShort(in);
        in.skipBytes(Math.max(0, length));
    }

    /** Reads an element or byte count; -1 means null. */
    private int count() {
        return flexible ? MessageReader.readUnsignedVarint(in) - 1 : MessageReader.readInt(in);
    }

    private void skipTags() {
        if (flexible) {
            for (int tags = MessageReader.readUnsignedVarint(in); tags > 0; tags--) {
                MessageReader.readUnsignedVarint(in);
                in.skipBytes(MessageReader.readUnsignedVarint(in));
            }
        }
    }
}
