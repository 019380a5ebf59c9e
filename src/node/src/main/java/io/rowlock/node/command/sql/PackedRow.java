package io.rowlock.node.command.sql;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of a row. Short ones share an array, because an array for each would take several times their size. */
final class PackedRow {

    private static final int LONG_VALUE = 254;
    private static final int NULL = 255;

    /** For each value, either one of the two markers, or its length and its bytes. */
    private final byte[] packed;

    private final List<byte[]> longValues = new ArrayList<>();

    PackedRow(List<byte @Nullable []> values) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] value : values) {
            if (value == null) {
                out.write(NULL);
            } else if (value.length >= LONG_VALUE) {
                out.write(LONG_VALUE);
                longValues.add(value);
            } else {
                out.write(value.length);
                out.writeBytes(value);
            }
        }
        packed = out.toByteArray();
    }

    List<byte @Nullable []> values() {
        List<byte @Nullable []> values = new ArrayList<>();
        Iterator<byte[]> unread = longValues.iterator();
        int at = 0;
        while (at < packed.length) {
            int length = Byte.toUnsignedInt(packed[at++]);
            if (length < LONG_VALUE) {
                values.add(Arrays.copyOfRange(packed, at, at + length));
                at += length;
            } else {
                values.add(length == NULL ? null : unread.next());
            }
        }
        return values;
    }
}
