package io.rowlock.testkit.project;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Checks for a program that the build does not provide. If it is missing, the test is skipped, or fails on CI. */
public final class RequiredTool {
    private RequiredTool() {}

    /** @param advice how to get it, in brackets after its name */
    public static void isThere(boolean found, String tool, String advice) {
        if (found) {
            // The benchmarks come here too, and have no JUnit.
            return;
        }
        String missing = tool + " is missing (" + advice + ")";
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError(missing);
        }
        abort(missing);
    }

    public static boolean isOnPath(String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
