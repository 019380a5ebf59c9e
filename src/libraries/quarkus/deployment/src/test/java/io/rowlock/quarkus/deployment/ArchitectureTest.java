package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.rowlock.testkit.project.PackageCycles;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;

/** The architecture rules of the libraries that applications use. */
@SafetyTier
class ArchitectureTest {

    @Test
    void siblingPackagesHaveNoCycles() {
        String[] libraries = {"io.rowlock.client", "io.rowlock.connector", "io.rowlock.quarkus", "io.rowlock.embedded"};
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(libraries);

        assertThat(libraries).allMatch(classes::containPackage);
        PackageCycles.check(classes);
    }
}
