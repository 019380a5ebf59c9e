package io.rowlock.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.RequiredTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class RuntimeLibrariesTest {

    /** The compiler treats warnings as errors, so this also lints the C code. */
    @Test
    void providesEveryFunctionThatTheJdksLibrariesImportFromHotSpot(@TempDir Path directory) throws Exception {
        RequiredTool.isThere(RequiredTool.isOnPath("gcc"), "gcc", "Debian: gcc");
        Path jdk = Path.of(System.getProperty("java.home"));

        new RuntimeLibraries(new Toolchain(Path.of("").toAbsolutePath(), jdk, directory))
                .prepare(new BuildOptions(), directory);

        String linked = Toolchain.run(List.of(
                "env",
                "LD_LIBRARY_PATH=" + directory,
                "ldd",
                "-r",
                jdk.resolve("lib/libnio.so").toString()));
        assertThat(linked).contains(directory.resolve("libjvm.so").toString()).doesNotContain("undefined symbol");
    }
}
