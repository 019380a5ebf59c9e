package io.rowlock.bench.broker;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The programs of one version of Rowlock.
 *
 * @param name the name in tables
 * @param node its {@code quarkus-run.jar}
 * @param service the benchmarks' service on its libraries
 * @param launcher the text of its archive's {@code bin/rowlock}
 */
public record Build(String name, Path node, Supplier<Path> service, Supplier<String> launcher) {
    private static final String LAUNCHER = "src/node/src/archive/bin/rowlock";
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

    /** Returns what this checkout has built. */
    public static Build packaged() {
        return new Build("this build", ProjectLayout.nodeJar(), ProjectLayout::serviceAppJar, () -> {
            try {
                return Files.readString(ProjectLayout.root().resolve(LAUNCHER));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The first call on a machine builds the release from the git history. */
    public static Build of(Release release) {
        return new Build(
                "previous release",
                build("build-node", release),
                () -> build("build-service", release),
                () -> output("git", "-C", ProjectLayout.root().toString(), "show", release.commit() + ":" + LAUNCHER));
    }

    private static Path build(String script, Release release) {
        return Path.of(output(Release.records().resolve(script).toString(), release.commit())
                .strip());
    }

    private static String output(String... command) {
        return CommandResult.of(List.of(command), "", BUILD_TIMEOUT)
                .expectSuccess()
                .out();
    }

    /** The name as a part of the names of files and databases. */
    public String id() {
        return name.replace(' ', '_');
    }
}
