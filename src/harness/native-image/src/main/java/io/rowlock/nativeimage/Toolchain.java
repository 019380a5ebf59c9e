package io.rowlock.nativeimage;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The locations of a build.
 *
 * @param module this Maven module
 * @param jdk the JDK that runs the builder, and whose libraries the executable uses
 * @param work a directory for the generated files
 */
record Toolchain(Path module, Path jdk, Path work) {

    Path builderJars() {
        return module.resolve("target/builder");
    }

    String jdkTool(String name) {
        return jdk.resolve("bin").resolve(name).toString();
    }

    /** Runs a program and returns its output. Its error messages go to the console. */
    static String run(List<String> command) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("Exit status " + process.exitValue() + " from " + String.join(" ", command));
        }
        return output;
    }
}
