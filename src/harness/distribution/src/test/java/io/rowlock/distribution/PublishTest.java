package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Publishes the libraries to a file repository, inspects it, and builds a plain Maven project against it. */
@LongTier
@ExtendWith(SharedRepository.class)
class PublishTest {
    private static final String BOM = "rowlock-bom";
    private static final List<String> LIBRARIES = Pom.ofModule("src/bom").managedArtifacts();

    private final PublishedRepository repository;

    PublishTest(PublishedRepository repository) {
        this.repository = repository;
    }

    @Test
    void deploysTheBomAndItsLibrariesAndNothingElse() throws IOException {
        List<Path> expected = new ArrayList<>(List.of(repository.file(BOM, ".pom")));
        for (String library : LIBRARIES) {
            for (String suffix : List.of(".pom", ".jar", "-sources.jar")) {
                expected.add(repository.file(library, suffix));
            }
            if (entries(library, ".jar").stream().anyMatch(name -> name.endsWith(".class"))) {
                expected.add(repository.file(library, "-javadoc.jar"));
            }
        }
        assertThat(repository.files()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void bomManagesOnlyTheLibraries() {
        Pom bom = Pom.read(repository.file(BOM, ".pom"));
        assertThat(bom.managedArtifacts()).containsExactlyElementsOf(LIBRARIES);
        assertThat(bom.values("version")).containsExactly(repository.version());
        assertThat(bom.values("//dependency/version")).containsOnly("${project.version}");
        assertThat(bom.values("parent | dependencies/* | profiles | build")).isEmpty();
        assertThat(bom.values("name | description")).hasSize(2);
    }

    @Test
    void libraryPomsAreSelfContained() {
        assertThat(LIBRARIES).allSatisfy(library -> {
            Path file = repository.file(library, ".pom");
            Pom pom = Pom.read(file);
            assertThat(file).content().doesNotContain("${", "SNAPSHOT");
            assertThat(pom.values("name | description")).hasSize(2);
            assertThat(pom.values("parent | dependencyManagement | profiles | build | properties | repositories"))
                    .isEmpty();
            assertThat(pom.values("//dependency[not(version) or scope='test' or scope='system']"))
                    .isEmpty();
            assertThat(pom.values("//dependency[groupId='io.rowlock']/artifactId"))
                    .isSubsetOf(LIBRARIES);
        });
    }

    @Test
    void sourceAndJavadocJarsCoverWrittenAndGeneratedClasses() throws IOException {
        assertThat(entries("rowlock-client", "-sources.jar")).contains("io/rowlock/client/RowlockClient.java");
        assertThat(entries("rowlock-client", "-javadoc.jar")).contains("io/rowlock/client/RowlockClient.html");
        assertThat(entries("rowlock-protocol", "-sources.jar")).anyMatch(name -> name.endsWith("/FetchRequest.java"));
    }

    @Test
    void plainMavenProjectUsesTheClientAndTheEmbeddedBroker(@TempDir Path scratch) throws Exception {
        OutsideProject project = OutsideProject.create(scratch);
        project.write("pom.xml", OutsideProject.resource("plain/project.xml"));
        project.write("src/test/java/example/OrdersTest.java", OutsideProject.resource("plain/OrdersTest.java.txt"));
        assertThat(project.localRepository().directory().resolve("io/rowlock")).doesNotExist();

        String output = project.maven(
                "-Drowlock.url=" + repository.url(), "-Drowlock.version=" + repository.version(), "verify");

        assertThat(output).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    }

    private List<String> entries(String artifactId, String suffix) throws IOException {
        try (ZipFile jar = new ZipFile(repository.file(artifactId, suffix).toFile())) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }
}
