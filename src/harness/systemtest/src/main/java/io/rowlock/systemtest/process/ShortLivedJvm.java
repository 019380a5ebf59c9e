package io.rowlock.systemtest.process;

import java.util.List;
import java.util.stream.Stream;

/** JVM options for test processes, whose start takes most of their CPU time. {@code NodeProcessIT} runs the node with verified classes. */
public final class ShortLivedJvm {
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private ShortLivedJvm() {}

    /** The options, followed by {@code more}. */
    public static List<String> options(String... more) {
        return Stream.concat(OPTIONS.stream(), Stream.of(more)).toList();
    }

    /** A command line that runs the build's Java with the options. */
    public static List<String> command(String... arguments) {
        return Stream.concat(Stream.of(ServerProcess.java()), options(arguments).stream())
                .toList();
    }
}
