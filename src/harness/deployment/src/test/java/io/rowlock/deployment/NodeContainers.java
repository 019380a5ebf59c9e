package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the node's image as the documentation describes, with a read-only root. A container's volume has the container's name, and
 * outlives it.
 */
final class NodeContainers {
    private final DockerEngine engine;
    private final String image;

    NodeContainers(DockerEngine engine, String image) {
        this.engine = engine;
        this.image = image;
    }

    /** Starts a container, and returns at once; {@code options} are those of {@code docker run}. */
    void run(String name, List<String> options) {
        List<String> line = new ArrayList<>(List.of(
                "run",
                "--detach",
                "--name=" + name,
                "--read-only",
                "--tmpfs=/tmp:exec",
                "--memory=1g",
                "--cap-drop=ALL",
                "--security-opt=no-new-privileges",
                "--volume=" + name + ":/var/lib/rowlock"));
        line.addAll(options);
        line.add(image);
        engine.docker(line.toArray(String[]::new));
    }

    /** Stops the container, and starts another on the same volume, as Kubernetes replaces a pod. */
    void replace(String name, List<String> options) {
        engine.docker("stop", "--time=120", name);
        engine.docker("rm", name);
        run(name, options);
    }

    /** Fails with the node's output if the container has exited. */
    void assertRuns(String name) {
        assertThat(engine.docker("inspect", "--format={{.State.Status}}", name))
                .as(() -> engine.docker("logs", name))
                .isEqualTo("running");
    }

    /** Waits until the image's health check passes. */
    void awaitHealthy(String name) {
        Wait.await(name + " is healthy")
                .atMost(Machine.PATIENCE)
                .pollInterval(Machine.PAUSE)
                .until(() -> {
                    assertRuns(name);
                    return engine.docker("inspect", "--format={{.State.Health.Status}}", name)
                            .equals("healthy");
                });
    }
}
