package io.rowlock.nativeimage;

import static io.rowlock.nativeimage.TestJars.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildOptionsTest {
    private final BuildOptions options = new BuildOptions();

    @Test
    void separatesTheOptionsOfTheBuilderAndOfItsJvm() {
        options.add(List.of(
                "-J-Xmx9g",
                "--link-at-build-time",
                "-Ob",
                "--initialize-at-run-time=a.B,c",
                "--strict-image-heap",
                "-H:-AddAllCharsets",
                "node",
                "-jar",
                "node.jar"));

        assertThat(options.jvm()).containsExactly("-Xmx9g");
        assertThat(options.builder())
                .containsExactly(
                        "-H:LinkAtBuildTime@user+api=",
                        "-H:Optimize@user+api=b",
                        "-H:ClassInitialization@user+api=a.B:run_time,c:run_time",
                        "-H:-AddAllCharsets",
                        "-H:Name@user+api=node");
        assertThat(options.jar()).isAbsolute().hasFileName("node.jar");
    }

    @Test
    void rejectsAnUnknownOption() {
        assertThatThrownBy(() -> options.add(List.of("--gc=G1"))).hasMessageContaining("Unknown option --gc=G1");
    }

    @Test
    void namesTheOptionThatLacksAValue() {
        assertThatThrownBy(() -> options.add(List.of("-jar"))).hasMessage("The option -jar needs a value.");
        assertThatThrownBy(() -> options.add(List.of("--exclude-config", "a.jar")))
                .hasMessage("The option --exclude-config needs a value.");
    }

    @Test
    void loadsTheJniClassesOfZstd(@TempDir Path directory) throws IOException {
        TestJars.write(
                directory.resolve("lib/zstd-jni.jar"),
                Map.of(
                        "META-INF/MANIFEST.MF", text("Multi-Release: true\n"),
                        "binding", text("JNI"),
                        "META-INF/versions/17/binding", text("foreign functions")));
        Path jar = TestJars.write(
                directory.resolve("node.jar"),
                Map.of("META-INF/MANIFEST.MF", text("Main-Class: a.Main\nClass-Path: lib/zstd-jni.jar\n")));

        List<URL> classPath = new ArrayList<>();
        for (Path entry : Application.of(jar, directory).classPath()) {
            classPath.add(entry.toUri().toURL());
        }

        try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new))) {
            assertThat(loader.getResourceAsStream("binding")).hasContent("JNI");
        }
    }

    @Test
    void addsTheConfigurationOfEachLibraryUnlessItIsExcluded(@TempDir Path directory) throws IOException {
        Path library = TestJars.write(
                directory.resolve("lib/a library.jar"),
                Map.of(
                        "META-INF/native-image/a/native-image.properties",
                        text("Args = -H:JNIConfigurationResources=${.}/other.json\nJavaArgs = -Da=b"),
                        "META-INF/native-image/a/reachability-metadata.json",
                        text("{}"),
                        "META-INF/native-image/a/reflect-config.json",
                        text("[]")));
        Path jar = TestJars.write(
                directory.resolve("node.jar"),
                Map.of(
                        "META-INF/MANIFEST.MF",
                        text("Main-Class: a.Main\nAdd-Opens: java.base/java.lang\nClass-Path: lib/a%20library.jar\n")));
        options.add(List.of("--exclude-config", "library", "/META-INF/native-image/a/reflect-config\\.json"));

        Application application = Application.of(jar, directory);
        application.configure(options);

        assertThat(application.classPath()).containsExactly(jar, library);
        assertThat(options.jvm()).containsExactly("-Da=b");
        assertThat(options.builder())
                .containsExactlyInAnyOrder(
                        "-H:Class@user+api=a.Main",
                        "-H:AddOpens@user+api=java.base/java.lang=ALL-UNNAMED",
                        "-H:JNIConfigurationResources=META-INF/native-image/a/other.json",
                        "-H:ReachabilityMetadataResources@user+api=META-INF/native-image/a/reachability-metadata.json");
    }
}
