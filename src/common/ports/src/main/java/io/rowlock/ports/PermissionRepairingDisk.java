package io.rowlock.ports;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A disk that repairs permissions within one directory. When access is denied, it gives the owner of the path and of its parents the
 * missing permissions, and tries once more. It grants nothing to other users, and changes nothing outside the directory.
 */
public final class PermissionRepairingDisk implements Disk {

    private interface Call<T> {
        T run() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private static final System.Logger LOG = System.getLogger(PermissionRepairingDisk.class.getName());

    private final Disk disk;
    private final Path root;
    private final AtomicBoolean logged = new AtomicBoolean();

    public PermissionRepairingDisk(Disk disk, Path root) {
        this.disk = disk;
        this.root = root.toAbsolutePath().normalize();
    }

    private <T> T call(Path path, Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (AccessDeniedException denied) {
            grant(path);
            if (denied.getFile() != null) {
                // It may be a temporary file beside the path.
                grant(path.getFileSystem().getPath(denied.getFile()));
            }
            T result = call.run();
            if (!logged.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Access to {0} was denied. This user now has the permissions that it lacked on its files in {1}.",
                        path,
                        root);
            }
            return result;
        }
    }

    private void run(Path path, Action action) throws IOException {
        call(path, () -> {
            action.run();
            return path;
        });
    }

    /** Works from the root downwards, because a file cannot be reached through a closed directory. */
    private void grant(Path path) {
        Path target = path.toAbsolutePath().normalize();
        if (!target.startsWith(root) || !target.getFileSystem().equals(FileSystems.getDefault())) {
            return;
        }
        Path parent = target.getParent();
        if (parent != null) {
            grant(parent);
        }
        // Unlike Files.setPosixFilePermissions, these calls keep the setgid bit, and work on Windows.
        File file = target.toFile();
        boolean granted =
                file.setWritable(true) && file.setReadable(true) && (!file.isDirectory() || file.setExecutable(true));
        if (!granted) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot set the permissions of {0}", target);
        }
    }

    @Override
    public DiskFile openOrCreate(Path file) throws IOException {
        return call(file, () -> disk.openOrCreate(file));
    }

    @Override
    public DiskFile openForDirectWrites(Path file) throws IOException {
        return call(file, () -> disk.openForDirectWrites(file));
    }

    @Override
    public DiskFile openForRead(Path file) throws IOException {
        return call(file, () -> disk.openForRead(file));
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        return call(file, () -> disk.readAll(file));
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        run(file, () -> disk.replace(file, content));
    }

    @Override
    public void replacePrivate(Path file, byte[] content) throws IOException {
        run(file, () -> disk.replacePrivate(file, content));
    }

    @Override
    public void makePrivate(Path directory, Predicate<String> isOwn) throws IOException {
        run(directory, () -> disk.makePrivate(directory, isOwn));
    }

    @Override
    public void createPrivate(Path file) throws IOException {
        run(file, () -> disk.createPrivate(file));
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return call(path, () -> disk.exists(path));
    }

    @Override
    public long lastModifiedMillis(Path file) throws IOException {
        return call(file, () -> disk.lastModifiedMillis(file));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        run(directory, () -> disk.createDirectories(directory));
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return call(directory, () -> disk.list(directory));
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        run(to, () -> disk.move(from, to));
    }

    @Override
    public void deleteIfExists(Path path) throws IOException {
        run(path, () -> disk.deleteIfExists(path));
    }

    @Override
    public void deleteUnused(Path file) throws IOException {
        run(file, () -> disk.deleteUnused(file));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        run(directory, () -> disk.syncDirectory(directory));
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return call(path, () -> disk.usableBytes(path));
    }

    @Override
    public long usedBytes(Path path) throws IOException {
        return call(path, () -> disk.usedBytes(path));
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return call(path, () -> disk.totalBytes(path));
    }

    @Override
    public @Nullable DiskLock tryLock(Path file) throws IOException {
        return call(file, () -> Optional.ofNullable(disk.tryLock(file))).orElse(null);
    }

    @Override
    public boolean isLockedByAnother(Path file) throws IOException {
        return call(file, () -> disk.isLockedByAnother(file));
    }

    @Override
    public String pageCacheId() {
        return disk.pageCacheId();
    }

    @Override
    public long bytesReadFromDisks() {
        return disk.bytesReadFromDisks();
    }
}
