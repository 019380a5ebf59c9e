package io.rowlock.systemtest.applications;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the examples depend on no internal classes, because users copy them. */
class ExampleArchitectureTest {

    @ParameterizedTest
    @ValueSource(strings = {"shop", "warehouse"})
    void exampleUsesOnlyThePublicApi(String service) {
        String own = "io.rowlock.example." + service;
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("io.rowlock..")
                        .and(resideOutsideOfPackages(own + "..", "io.rowlock.connector", "io.rowlock.client")))
                .check(new ClassFileImporter().importPackages(own));
    }

    /** An ellipsis on its own line stands for omitted code. */
    @Test
    void thePageShowsTheCodeOfTheExample() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String service : List.of("shop", "warehouse")) {
            try (Stream<Path> files = Files.walk(ProjectLayout.root().resolve("src/example/" + service + "/src"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.append(Files.readString(file));
                }
            }
        }
        String page = Files.readString(ProjectLayout.root().resolve("docs/get-started/order-system.md"));

        assertThat(Pattern.compile("(?ms)^```(?:java|properties|sql)\n(?!BEGIN)(.*?)^```$")
                        .matcher(page)
                        .results()
                        .flatMap(block -> Pattern.compile("(?m)^ *[.]{3}$").splitAsStream(block.group(1))))
                .isNotEmpty()
                .allMatch(code -> withoutSpaces(sources.toString()).contains(withoutSpaces(code)));
    }

    private static String withoutSpaces(String code) {
        return code.replaceAll("\\s", "");
    }
}
