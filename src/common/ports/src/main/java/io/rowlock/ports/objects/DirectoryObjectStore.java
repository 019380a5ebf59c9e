package io.rowlock.ports.objects;

import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * A bucket in a directory, with one file for each object. Several nodes can share it. Only the files' owner can read them.
 *
 * <p>The first write creates the directory. Once the bucket is known to be in use, a missing or empty directory means that its volume
 * is not mounted, and every call fails. Otherwise objects would appear to be lost, and new ones would go to the wrong disk.
 */
public final class DirectoryObjectStore implements ObjectStore {

    /** Has the files that are being written. It is never deleted, and its name is no part of a key. */
    static final String UPLOADS = "_uploads";

    private static final Pattern SEGMENT = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9.-]+");
    private static final long ABANDONED_AFTER_MILLIS = Duration.ofHours(1).toMillis();
    private static final int MOVE_ATTEMPTS = 20;

    /** The JDK copies through a direct buffer of the transfer's size, which the thread then keeps. */
    private static final int TRANSFER_BYTES = 256 << 10;

    private final Disk disk = new RealDisk();
    private final Path root;
    private final AtomicLong nextSweepMillis = new AtomicLong();
    private volatile boolean used;

    /** @param used whether the bucket is known to have objects */
    public DirectoryObjectStore(Path root, boolean used) {
        this.root = root.toAbsolutePath().normalize();
        this.used = used;
    }

    @Override
    public void put(String key, List<byte[]> parts) throws IOException {
        Path file = fileOf(key);
        try {
            if (!isPresent()) {
                disk.createDirectories(root);
                Files.createDirectories(root.resolve(UPLOADS));
                disk.syncDirectory(parentOf(root));
                used = true;
            }
            Path uploads = Files.createDirectories(root.resolve(UPLOADS));
            tidyUp(uploads);
            Path temporary = Files.createTempFile(uploads, "", ".tmp");
            try {
                write(temporary, parts);
                moveIntoPlace(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
            // Another writer may have created a directory on the way, and not synced its parent yet.
            for (Path entry = file; !entry.equals(root); entry = parentOf(entry)) {
                disk.syncDirectory(parentOf(entry));
            }
        } catch (IOException e) {
            throw failure("write " + key + " to", e);
        }
    }

    private static void write(Path file, List<byte[]> parts) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (byte[] part : parts) {
                for (int done = 0; done < part.length; ) {
                    done += out.write(ByteBuffer.wrap(part, done, Math.min(TRANSFER_BYTES, part.length - done)));
                }
            }
            out.force(true);
        }
    }

    /** A delete can remove the new directory while it is still empty. The move then fails, and is repeated. */
    private void moveIntoPlace(Path temporary, Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.createDirectories(parentOf(file));
                disk.move(temporary, file);
                return;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                if (attempt == MOVE_ATTEMPTS || !Files.exists(temporary)) {
                    throw e;
                }
            }
        }
    }

    /** Once an hour, deletes what writers left when they crashed, and keeps other users from listing the objects. */
    private void tidyUp(Path uploads) throws IOException {
        long now = System.currentTimeMillis();
        long due = nextSweepMillis.get();
        if (now < due || !nextSweepMillis.compareAndSet(due, now + ABANDONED_AFTER_MILLIS)) {
            return;
        }
        disk.makePrivate(root, name -> false);
        for (String name : disk.list(uploads)) {
            Path file = uploads.resolve(name);
            // The time is 0 if the writer has moved the file in the meantime.
            if (name.endsWith(".tmp") && file.toFile().lastModified() < now - ABANDONED_AFTER_MILLIS) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public byte[] get(String key, long position, int length) throws IOException {
        Path file = fileOf(key);
        try {
            try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
                used = true;
                return read(in, position, length);
            } catch (NoSuchFileException e) {
                if (!isPresent() && !Files.isDirectory(root)) {
                    throw notMounted();
                }
            }
        } catch (IOException e) {
            throw failure("read " + key + " from", e);
        }
        throw new NoSuchFileException(key);
    }

    private static byte[] read(FileChannel in, long position, int length) throws IOException {
        byte[] bytes = new byte[(int) Math.max(0, Math.min(length, in.size() - position))];
        for (int done = 0; done < bytes.length; ) {
            int count = in.read(
                    ByteBuffer.wrap(bytes, done, Math.min(TRANSFER_BYTES, bytes.length - done)), position + done);
            if (count < 0) {
                return Arrays.copyOf(bytes, done);
            }
            done += count;
        }
        return bytes;
    }

    /**
     * Takes the smallest pending path again and again. A directory returns to the queue with a slash, which gives it the position of
     * its keys. So only the directories and files of the result are examined.
     */
    @Override
    public SortedMap<String, Long> sizes(String prefix, String after) throws IOException {
        if (!prefix.isEmpty()) {
            fileOf(prefix.substring(0, prefix.length() - 1));
        }
        SortedMap<String, Long> keys = new TreeMap<>();
        Queue<String> pending = new PriorityQueue<>(List.of(prefix));
        try {
            isPresent();
            while (keys.size() < KEYS_MAX && !pending.isEmpty()) {
                visit(pending.remove(), after, pending, keys);
            }
            // The volume may have been unmounted during the listing.
            isPresent();
        } catch (IOException e) {
            throw failure("list", e);
        }
        return keys;
    }

    private void visit(String path, String after, Queue<String> pending, Map<String, Long> keys) throws IOException {
        try {
            if (path.isEmpty() || path.endsWith("/")) {
                for (String name : disk.list(root.resolve(path))) {
                    String below = path + name + "/";
                    if ((below.compareTo(after) > 0 || after.startsWith(below))
                            && SEGMENT.matcher(name).matches()) {
                        pending.add(path + name);
                    }
                }
                return;
            }
            BasicFileAttributes file = Files.readAttributes(root.resolve(path), BasicFileAttributes.class);
            if (file.isDirectory()) {
                pending.add(path + "/");
            } else if (path.compareTo(after) > 0) {
                keys.put(path, file.size());
            }
        } catch (NoSuchFileException deleted) {
            // The prefix has no objects, or a delete came first.
        }
    }

    @Override
    public void delete(List<String> keys) throws IOException {
        List<Path> files = keys.stream().map(this::fileOf).toList();
        try {
            isPresent();
            Set<Path> directories = new HashSet<>();
            for (Path file : files) {
                disk.deleteIfExists(file);
                directories.add(parentOf(file));
            }
            for (Path directory : directories) {
                deleteWhileEmpty(directory);
            }
        } catch (IOException e) {
            throw failure("delete objects from", e);
        }
    }

    private void deleteWhileEmpty(Path start) throws IOException {
        try {
            for (Path directory = start; !directory.equals(root); directory = parentOf(directory)) {
                disk.deleteIfExists(directory);
            }
        } catch (DirectoryNotEmptyException hasOtherObjects) {
            // Its parents are not empty either.
        }
    }

    @Override
    public String location() {
        return root.toUri().toString().replaceFirst("/$", "");
    }

    /**
     * Returns whether the directory exists and has entries.
     *
     * @throws IOException if it does not, and has been used
     */
    private boolean isPresent() throws IOException {
        // Read first: another thread may create the directory right after this one has missed it.
        boolean expected = used;
        boolean present;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
            present = entries.iterator().hasNext();
        } catch (NoSuchFileException e) {
            present = false;
        } catch (DirectoryIteratorException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (present) {
            used = true;
        } else if (expected) {
            throw notMounted();
        }
        return present;
    }

    private static IOException notMounted() {
        return new IOException(
                "the directory is missing or empty. Mount its volume, or copy the bucket's files into it."
                        + " They are the only copy of evicted records."
                        + " To start with an empty bucket, create the subdirectory " + UPLOADS);
    }

    private Path fileOf(String key) {
        for (String segment : key.split("/", -1)) {
            if (!SEGMENT.matcher(segment).matches()) {
                throw new IllegalArgumentException("'" + key + "' is no key of an object");
            }
        }
        return root.resolve(key);
    }

    private static Path parentOf(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    /** Always a plain {@link IOException}, so that no caller takes it for a missing object. */
    private IOException failure(String action, IOException cause) {
        String reason;
        if (cause instanceof AccessDeniedException) {
            reason = "access to " + cause.getMessage() + " is denied. Let the node's user read and write the directory";
        } else {
            reason = cause.getClass() == IOException.class ? cause.getMessage() : cause.toString();
        }
        return new IOException("Cannot " + action + " " + location() + ": " + reason, cause);
    }
}
