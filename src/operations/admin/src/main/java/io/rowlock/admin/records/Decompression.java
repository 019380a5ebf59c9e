package io.rowlock.admin.records;

import io.rowlock.admin.CommandException;
import io.rowlock.protocol.record.InvalidRecordsException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Limits the heap of concurrent searches, pages and tails. Only one at a time reads a batch that is large once decompressed. */
final class Decompression {

    private static final long SMALL_BYTES_MAX = 1 << 20;
    private static final long BYTES_MAX = 32 << 20;
    private static final int WAIT_SECONDS = 30;
    private static final Lock LARGE = new ReentrantLock(true);

    /** Reads one batch. A second call must skip the records that the first has passed on. */
    @FunctionalInterface
    interface Read {
        void upTo(long bytesMax) throws InvalidRecordsException;
    }

    private Decompression() {}

    /** A batch does not declare its decompressed size, so this tries the small limit first. */
    static void run(Read read) throws InvalidRecordsException {
        try {
            read.upTo(SMALL_BYTES_MAX);
        } catch (InvalidRecordsException largeOrMalformed) {
            awaitTurn();
            try {
                read.upTo(BYTES_MAX);
            } finally {
                LARGE.unlock();
            }
        }
    }

    private static void awaitTurn() {
        try {
            if (!LARGE.tryLock(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new CommandException(
                        CommandException.Reason.UNAVAILABLE,
                        "Too many requests read large compressed batches. Try again.",
                        null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandException.interrupted(e);
        }
    }
}
