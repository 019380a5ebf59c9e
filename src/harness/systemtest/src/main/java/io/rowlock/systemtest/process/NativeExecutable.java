package io.rowlock.systemtest.process;

import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A native executable of the node, which the system tests start instead of the jar. */
record NativeExecutable(Path path) {
    static final String PROPERTY = "rowlock.systemtest.native";

    private static final Pattern SUPPORTED = Pattern.compile(
            "-D.*|-X(mx|ms|mn|ss).*|-XX:(MaxDirectMemorySize=.*|ActiveProcessorCount=.*|\\+ExitOnOutOfMemoryError)");
    /** These only tune HotSpot, and a native executable rejects them. */
    private static final Pattern TUNING = Pattern.compile(
            "-XX:(\\+Use\\w+GC|\\+AlwaysPreTouch|.UnlockDiagnosticVMOptions|.BytecodeVerificationRemote|TieredStopAtLevel=.*|SharedArchiveFile=.*)");

    /** Returns the executable that {@value #PROPERTY} names, if it is set. */
    static Optional<NativeExecutable> configured() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(NativeExecutable::at);
    }

    /** @param name absolute, or relative to the root of the repository */
    static NativeExecutable at(String name) {
        Path path = ProjectLayout.root().resolve(name);
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            throw new IllegalArgumentException(PROPERTY + " names " + path
                    + ", which is not an executable file: build it with 'src/harness/native-image/check build'");
        }
        return new NativeExecutable(path);
    }

    /** Returns the equivalent of {@code java OPTIONS -jar}, or nothing if an option, such as an agent, needs a JVM. */
    Optional<List<String>> command(List<String> jvmOptions) {
        List<String> options =
                jvmOptions.stream().filter(TUNING.asMatchPredicate().negate()).toList();
        return options.stream().allMatch(SUPPORTED.asMatchPredicate())
                ? Optional.of(Stream.concat(Stream.of(path.toString()), options.stream())
                        .toList())
                : Optional.empty();
    }
}
