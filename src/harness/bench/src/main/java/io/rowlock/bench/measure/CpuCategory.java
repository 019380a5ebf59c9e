package io.rowlock.bench.measure;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** What a broker spends processor time on. A sample belongs to the first of these that has a frame in its stack. */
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

    /** How many samples each has, in their order, of lines that hold a stack, a space and a count. */
    public static double[] samples(List<String> stacks) {
        double[] samples = new double[values().length];
        for (String line : stacks) {
            int first = 0;
            while (!values()[first].frames.matcher(line).find()) {
                first++;
            }
            samples[first] += Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
        }
        return samples;
    }

    /** For the reader, in their order. */
    public static List<String> titles() {
        return Arrays.stream(values()).map(each -> each.title).toList();
    }
}
