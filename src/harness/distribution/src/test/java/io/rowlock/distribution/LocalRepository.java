package io.rowlock.distribution;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A local Maven repository without Rowlock's artifacts. It links to all other groups in the build's local repository,
 * so that a test does not download them again.
 */
record LocalRepository(Path directory) {

    static LocalRepository create(Path directory) throws IOException {
        Files.createDirectories(directory.resolve("io"));
        // Surefire sets this property.
        Path shared =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        linkChildren(shared, directory, "io");
        linkChildren(shared.resolve("io"), directory.resolve("io"), "rowlock");
        return new LocalRepository(directory);
    }

    /** The command-line option that makes Maven use this repository. */
    String option() {
        return "-Dmaven.repo.local=" + directory;
    }

    private static void linkChildren(Path source, Path target, String except) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(source, child -> !child.endsWith(except))) {
            for (Path child : children) {
                Files.createSymbolicLink(target.resolve(child.getFileName()), child.toAbsolutePath());
            }
        }
    }
}
