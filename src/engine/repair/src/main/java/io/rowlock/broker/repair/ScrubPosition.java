package io.rowlock.broker.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a node's scrub has come. It takes the replicas in the order of their directory names.
 *
 * @param directory the replica that is next, {@link #FIRST} or {@link #DONE}
 * @param offset in the segment that is next
 */
record ScrubPosition(long startedAtMillis, String directory, long offset) {
    /** These sort before and after every directory name. */
    static final String FIRST = "!";

    static final String DONE = "~";
    static final ScrubPosition NEVER = new ScrubPosition(-1, DONE, 0);

    private static final System.Logger LOG = System.getLogger(ScrubPosition.class.getName());
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,18}) (\\S+) (\\d{1,18})\n");

    /** Without a valid file, the scrub starts again. */
    static ScrubPosition read(Disk disk, Path file) {
        try {
            Matcher line = FORMAT.matcher(new String(disk.readAll(file), UTF_8));
            return line.matches()
                    ? new ScrubPosition(Long.parseLong(line.group(1)), line.group(2), Long.parseLong(line.group(3)))
                    : NEVER;
        } catch (IOException e) {
            LOG.log(
                    e instanceof NoSuchFileException ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "Cannot read {0}: {1}",
                    file,
                    e);
            return NEVER;
        }
    }

    void write(Disk disk, Path file) {
        try {
            disk.replace(file, (startedAtMillis + " " + directory + " " + offset + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot write {0}, so a restart repeats a part of the scrub: {1}",
                    file,
                    e);
        }
    }

    boolean isDone() {
        return directory.equals(DONE);
    }

    ScrubPosition at(String nextDirectory, long nextOffset) {
        return new ScrubPosition(startedAtMillis, nextDirectory, nextOffset);
    }
}
