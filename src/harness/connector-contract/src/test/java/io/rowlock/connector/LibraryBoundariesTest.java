package io.rowlock.connector;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.rowlock.net.VertxInternals;

/** Dependency rules for the modules that run inside an application: connector, client, embedded broker and net. */
@AnalyzeClasses(
        packages = {"io.rowlock.connector", "io.rowlock.client", "io.rowlock.embedded", "io.rowlock.net"},
        importOptions = ImportOption.DoNotIncludeTests.class)
class LibraryBoundariesTest {

    @ArchTest
    static final ArchRule otherModulesUseOnlyTheClientsApi = noClasses()
            .that()
            .resideOutsideOfPackage("io.rowlock.client..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.rowlock.client.internal..");

    @ArchTest
    static final ArchRule onlyTheAdapterUsesVertxInternals = noClasses()
            .that()
            .doNotBelongToAnyOf(VertxInternals.class)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx..impl..", "io.vertx..internal..")
            .because("they can change in any Vert.x release");
}
