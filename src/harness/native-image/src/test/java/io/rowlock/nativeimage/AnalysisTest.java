package io.rowlock.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@LongTier
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class AnalysisTest {

    @Test
    void listsEveryMissingClass(@TempDir Path directory) throws Exception {
        String main = Planted.class.getName();
        String file = main.replace('.', '/') + ".class";
        try (InputStream code = ClassLoader.getSystemResourceAsStream(file)) {
            TestJars.write(
                    directory.resolve("planted.jar"),
                    Map.of(
                            file,
                            code.readAllBytes(),
                            "META-INF/MANIFEST.MF",
                            TestJars.text("Main-Class: " + main + "\n")));
        }

        Process process = new ProcessBuilder(
                        Path.of("bin/native-image").toAbsolutePath().toString(),
                        "-J-Xmx2g",
                        "-H:+ReturnAfterAnalysis",
                        "--no-fallback",
                        "--link-at-build-time",
                        "planted",
                        "-jar",
                        "planted.jar")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        RequiredTool.isThere(!output.startsWith("The builder needs a JDK 25"), "JDK 25", output);
        assertThat(output)
                .contains("unresolved type during parsing: " + Planted.First.class.getName())
                .contains("unresolved type during parsing: " + Planted.Second.class.getName());
        assertThat(process.waitFor()).isNotZero();
    }
}
