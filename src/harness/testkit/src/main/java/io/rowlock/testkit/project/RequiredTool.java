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
        // The benchmarks come here too, and have no JUnit.
        if (!found) {
            abort(failOnCi(tool, advice));
        }
    }

    /** For a test that can run in part without the tool. If it is missing, this logs a warning, or fails on CI. */
    public static void warnUnlessThere(boolean found, String tool, String advice) {
        if (!found) {
            System.getLogger(RequiredTool.class.getName()).log(System.Logger.Level.WARNING, failOnCi(tool, advice));
        }
    }

    /** Returns the message for other machines. */
    private static String failOnCi(String tool, String advice) {
        String missing = tool + " is missing (" + advice + ")";
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError(missing);
        }
        return missing;
    }

    public static boolean isOnPath(String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
