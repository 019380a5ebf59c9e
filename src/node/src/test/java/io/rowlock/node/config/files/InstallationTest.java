package io.rowlock.node.config.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {

    private Path home;
    private Path userData;
    private WorkingDirectory installed;
    private WorkingDirectory node;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        home = root.resolve("my $apps #1/rowlock");
        installed = new WorkingDirectory(home);
        node = new WorkingDirectory(Files.createDirectory(root.resolve("elsewhere")));
        userData = root.resolve("user data");
        node.installation = new Installation(home, userData);
    }

    @Test
    void anUpgradeDoesNotStartEmptyBesideTheOldArchivesData() throws IOException {
        Path old = Files.createDirectories(home.resolveSibling("rowlock-1.2.0").resolve("data"));
        Files.createFile(old.resolve("meta.properties"));
        assertThatThrownBy(node::read).hasMessageContainingAll(old.toString(), "rowlock.data-dir=" + userData);

        Files.move(old, userData);
        assertThat(node.read().settings().dataDir()).isEqualTo(userData);
    }

    @Test
    void theDataIsTheUsersUnlessTheArchiveHasSomeOrASettingNamesADirectory() throws IOException {
        assertThat(node.read().settings().dataDir()).isEqualTo(userData);

        Files.createDirectories(home.resolve("data"));
        assertThat(node.read().settings().dataDir()).isEqualTo(home.resolve("data"));

        installed.write(WorkingDirectory.FILE, "rowlock.data-dir=data\n");
        assertThat(node.read().settings().dataDir()).isEqualTo(Path.of("data"));
    }

    @Test
    void everyOtherSourceOverridesItsFile() {
        installed.write(WorkingDirectory.FILE, "rowlock.node-id=2\r\nquarkus.http.port=8090".getBytes(UTF_16));
        assertThat(node.read().settings().nodeId()).isEqualTo(2);
        assertThat(node.quarkusValue("quarkus.http.port")).isEqualTo("8090");

        assertThat(node.read("rowlock.node-id=3").settings().nodeId()).isEqualTo(3);
        node.environment.put("ROWLOCK_NODE_ID", "4");
        assertThat(node.read().settings().nodeId()).isEqualTo(4);
    }

    @Test
    void everyCommentedSettingOfTheArchiveIsValid() throws IOException {
        String shipped = Files.readString(Path.of("src/archive/config/application.properties"));
        installed.write(WorkingDirectory.FILE, shipped.replaceAll("(?m)^#(?=\\w)", ""));
        assertThat(node.read().warnings()).isEmpty();
        assertThat(node.read().databaseLogin().get())
                .containsEntry("user", "rowlock")
                .containsEntry("password", "change-me");

        installed.write(WorkingDirectory.FILE, shipped + "rowlock.node-idd=2\n");
        assertThatThrownBy(node::read).hasMessageContaining("Unknown setting rowlock.node-idd");
    }
}
