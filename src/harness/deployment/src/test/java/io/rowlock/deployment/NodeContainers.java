package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.List;

/**
 * Containers of the node's image as the documentation has them run: they may write to their volume and to {@code /tmp} alone. The volume has the name of its
 * container, and outlives it.
 */
final class NodeContainers {
    private final DockerEngine engine;
    private final String image;

    NodeContainers(DockerEngine engine, String image) {
        this.engine = engine;
        this.image = image;
    }

    /** Starts one, and returns at once; {@code options} are those of {@code docker run}. */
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

    /** As Kubernetes replaces a pod: ends the container in order, and starts another one on the same volume. */
    void replace(String name, List<String> options) {
        engine.docker("stop", "--time=120", name);
        engine.docker("rm", name);
        run(name, options);
    }

    /** What {@code docker inspect} says; fails with the node's output if it has ended. */
    void assertRuns(String name) {
        assertThat(engine.docker("inspect", "--format={{.State.Status}}", name))
                .as(() -> engine.docker("logs", name))
                .isEqualTo("running");
    }

    /** Returns when the image's own check says so. */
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
