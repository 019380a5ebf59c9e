package io.rowlock.cli.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.cli.CommandRun;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class ProfileCommandTest {

    private static final String PASSWORD = " s3cret \"\u00e4\\n\";";

    private final String unused = "127.0.0.1:" + FreePorts.take();

    @TempDir
    Path home;

    /** The variable for the address names a port without a listener. */
    private CommandRun command() {
        return new CommandRun(unused).variable("HOME", home.toString());
    }

    private CommandRun withoutAddress() {
        return command().variable("ROWLOCK_CLI_BOOTSTRAP_SERVER", "");
    }

    private Path file(String profile) {
        return home.resolve(".config/rowlock/profiles/" + profile + ".properties");
    }

    @Test
    void logsInWithAProfileAndStoresThePasswordOnlyOnRequest() throws Exception {
        Map<String, String> settings = Map.of("super.users", "User:admin");
        try (SaslBroker broker =
                new SaslBroker(home.resolve("data"), SaslBroker.PASSWORD_MECHANISMS, settings, "admin")) {
            String address =
                    String.valueOf(broker.clientSettings("PLAIN", "", "").get("bootstrap.servers"));
            String adminPassword = SaslBroker.password("admin");
            command()
                    .variable("ROWLOCK_CLI_PASSWORD", adminPassword)
                    .run("profile set root --user admin -b " + address);
            assertThat(file("root")).content().doesNotContain(adminPassword);
            assertThat(command().start("--profile root user list").expect(2).err())
                    .contains("admin needs a password");
            command()
                    .variable("ROWLOCK_CLI_PASSWORD", adminPassword)
                    .input(PASSWORD)
                    .run("--profile root user create ada");

            command().typing(PASSWORD).run("profile set mine --user ada --save-password -b " + address);
            command().run("profile set mine --timeout 1m");
            assertThat(command()
                            .variable("ROWLOCK_CLI_PROFILE", "mine")
                            .variable("ROWLOCK_CLI_USER", "other")
                            .run("topic list --json")
                            .err())
                    .isEmpty();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("mine"))))
                    .isEqualTo("rw-------");
            assertThat(command().run("profile show mine").out())
                    .contains(address, "1m", "(hidden)")
                    .doesNotContain("s3cret");
            assertThat(command()
                            .start("topic list --profile mine -b " + unused)
                            .expect(3)
                            .err())
                    .contains(unused);

            command().run("profile use mine");
            assertThat(withoutAddress().run("profile show --json").json().getString("profile"))
                    .isEqualTo("mine");
            withoutAddress().run("topic list");

            command().run("profile set mine --user bob");
            assertThat(file("mine")).content().doesNotContain("s3cret");
        }
    }

    @Test
    void theCurrentProfileGivesWayToAnAddress() {
        command().run("profile set a -b " + unused);
        command().run("profile set b --user ada -b " + unused);

        assertThat(command().run("profile use b").err()).contains("does not apply while ROWLOCK_CLI_BOOTSTRAP_SERVER");
        assertThat(command().run("profile list").out())
                .containsPattern("a +false .* -\nb +true +" + unused + " +ada\n");
        assertThat(command().start("topic list").expect(3).err()).doesNotContain("password");
        assertThat(withoutAddress().start("topic list -b " + unused).expect(3).err())
                .doesNotContain("password");

        command().run("profile use --none");
        withoutAddress().start("profile show").expect(1);
        command().run("profile use a");
        command().run("profile delete a --yes");
        assertThat(withoutAddress().start("profile show").expect(1).err()).contains("No profile applies");
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void importsAPropertiesFileAndHidesItsSecrets() throws IOException {
        Path source = Files.writeString(
                home.resolve("client.properties"),
                "\ufeffbootstrap.servers=" + unused
                        + "\r\nbasic.auth.user.info=ada:s3cret\r\nssl.keystore.location=keys.p12");
        command().run("profile set imported --command-config", source.toString());
        Files.setPosixFilePermissions(file("imported"), PosixFilePermissions.fromString("rw-r--r--"));

        CommandRun shown = command().run("profile show imported --json");
        assertThat(shown.column("settings", "value"))
                .containsExactly(
                        "(hidden)", unused, Path.of("keys.p12").toAbsolutePath().toString());
        assertThat(shown.err()).contains("change its mode to 600");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            profile set ../up -b NODE                               | up to 64 letters
            profile set p                                           | pass --bootstrap-server
            profile set p -b no-port                                | use host:port
            profile set p -b NODE --save-password                   | needs --user
            profile set p -b NODE --tls-ca missing.pem              | missing.pem
            profile set p -b NODE --timeout soon                    | such as 30s
            profile set p -b NODE --registry-url http://a:s3cret@NODE | without a login
            profile use p                                           | does not exist
            profile use                                             | either a profile or --none
            topic list --profile p -b NODE                          | See rowlock profile list.
            topic list --profile p --command-config c -b NODE       | only one of
            """)
    void rejectsInvalidArgumentsAndSavesNothing(String line, String message) {
        assertThat(command().start(line.replace("NODE", unused)).expect(2).err())
                .contains(message)
                .doesNotContain("s3cret");
        assertThat(home).isEmptyDirectory();
    }
}
