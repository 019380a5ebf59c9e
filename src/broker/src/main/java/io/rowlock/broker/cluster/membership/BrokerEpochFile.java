package io.rowlock.broker.cluster.membership;

import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Under which broker epoch a data directory is part of the cluster, in a small file of it. Where the cluster knows a later one of the
 * same directory, that was put back to an older copy of itself, and lacks what came since.
 *
 * <p>The file of a directory that has everything is not there while a registration is under way, of which nobody can say what became
 * of it if the process dies. Such a directory tells nothing, and is believed. Thread-safe; waits for the disk, once for each registration.
 */
public final class BrokerEpochFile {

    private static final System.Logger LOG = System.getLogger(BrokerEpochFile.class.getName());

    private static final String FILE = "broker-epoch";
    private static final long UNKNOWN = NodeRegistration.UNKNOWN_EPOCH;

    private final Disk disk;
    private final Path directory;
    private final Path file;
    private long storedEpoch;
    /** The file is known not to be there: whoever registers again and again need not wait for the disk each time. */
    private boolean deleted;

    private BrokerEpochFile(Disk disk, Path directory, long noted) {
        this.disk = disk;
        this.directory = directory;
        this.file = directory.resolve(FILE);
        this.storedEpoch = noted;
    }

    /** Reads what the process before has left. {@code directory} is the data directory, locked by this one. */
    public static BrokerEpochFile open(Disk disk, Path directory) throws IOException {
        long noted = UNKNOWN;
        try {
            String text = new String(disk.readAll(directory.resolve(FILE)), StandardCharsets.UTF_8);
            // A truncated number would pass for the epoch of an older copy.
            noted = text.matches("[1-9]\\d{0,17}\\R") ? Long.parseLong(text.strip()) : UNKNOWN;
        } catch (NoSuchFileException | AccessDeniedException nothingToTell) {
            // As a new directory.
        }
        return new BrokerEpochFile(disk, directory, noted);
    }

    synchronized boolean isKnown() {
        return storedEpoch != UNKNOWN;
    }

    /** The broker epoch of the directory's last registration, if it {@linkplain #isKnown is known}. */
    synchronized long last() {
        return storedEpoch;
    }

    /** Whether a node that the cluster knows had the directory after this copy of it was made. */
    synchronized boolean isOlderThan(NodeInfo known) {
        return storedEpoch != UNKNOWN && known.brokerEpoch() > storedEpoch;
    }

    /**
     * Another registration begins, of a directory that has everything. One that is an older copy stays noted as it is: who does not
     * hear of its registration has to find that out once more.
     */
    synchronized void delete() {
        if (deleted) {
            return;
        }
        try {
            // Also where nothing is known: the end of an attempt to write it may have failed alone.
            disk.deleteIfExists(file);
            disk.syncDirectory(directory);
        } catch (IOException e) {
            // With it the next start would take the directory for an older copy.
            throw new UncheckedIOException("cannot delete " + file + ": " + e.getMessage(), e);
        }
        storedEpoch = UNKNOWN;
        deleted = true;
    }

    /** The node is a member under that epoch. */
    synchronized void write(long brokerEpoch) {
        deleted = false;
        try {
            disk.replace(file, (brokerEpoch + "\n").getBytes(StandardCharsets.UTF_8));
            storedEpoch = brokerEpoch;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot write {0}: {1}. Should the directory be put back to an older copy, the cluster will not know.",
                    file,
                    e.getMessage());
            tryDelete();
        }
    }

    /** What an older copy had noted would have the next start leave all in-sync replicas once more. */
    private void tryDelete() {
        try {
            delete();
        } catch (UncheckedIOException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }
}
