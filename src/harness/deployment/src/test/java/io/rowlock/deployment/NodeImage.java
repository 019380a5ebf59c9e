package io.rowlock.deployment;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.ImageJava;
import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.docker.NoDockerException;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Builds {@code docker/Dockerfile} on a base image made from this machine's Java. */
public final class NodeImage {
    public static final String NAME = "rowlock-test/node";

    private static final String BASE = "rowlock-test/java";
    private static final Duration BUILD_LIMIT = Duration.ofHours(1);

    private NodeImage() {}

    /**
     * Returns an engine that has the image, or skips the test. Takes 2 minutes, or seconds if the layers are cached.
     */
    public static DockerEngine build() {
        Optional<Path> java = ImageJava.home();
        assumeTrue(java.isPresent(), ImageJava.MISSING);
        Path root = ProjectLayout.root();
        try {
            DockerEngine engine = DockerEngine.start(root.resolve("src/harness/deployment/target/docker"));
            try {
                build(engine, root, java.orElseThrow());
                return engine;
            } catch (RuntimeException | NoDockerException e) {
                engine.close();
                throw e;
            }
        } catch (NoDockerException e) {
            return Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    private static void build(DockerEngine engine, Path root, Path java) throws NoDockerException {
        engine.provide(
                BASE,
                root.resolve("src/harness/testkit/src/main/docker/java-base"),
                List.of(java.toString()),
                List.of("ENV PATH=/opt/java/openjdk/bin:/usr/sbin:/usr/bin"));
        // The timeout of DockerEngine.docker is too short for this build on a slow machine.
        List<String> command = List.of(
                "env",
                "DOCKER_BUILDKIT=0",
                "docker",
                "--host=" + engine.address(),
                "build",
                "--build-arg=JAVA=" + BASE,
                "--tag=" + NAME,
                "--file=" + root.resolve("docker/Dockerfile"),
                root.toString());
        var unused = CommandResult.of(command, "", BUILD_LIMIT).expectSuccess();
    }
}
