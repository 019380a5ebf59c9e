package io.rowlock.testkit.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the records and the build, which cannot read {@link Release}, cover the same releases. */
class ReleaseTest {

    @Test
    void everyRecordIsListed() throws IOException {
        try (Stream<Path> files = Files.list(Release.records())) {
            assertThat(files.filter(Files::isDirectory)
                            .map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            Arrays.stream(Release.values()).map(Release::commit).toList());
        }
    }

    @Test
    void japicmpChecksEveryRecordedLibrary() throws IOException {
        Release release = Release.newest();
        assertThat(Files.readString(ProjectLayout.root().resolve("pom.xml")))
                .contains("${release.records}/" + release + "/api/${project.artifactId}.jar");
        List<String> jars;
        try (Stream<Path> files = Files.list(release.file("api"))) {
            jars = files.map(jar -> jar.getFileName().toString()).toList();
        }
        assertThat(jars).isNotEmpty().allSatisfy(jar -> {
            String module = switch (jar) {
                case "quarkus-rowlock.jar" -> "libraries/quarkus/runtime";
                case "rowlock-spring-boot-starter.jar" -> "libraries/spring/starter";
                case "rowlock-spring-boot-starter-test.jar" -> "libraries/spring/test";
                case "rowlock-protocol.jar" -> "common/protocol";
                default -> "libraries/" + jar.replaceAll("^rowlock-|\\.jar$", "");
            };
            assertThat(ProjectLayout.root().resolve("src/" + module + "/pom.xml"))
                    .content()
                    .contains("japicmp-maven-plugin")
                    .doesNotContain("released-api-is-kept");
        });
    }
}
