package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.distribution.TutorialPage.Block;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the archive outside the checkout, from a directory whose name has a space. */
class ArchiveTest {

    @TempDir
    Path scratch;

    @Test
    @LongTier
    void theQuickstartWorks() throws Exception {
        List<Block> blocks =
                TutorialPage.blocks(Files.readString(ProjectLayout.root().resolve("docs/get-started/quickstart.md")));
        try (UnpackedArchive archive = UnpackedArchive.in(userHome())) {
            Terminal terminal = terminal(archive);
            int starts = 0;
            for (Block block : blocks) {
                String last = block.text().lines().reduce("", (earlier, line) -> line);
                if (block.language().equals("console")) {
                    terminal.runAndCompare(block.text(), archive::log);
                } else if (last.endsWith("/bin/rowlock")) {
                    starts++;
                    assertThat(archive.startNode(last))
                            .contains("console on http://localhost:" + archive.httpPort() + "/")
                            .contains("data directory " + archive.dataDirectory());
                } else if (last.startsWith("rowlock")) {
                    assertThat(terminal.run(block.text())).contains("RL004", "The repeat was rolled back.");
                } else {
                    assertThat(last).matches("mvn .* package|export PATH=~/" + UnpackedArchive.NAME + "/bin:\\$PATH");
                }
            }
            assertThat(starts).isEqualTo(2);
            assertThat(terminal.directory()).isEmptyDirectory();
        }
    }

    @Test
    void hasItsChecksumNoticesAndCompletion() throws Exception {
        assertThat(Command.run(UnpackedArchive.DIRECTORY, List.of("sha256sum", "-c", UnpackedArchive.FILE + ".sha256")))
                .contains("OK");
        try (UnpackedArchive archive = UnpackedArchive.in(userHome());
                Stream<Path> main = Files.list(archive.home().resolve("lib/lib/main"));
                Stream<Path> boot = Files.list(archive.home().resolve("lib/lib/boot"))) {
            Stream<Path> jars = Stream.concat(main, boot);
            assertThat(archive.home().resolve("kubernetes/chart/templates/statefulset.yaml"))
                    .exists();
            List<String> notices = Files.readAllLines(archive.home().resolve("THIRD-PARTY-NOTICES.txt"));
            List<String> entries =
                    notices.stream().filter(line -> line.contains("@")).toList();
            assertThat(entries).hasSize((int)
                    jars.filter(jar -> !jar.getFileName().toString().startsWith("io.rowlock."))
                            .count());
            assertThat(entries)
                    .allSatisfy(entry -> assertThat(notices.get(notices.indexOf(entry) + 1))
                            .as("the licence of " + entry)
                            .matches(" {4}\\S.*"));
            assertThat(archive.home().resolve("sbom.cdx.json"))
                    .content()
                    .contains("CycloneDX", "pkg:maven/org.postgresql/postgresql@");
            assertThat(archive.home().resolve("completion/rowlock"))
                    .content()
                    .contains("_picocli_rowlock_topic_create");
        }
    }

    @Test
    void theLauncherFollowsLinksAndRejectsAnOldJava() throws Exception {
        try (UnpackedArchive archive = UnpackedArchive.in(userHome())) {
            Terminal terminal = terminal(archive);
            Files.createSymbolicLink(
                    terminal.directory().resolve("link"), terminal.directory().relativize(archive.launcher()));
            assertThat(terminal.run("./link sql 'SELECT 1' || echo exit $?"))
                    .contains(archive.dataDirectory() + " has no embedded PostgreSQL", "exit 4");

            assertThat(terminal.run("JAVA_HOME=none rowlock || echo exit $?")).contains("has no bin/java", "exit 2");
            terminal.run(
                    "mkdir -p old/bin && cp /bin/true old/bin/java && echo 'JAVA_VERSION=\"1.8.0_402\"' > old/release");
            assertThat(terminal.run("JAVA_HOME=old rowlock || echo exit $?")).contains("is Java 8", "exit 2");
            terminal.run("mkdir -p new/bin && cp /bin/echo new/bin/java && echo 'JAVA_VERSION=\"25\"' > new/release");
            assertThat(terminal.run("JAVA_HOME=new rowlock produce")).contains("--enable-native-access");
        }
    }

    @Test
    @LongTier
    void theLauncherKeepsClassDataAndWorksWithoutIt() throws Exception {
        try (UnpackedArchive archive = UnpackedArchive.in(userHome())) {
            Terminal terminal = terminal(archive);
            archive.startNode("~/" + UnpackedArchive.NAME + "/bin/rowlock");
            String listed = terminal.run("rowlock topic create orders > /dev/null && rowlock topic list");
            assertThat(terminal.run("JAVA_OPTS=-Xlog:class+load rowlock topic list"))
                    .containsPattern("TopicCommand source: shared objects file");

            Path classData;
            try (Stream<Path> files = Files.list(archive.home().resolve("cache"))) {
                classData = files.findFirst().orElseThrow();
            }
            byte[] damaged = Files.readAllBytes(classData);
            Arrays.fill(damaged, damaged.length / 4, damaged.length / 2, (byte) 0);
            Files.delete(classData);
            Files.write(classData, damaged);
            assertThat(terminal.run("rowlock topic list")).isEqualTo(listed);
            assertThat(terminal.run("CACHE_DIRECTORY=/dev/null rowlock topic list"))
                    .isEqualTo(listed);
            assertThat(terminal.run("CACHE_DIRECTORY=other JAVA_OPTS=-Xshare:off rowlock topic list"))
                    .isEqualTo(listed);
        }
    }

    private Path userHome() throws Exception {
        return Files.createDirectory(scratch.resolve("my home"));
    }

    private Terminal terminal(UnpackedArchive archive) throws Exception {
        return new Terminal(Files.createDirectory(scratch.resolve("work")), archive.clientVariables())
                .with(Map.of("PATH", archive.launcher().getParent() + File.pathSeparator + System.getenv("PATH")));
    }
}
