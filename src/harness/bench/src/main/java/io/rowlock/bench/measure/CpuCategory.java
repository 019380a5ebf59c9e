package io.rowlock.bench.measure;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Categories of a broker's CPU time. A profiler sample belongs to the first category that matches a frame of its stack.
 */
public enum CpuCategory {
    COMPILING("JIT", "CompileBroker::|NMethodSweeper::"),
    SQL("SQL", "org/postgresql/|org/hibernate/|io/agroal/|io/rowlock/node/metadata/"),
    SYNCING("syncs", "FileChannelImpl\\.force"),
    SOCKETS("sockets", "SocketChannelImpl\\.(read|write)|FileRegion.*FileChannelImpl\\.transferTo"),
    FILES("files", "FileChannelImpl\\.|sun/nio/fs/"),
    WAITING("waiting and waking", "SelectorImpl\\.|Unsafe\\.(un)?park"),
    JAVA("other Java", "java/lang/Thread\\.run"),
    JVM("rest of the JVM", "");

    private final String title;
    private final Pattern frames;

    CpuCategory(String title, String frames) {
        this.title = title;
        this.frames = Pattern.compile(frames);
    }

    /** Returns the first category that matches a frame of the stack. */
    public static CpuCategory of(String stack) {
        return Arrays.stream(values())
                .filter(each -> each.frames.matcher(stack).find())
                .findFirst()
                .orElseThrow();
    }

    public String title() {
        return title;
    }
}
