package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Programs, directories and ports of the machine that runs the tests. */
final class Machine {
    /** Timeout of waits for containers and nodes, which start slowly on a loaded machine. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Poll interval of waits that run a command or send a request. */
    static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Machine() {}

    static boolean has(String program) {
        return CommandResult.of(List.of("sh", "-c", "command -v \"$1\"", "has", program), "")
                        .exitCode()
                == 0;
    }

    /** Skips the test if the program is missing, or fails it in CI. {@code debian} is the program's package. */
    static void needs(String program, String debian) {
        needsInstalledBy(program, "apt-get install " + debian);
    }

    /** Like {@link #needs}, for a program that another command installs. */
    static void needsInstalledBy(String program, String command) {
        boolean found = has(program);
        String missing = program + " is not on the PATH. Install it with: " + command;
        if ("true".equals(System.getenv("CI"))) {
            assertThat(found).as(missing).isTrue();
        }
        assumeTrue(found, missing);
    }

    /** An empty directory below {@code target}. */
    static Path freshDirectory(String name) {
        Path directory = ProjectLayout.root()
                .resolve("src/harness/deployment/target/tests")
                .resolve(name);
        ServerProcess.deleteTree(directory);
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
    }

    /** Sends an HTTP request to a loopback port. */
    static HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(RESPONSE_TIMEOUT)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Whether an HTTP request to this loopback port returns 200. */
    static boolean isUp(int port, String path) {
        try {
            return get(port, path).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
