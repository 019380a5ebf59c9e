package io.rowlock.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application with a queue and its own database goes through a restore from the bucket, and then through a failover. */
@SafetyTier
class TwoDisastersTest {
    private static final String PYTHON = "/usr/bin/python3";
    private static final String PASSWORD = "the-link-password";
    private static final String POSITION = "SELECT next_offset FROM rowlock.consumer_position";
    private static final String ROWS = "SELECT count(*) FROM payment";

    private final Path home = TestServers.freshHome("two-disasters");
    private final String bucket = home.resolve("bucket").toUri().toString();
    private final int saslPort = FreePorts.take();
    private final PostgresServer postgres = PostgresServer.start(home.resolve("shop"));
    private final OutboxDatabase shop = OutboxDatabase.create(postgres.access(), "shop");
    private final RowlockProcess original = TestServers.node("original", production());
    private final RowlockProcess restored = TestServers.node(home.resolve("restored"), production());
    private final RowlockProcess standby = TestServers.node(
            "standby",
            Map.of(
                    "rowlock.broker.group.share.min.heartbeat.interval.ms",
                    "200",
                    "rowlock.broker.group.share.heartbeat.interval.ms",
                    "200"));

    @RegisterExtension
    final OutputOnFailure output = new OutputOnFailure(original, restored, standby);

    private Map<String, String> production() {
        return Map.of(
                "rowlock.object-storage.url",
                bucket,
                "rowlock.object-storage.backup-interval",
                "1s",
                "rowlock.broker.log.initial.task.delay.ms",
                "0",
                "rowlock.broker.log.retention.check.interval.ms",
                "200",
                "rowlock.listeners.sasl.port",
                Integer.toString(saslPort),
                "rowlock.listeners.sasl.protocol",
                "SASL_PLAINTEXT",
                "rowlock.broker.super.users",
                "User:ANONYMOUS;User:shop;User:shop_app",
                "rowlock.outbox.sources.shop.url",
                shop.owner().url(),
                "rowlock.outbox.sources.shop.username",
                shop.owner().user(),
                "rowlock.outbox.sources.shop.password",
                shop.owner().password());
    }

    @AfterEach
    void stop() {
        try (postgres;
                original;
                restored) {
            standby.close();
        }
    }

    @Test
    @Timeout(900)
    void noWaitingJobAndNoPaymentIsSkipped() throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        RequiredTool.isThere(
                Files.isExecutable(Path.of(PYTHON))
                        && CommandResult.of(List.of(PYTHON, "-c", "import kafka"), "")
                                        .exitCode()
                                == 0,
                "kafka-python",
                "Debian: apt-get install python3-kafka");
        original.set("rowlock.broker.log.retention.ms", "-1");
        standby.launch();
        original.start();
        fill();
        restore(loseTheOriginal());
        lowerThePositionsOfAnUnattachedDatabase();
        theDoctorListsTheLoss();
        link();
        encryptTheCredentials();
        failOver();
    }

    private void fill() {
        try (Admin admin = Clients.admin(original);
                Producer<byte[], byte[]> producer = Clients.producer(original, Map.of())) {
            Clients.done(admin.createTopics(Stream.of("jobs", "payments")
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all());
            long old = Instant.now().minus(Duration.ofDays(30)).toEpochMilli();
            numbers(0, 100).stream()
                    .map(job -> producer.send(new ProducerRecord<>("jobs", 0, old, null, job.getBytes(UTF_8))))
                    .toList()
                    .forEach(Clients::done);
            Clients.done(admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 10L))
                    .all());
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            Clients.done(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "auditors"), List.of(earliest)))
                    .all());
            Rights.createUser(admin, "link", PASSWORD);
        }
        OutboxDatabase.run(shop.owner(), "SELECT rowlock.materialize('payments', 'payment')");
        pay(0, 100);
        shop.await(ROWS, "100");
    }

    /** Returns the number of a backup that ends at payment 100. The database has booked 150, and 80 more wait in its outbox. */
    private String loseTheOriginal() throws IOException, SQLException {
        BackupWait.awaitCurrent(original.postgres());
        String manifest =
                query(original, "SELECT split_part(value[1], '-', 1)::bigint FROM rowlock.entry WHERE kind = 'backup'");
        try (Stream<Path> objects = Files.list(home.resolve("bucket/cluster-"
                + query(original, "SELECT replace(cluster_id, '_', '.') FROM rowlock.cluster") + "/sections"))) {
            Path schemas = objects.filter(each -> each.getFileName().toString().startsWith("schemas-"))
                    .findAny()
                    .orElseThrow();
            Files.delete(schemas);
            Wait.until("the section is uploaded again", () -> Files.exists(schemas));
        }
        pay(100, 150);
        shop.await(ROWS, "150");
        assertThat(book(0, 150)).isEqualTo(150);
        original.kill();
        pay(150, 230);
        return manifest;
    }

    private void restore(String manifest) throws SQLException {
        assertThat(restored.run("restore", "--from", bucket, "--manifest", manifest)
                        .expectSuccess()
                        .out())
                .contains("payments: end offsets 100", "log.retention.ms=-1");
        restored.start();
        shop.await(ROWS, "230");
        assertThat(shop.query(POSITION)).containsExactly("100");
        long first = 100 + OffsetGap.MARGIN;
        assertThat(shop.query("SELECT min(record_offset) FROM payment WHERE record_offset >= 150"))
                .containsExactly(Long.toString(first));
        assertThat(book(first, first + 80)).isEqualTo(80);
    }

    private void lowerThePositionsOfAnUnattachedDatabase() throws SQLException {
        OutboxDatabase other = OutboxDatabase.create(postgres.access(), "other");
        other.run(
                "SELECT rowlock.consume('g', 'payments', 0, 149), rowlock.consume('g', 'jobs', 0, 4), rowlock.consume('g', 'late', 0, 9)");
        // The positions are older than the restore, except for that of a consumer which has read the restored cluster.
        other.own("UPDATE rowlock.consumer_position SET updated_at = now() - interval '1 day'");
        other.run("SELECT rowlock.consume('started', 'payments', 0, 1000169)");
        assertThat(other.movePositions(restored, "--yes").err()).contains("changed since and not lowered: 1 position");
        assertThat(other.query(POSITION + " ORDER BY group_id, topic")).containsExactly("5", "0", "100", "1000170");
    }

    private void theDoctorListsTheLoss() throws IOException {
        Files.write(
                home.resolve("link.properties"),
                List.of(
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=SCRAM-SHA-256",
                        "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"link\" password=\""
                                + PASSWORD + "\";"));
        String asLink = " --command-config " + home.resolve("link.properties");
        assertThat(rowlock(restored.bootstrap(), 1, "doctor"))
                .contains("data-loss", "offsets 100 to 149", "fewer than three nodes");
        grant(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
        assertThat(rowlock("127.0.0.1:" + saslPort, 1, "doctor" + asLink))
                .contains("hidden-problems")
                .doesNotContain("payments");
        assertThat(rowlock(restored.bootstrap(), 0, "doctor --acknowledge all")).contains("offsets 100 to 149");
    }

    private void link() {
        standby.awaitServing();
        String options = " --source 127.0.0.1:" + saslPort + " --source-config " + home.resolve("link.properties")
                + " --topic jobs";
        grant(ResourceType.TOPIC, "jobs", AclOperation.READ, AclOperation.DESCRIBE_CONFIGS);
        assertThat(rowlock(standby.bootstrap(), 1, "link check --group billing" + options))
                .contains("group billing", "Describe on the group");
        grant(ResourceType.GROUP, "*", AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
        rowlock(standby.bootstrap(), 0, "link create dr" + options);
    }

    private void encryptTheCredentials() throws SQLException {
        String stored = "SELECT value FROM rowlock.entry WHERE kind = 'link'";
        String withGeneratedKey = query(standby, stored);
        assertThat(withGeneratedKey).doesNotContain(PASSWORD);
        standby.stop();
        standby.set("rowlock.link.secret-key", "0123456789abcdef".repeat(2));
        standby.start();
        Wait.until("the link has the new key", () -> !query(standby, stored).equals(withGeneratedKey));
        assertThat(query(standby, stored)).doesNotContain(PASSWORD);
        Instant encrypted = Instant.now();
        new OutboxDatabase(standby.postgres(), standby.postgres())
                .await(
                        "SELECT (lag_records, groups, problems) FROM rowlock.v_links WHERE groups_read_at > '"
                                + encrypted + "'",
                        "(0,1,{})");
    }

    private void failOver() {
        restored.kill();
        rowlock(standby.bootstrap(), 0, "link failover dr --yes");
        assertThat(readWithKafkaPython()).as("the boundary is the last batch").isEqualTo(numbers(0, 100));
        try (Producer<byte[], byte[]> producer = Clients.producer(standby, Map.of())) {
            Clients.done(producer.send(new ProducerRecord<>("jobs", "100".getBytes(UTF_8))));
        }
        assertThat(readWithKafkaPython()).isEqualTo(numbers(0, 101));
        assertThat(work("workers")).isEqualTo(numbers(10, 101));
        assertThat(work("auditors")).isEqualTo(numbers(0, 101));
    }

    private List<String> work(String group) {
        List<String> jobs = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", standby.bootstrap(), "group.id", group),
                new StringDeserializer(),
                new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            Wait.until("the last job arrives", () -> {
                worker.poll(Duration.ofMillis(100)).forEach(job -> jobs.add(job.value()));
                return jobs.contains("100");
            });
        }
        return jobs;
    }

    private List<String> readWithKafkaPython() {
        Path script = ProjectLayout.root().resolve("src/harness/systemtest/src/test/python/read_json.py");
        return CommandResult.of(List.of(PYTHON, script.toString(), standby.bootstrap(), "jobs"), "")
                .expectSuccess()
                .out()
                .lines()
                .toList();
    }

    private void grant(ResourceType type, String name, AclOperation... operations) {
        try (Admin admin = Clients.admin(restored)) {
            Rights.grant(
                    admin,
                    Stream.of(operations)
                            .map(operation -> Rights.allow("link", operation, type, name))
                            .toList());
        }
    }

    private void pay(int from, int to) {
        shop.run("SELECT rowlock.produce('payments', n::text, n::text) FROM generate_series(" + from + ", " + (to - 1)
                + ") AS n");
    }

    /** Returns how many of these offsets were new. */
    private int book(long from, long to) throws SQLException {
        return Collections.frequency(
                shop.query("SELECT rowlock.consume('billing', 'payments', 0, n) FROM generate_series(" + from + ", "
                        + (to - 1) + ") AS n"),
                "t");
    }

    private static String rowlock(String address, int exitCode, String line) {
        CommandResult result = TestServers.commandLine("command").run(("-b " + address + " " + line).split(" "));
        assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
        return result.out();
    }

    private static String query(RowlockProcess node, String sql) throws SQLException {
        return new OutboxDatabase(node.postgres(), node.postgres()).query(sql).get(0);
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }
}
