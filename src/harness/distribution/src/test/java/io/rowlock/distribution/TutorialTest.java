package io.rowlock.distribution;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.distribution.TutorialPage.Block;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorials block by block. Only the repository's URL, Rowlock's version and the ports differ. */
@LongTier
@ExtendWith(SharedRepository.class)
class TutorialTest {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final int port = FreePorts.take();
    private OutsideProject project;
    private Terminal terminal;
    private @Nullable Command latest;

    @BeforeEach
    void openTerminal(@TempDir Path scratch) throws Exception {
        project = OutsideProject.create(scratch);
        terminal = Terminal.open(project, scratch, port);
    }

    @AfterEach
    void stopLatestCommand() throws IOException {
        try (Command command = latest) {
            latest = null;
            if (command != null) {
                command.stop();
            }
        }
    }

    @Test
    void leadsFromAnEmptyDirectoryToATestedService(PublishedRepository repository) throws Exception {
        assertThat(project.localRepository().directory().resolve("io/rowlock")).doesNotExist();

        follow(page("quarkus-tutorial.md", repository));

        Path application = project.directory().resolve("target/quarkus-app");
        assertThat(application.resolve("quarkus-run.jar")).exists();
        assertThat(application.resolve("lib/main"))
                .isDirectoryContaining("glob:**rowlock-connector*")
                .isDirectoryNotContaining("glob:**rowlock-{broker,embedded}*");
    }

    @Test
    void eachPaymentHasOneReceiptAfterAKill(PublishedRepository repository, @TempDir Path scratch) throws Exception {
        Block pom = TutorialPage.blocks(page("quarkus-tutorial.md", repository)).get(0);
        project.write(pom.file(), pom.text());
        try (UnpackedArchive archive = UnpackedArchive.in(scratch)) {
            archive.startNode(archive.launcher().toString());
            terminal = terminal.with(archive.clientVariables())
                    .with(Map.of(
                            "PATH",
                            archive.launcher().getParent()
                                    + File.pathSeparator
                                    + terminal.environment().get("PATH")));

            follow(page("exactly-once-tutorial.md", repository).replace("127.0.0.1:9092", archive.bootstrapServer()));

            stopLatestCommand();
            assertThat(terminal.run("rowlock sql --json \"SELECT next_offset FROM v_positions\""))
                    .isEqualToIgnoringNewLines("[{\"next_offset\":300}]");
        }
    }

    @Test
    void springServicePassesItsTest(PublishedRepository repository) throws Exception {
        String page = page("../develop/spring-boot.md", repository);
        assertThat(page)
                .contains("<version>"
                        + Pom.ofModule(".")
                                .values("properties/spring-boot.version")
                                .get(0) + "<");

        follow(page);

        assertThat(latest().output()).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    private String page(String name, PublishedRepository repository) throws IOException {
        Pom root = Pom.ofModule(".");
        String page = Files.readString(
                        ProjectLayout.root().resolve("docs/get-started").resolve(name))
                .replace("file://${user.home}/rowlock-repository", repository.url())
                .replace(root.values("version").get(0), repository.version())
                .replace("localhost:8080", "localhost:" + port);
        if (page.contains("<quarkus.version>")) {
            assertThat(page)
                    .contains("<quarkus.version>"
                            + root.values("properties/quarkus.version").get(0) + "<");
        }
        return page;
    }

    private void follow(String page) throws Exception {
        for (Block block : TutorialPage.blocks(page)) {
            switch (block.language()) {
                case "sh" -> start(block.text());
                case "text" -> awaitLog(block.text());
                case "console" -> terminal.runAndCompare(block.text(), latest()::output);
                case "diff" -> editAndAwaitReload(block);
                default -> project.write(block.file(), block.text());
            }
        }
    }

    private Command latest() {
        return Objects.requireNonNull(latest, "no command has started");
    }

    private void start(String command) throws Exception {
        stopLatestCommand();
        latest = terminal.start(command);
        if (!command.contains("quarkus:dev") && !command.strip().endsWith("quarkus-run.jar")) {
            latest().awaitSuccess();
        }
    }

    /** In the expected lines, 3 dots match any text. The first start may download Quarkus. */
    private void awaitLog(String lines) throws IOException {
        for (String line : lines.lines().toList()) {
            Pattern expected = Pattern.compile(
                    Arrays.stream(line.split("\\.{3}")).map(Pattern::quote).collect(joining(".*")));
            Wait.await("the log has: " + line)
                    .atMost(Duration.ofMinutes(15))
                    .pollInterval(POLL_INTERVAL)
                    .until(() -> {
                        String log = latest().output();
                        return expected.matcher(log).find() || log.contains("Failed to start") || !latest().isAlive();
                    });
            assertThat(latest().output()).containsPattern(expected).doesNotContain("the connector does not use");
        }
    }

    /** Dev mode ignores changes for 2 s after a request. A reader takes longer than that, but this test does not. */
    private void editAndAwaitReload(Block diff) throws IOException {
        String source = Files.readString(project.directory().resolve(diff.file()));
        assertThat(source).contains(side(diff, "-"));
        project.write(diff.file(), source.replace(side(diff, "-"), side(diff, "+")));
        if (latest == null) {
            return;
        }
        Wait.await("the live reload").pollInterval(POLL_INTERVAL).untilAsserted(() -> {
            terminal.run("curl -s localhost:" + port);
            assertThat(latest().output()).contains("Live reload total time");
        });
    }

    private static String side(Block diff, String sign) {
        return diff.text()
                .lines()
                .filter(line -> line.startsWith(sign))
                .map(line -> line.substring(1))
                .collect(joining("\n"));
    }
}
