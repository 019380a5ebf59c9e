package io.rowlock.log.check;

import io.rowlock.log.TopicPartition;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Checks a data directory, prints the report and returns an exit code. */
public final class CheckCommand {

    /** Exit codes. */
    public static final int INTACT = 0;

    public static final int DAMAGED = 1;
    public static final int NOT_CHECKED = 2;

    /**
     * Selects the partitions and the format of the report.
     *
     * @param topic null for all topics
     * @param partition null for all partitions
     * @param segments whether the text report has a line for each segment
     */
    public record Options(@Nullable String topic, @Nullable Integer partition, boolean segments, boolean json) {

        boolean includes(TopicPartition found) {
            return (topic == null || topic.equals(found.topic()))
                    && (partition == null || partition == found.partition());
        }
    }

    private final Disk disk;
    private final Clock clock;
    private final Executor workers;
    private final PrintStream out;
    private final PrintStream err;

    /** @param workers see {@link DirectoryCheck#run} */
    public CheckCommand(Disk disk, Clock clock, Executor workers, PrintStream out, PrintStream err) {
        this.disk = disk;
        this.clock = clock;
        this.workers = workers;
        this.out = out;
        this.err = err;
    }

    /** Returns the exit code. */
    public int run(Path root, Options options) {
        try {
            return check(root, options);
        } catch (NoSuchFileException | NotDirectoryException e) {
            err.println(notADataDirectory(root, e));
        } catch (IOException e) {
            err.println(root + " cannot be read: " + e);
        }
        return NOT_CHECKED;
    }

    static String notADataDirectory(Path root, IOException cause) {
        return root + " is not a Rowlock data directory: " + cause.getMessage() + " is missing or of the wrong type.";
    }

    private int check(Path root, Options options) throws IOException {
        if (disk.isLockedByAnother(root.resolve(".lock"))) {
            err.println(root + " is in use by a node, whose ongoing writes would look like damage. Stop the node"
                    + " first, or check a copy.");
            return NOT_CHECKED;
        }
        long begin = clock.monotonicNanos();
        DirectoryReport report = new DirectoryCheck(disk, root).run(options::includes, workers);
        Duration took = Duration.ofNanos(clock.monotonicNanos() - begin);
        if (options.json()) {
            JsonReport.print(out, report, took);
        } else {
            new TextReport(out, options.segments()).print(report, took);
        }
        return report.isIntact() ? INTACT : DAMAGED;
    }
}
