package io.rowlock.postgres;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Whole directory trees. Symbolic links are never followed. */
final class FileTree {

    private interface Visitor {
        void visit(Path path) throws IOException;
    }

    private FileTree() {}

    /** Deletes {@code root} and all below it; does nothing if there is none. */
    static void delete(Path root) throws IOException {
        if (Files.isDirectory(root, NOFOLLOW_LINKS)) {
            grantOwnerAccess(root);
            for (Path child : children(root, "*")) {
                delete(child);
            }
        }
        Files.deleteIfExists(root);
    }

    /** Gives everything that {@code uid} does not own to that user and group; the caller must be root. */
    static void changeOwner(Path root, int uid, int gid) throws IOException {
        walk(root, path -> {
            if ((Integer) Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS) != uid) {
                Files.setAttribute(path, "unix:gid", gid, NOFOLLOW_LINKS);
                Files.setAttribute(path, "unix:uid", uid, NOFOLLOW_LINKS);
            }
        });
    }

    /** Applies {@link #grantOwnerAccess} to {@code root} and all below it. */
    static void grantOwnerAccessBelow(Path root) throws IOException {
        walk(root, FileTree::grantOwnerAccess);
    }

    /** Lets the owner read and write one file, or read, write and enter one directory. */
    static void grantOwnerAccess(Path path) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
        Set<PosixFilePermission> mode =
                PosixFilePermissions.fromString(attributes.isDirectory() ? "rwx------" : "rw-------");
        if (!attributes.isSymbolicLink() && !attributes.permissions().containsAll(mode)) {
            mode.addAll(attributes.permissions());
            Files.setPosixFilePermissions(path, mode);
        }
    }

    /** Visits a directory before it is listed, so that the visitor can make it readable. */
    private static void walk(Path path, Visitor visitor) throws IOException {
        visitor.visit(path);
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            for (Path child : children(path, "*")) {
                walk(child, visitor);
            }
        }
    }

    static List<Path> children(Path directory, String glob) throws IOException {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(children::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list " + directory, e);
        }
        return children;
    }

    /** Lets other users pass through a directory, without letting them list it. */
    static void allowTraversal(Path directory) throws IOException {
        int mode = (Integer) Files.getAttribute(directory, "unix:mode");
        if ((mode & 1) == 0) {
            Files.setAttribute(directory, "unix:mode", mode | 1);
        }
    }

    static int ownerOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid");
    }

    /** @param mode such as {@code rwxr-xr-x} */
    static void setMode(Path path, String mode) throws IOException {
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
        if (!Files.getPosixFilePermissions(path).equals(permissions)) {
            Files.setPosixFilePermissions(path, permissions);
        }
    }
}
