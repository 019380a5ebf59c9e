package io.rowlock.testkit.project;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.stream.Stream;

/**
 * The rule that packages with the same parent form no cycle, at every level. The parent's own classes are the API of its
 * subpackages, so they may both use them and be used by them.
 */
public final class PackageCycles {

    private PackageCycles() {}

    /** @throws AssertionError that lists a cycle */
    public static void check(JavaClasses classes) {
        classes.stream()
                .flatMap(type -> ancestors(type.getPackageName()))
                .distinct()
                .forEach(parent -> slices().matching(parent + ".(*)..")
                        .should()
                        .beFreeOfCycles()
                        // ApiAccess is part of the parent's API. It is in a subpackage only to hide it from users.
                        .ignoreDependency(simpleName("ApiAccess"), alwaysTrue())
                        .check(classes.that(resideInAPackage(parent + ".."))));
    }

    private static Stream<String> ancestors(String name) {
        return Stream.iterate(name, each -> each.contains("."), each -> each.substring(0, each.lastIndexOf('.')))
                .skip(1);
    }
}
