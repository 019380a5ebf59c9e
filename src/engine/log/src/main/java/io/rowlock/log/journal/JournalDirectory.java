package io.rowlock.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.LogFiles;
import io.rowlock.ports.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the journal's files: {@code journal} in the data directory, or a separate one. Thread-safe.
 *
 * <p>While a separate directory may have entries, both directories hold the same file {@value #LINK}. Its lines are a
 * random token and the journal's path. Each process chooses a new token, so the journal of another node or of an earlier
 * start is never replayed, and a missing journal is never taken for an empty one.
 */
public final class JournalDirectory implements Closeable {

    static final String LINK = "journal.location";
    private static final String DEFAULT_NAME = "journal";
    private static final String LOCK = ".lock";

    private final LogEnvironment environment;
    private final Disk disk;
    private final Path root;
    private final Path path;

    /** Null unless the directory is separate. */
    private final Disk.@Nullable DiskLock lock;

    // Guarded by this.
    private @Nullable UUID token;
    private boolean linked;

    private JournalDirectory(LogEnvironment environment, Path root, Path path, Disk.@Nullable DiskLock lock) {
        this.environment = environment;
        this.disk = environment.disk();
        this.root = root;
        this.path = path;
        this.lock = lock;
    }

    /**
     * Replays and removes the journal that the last process left, and returns the directory for the next one.
     *
     * @param root the locked data directory
     * @param separate a directory outside of it, or null
     * @throws JournalDirectoryException if the last journal is missing, or {@code separate} is not free for this node
     */
    public static JournalDirectory open(LogEnvironment environment, Path root, @Nullable Path separate)
            throws IOException {
        Disk disk = environment.disk();
        Path path = separate == null ? root.resolve(DEFAULT_NAME) : separate;
        JournalDirectory directory =
                new JournalDirectory(environment, root, path, separate == null ? null : lock(disk, root, separate));
        try {
            Path last = lastUsed(disk, root, separate);
            JournalReplay.run(environment, root, last);
            if (!last.equals(root.resolve(DEFAULT_NAME))) {
                // A power loss can bring back the emptied files of an earlier process.
                JournalReplay.run(environment, root, root.resolve(DEFAULT_NAME));
            }
            directory.unlink(last);
            if (separate != null && !JournalReader.list(disk, separate).isEmpty()) {
                throw new JournalDirectoryException("The journal directory " + separate + " holds the journal of"
                        + " another data directory than " + root + ". Give this node another rowlock.log.journal-dir."
                        + " If that data directory is gone, empty the journal directory.");
            }
            return directory;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private static Disk.DiskLock lock(Disk disk, Path root, Path separate) throws JournalDirectoryException {
        String problem;
        try {
            if (separate.startsWith(root)) {
                problem = "is inside the data directory " + root;
            } else {
                LogFiles.createDurably(disk, separate);
                disk.makePrivate(separate, LINK::equals);
                Disk.DiskLock lock = disk.tryLock(separate.resolve(LOCK));
                if (lock != null) {
                    return lock;
                }
                problem = "is in use by another process";
            }
        } catch (IOException e) {
            problem = "cannot be used (" + e + ")";
        }
        throw new JournalDirectoryException(
                "The journal directory " + separate + " " + problem + ". Set another rowlock.log.journal-dir.");
    }

    /** Where the last process kept its journal. Its volume may now be mounted at {@code configured}. */
    static Path lastUsed(Disk disk, Path root, @Nullable Path configured) throws IOException {
        List<String> link = readLink(disk, root);
        if (link == null) {
            return root.resolve(DEFAULT_NAME);
        }
        if (configured != null && link.equals(readLink(disk, configured))) {
            return configured;
        }
        String recorded = link.size() == 2 ? link.get(1) : null;
        if (recorded != null && link.equals(readLink(disk, Path.of(recorded)))) {
            return Path.of(recorded);
        }
        throw new JournalDirectoryException(
                "The data directory " + root + " was not shut down cleanly, and its journal"
                        + (recorded == null ? "" : " in " + recorded) + " is missing or from another start."
                        + " Mount the journal's volume, and set rowlock.log.journal-dir to it. If the volume is lost, run rowlock check --repair --discard-journal on the data directory.");
    }

    /** Durably removes the journal of the locked data directory {@code root} without a replay. A separate directory is only unlinked. */
    public static void discard(Disk disk, Path root) throws IOException {
        Path own = root.resolve(DEFAULT_NAME);
        for (Path file : JournalReader.list(disk, own)) {
            disk.deleteIfExists(file);
            disk.syncDirectory(own);
        }
        disk.deleteIfExists(root.resolve(LINK));
        disk.syncDirectory(root);
    }

    private static @Nullable List<String> readLink(Disk disk, Path directory) throws IOException {
        try {
            return List.of(new String(disk.readAll(directory.resolve(LINK)), UTF_8).split("\n", 2));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    Path path() {
        return path;
    }

    /** The data directory, and the journal's if it is separate. */
    public List<Path> volumes() {
        return isSeparate() ? List.of(root, path) : List.of(root);
    }

    boolean isSeparate() {
        return lock != null;
    }

    /** The bytes that can still be written to the directory's disk. */
    long usableBytes() throws IOException {
        return disk.usableBytes(isSeparate() ? path : root);
    }

    /** Call before a file is created. Afterwards a start finds the directory, or fails. */
    synchronized void prepare() throws IOException {
        if (!isSeparate()) {
            disk.createDirectories(path);
            disk.syncDirectory(root);
        } else if (!linked) {
            // An attempt that failed may have written the token already.
            token = token == null ? environment.random().uuid() : token;
            byte[] link = (token + "\n" + path).getBytes(UTF_8);
            disk.replace(path.resolve(LINK), link);
            disk.replace(root.resolve(LINK), link);
            linked = true;
        }
    }

    /** Call after the files were emptied and deleted. The data directory then opens without this one. */
    synchronized void onEmptied() throws IOException {
        linked = false;
        unlink(path);
    }

    private void unlink(Path emptied) throws IOException {
        if (disk.exists(root.resolve(LINK))) {
            disk.syncDirectory(emptied);
            disk.deleteIfExists(root.resolve(LINK));
            disk.syncDirectory(root);
            disk.deleteIfExists(emptied.resolve(LINK));
        }
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
