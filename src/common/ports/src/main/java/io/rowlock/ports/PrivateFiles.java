package io.rowlock.ports;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Predicate;

/**
 * Keeps other users out of Rowlock's files. The group keeps its rights below a directory with the setgid bit, which is how Kubernetes
 * hands a volume to a pod's {@code fsGroup}. Does nothing on a file system without Unix modes.
 */
public final class PrivateFiles {

    private static final System.Logger LOG = System.getLogger(PrivateFiles.class.getName());
    private static final String MODE = "unix:mode";
    private static final int PERMISSION_BITS = 07777;
    private static final int SETGID = 02000;
    private static final int STICKY = 01000;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int EXECUTE = 0111;

    private PrivateFiles() {}

    /** The attributes with which to create this file. */
    static FileAttribute<?>[] forFile(Path file) throws IOException {
        return attributes(file, "rw-------", "rw-rw----");
    }

    private static FileAttribute<?>[] attributes(Path path, String alone, String withGroup) throws IOException {
        if (!hasModes(path)) {
            return new FileAttribute<?>[0];
        }
        boolean shared = (mode(path.toAbsolutePath().resolveSibling("")) & SETGID) != 0;
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(shared ? withGroup : alone))
        };
    }

    /** Creates a private directory unless it exists. Missing parents get the usual permissions, because others may use them too. */
    public static void createDirectory(Path directory) throws IOException {
        // It usually exists. The JDK would find that out through an exception, once per partition at startup.
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        try {
            Files.createDirectory(directory, attributes(directory, "rwx------", "rwxrwx---"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /**
     * Closes an existing directory, as a copy or an earlier release has left it. Others can still pass through it to files that are not
     * Rowlock's. A directory that all users share, such as {@code /tmp}, keeps its own mode.
     *
     * @param isOwn selects the entries that are closed with all their content
     */
    public static void close(Path directory, Predicate<String> isOwn) throws IOException {
        if (!hasModes(directory)) {
            return;
        }
        int mode = mode(directory);
        int forbidden = (mode & SETGID) == 0 ? GROUP | OTHERS : OTHERS;
        closeEntries(directory, isOwn, forbidden);
        int closed = mode & ~(forbidden & ~EXECUTE);
        if (closed != mode && (mode & STICKY) == 0) {
            // A volume's top directory often belongs to root.
            setMode(directory, closed, System.Logger.Level.DEBUG);
        }
    }

    /** Closes a directory after its content, so a later call can skip each one that is closed. */
    private static void closeEntries(Path directory, Predicate<String> isOwn, int forbidden) throws IOException {
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(directory, entry -> isOwn.test(String.valueOf(entry.getFileName())))) {
            for (Path entry : entries) {
                int mode = (Integer) Files.getAttribute(entry, MODE, NOFOLLOW_LINKS) & PERMISSION_BITS;
                if ((mode & forbidden) != 0 && !Files.isSymbolicLink(entry)) {
                    if (Files.isDirectory(entry) && Files.isReadable(entry) && Files.isExecutable(entry)) {
                        closeEntries(entry, name -> true, forbidden);
                    }
                    setMode(entry, mode & ~forbidden, System.Logger.Level.WARNING);
                }
            }
        }
    }

    private static void setMode(Path path, int mode, System.Logger.Level ofFailure) throws IOException {
        try {
            Files.setAttribute(path, MODE, mode);
        } catch (FileSystemException e) {
            LOG.log(ofFailure, "Other users can read {0}. Make this user its owner: {1}", path, e.getMessage());
        }
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, MODE) & PERMISSION_BITS;
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
