package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the manual from the quickstart's node to three secured nodes with an external PostgreSQL, three replicas and a backup. */
@LongTier
class GrowthTest {

    private static final String PASSWORD = "the-admin-password";

    private final Path home = TestServers.freshHome("growth");
    private final List<RowlockProcess> nodes = Stream.of("1", "2", "3")
            .map(id -> TestServers.node(home.resolve(id), Map.of("rowlock.node-id", id)))
            .toList();
    private final RowlockProcess first = nodes.get(0);
    private final List<String> variables =
            new ArrayList<>(List.of("ROWLOCK_CLI_BOOTSTRAP_SERVER=" + first.bootstrap()));

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(nodes.toArray(RowlockProcess[]::new));

    @AfterEach
    void stop() {
        nodes.forEach(RowlockProcess::close);
    }

    @Test
    void keepsItsRecordsAndOffsets() throws IOException {
        List<String> steps = blocks("manage/scale.md", "Grow a single node into a cluster", "sh");
        first.start();
        shell(
                "printf 'one\\ntwo\\nthree\\n' | rowlock produce greetings && rowlock consume greetings --group readers --max-records 2");
        shell("rowlock sql \"SELECT rowlock.consume('billing', 'greetings', 0, 0)\"");
        assertThat(shell("rowlock sql --dump early.dump 2>&1 || ls"))
                .contains("Stop it")
                .doesNotContain("early.dump");
        first.stop();
        assertThat(shell(
                        "mkdir slow && printf '#!/bin/sh\\nkill $PPID; exec sleep 600' > slow/pg_dump && chmod +x slow/pg_dump"
                                + " && PATH=$PWD/slow:$PATH rowlock sql --dump stopped.dump || ls"))
                .contains("slow")
                .doesNotContain("stopped.dump", ".partial");

        try (PostgresServer postgres = PostgresServer.start(home.resolve("postgres"))) {
            PostgresAccess database = OutboxDatabase.createEmpty(postgres.access(), "cluster");
            variables.add("DATABASE=" + database.url());
            variables.add("PGPASSWORD=" + database.password());
            shell(steps.get(0).replace("--username rowlock", "--username " + database.user()));
            Map<String, String> settings = secure();
            settings.putAll(database.nodeSettings());
            settings.put(
                    "rowlock.object-storage.url", home.resolve("bucket").toUri().toString());
            settings.put("rowlock.object-storage.backup-interval", "5s");
            for (RowlockProcess node : nodes) {
                settings.forEach(node::set);
                startSecured(node);
            }
            Wait.await("the topic has three replicas in the ISR")
                    .untilAsserted(() -> assertThat(
                                    shell(
                                            "rowlock sql \"SELECT cardinality(in_sync_replicas) AS n FROM v_partitions WHERE topic = 'greetings'\" --json"))
                            .containsPattern("\"n\" *: *3\\b"));
            assertThat(shell(steps.get(1))).contains("No problems");

            first.kill();
            variables.add("ROWLOCK_CLI_BOOTSTRAP_SERVER=" + nodes.get(1).bootstrap());
            Wait.await("another node leads")
                    .untilAsserted(() -> assertThat(shell("rowlock topic describe greetings || true"))
                            .containsPattern("\n0 +[23] "));
            assertThat(shell("rowlock consume greetings --exit")).isEqualTo("one\ntwo\nthree\n");
            assertThat(shell("rowlock consume greetings --group readers --exit"))
                    .isEqualTo("three\n");
            assertThat(shell("rowlock sql \"SELECT next_offset FROM v_positions WHERE group_id = 'billing'\" --json"))
                    .containsPattern("\"next_offset\" *: *1\\b");
            startSecured(first);
            BackupWait.awaitCurrent(database);
            assertThat(shell("rowlock restore --from " + home.resolve("bucket").toUri() + " --drill drill"))
                    .contains("The drill has passed");
            Wait.await("doctor finds no problem")
                    .untilAsserted(
                            () -> assertThat(shell("rowlock doctor || true")).contains("No problems"));
            stop();
        }
    }

    /** {@code start} would wait for a plaintext listener. */
    private static void startSecured(RowlockProcess node) {
        int seen = node.standardOutput().length();
        node.launch();
        Wait.await("the node serves")
                .until(() -> !node.isAlive() || node.standardOutput().indexOf("serves Kafka clients", seen) >= 0);
        assertThat(node.isAlive()).isTrue();
    }

    /** Returns the nodes' settings, and writes the administrator's. */
    private Map<String, String> secure() throws IOException {
        String page = "security/secure-a-cluster.md";
        String tls = home.resolve("tls").toString();
        shell(blocks(page, "Create a certificate", "sh").get(0).replace(" /tls", " " + tls));
        Map<String, String> settings = new HashMap<>(Map.of(
                "rowlock.listeners.peer.tls-configuration-name", "kafka",
                "rowlock.listeners.peer.protocol", "SSL",
                "quarkus.tls.kafka.trust-store.pem.certs", tls + "/ca.crt"));
        blocks(page, "Start a new secured node", "properties")
                .get(0)
                .replace("=/tls", "=" + tls)
                .replace("${ADMIN_PASSWORD}", PASSWORD)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(setting -> settings.put(setting[0], setting[1]));
        Files.writeString(
                home.resolve("admin.properties"),
                blocks(page, "Add a user", "properties")
                        .get(0)
                        .replace("=/tls", "=" + tls)
                        .replace("...", PASSWORD));
        variables.add("ROWLOCK_CLI_CONFIG=admin.properties");
        return settings;
    }

    private static List<String> blocks(String page, String heading, String language) throws IOException {
        return Pattern.compile("(?ms)^ *```" + language + "\n(.*?)^ *```$")
                .matcher(GuideSection.read(page, heading))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private String shell(String script) {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + home));
        command.addAll(variables);
        command.addAll(
                List.of("bash", "-ec", "program=(\"$@\"); rowlock() { \"${program[@]}\" \"$@\"; }\n" + script, "bash"));
        command.addAll(first.commandLine());
        return CommandResult.of(command, "", Duration.ofMinutes(10))
                .expectSuccess()
                .out();
    }
}
