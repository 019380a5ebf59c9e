package io.rowlock.distribution;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A user's shell in a project's directory. Its {@code mvn} is Maven 3.9, which Quarkus' dev mode needs. */
record Terminal(Path directory, Map<String, String> environment) {
    private static final String MAVEN_VERSION = "3.9.16";

    /** Unpacks Maven below {@code scratch}. The application gets {@code httpPort} and a broker of its own. */
    static Terminal open(OutsideProject project, Path scratch, int httpPort) throws IOException, InterruptedException {
        String localRepository = project.localRepository().option();
        Command.run(
                scratch,
                List.of(
                        "mvn",
                        "-B",
                        localRepository,
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack",
                        "-Dartifact=org.apache.maven:apache-maven:" + MAVEN_VERSION + ":tar.gz:bin",
                        "-DoutputDirectory=" + scratch));
        Path bin = scratch.resolve("apache-maven-" + MAVEN_VERSION).resolve("bin");
        return new Terminal(
                project.directory(),
                Map.of(
                        "PATH",
                        bin + File.pathSeparator + System.getenv("PATH"),
                        "MAVEN_ARGS",
                        "-B -Ddebug=false -Dquarkus.analytics.disabled=true " + localRepository,
                        "QUARKUS_HTTP_PORT",
                        Integer.toString(httpPort),
                        "QUARKUS_HTTP_TEST_PORT",
                        "0",
                        "QUARKUS_ROWLOCK_DEVSERVICES_SHARED",
                        "false"));
    }

    Command start(String line) throws IOException {
        return new Command(directory, environment, List.of("bash", "-ec", line));
    }

    /** Returns the output. Throws if the command fails. */
    String run(String line) throws IOException, InterruptedException {
        try (Command command = start(line)) {
            return command.awaitSuccess();
        }
    }
}
