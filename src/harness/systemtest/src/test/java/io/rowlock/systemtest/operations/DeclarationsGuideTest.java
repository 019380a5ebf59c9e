package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.MigrationSource;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/manage/topics.md#manage-topics-and-users-from-files} on a node without security, and moves the declarations of an Apache Kafka broker to one. */
@LongTier
class DeclarationsGuideTest {

    private final RowlockProcess client = RowlockProcess.in(
            TestServers.freshHome("declarations-command"), List.of("-XX:TieredStopAtLevel=1", "-Xmx256m"), Map.of());

    @Test
    void theGuidesCommandsWork() throws IOException {
        String[] guide = Files.readString(ProjectLayout.root().resolve("docs/manage/topics.md"))
                .split("## Manage topics and users from files|### Delete a declared topic", -1);
        try (RowlockProcess node = TestServers.node("declarations-guide", Map.of())) {
            node.start();
            try (PageRun page = new PageRun(node, node.postgres());
                    Admin admin = Clients.admin(node)) {
                page.run(guide[1]);
                assertThat(run(node, "", "topic", "describe", "orders").out()).contains("86400000");
                assertThat(Clients.get(admin.describeAcls(AclBindingFilter.ANY).values()))
                        .extracting(acl ->
                                acl.entry().principal() + " " + acl.entry().operation())
                        .containsExactly("User:shop READ");

                page.run(guide[2]);
                assertThat(Clients.get(admin.listTopics().names())).isEmpty();
                assertThat(Clients.get(admin.describeUserScramCredentials().users()))
                        .isEmpty();
            }
        }
    }

    @Test
    void anExportOfApacheKafkaCanBeApplied(@TempDir Path secrets) throws Exception {
        try (MigrationSource source = new MigrationSource(secrets);
                RowlockProcess node = TestServers.node("declarations-target", Map.of())) {
            ServerProcess kafka = source.kafka();
            kafka.launch();
            node.start();
            kafka.awaitServing();
            try (Admin from = Clients.admin(kafka);
                    Admin to = Clients.admin(node)) {
                fill(from);
                String export = run(kafka, "", "export").expectSuccess().out();
                assertThat(run(kafka, export, "apply", "-f", "-", "--check").err())
                        .contains("needs a Rowlock cluster");

                Files.writeString(
                        Files.createDirectory(secrets.resolve("alice")).resolve("password"), "secret");
                run(node, export, "apply", "-f", "-", "--yes", "--secrets-dir=" + secrets)
                        .expectSuccess();

                assertThat(run(node, "", "export").out().replaceAll("topicId: .*", ""))
                        .isEqualTo(export.replaceAll("topicId: .*", ""))
                        .contains("topicName: Shop_Orders", "partitions: 3", "retention.ms: \"-1\"", "scram-sha-512");
                assertThat(Clients.get(to.describeAcls(AclBindingFilter.ANY).values()))
                        .containsExactlyInAnyOrderElementsOf(Rights.produceAndConsume("alice", "Shop_Orders"));
                assertThat(Clients.get(
                                to.describeClientQuotas(ClientQuotaFilter.all()).entities()))
                        .isEqualTo(Clients.get(from.describeClientQuotas(ClientQuotaFilter.all())
                                .entities()));
            }
        }
    }

    /** The quota comes last, so the broker has applied everything once it shows the quota. */
    private static void fill(Admin admin) {
        Map<String, String> settings = Map.of("retention.ms", "-1", "cleanup.policy", "compact,delete");
        Clients.done(admin.createTopics(List.of(new NewTopic("Shop_Orders", 3, (short) 1).configs(settings)))
                .all());
        Rights.createUser(admin, "alice", "secret");
        Rights.grant(admin, Rights.produceAndConsume("alice", "Shop_Orders"));
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of("user", "alice", "client-id", "no: #1"));
        Clients.done(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        entity, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e7)))))
                .all());
        Wait.until(
                "the broker has the quota",
                () -> !Clients.get(admin.describeClientQuotas(ClientQuotaFilter.all())
                                .entities())
                        .isEmpty());
    }

    /** Each input uses most of both limits. It is read before the command connects, so no broker is needed. */
    @Test
    void theLargestInputsFitTheStatedHeap() {
        String wide = "\u4e16".repeat(10);
        Map<String, String> messages = Map.of(
                ("- {a: {b: " + wide + wide + "}}\n").repeat(250_000),
                "more than 1000000 keys and values",
                IntStream.range(0, 499_000)
                        .mapToObj(i -> i + wide + ": " + wide + "\n")
                        .collect(Collectors.joining()),
                "is unknown",
                "a: |\n" + (" " + wide.repeat(100) + "\n").repeat(16_700),
                "is unknown",
                "- &a [x, x, x, x]\n"
                        + IntStream.range('b', 'z')
                                .mapToObj(c -> "- &%c [*%c, *%<c, *%<c]\n".formatted(c, c - 1))
                                .collect(Collectors.joining()),
                "with aliases expanded");
        messages.forEach((yaml, message) -> {
            CommandResult result = CommandResult.of(
                    client.commandLine("apply", "-f", "-", "-b", "127.0.0.1:" + FreePorts.take()), yaml);
            assertThat(result.err()).contains(message);
            assertThat(result.exitCode()).isEqualTo(2);
        });
    }

    private CommandResult run(ServerProcess broker, String input, String... arguments) {
        List<String> command = new ArrayList<>(client.commandLine(arguments));
        command.add("--bootstrap-server=" + broker.bootstrap());
        return CommandResult.of(command, input);
    }
}
