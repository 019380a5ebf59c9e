package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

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

    Terminal with(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(variables);
        return new Terminal(directory, all);
    }

    /**
     * Runs the commands of a {@code console} block. A command without output runs once. One with output is a query, which the reader
     * repeats until it has the result.
     */
    void runAndCompare(String session, Callable<String> log) throws IOException, InterruptedException {
        for (String step : session.substring("$ ".length()).split("\n\\$ ")) {
            String command = step.lines().findFirst().orElseThrow();
            String expected = step.substring(command.length()).strip();
            if (expected.isEmpty()) {
                assertThat(run(command)).as(command).isEmpty();
            } else {
                Wait.await(command)
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() ->
                                assertThat(run(command).strip()).as(log.call()).isEqualTo(expected));
            }
        }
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
