package io.rowlock.testkit.docker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class DockerEngineTest {

    private static DockerEngine start(Path data) {
        try {
            return DockerEngine.start(data);
        } catch (NoDockerException e) {
            return Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    /** As where an engine may not unpack what it is given: whoever asks has another way then. */
    @Test
    void anImageThatCannotBeMadeMeansNoContainers(@TempDir Path data) {
        try (DockerEngine engine = start(data)) {
            // No archive.
            assertThatThrownBy(() -> engine.provide("rowlock-test/none", Path.of("echo"), List.of("none"), List.of()))
                    .isInstanceOf(NoDockerException.class)
                    .hasMessageStartingWith("no image can be made here: ");
        }
    }
}
