package io.rowlock.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two teams apply their own files with service accounts. A service with many kinds of channel then runs with only the ACLs that its build
 * has written, fails a record, and receives it again.
 */
@SafetyTier
class ServiceNeedsTest {

    private static final String SERVICE = "User:system:serviceaccount:prod:shop";
    private static final int DENIED = 4;

    private static final String TEAMS = """
            apiVersion: rowlock.io/v1
            kind: Team
            metadata: {name: shop}
            spec:
              members: ["system:serviceaccount:ci:shop"]
              topics: [shop*, dead-letter-topic-shop*]
              groups: [shop*]
              transactionalIds: [shop*]
            ---
            apiVersion: rowlock.io/v1
            kind: Team
            metadata: {name: bank}
            spec:
              members: ["system:serviceaccount:ci:bank"]
              topics: [bank.*]
            """;

    private static final String BANK = """
            {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: bank.payments}, spec: {}}
            ---
            {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: bank.rates}, spec: {}}
            ---
            apiVersion: rowlock.io/v1
            kind: Schema
            metadata: {name: bank.rates-value}
            spec: {compatibility: FULL, schema: '"string"'}
            ---
            apiVersion: rowlock.io/v1
            kind: AccessRules
            metadata: {name: shop}
            spec:
              principal: %s
              acls:
                - {resource: {type: topic, name: bank.pay, patternType: prefix}, operations: [Read]}
                - {resource: {type: topic, name: bank.rates}, operations: [Read]}
            ---
            apiVersion: rowlock.io/v1
            kind: AccessRules
            metadata: {name: redrives}
            spec:
              principal: User:system:serviceaccount:ci:shop
              acls: [{resource: {type: topic, name: bank.payments}, operations: [Describe]}]
            """.formatted(SERVICE);

    private static final List<String> DEAD_LETTERS = List.of(
            "dead-letter-topic-shop-plain",
            "dead-letter-topic-shop-once",
            "dead-letter-topic-shop-inbox",
            "dlq.shop-queue");

    private final SecuredNode node = new SecuredNode();
    private final RowlockProcess client = TestServers.commandLine("needs-command");
    private final Path files = Files.createDirectories(TestServers.freshHome("needs-files"));

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(node.process());

    ServiceNeedsTest() throws Exception {}

    @Test
    @Timeout(600)
    void aServiceRunsWithTheAclsThatItsBuildHasWritten() throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("needs-database"));
                node) {
            OutboxDatabase database = OutboxDatabase.create(postgres.access(), "shop");
            PostgresAccess owner = database.owner();
            Map.of("url", owner.url(), "username", owner.user(), "password", owner.password(), "principal", SERVICE)
                    .forEach((name, value) -> node.process().set("rowlock.outbox.sources.shop." + name, value));
            node.process().set("rowlock.broker.super.users", "User:system:serviceaccount:ci:admin");
            node.start();
            theTeamsApplyTheirFiles();
            database.own(
                    "SELECT rowlock.open_intake('shop.results')",
                    "CREATE TABLE stock (item text PRIMARY KEY)",
                    "SELECT rowlock.publish('stock', 'shop.stock')",
                    "INSERT INTO stock VALUES ('bread')");

            try (RunningCommand service = RunningCommand.start(service(owner))) {
                rowlock("bank", "good\nbad\n", "produce", "bank.payments").expectSuccess();
                awaitValues(service, "shop.bookings", "once good", "inbox good");
                List<String> results = new ArrayList<>(
                        List.of("plain good", "queue good", "copied good", "copied bad", "quoted good", "quoted bad"));
                awaitValues(service, "shop.results", results.toArray(String[]::new));
                awaitValues(service, "shop.stock", "{\"item\":\"bread\"}");
                DEAD_LETTERS.forEach(topic -> awaitValues(service, topic, "bad"));

                Files.createFile(files.resolve("fix"));
                for (String topic : DEAD_LETTERS) {
                    rowlock("shop", "", "redrive", topic).expectSuccess();
                }
                results.addAll(List.of("plain bad", "queue bad"));
                awaitValues(service, "shop.results", results.toArray(String[]::new));
                awaitValues(service, "shop.bookings", "once good", "inbox good", "once bad", "inbox bad");
            }
            assertThat(node.auditLog().lines()).noneMatch(line -> line.contains("event=denied principal=\"" + SERVICE));
        }
    }

    private void theTeamsApplyTheirFiles() throws Exception {
        String needs = Files.readString(ProjectLayout.ofNeedsApp("rowlock.yaml"));
        apply("admin", "platform", TEAMS).expectSuccess();

        CommandResult waiting = apply("shop", "shop", needs);
        assertThat(waiting.exitCode()).as(waiting::toString).isEqualTo(DENIED);
        assertThat(waiting.err())
                .contains("Missing: ALLOW READ on LITERAL Topic:bank.payments for " + SERVICE, "lack 3 ACLs");

        CommandResult foreign = apply("shop", "shop", BANK.substring(BANK.lastIndexOf("apiVersion")));
        assertThat(foreign.exitCode()).isEqualTo(DENIED);
        assertThat(foreign.err()).contains("does not belong to the team shop");
        assertThat(node.auditLog())
                .containsPattern(
                        "event=denied principal=\"User:system:serviceaccount:ci:shop\".* api=ApplyDeclarations operation=ALTER");

        apply("bank", "bank", BANK).expectSuccess();
        assertThat(apply("shop", "shop", needs).expectSuccess().err()).contains("The cluster matches the files.");
    }

    private CommandResult apply(String account, String owner, String yaml) throws Exception {
        return rowlock(account, yaml, "apply", "-f", "-", "--owner", owner, "--namespace", "prod", "--yes");
    }

    private CommandResult rowlock(String account, String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(client.commandLine(arguments));
        command.addAll(List.of(
                "-b",
                node.address("SASL_SSL"),
                "--registry-url=http://127.0.0.1:" + node.process().httpPort() + "/registry",
                "--service-account-dir",
                node.serviceAccount("ci", account).toString()));
        return CommandResult.of(command, input);
    }

    private List<String> service(PostgresAccess database) throws Exception {
        return ShortLivedJvm.command(
                "-Dshop.fix=" + files.resolve("fix"),
                "-Dkafka.bootstrap.servers=" + node.address("SASL_SSL"),
                "-Dkafka.service-account-dir=" + node.serviceAccount("prod", "shop"),
                "-Dquarkus.datasource.jdbc.url=" + database.url(),
                "-Dquarkus.datasource.username=" + database.user(),
                "-Dquarkus.datasource.password=" + database.password(),
                "-jar",
                ProjectLayout.ofNeedsApp("quarkus-app/quarkus-run.jar").toString());
    }

    private void awaitValues(RunningCommand service, String topic, String... expected) {
        Map<String, Object> settings = new HashMap<>(node.adminLogin().java());
        settings.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false));
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Wait.await(topic + " has its records").pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                assertThat(values).as(service::toString).containsExactlyInAnyOrder(expected);
            });
        }
    }
}
