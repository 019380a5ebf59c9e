package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the BOM's list, which decides what is published, against the modules of the build. */
class BomTest {
    private static final Pattern NOT_LIBRARIES = Pattern.compile(
            "src/(bom|node|database/store|operations/.*|common/protocol-generator|example/.*|harness/.*)");

    private final List<String> managed = Pom.ofModule("src/bom").managedArtifacts();
    private final List<Pom> libraries = Pom.ofModule(".").values("//modules/module").stream()
            .filter(NOT_LIBRARIES.asMatchPredicate().negate())
            .map(Pom::ofModule)
            .toList();

    @Test
    void listsEveryLibraryAndNothingElse() {
        assertThat(managed)
                .as("artifacts in src/bom/pom.xml; add a new module there, or to NOT_LIBRARIES")
                .containsExactlyInAnyOrderElementsOf(
                        libraries.stream().map(Pom::artifactId).toList());
    }

    @Test
    void librariesDependOnlyOnPublishedModules() {
        String ownModules = "dependencies/dependency[groupId='io.rowlock' or groupId='${project.groupId}']";
        assertThat(libraries)
                .allSatisfy(library -> assertThat(library.values(ownModules + "[not(scope='test')]/artifactId"))
                        .as("dependencies of %s", library.artifactId())
                        .isSubsetOf(managed));
    }

    /** The script that publishes also deploys the modules that a library needs with {@code -Dquickly}. */
    @Test
    void librariesUseTheTestKitOnlyInAProfile() {
        assertThat(libraries)
                .allSatisfy(library -> assertThat(library.values("dependencies/dependency/artifactId"))
                        .as("dependencies of %s", library.artifactId())
                        .doesNotContain("rowlock-testkit"));
    }

    @Test
    void librariesHaveTheirOwnNameAndDescription() {
        assertThat(libraries)
                .allSatisfy(library -> assertThat(library.values("name | description"))
                        .as("name and description of %s", library.artifactId())
                        .hasSize(2)
                        .doesNotContain(""));
    }
}
