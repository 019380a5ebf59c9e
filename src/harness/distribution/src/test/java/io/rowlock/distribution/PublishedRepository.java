package io.rowlock.distribution;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A file repository that {@code src/bom/publish} filled from this checkout. */
record PublishedRepository(Path directory, String version) {

    /** Builds and deploys the libraries below {@code scratch}. This is slow, so tests use {@link SharedRepository}. */
    static PublishedRepository publish(Path scratch, String version) throws IOException, InterruptedException {
        PublishedRepository repository = new PublishedRepository(scratch.resolve("published"), version);
        LocalRepository local = LocalRepository.create(scratch.resolve("publisher-repository"));
        Path script = ProjectLayout.root().resolve("src/bom/publish");
        Command.run(scratch, List.of(script.toString(), repository.url(), version, "-B", local.option()));
        return repository;
    }

    String url() {
        return "file://" + directory.toAbsolutePath();
    }

    /** Returns a file of a release version. The suffix is, for example, {@code .pom} or {@code -sources.jar}. */
    Path file(String artifactId, String suffix) {
        return directory.resolve(Path.of("io", "rowlock", artifactId, version, artifactId + "-" + version + suffix));
    }

    /** Lists all files except checksums and Maven's metadata. */
    List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().matches("maven-metadata\\.xml|.*\\.(md5|sha\\d+)"))
                    .toList();
        }
    }
}
