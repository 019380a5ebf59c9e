package io.rowlock.bench.measure;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Reads the CPU time of running processes from {@code /proc/PID/stat} (Linux). */
public final class CpuTime {
    /** USER_HZ: what the kernel counts these fields in on every architecture that Rowlock is built for. */
    private static final double TICKS_PER_SECOND = 100;

    private static final int USER = 11;
    private static final int SYSTEM = 12;
    private static final int CHILDREN_USER = 13;
    private static final int CHILDREN_SYSTEM = 14;

    /** In {@code /proc/stat}: user, nice, system, irq and softirq. */
    private static final List<Integer> BUSY_COLUMNS = List.of(1, 2, 3, 6, 7);

    private CpuTime() {}

    /** Seconds of user and system time of all threads of a process, without its children. */
    public static double ofProcess(long pid) {
        long[] fields = fields(pid);
        return (fields[USER] + fields[SYSTEM]) / TICKS_PER_SECOND;
    }

    /** Seconds of a process, its children that have ended, and all its descendants that run. */
    public static double ofTree(ProcessHandle root) {
        long[] own = fields(root.pid());
        double ended = (own[CHILDREN_USER] + own[CHILDREN_SYSTEM]) / TICKS_PER_SECOND;
        return Stream.concat(Stream.of(root), root.descendants())
                        .mapToDouble(process -> ofProcess(process.pid()))
                        .sum()
                + ended;
    }

    /** Seconds that all CPUs spent in processes, in the kernel's threads and in interrupts. */
    public static double ofMachine() {
        String[] columns =
                stat(Path.of("/proc")).lines().findFirst().orElseThrow().split(" +");
        return BUSY_COLUMNS.stream().mapToLong(i -> Long.parseLong(columns[i])).sum() / TICKS_PER_SECOND;
    }

    /** Seconds of a JVM's running JIT compiler threads. */
    public static double ofCompilers(long pid) {
        return Stream.ofNullable(new File("/proc/" + pid + "/task").listFiles())
                .flatMap(Arrays::stream)
                .map(thread -> stat(thread.toPath()))
                .filter(line -> line.contains(" CompilerThre"))
                .map(CpuTime::fields)
                .mapToDouble(fields -> (fields[USER] + fields[SYSTEM]) / TICKS_PER_SECOND)
                .sum();
    }

    private static long[] fields(long pid) {
        return fields(stat(Path.of("/proc/" + pid)));
    }

    /** The numbers after the command name, which is in parentheses and may hold anything. An empty line counts as zeros. */
    private static long[] fields(String line) {
        long[] numbers = new long[CHILDREN_SYSTEM + 1];
        if (!line.isEmpty()) {
            String[] words = line.substring(line.lastIndexOf(')') + 2).split(" ");
            for (int i = USER; i <= CHILDREN_SYSTEM; i++) {
                numbers[i] = Long.parseLong(words[i]);
            }
        }
        return numbers;
    }

    /** Returns the status line of a process or thread, or an empty line if it has just ended. */
    private static String stat(Path directory) {
        try {
            return Files.readString(directory.resolve("stat"));
        } catch (IOException e) {
            if (Files.exists(directory)) {
                throw new UncheckedIOException("cannot read the CPU time in " + directory, e);
            }
            return "";
        }
    }
}
