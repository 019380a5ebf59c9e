package io.rowlock.cli.terminal;

import io.rowlock.admin.CommandException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Standard output as a pipe, which can tell whether its reader has taken all output. A write succeeds as long as the pipe has space, even
 * if a reader such as {@code head} is about to exit. So this holds back the last byte until the reader has taken the others and has had
 * time to exit. If it has exited, the write of that byte fails.
 */
final class PipeOutput extends OutputStream {

    private static final int FILE_TYPE = 0xF000;
    private static final int FIFO = 0x1000;
    private static final int NO_BYTE = -1;
    private static final long POLL_MILLIS = 5;
    private static final long EXIT_MILLIS = 250;

    /** Only a write shows whether a reader that takes nothing is slow or has exited. */
    private static final Duration STALL_BEFORE_LAST_BYTE = Duration.ofSeconds(3);

    private static final Duration STALL_MAX = Duration.ofMinutes(1);

    private final OutputStream pipe = new FileOutputStream(FileDescriptor.out);

    /** Its available bytes are those that the reader has not taken. */
    private final InputStream unread = new FileInputStream(FileDescriptor.out);

    private int lastByte = NO_BYTE;
    private boolean confirmsNextFlush;
    private boolean wasTaken;

    static boolean isStandardOutput() {
        try {
            return ((Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE) == FIFO;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
            writeLastByte();
            pipe.write(bytes, offset, length - 1);
            lastByte = Byte.toUnsignedInt(bytes[offset + length - 1]);
        }
    }

    /** Flushes a buffer that writes to this stream, and returns whether the reader has taken all of it. */
    boolean flushToReader(OutputStream buffer) throws IOException {
        confirmsNextFlush = true;
        try {
            buffer.flush();
            return wasTaken;
        } finally {
            confirmsNextFlush = false;
        }
    }

    @Override
    public void flush() throws IOException {
        if (!confirmsNextFlush) {
            writeLastByte();
            return;
        }
        try {
            awaitReader(STALL_BEFORE_LAST_BYTE);
            pause(EXIT_MILLIS);
        } finally {
            writeLastByte();
        }
        wasTaken = awaitReader(STALL_MAX);
    }

    private void writeLastByte() throws IOException {
        if (lastByte != NO_BYTE) {
            pipe.write(lastByte);
            lastByte = NO_BYTE;
        }
    }

    /** Returns false if the reader has taken nothing for the given time. */
    private boolean awaitReader(Duration stall) throws IOException {
        long progressNanos = System.nanoTime();
        for (int left = unread.available(); left > 0; ) {
            if (System.nanoTime() - progressNanos > stall.toNanos()) {
                return false;
            }
            pause(POLL_MILLIS);
            int before = left;
            left = unread.available();
            if (left < before) {
                progressNanos = System.nanoTime();
            }
        }
        return true;
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }
}
