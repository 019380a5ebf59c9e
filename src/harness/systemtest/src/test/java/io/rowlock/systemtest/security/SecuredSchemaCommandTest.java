package io.rowlock.systemtest.security;

import static io.rowlock.systemtest.security.SecuredNode.PASSWORD;
import static io.rowlock.systemtest.security.SecuredNode.USER;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@code schema}, {@code produce} and {@code consume} as processes, with SASL_SSL to the node and HTTPS to its registry. */
@LongTier
class SecuredSchemaCommandTest {
    private static final String STRANGER = "bob";
    private static final int DENIED = 4;
    private static final String SCHEMA = """
            {"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}
            """;
    private static final String ORDER = "{\"id\":\"a-1\"}\n";

    private final SecuredNode node = new SecuredNode();
    private final Login alice = node.login("SASL_SSL", "SCRAM-SHA-512");
    private final RowlockProcess client = TestServers.commandLine("schema-command");

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node.process());

    SecuredSchemaCommandTest() throws Exception {}

    @Test
    void theRegistryAppliesTheLoginAndTheAclsOfTheKafkaConnection() throws Exception {
        try (node) {
            node.start();
            try (Admin admin = node.admin()) {
                Rights.createUser(admin, STRANGER, PASSWORD);
            }
            String topic = node.grantedTopic();
            new RegistryHttp(node.process(), USER + ":" + PASSWORD).awaitServing();

            aUserWithRightsEncodesAndDecodes(topic);
            aUserWithoutRightsIsDenied(topic);
            aWrongPasswordOrAuthorityIsRejected();
        }
    }

    private void aUserWithRightsEncodesAndDecodes(String topic) {
        String subject = topic + "-value";
        assertThat(succeeds(USER, SCHEMA, "schema register " + subject + " -")).contains("version 1 of " + subject);
        assertThat(succeeds(USER, SCHEMA, "schema check " + subject + " -")).contains("is compatible");
        assertThat(succeeds(USER, "", "schema list")).contains(subject);
        assertThat(succeeds(USER, ORDER, "produce --encode " + topic)).startsWith("Produced 1 record ");
        assertThat(succeeds(USER, "", "consume --exit --decode " + topic)).isEqualTo(ORDER);
        assertThat(succeeds(USER, "", "consume --exit " + topic)).isEqualTo("\0\0\0\0\1\6a-1\n");
    }

    private void aUserWithoutRightsIsDenied(String topic) {
        assertThat(succeeds(STRANGER, "", "schema list --json")).isEqualTo("[]\n");
        assertDenied(run(STRANGER, PASSWORD, "", "schema show --id 1"), "Cannot get schema 1");
        assertDenied(run(STRANGER, PASSWORD, SCHEMA, "schema register " + topic + "-value -"), "Cannot register");
        assertDenied(run(STRANGER, PASSWORD, ORDER, "produce --encode " + topic), "Cannot get the schema of " + topic);
        assertDenied(run(STRANGER, PASSWORD, "", "consume --exit --decode " + topic), "TOPIC_AUTHORIZATION_FAILED");
    }

    private void aWrongPasswordOrAuthorityIsRejected() throws Exception {
        assertDenied(run(USER, "not-" + PASSWORD, SCHEMA, "schema register orders-value -"), "Log in with --user");

        TestCertificate authority = TestCertificate.authority("CN=other");
        Path other = PemFiles.write(TestServers.freshHome("other-authority"), authority, authority)
                .authority();
        assertDenied(run(USER, PASSWORD, "", "schema list", "--tls-ca", other.toString()), "and --tls-ca");
    }

    private static void assertDenied(CommandResult result, String message) {
        assertThat(result.exitCode()).as(result::toString).isEqualTo(DENIED);
        assertThat(result.err()).contains(message).doesNotContain(PASSWORD, "\tat ");
        assertThat(result.out()).isEmpty();
    }

    private String succeeds(String user, String input, String line) {
        return run(user, PASSWORD, input, line).expectSuccess().out();
    }

    /** @param overrides options that replace those of the connection */
    private CommandResult run(String user, String password, String input, String line, String... overrides) {
        List<String> command = new ArrayList<>(List.of("env", "ROWLOCK_CLI_PASSWORD=" + password));
        command.addAll(client.commandLine(line.split(" ")));
        command.addAll(List.of(
                "--bootstrap-server=" + alice.bootstrap(),
                "--registry-url=https://127.0.0.1:" + node.process().httpsPort() + "/registry",
                "--tls-ca=" + alice.pem().authority(),
                "--user=" + user));
        command.addAll(List.of(overrides));
        return CommandResult.of(command, input);
    }
}
