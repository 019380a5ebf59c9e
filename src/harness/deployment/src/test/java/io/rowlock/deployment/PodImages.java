package io.rowlock.deployment;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.docker.NoDockerException;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Builds the images that the pods need from this machine's own files, so that the kubelet pulls none. */
final class PodImages {
    /** The tag of the image {@code rowlock}. The kubelet would always pull {@code latest}. */
    static final String TAG = "test";

    private static final Path POSTGRESQL = Path.of("/usr/lib/postgresql");

    private PodImages() {}

    /** Writes all images to an archive, or skips the test. Debian's PostgreSQL gets the name of the chart's image. */
    static void save(Path archive) throws IOException {
        Optional<String> version = postgresqlVersion();
        assumeTrue(version.isPresent(), "No PostgreSQL server is installed (Debian: apt-get install postgresql)");
        try (DockerEngine engine = NodeImage.build()) {
            engine.provide(
                    "rowlock-test/postgres",
                    ProjectLayout.root().resolve("src/harness/testkit/src/main/docker/postgres"),
                    List.of(version.orElseThrow()),
                    List.of("USER postgres"));
            build(engine, "postgres.Dockerfile", "postgres:17");
            build(engine, "pause.Dockerfile", "pause:test");
            engine.docker("tag", NodeImage.NAME, "rowlock:" + TAG);
            engine.docker("tag", NodeImage.NAME, documentedName("rowlock"));
            engine.docker(
                    "save",
                    "--output=" + archive,
                    "rowlock:" + TAG,
                    "postgres:17",
                    "pause:test",
                    documentedName("rowlock"),
                    buildService(engine, "shop"),
                    buildService(engine, "warehouse"));
        } catch (NoDockerException e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    private static void build(DockerEngine engine, String file, String image) {
        build(engine, file, image, LocalKubernetes.SCRIPTS);
    }

    private static void build(DockerEngine engine, String file, String image, Path context) {
        engine.docker("build", "--tag=" + image, "--file=" + LocalKubernetes.SCRIPTS.resolve(file), context.toString());
    }

    /** Returns the name of the image. */
    private static String buildService(DockerEngine engine, String service) {
        String image = documentedName(service);
        build(
                engine,
                "service.Dockerfile",
                image,
                ProjectLayout.exampleJar(service).resolveSibling(""));
        return image;
    }

    /** The name that the manual's commands use, so that they run unchanged. */
    private static String documentedName(String image) {
        return "registry.example.com/" + image + ":1";
    }

    private static Optional<String> postgresqlVersion() throws IOException {
        if (!Files.isDirectory(POSTGRESQL)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(POSTGRESQL)) {
            return versions.filter(version -> Files.exists(version.resolve("bin/initdb")))
                    .map(version -> POSTGRESQL.relativize(version).toString())
                    .max(String::compareTo);
        }
    }
}
