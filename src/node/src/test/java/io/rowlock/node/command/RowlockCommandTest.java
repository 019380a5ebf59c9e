package io.rowlock.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.log.check.CheckCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class RowlockCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int execute(String... arguments) {
        return RowlockCommand.execute(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                failure -> {
                    throw new AssertionError(failure);
                },
                List.of(),
                arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "help", "--rowlock.node-id=2 --help"})
    void printsHelp(String line) {
        assertThat(execute(line.split(" "))).isZero();
        assertThat(out.toString()).contains("Usage: rowlock", "--rowlock.data-dir", "check", "Exit codes");
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-V", "version"})
    void printsTheVersion(String option) {
        assertThat(execute(option)).isZero();
        assertThat(out.toString().strip()).matches("Rowlock \\d+\\.\\d+\\.\\d+\\S*");
    }

    @Test
    void printsTheHelpOfACommand() {
        assertThat(execute("check", "--help")).isZero();
        assertThat(out.toString()).contains("check DIRECTORY", "--segments");
    }

    @Test
    void printsTheInstallScript() {
        assertThat(execute("sql-script")).isZero();
        assertThat(out.toString()).contains("FUNCTION rowlock.produce(");
    }

    @Test
    void rejectsAnInvalidUrlWithoutPrintingIt() {
        assertThat(execute("install-sql", "jdbc:postgresql://user:s3cret@127.0.0.1/shop"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("the URL is invalid").doesNotContain("s3cret");
    }

    @Test
    void onlySettingsStartANode() {
        assertThat(SettingArguments.areSettings(List.of())).isTrue();
        assertThat(SettingArguments.areSettings(List.of("--rowlock.rack=", "--a=b=c")))
                .isTrue();
        assertThat(SettingArguments.areSettings(List.of("--rowlock.rack=a", "--help")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --rowlock.node-id 2                    | write settings as --rowlock.node-id=2
            --quarkus.datasource.password s3cret   | write settings as
            quarkus.datasource.password=s3cret     | write settings as
            -Dquarkus.datasource.password=s3cret   | move it before -jar
            config/server.properties               | --quarkus.config.locations=config/server.properties
            chek data                              | did you mean check?
            start                                  | see --help
            --rowlock.node-id=2 check data         | must be the first argument
            --                                     | not understood
            """)
    void rejectsAnArgumentInOneLine(String line, String advice) {
        assertThat(execute(line.split(" "))).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).contains(advice).doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check",
                "check /data /other",
                "check /data --fix",
                "check /data --topic",
                "check /data --cluster a",
                "check /data --bucket file:///backups",
                "check --bucket file:///backups --json",
                "check --bucket file:///backups --fix",
                "check /data --partition x",
                "check /data --partition -1"
            })
    void checkRejectsWrongArgumentsWithItsUsage(String line) {
        assertThat(execute(line.split(" "))).isEqualTo(CheckCommand.NOT_CHECKED);
        assertThat(err.toString()).contains("check DIRECTORY");
    }

    @Test
    void checkTakesItsOptionsInAnyOrder() {
        CheckSubcommand check = CommandLine.populateCommand(
                new CheckSubcommand(), "--json", "--topic", "orders", "data", "--partition", "3", "--segments");
        assertThat(check.directory).isEqualTo(Path.of("data"));
        assertThat(check.options()).isEqualTo(new CheckCommand.Options("orders", 3, true, true));
    }

    @Test
    void checkReturnsTheExitCodeOfTheCheck(@TempDir Path empty) {
        assertThat(execute("check", empty.toString(), "--topic", "a", "--topic", "--json"))
                .isEqualTo(CheckCommand.NOT_CHECKED);
        assertThat(err.toString()).doesNotContain("Usage");
    }
}
