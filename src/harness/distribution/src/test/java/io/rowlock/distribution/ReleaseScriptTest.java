package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTier
class ReleaseScriptTest {

    @Test
    void buildsEveryArtifactWithTheGivenVersion(@TempDir Path scratch) throws Exception {
        RequiredTool.isThere(RequiredTool.isOnPath("helm"), "helm", "install conda-forge's kubernetes-helm");
        Terminal terminal = new Terminal(
                scratch,
                Map.of(
                        "RELEASE",
                                ProjectLayout.root().resolve("src/bom/release").toString(),
                        "REPOSITORY",
                                LocalRepository.create(scratch.resolve("repository"))
                                        .option()));

        terminal.run("\"$RELEASE\" 7.8.9-rc.1 out -B \"$REPOSITORY\"");

        assertThat(terminal.run("cd out && sha256sum -c SHA256SUMS").lines())
                .containsExactlyInAnyOrder(
                        "rowlock-7.8.9-rc.1.tar.gz: OK",
                        "rowlock-7.8.9-rc.1.tgz: OK",
                        "rowlock-image-7.8.9-rc.1.tar.gz: OK",
                        "rowlock-libraries-7.8.9-rc.1.tar.gz: OK");
        terminal.run("for file in out/*gz; do tar -xzf $file; done");
        assertThat(terminal.run("rowlock-7.8.9-rc.1/bin/rowlock --version")).isEqualTo("Rowlock 7.8.9-rc.1\n");
        assertThat(scratch.resolve("rowlock-7.8.9-rc.1/docs/deploy/install.md"))
                .content()
                .contains("rowlock-7.8.9-rc.1.tar.gz");
        assertThat(scratch.resolve("rowlock-7.8.9-rc.1/docs/develop/quarkus.md"))
                .content()
                .contains("tar -xzf rowlock-libraries-7.8.9-rc.1.tar.gz");
        assertThat(scratch.resolve("rowlock-7.8.9-rc.1/docs/manage/upgrade.md"))
                .hasSameTextualContentAs(ProjectLayout.root().resolve("docs/manage/upgrade.md"));
        assertThat(scratch.resolve("rowlock-repository/io/rowlock/quarkus-rowlock/7.8.9-rc.1"))
                .isDirectoryContaining("glob:**.jar");
        assertThat(terminal.run("sed -n 's/^COPY \\([^-].*\\) [^ ]*$/\\1/p' docker/Dockerfile | xargs ls -d"))
                .contains("src/node/target/quarkus-app", "docker/image/start");
        assertThat(terminal.run("helm show values out/rowlock-7.8.9-rc.1.tgz")).contains("tag: \"7.8.9-rc.1\"");
        assertThat(terminal.run("\"$RELEASE\" 7.8.9 out || echo exit $?")).contains("out exists", "exit 2");
    }
}
