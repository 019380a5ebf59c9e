package io.rowlock.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.cli.CommandRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests that each get a broker in this process, with the super user admin and the user bob, who has no rights. */
@SuppressWarnings("NullAway.Init")
abstract class OnAFreshNode {

    @TempDir
    Path directory;

    SaslBroker broker;

    @BeforeEach
    void startNode() throws Exception {
        broker = start("data");
    }

    SaslBroker start(String data) throws Exception {
        Map<String, String> settings = Map.of(
                "super.users", "User:admin",
                "allow.everyone.if.no.acl.found", "false",
                "connection.failed.authentication.delay.ms", "0");
        return new SaslBroker(directory.resolve(data), SaslBroker.PASSWORD_MECHANISMS, settings, "admin", "bob");
    }

    @AfterEach
    void stopNode() throws Exception {
        broker.close();
    }

    static CommandRun as(SaslBroker node, String user, String password) {
        return new CommandRun("127.0.0.1:" + node.port())
                .variable("ROWLOCK_CLI_USER", user)
                .variable("ROWLOCK_CLI_PASSWORD", password);
    }

    CommandRun as(String user) {
        return as(broker, user, SaslBroker.password(user));
    }

    String run(String line, String... more) {
        return as("admin").run(line, more).out();
    }

    /** Applies the text, and expects success. */
    CommandRun apply(String yaml, String... options) {
        return as("admin").input(yaml).run("apply --yes -f -", options);
    }

    /** Applies the text, and expects the exit code and no new metadata version. */
    CommandRun unchangedBy(int exitCode, String yaml, String... options) {
        return unchangedBy(as("admin"), exitCode, yaml, options);
    }

    CommandRun unchangedBy(CommandRun command, int exitCode, String yaml, String... options) {
        long before = metadataVersion();
        command.input(yaml).start("apply --yes -f -", options).expect(exitCode);
        assertThat(metadataVersion()).as(command::out).isEqualTo(before);
        return command;
    }

    long metadataVersion() {
        return broker.metadataVersion();
    }
}
