package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Tests that passwords reach a real node unchanged, and that a client's text stays on its line of the log. */
@SafetyTier
class VerbatimTextTest {

    private static final String PASSWORD = "wq7$$L\u00fc2";

    /** The shell writes the bytes, because this JVM's locale may lack the characters. */
    private static final String SHELL_PASSWORD = "\"$(printf 'wq7$$L\\303\\2742')\"";

    @Test
    void inTheLocaleOfTheLauncher() throws SQLException {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("verbatim-postgres"));
                RowlockProcess node = nodeOnTheBuildsJava(postgres);
                RunningCommand running =
                        RunningCommand.start(shell("ROWLOCK_SECURITY_ADMIN_PASSWORD=" + SHELL_PASSWORD, "", node))) {
            awaitLine(running, "serves Kafka clients");
            Map<String, Object> login = Map.of(
                    "bootstrap.servers",
                    node.bootstrap(),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    "SCRAM-SHA-512",
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=admin password=\""
                            + PASSWORD + "\";");

            String create = "topic create verbatim --user admin -b " + node.bootstrap();
            CommandResult.of(shell("ROWLOCK_CLI_PASSWORD=" + SHELL_PASSWORD, create, node), "")
                    .expectSuccess();
            CommandResult latin1 =
                    CommandResult.of(shell("ROWLOCK_CLI_PASSWORD=\"$(printf 'L\\374')\"", create, node), "");
            assertThat(latin1.exitCode()).isEqualTo(2);
            assertThat(latin1.err()).contains("ROWLOCK_CLI_PASSWORD has characters that cannot be decoded");
            abandonTransaction(node, login, "id\nforged [audit] line");

            awaitLine(running, "id\\nforged [audit] line");
            assertThat(running.outLines()).noneMatch(line -> line.startsWith("forged"));
        }
    }

    private static Map<String, String> settings(PostgresServer postgres) throws SQLException {
        try (Connection connection = postgres.access().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER ROLE CURRENT_USER PASSWORD 'a$$b'");
        }
        Map<String, String> settings = new HashMap<>(postgres.access().nodeSettings());
        settings.put("quarkus.datasource.password", "a$$b");
        settings.put("rowlock.listeners.client.protocol", "SASL_PLAINTEXT");
        settings.put("rowlock.security.admin.username", "admin");
        return settings;
    }

    private static List<String> shell(String variable, String arguments, RowlockProcess node) {
        String script = "export LC_ALL=C.UTF-8 " + variable + "; exec \"$@\" " + arguments;
        return Stream.concat(Stream.of("sh", "-c", script, "sh"), node.commandLine().stream())
                .toList();
    }

    private static void abandonTransaction(RowlockProcess node, Map<String, Object> login, String id) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("transactional.id", id);
        settings.put("transaction.timeout.ms", 2_000);
        Producer<byte[], byte[]> producer = Clients.producer(node, settings);
        try {
            producer.initTransactions();
            producer.beginTransaction();
            Wait.until("the send has ended", producer.send(new ProducerRecord<>("verbatim", new byte[1]))::isDone);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static void awaitLine(RunningCommand running, String text) {
        Wait.await(text)
                .untilAsserted(() ->
                        assertThat(running.outLines()).as(running::toString).anyMatch(line -> line.contains(text)));
    }

    /** The default charset of the image's Java does not depend on the locale. */
    private static RowlockProcess nodeOnTheBuildsJava(PostgresServer postgres) throws SQLException {
        RowlockProcess node = TestServers.node("verbatim", settings(postgres));
        node.useBuildsJava();
        return node;
    }
}
