package io.rowlock.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresBinariesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, /postgres-linux-x86_64.txz",
        "Linux, aarch64, /postgres-linux-arm_64.txz",
        "Mac OS X, x86_64, /postgres-darwin-arm_64.txz",
        "Mac OS X, aarch64, /postgres-darwin-arm_64.txz"
    })
    void choosesTheArchiveByPlatform(String os, String arch, String archive) {
        assertThat(new Platform(os, arch).archive()).isEqualTo(archive);
    }

    @ParameterizedTest
    @CsvSource({"Windows 11, amd64, WSL 2", "FreeBSD, amd64, not on FreeBSD", "Linux, s390x, (s390x)"})
    void rejectsOtherPlatformsBeforeItWrites(String os, String arch, String text) {
        assertThatThrownBy(() -> PostgresBinaries.unpack(directory, new Platform(os, arch)))
                .isInstanceOf(EmbeddedPostgresException.class)
                .hasMessageContaining(text)
                .hasMessageContaining("quarkus.datasource.jdbc.url");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "true, true",
        "chmod -R g+rwX .; chmod g+s . bin, true",
        "chmod a-x bin/postgres, false",
        "chmod 600 bin, false",
        "rm bin/postgres, false",
        "printf pro > bin/postgres, false",
        "printf PROGRAM > bin/postgres, false",
        "rm bin/link, false",
        "rm manifest, false",
        ": > manifest, false"
    })
    void theManifestRevealsDamage(String change, boolean intact) throws IOException {
        shell(
                "umask 022; chmod 755 .; mkdir bin; printf program > bin/postgres; chmod 755 bin/postgres; ln -s postgres bin/link");
        BinariesManifest.write(directory, "archive");
        shell(change);
        assertThat(BinariesManifest.matches(directory, "archive")).isEqualTo(intact);
        assertThat(BinariesManifest.matches(directory, "of another platform")).isFalse();
    }

    @Test
    void unpacksAgainOverDamagedPrograms() throws IOException {
        Path target = directory.resolve("bin-" + PostgresBinaries.version());
        Files.createFile(Files.createDirectories(target.resolve("bin")).resolve("postgres"));
        shell("chmod a-wx bin-*/bin/postgres bin-*/bin");
        Path postgres = PostgresBinaries.unpack(directory).resolve("bin/postgres");
        assertThat(PostgresCommand.run(List.of(postgres.toString(), "--version"), Duration.ofMinutes(1))
                        .output())
                .contains("(PostgreSQL)");
        assertThat(BinariesManifest.matches(target, Platform.current().archive()))
                .isTrue();
    }

    private void shell(String script) {
        List<String> line = List.of(PostgresCommand.SHELL, "-ec", "cd \"$0\"; " + script, directory.toString());
        assertThat(PostgresCommand.run(line, Duration.ofMinutes(1))).isEqualTo(new PostgresCommand.Result(0, ""));
    }
}
