package io.rowlock.systemtest.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the command line that starts a native executable of the node. */
class NativeExecutableTest {
    private final NativeExecutable executable = NativeExecutable.at(ServerProcess.java());

    @Test
    void passesMemoryLimitsAndPropertiesAndDropsHotSpotsTuning() {
        assertThat(executable.command(List.of(
                        "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:SharedArchiveFile=a", "-Da=b")))
                .contains(List.of(executable.path().toString(), "-Xmx256m", "-Da=b"));
    }

    @Test
    void cannotRunWithAnAgent() {
        assertThat(executable.command(List.of("-Xmx256m", "-javaagent:agent.jar")))
                .isEmpty();
    }

    @Test
    void rejectsAMissingFileInsteadOfTestingTheJar() {
        assertThatThrownBy(() -> NativeExecutable.at("missing-runner"))
                .hasMessageContaining("missing-runner, which is not an executable file");
    }
}
