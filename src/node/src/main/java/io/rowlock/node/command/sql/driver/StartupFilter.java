package io.rowlock.node.command.sql.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Removes the parameter TimeZone from PostgreSQL's startup message, which the driver sends with one write. All other bytes pass. */
final class StartupFilter extends FilterOutputStream {

    /** The message's length and the protocol's version. Names and values follow, each with a NUL at its end. */
    private static final int HEADER_BYTES = 8;

    private static final int MAJOR_VERSION = 3;

    private boolean hasStarted;

    StartupFilter(OutputStream out) {
        super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer message = ByteBuffer.wrap(bytes, offset, length).slice();
        if (hasStarted
                || length <= HEADER_BYTES
                || message.getInt(0) != length
                || message.getShort(Integer.BYTES) != MAJOR_VERSION) {
            out.write(bytes, offset, length);
            return;
        }
        hasStarted = true;
        byte[] parameters = new String(bytes, offset + HEADER_BYTES, length - HEADER_BYTES, ISO_8859_1)
                .replaceFirst("^((?:[^\0]+\0[^\0]*\0)*?)TimeZone\0[^\0]*\0", "$1")
                .getBytes(ISO_8859_1);
        int size = HEADER_BYTES + parameters.length;
        out.write(ByteBuffer.allocate(size)
                .putInt(size)
                .putInt(message.getInt(Integer.BYTES))
                .put(parameters)
                .array());
    }
}
