package io.rowlock.node.boot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.util.internal.OutOfDirectMemoryError;
import io.rowlock.ports.WorkerPool;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.util.Locale;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when it runs out of heap or direct memory. The error can strike any thread at any point, so a node
 * that continued could keep its lease without serving its partitions.
 *
 * <p>A jar cannot set {@code -XX:+ExitOnOutOfMemoryError}, and that option ignores direct memory. So this class watches
 * the log and the uncaught errors. A full heap may prevent both, so a thread watches the heap as well.
 */
final class OutOfMemoryExit extends Handler {

    private static final int CAUSES_MAX = 20;
    private static final int PROBE_PIECE_BYTES = 64 << 10;
    private static final long PROBE_BYTES_MAX = 4 << 20;
    private static final int PROBE_HEAP_DIVISOR = 64;

    /** Encoded in advance, because no memory may be left. */
    private final byte[] heapMessage = message("heap memory", "-Xmx");

    private final byte[] directMessage = message("direct memory", "-XX:MaxDirectMemorySize");
    private final int exitCode = ExitCode.UNEXPECTED.code();

    private OutOfMemoryExit() {}

    /** Only for a process that is a node. An embedded broker must not end its host. */
    static void install() {
        // Loads the classes that printing and halting need, while there is memory.
        print(new byte[0]);
        Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        OutOfMemoryExit exit = new OutOfMemoryExit();
        Logger.getLogger("").addHandler(exit);
        Thread.setDefaultUncaughtExceptionHandler(exit::uncaught);
        new WorkerPool("rowlock-heap-watch", 1, thrown -> exit.uncaught(Thread.currentThread(), thrown))
                .execute(exit::watchHeap);
    }

    private static byte[] message(String memory, String option) {
        return ("Rowlock exits because of an OutOfMemoryError: it has run out of " + memory + ". Raise " + option
                        + ", or the memory limit of the container." + System.lineSeparator())
                .getBytes(US_ASCII);
    }

    /** The JVM clears all soft references before it gives up an allocation. It also clears them when they are old. */
    private void watchHeap() {
        ReferenceQueue<Object> cleared = new ReferenceQueue<>();
        long probeBytes = Math.min(PROBE_BYTES_MAX, Runtime.getRuntime().maxMemory() / PROBE_HEAP_DIVISOR);
        try {
            while (true) {
                Reference<Object> reference = new SoftReference<>(new Object(), cleared);
                try {
                    cleared.remove();
                } finally {
                    Reference.reachabilityFence(reference);
                }
                probe(probeBytes);
            }
        } catch (OutOfMemoryError full) {
            exit(heapMessage);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Throws unless this much heap is free. The fence keeps the compiler from removing the allocation. */
    private static void probe(long bytes) {
        byte[][] pieces = new byte[(int) (bytes / PROBE_PIECE_BYTES)][];
        try {
            for (int i = 0; i < pieces.length; i++) {
                pieces[i] = new byte[PROBE_PIECE_BYTES];
            }
        } finally {
            Reference.reachabilityFence(pieces);
        }
    }

    private void uncaught(Thread thread, Throwable thrown) {
        try {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace(System.err);
        } finally {
            check(thrown);
        }
    }

    @Override
    public void publish(LogRecord record) {
        check(record.getThrown());
    }

    private void check(@Nullable Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            try {
                if (cause instanceof OutOfMemoryError error) {
                    exitIfExhausted(error);
                }
            } catch (OutOfMemoryError full) {
                exit(heapMessage);
            }
            cause = cause.getCause();
        }
    }

    /** The JVM throws the same error for an array of an impossible length, or a missing thread. The node survives those. */
    private void exitIfExhausted(OutOfMemoryError error) {
        String message = String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT);
        if (error instanceof OutOfDirectMemoryError || message.contains("direct buffer memory")) {
            exit(directMessage);
        } else if (message.contains("heap") || message.contains("gc overhead")) {
            exit(heapMessage);
        }
    }

    /** A controlled shutdown needs memory and could hang. The next start recovers as it does after a crash. */
    private void exit(byte[] message) {
        try {
            print(message);
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private static void print(byte[] message) {
        System.err.write(message, 0, message.length);
        System.err.flush();
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
