package io.rowlock.ports;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The machine's file system, through {@link FileChannel}. What it creates is {@linkplain PrivateFiles private}. */
public final class RealDisk implements Disk {

    private static final System.Logger LOG = System.getLogger(RealDisk.class.getName());

    /** Linux generates a new id at each boot. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private static final Path PROCESS_IO = Path.of("/proc/self/io");
    private static final Pattern READ_BYTES = Pattern.compile("(?m)^read_bytes: (\\d+)$");

    private final String pageCacheId = bootId();
    private final DiskErrors errors = new DiskErrors();
    private final boolean isPrivate;
    private final SpaceReclaimer reclaimer;

    public RealDisk() {
        this(true, new SpaceReclaimer());
    }

    RealDisk(boolean isPrivate, SpaceReclaimer reclaimer) {
        this.isPrivate = isPrivate;
        this.reclaimer = reclaimer;
    }

    /** A disk whose new files follow the umask, for a directory that processes of several users share. */
    public static RealDisk shared() {
        return new RealDisk(false, new SpaceReclaimer());
    }

    /** Falls back to a random id, so that each process assumes a new page cache. That is always safe. */
    private static String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException unknown) {
            return new SystemRandom().uuid().toString();
        }
    }

    @Override
    public String pageCacheId() {
        return pageCacheId;
    }

    /** Only Linux has this file. It cannot be opened either while the process has too many open files. */
    @Override
    public long bytesReadFromDisks() {
        try {
            Matcher counter = READ_BYTES.matcher(Files.readString(PROCESS_IO));
            return counter.find() ? Long.parseLong(counter.group(1)) : -1;
        } catch (IOException unknown) {
            return -1;
        }
    }

    @Override
    public DiskFile openOrCreate(Path file) throws IOException {
        try {
            return open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw errors.classifyWrite(e, file, 0);
        }
    }

    /** Only on Linux. File systems such as tmpfs reject the option, and others need a larger alignment. */
    @Override
    public DiskFile openForDirectWrites(Path file) throws IOException {
        if ("Linux".equals(System.getProperty("os.name")) && isNative(file)) {
            try {
                if (DIRECT_BLOCK_BYTES
                                % Files.getFileStore(file.toAbsolutePath().resolveSibling(""))
                                        .getBlockSize()
                        == 0) {
                    // A reference to the class would cause a compiler warning that cannot be suppressed.
                    OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                            .getField("DIRECT")
                            .get(null);
                    return open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, direct);
                }
            } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
                LOG.log(System.Logger.Level.DEBUG, "Writes to " + file + " use the page cache", e);
            }
        }
        return openOrCreate(file);
    }

    @Override
    public DiskFile openForRead(Path file) throws IOException {
        try {
            // Windows syncs a file only through a handle that may write. Through another one, the JDK silently does
            // nothing.
            return isPosix(file) || !Files.isWritable(file)
                    ? open(file, StandardOpenOption.READ)
                    : open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw errors.classify(e);
        }
    }

    private DiskFile open(Path file, OpenOption... options) throws IOException {
        Set<OpenOption> all = Set.of(options);
        FileChannel channel = all.contains(StandardOpenOption.CREATE) && isPrivate
                ? FileChannel.open(file, all, PrivateFiles.forFile(file))
                : FileChannel.open(file, all);
        return new RealDiskFile(channel, file, errors);
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        return Files.readAllBytes(file);
    }

    @Override
    public void replacePrivate(Path file, byte[] content) throws IOException {
        createPrivate(temporaryFor(file));
        replace(file, content);
    }

    @Override
    public void createPrivate(Path file) throws IOException {
        if (isPosix(file)) {
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Disk.super.createPrivate(file);
        }
    }

    private static Path temporaryFor(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        Path temporary = temporaryFor(file);
        try (DiskFile out = openOrCreate(temporary)) {
            out.truncate(0);
            out.write(0, ByteBuffer.wrap(content));
            out.sync();
        }
        move(temporary, file);
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) {
            syncDirectory(parent);
        }
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public long lastModifiedMillis(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        try {
            if (isPrivate) {
                PrivateFiles.createDirectory(directory);
            } else if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
        } catch (IOException e) {
            throw errors.classifyWrite(e, directory, 0);
        }
    }

    @Override
    public void makePrivate(Path directory, Predicate<String> isOwn) throws IOException {
        PrivateFiles.close(directory, isOwn);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            List<String> names = new ArrayList<>();
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
            }
            return names;
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        try {
            if (isPosix(from)) {
                rename(from, to);
            } else {
                SharingViolations.move(from, to, RealDisk::rename);
            }
        } catch (IOException e) {
            throw errors.classifyWrite(e, to, 0);
        }
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void deleteIfExists(Path path) throws IOException {
        if (isPosix(path)) {
            Files.deleteIfExists(path);
        } else {
            SharingViolations.retry(() -> Files.deleteIfExists(path));
        }
    }

    @Override
    public void deleteUnused(Path file) throws IOException {
        FileChannel blocks = reclaimer.open(file);
        if (blocks == null) {
            deleteIfExists(file);
            return;
        }
        try {
            Files.delete(file);
            // A power loss could otherwise bring the name back, with only a part of the content.
            syncDirectory(file.toAbsolutePath().resolveSibling(""));
            reclaimer.free(blocks);
        } catch (IOException | OutOfMemoryError e) {
            LOG.log(System.Logger.Level.DEBUG, "Freeing " + file + " at once", e);
            blocks.close();
            deleteIfExists(file);
        }
    }

    /**
     * Does nothing where a directory cannot be synced, as PostgreSQL does. Windows cannot open a directory, and some shared folders
     * and network file systems do not implement the call.
     */
    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException e) {
            boolean cannotOpen =
                    e instanceof AccessDeniedException || (e instanceof FileSystemException && !isPosix(directory));
            if (!(cannotOpen || errors.isUnsupported(e)) || !Files.isDirectory(directory)) {
                throw errors.classify(e);
            }
        }
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        // The fast call returns 0 on errors too. The slow one then throws the cause.
        long usable = isNative(path) ? path.toFile().getUsableSpace() : 0;
        return usable > 0 ? usable : Files.getFileStore(path).getUsableSpace();
    }

    @Override
    public long usedBytes(Path path) throws IOException {
        FileStore store = Files.getFileStore(path);
        return store.getTotalSpace() - store.getUnallocatedSpace();
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        long total = isNative(path) ? path.toFile().getTotalSpace() : 0;
        return total > 0 ? total : Files.getFileStore(path).getTotalSpace();
    }

    @Override
    public @Nullable DiskLock tryLock(Path file) throws IOException {
        return LockFile.tryExclusive(file);
    }

    @Override
    public boolean isLockedByAnother(Path file) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        // The shared lock is released at once. A node that starts at the same moment may be rejected and must retry.
        try (LockFile lock = LockFile.tryShared(file)) {
            return lock == null;
        }
    }

    private static boolean isNative(Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault());
    }

    /** False on Windows. */
    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
