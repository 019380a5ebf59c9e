package io.rowlock.log.directory;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.Base64Uuid;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The random id of a data directory, stored in its {@code meta.properties}. */
final class DirectoryId {

    static final String FILE = "meta.properties";

    private static final System.Logger LOG = System.getLogger(DirectoryId.class.getName());
    private static final String KEY = "directory.id=";

    private DirectoryId() {}

    /**
     * Reads the id, and restores a damaged file from the {@link DirectoryOwner}. Without the file the directory gets a new id,
     * because operators of earlier releases remove it from a copy that may lack records.
     */
    static UUID load(LogEnvironment environment, Path root) throws IOException {
        Disk disk = environment.disk();
        Path file = root.resolve(FILE);
        UUID id;
        try {
            id = parse(new String(disk.readAll(file), StandardCharsets.UTF_8));
        } catch (NoSuchFileException missing) {
            if (DirectoryOwner.read(disk, root) != null) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} is missing, so the node treats this as a new data directory. Its records are retained, but its replicas leave"
                                + " the ISR. A partition without another in-sync replica needs an unclean leader election.",
                        file);
            }
            return write(disk, file, environment.random().uuid());
        }
        if (id != null) {
            return id;
        }
        DirectoryOwner owner = DirectoryOwner.read(disk, root);
        if (owner == null) {
            throw new CorruptLogException(file, 0, "it has no directory.id");
        }
        LOG.log(System.Logger.Level.WARNING, "{0} is damaged. It is restored from {1}.", file, DirectoryOwner.FILE);
        return write(disk, file, owner.directoryId());
    }

    /** Returns null if the content names no id. */
    static @Nullable UUID parse(String content) {
        for (String line : content.lines().toList()) {
            if (line.startsWith(KEY)) {
                return Base64Uuid.decode(line.substring(KEY.length()).strip());
            }
        }
        return null;
    }

    static UUID write(Disk disk, Path file, UUID id) throws IOException {
        disk.replace(file, ("version=1\n" + KEY + Base64Uuid.encode(id) + "\n").getBytes(StandardCharsets.UTF_8));
        return id;
    }
}
