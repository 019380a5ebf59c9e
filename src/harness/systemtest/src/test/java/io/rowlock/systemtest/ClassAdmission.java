package io.rowlock.systemtest;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Delays a third test class until the CPUs have time for it. Every running cluster uses CPU time for its heartbeats and its load, so
 * three of them at once take longer than two and then one. With several forks, each class is a test plan of its own.
 */
public final class ClassAdmission implements TestExecutionListener {
    private static final int ALWAYS_ADMITTED = 2;
    private static final double SPARE_SHARE_MIN = 0.2;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);
    private static final int SAMPLES = 12;
    private static final Path CPU_TIMES = Path.of("/proc/stat");

    /** Has one file for each class that runs or waits. Its name begins with the process id. */
    private final Path directory = ProjectLayout.workspace().resolveSibling("admission");

    private @Nullable Path ticket;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        try (Stream<Path> tickets = Files.list(Files.createDirectories(directory))) {
            List<Path> earlier = tickets.toList();
            ticket = Files.createTempFile(directory, ProcessHandle.current().pid() + "-", "");
            awaitTurn(earlier);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot register a test class in " + directory, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        try {
            if (ticket != null) {
                Files.deleteIfExists(ticket);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete " + ticket, e);
        }
    }

    private static void awaitTurn(List<Path> earlier) throws IOException, InterruptedException {
        Deque<CpuTicks> samples = new ArrayDeque<>();
        while (Files.exists(CPU_TIMES)
                && earlier.stream().filter(ClassAdmission::isHeld).count() >= ALWAYS_ADMITTED) {
            samples.addLast(CpuTicks.read());
            if (samples.size() > SAMPLES
                    && samples.getLast().spareShareSince(samples.removeFirst()) >= SPARE_SHARE_MIN) {
                return;
            }
            Thread.sleep(SAMPLE_INTERVAL.toMillis());
        }
    }

    /** A killed JVM leaves its ticket. */
    private static boolean isHeld(Path ticket) {
        return Files.exists(ticket)
                && ProcessHandle.of(
                                Long.parseLong(ticket.getFileName().toString().split("-")[0]))
                        .isPresent();
    }

    /** @param spare the time that was idle, or that jobs with a low priority used */
    private record CpuTicks(long spare, long total) {
        double spareShareSince(CpuTicks before) {
            return (double) (spare - before.spare) / (total - before.total);
        }

        static CpuTicks read() throws IOException {
            // The columns are user, nice, system, idle, iowait, irq, softirq and steal.
            long[] ticks = Stream.of(Files.readAllLines(CPU_TIMES).get(0).split(" +"))
                    .skip(1)
                    .limit(8)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new CpuTicks(
                    ticks[1] + ticks[3] + ticks[4], LongStream.of(ticks).sum());
        }
    }
}
