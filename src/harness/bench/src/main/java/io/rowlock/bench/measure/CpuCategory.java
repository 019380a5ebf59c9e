package io.rowlock.bench.measure;

import java.util.Arrays;
import java.util.List;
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

    /** Counts the samples of each category, in declaration order. Each line holds a stack, a space and a count. */
    public static double[] samples(List<String> stacks) {
        List<CpuCategory> all = List.of(values());
        double[] samples = new double[all.size()];
        for (String line : stacks) {
            samples[all.indexOf(of(line))] += Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
        }
        return samples;
    }

    static CpuCategory of(String stack) {
        return Arrays.stream(values())
                .filter(each -> each.frames.matcher(stack).find())
                .findFirst()
                .orElseThrow();
    }

    String title() {
        return title;
    }

    /** Returns the column titles, in declaration order. */
    public static List<String> titles() {
        return Arrays.stream(values()).map(each -> each.title).toList();
    }
}
