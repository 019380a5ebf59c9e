package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Login;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.backup.NumberedTransactions.Committed;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.s3.SeaweedServer;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

/** Follows docs/manage/backup-and-restore.md: three nodes under load are lost with their PostgreSQL, and are restored from the bucket. */
@SafetyTier
class BucketRestoreTest {

    private static final List<TopicPartition> LEDGER = Clients.partitions("ledger", 3);
    private static final List<TopicPartition> PROFILES = Clients.partitions("profiles", 1);
    private static final List<TopicPartition> ARCHIVE = Clients.partitions("archive", 1);
    private static final String GROUP = "readers";
    private static final int RECORDS = 60;
    private static final int KEYS = 6;

    /** The records fill three segments. */
    private static final int VALUE_BYTES = 50_000;

    /** The advisory lock that every metadata transaction takes first. */
    private static final String WRITER_QUEUE = "(" + 0x726f776c + ", 1)";

    private final Path home = TestServers.freshHome("bucket-restore");
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "aws.disableEc2Metadata", "true",
            "rowlock.listeners.client.protocol", "SASL_PLAINTEXT",
            "rowlock.security.admin.username", "admin",
            "rowlock.security.admin.password", "secret",
            "rowlock.object-storage.backup-interval", "1s",
            "rowlock.broker.log.initial.task.delay.ms", "0",
            "rowlock.broker.log.retention.check.interval.ms", "500",
            "rowlock.broker.log.cleaner.backoff.ms", "500"));

    @Test
    void aLostClusterHasAllThatWasCommittedBeforeTheRecoverableTime() throws Exception {
        try (SeaweedServer bucket = SeaweedServer.start(home.resolve("bucket"))) {
            settings.putAll(bucket.nodeSettings());
            List<Committed> history = runAndLose();
            try (RowlockCluster cluster = cluster("restored")) {
                Instant recoverable = restore(cluster, bucket.url());
                cluster.start();

                checkLedger(cluster, history, recoverable);
                checkOtherTopics(cluster);
                checkRightsAndSchemas(cluster);
                checkNewWrites(cluster);
            }
        }
    }

    private RowlockCluster cluster(String name) {
        return RowlockCluster.direct(home.resolve(name), 3, TestServers.nodeOptions(), id -> settings);
    }

    private Login login(RowlockCluster cluster, String user) {
        PemFiles unused = new PemFiles(home);
        return new Login(cluster.bootstrap(), "SASL_PLAINTEXT", "SCRAM-SHA-256", user, "secret", unused);
    }

    private List<Committed> runAndLose() {
        try (RowlockCluster cluster = cluster("original")) {
            cluster.start();
            Login root = login(cluster, "admin");
            createTopicsAndRights(root);
            RegistryHttp registry = new RegistryHttp(cluster.node(2), "admin:secret");
            registry.awaitServing();
            assertThat(registry.register("profiles-value", "string")).startsWith("200 {'id':1,");
            fill(root);
            try (NumberedTransactions load = new NumberedTransactions(root, LEDGER, GROUP)) {
                Wait.until("transactions have committed", () -> load.committed().size() >= 10);
                awaitFirstSegmentGone(cluster, "archive");
                Wait.until("profiles is compacted", () -> read(root, PROFILES).size() < RECORDS);
                BackupWait.awaitCurrent(cluster.postgres().access());
                int backedUp = load.committed().size();
                Wait.until(
                        "more transactions have committed",
                        () -> load.committed().size() > backedUp + 2);
                cluster.nodes().forEach(ServerProcess::kill);
                return load.committed();
            }
        }
    }

    private static void createTopicsAndRights(Login root) {
        String segment = Integer.toString(1 << 20);
        try (Admin admin = root.admin()) {
            Clients.done(admin.createTopics(List.of(
                            new NewTopic("ledger", 3, (short) 3).configs(Map.of("min.insync.replicas", "2")),
                            new NewTopic("profiles", 1, (short) 3)
                                    .configs(Map.of("cleanup.policy", "compact", "segment.bytes", segment)),
                            new NewTopic("archive", 1, (short) 3)
                                    .configs(Map.of(
                                            "remote.storage.enable",
                                            "true",
                                            "local.retention.bytes",
                                            "1",
                                            "segment.bytes",
                                            segment))))
                    .all());
            Rights.createUser(admin, "alice", "secret");
            Rights.grant(admin, Rights.produceAndConsume("alice", "archive"));
        }
    }

    private static void fill(Login root) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = Clients.producer(root, root.java())) {
            for (int number = 0; number < RECORDS; number++) {
                byte[] value = ByteBuffer.allocate(VALUE_BYTES).putInt(number).array();
                for (String topic : List.of("profiles", "archive")) {
                    sent.add(producer.send(new ProducerRecord<>(topic, new byte[] {(byte) (number % KEYS)}, value)));
                }
            }
        }
        sent.forEach(Clients::done);
    }

    private static void awaitFirstSegmentGone(RowlockCluster cluster, String topic) {
        Path first = Path.of(topic + "-0", "00000000000000000000.log");
        Wait.until(
                "the first segment of " + topic + " is only in the bucket",
                () -> cluster.nodes().stream()
                        .noneMatch(node -> Files.exists(node.dataDirectory().resolve(first))));
    }

    /** Returns the recoverable time. */
    private static Instant restore(RowlockCluster cluster, String url) throws Exception {
        RowlockProcess node = cluster.node(1);
        String[] command = {"restore", "--from", url, "--nodes", "1,2,3"};
        killInTheLastTransaction(cluster, node.commandLine(command));
        CommandResult start = node.run();
        assertThat(start.exitCode()).as(start.toString()).isEqualTo(4);
        assertThat(start.err()).contains("restore into the database is incomplete");

        String report = node.run(command).expectSuccess().out();
        assertThat(report)
                .contains(
                        "Continuing an interrupted restore",
                        "archive (tiered): end offsets " + RECORDS,
                        "Groups: 1 (readers)");
        Matcher time = Pattern.compile("Recoverable time: (\\S+)").matcher(report);
        assertThat(time.find()).as(report).isTrue();
        return Instant.parse(time.group(1));
    }

    /** The first lock stops the command after it has created the tables. The second stops it before its commit. */
    private static void killInTheLastTransaction(RowlockCluster cluster, List<String> command) throws Exception {
        try (Connection connection = cluster.postgres().access().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_advisory_lock" + WRITER_QUEUE);
            Path output = cluster.home().resolve("interrupted.log");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                awaitBlocked(statement, "advisory", process, output);
                connection.setAutoCommit(false);
                statement.execute("LOCK TABLE rowlock.registry_head");
                statement.execute("SELECT pg_advisory_unlock" + WRITER_QUEUE);
                awaitBlocked(statement, "relation", process, output);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static void awaitBlocked(Statement statement, String lockType, Process process, Path output) {
        Wait.until("the restore waits for a lock", () -> {
            assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
            try (ResultSet waiting = statement.executeQuery(
                    "SELECT FROM pg_locks WHERE NOT granted AND locktype = '" + lockType + "'")) {
                return waiting.next();
            }
        });
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(Login login, List<TopicPartition> partitions) {
        Map<String, Object> consumer = login.java();
        consumer.put("isolation.level", "read_committed");
        return Clients.readAll(login, partitions, consumer);
    }

    private void checkLedger(RowlockCluster cluster, List<Committed> history, Instant recoverable) {
        Login root = login(cluster, "admin");
        List<ConsumerRecord<byte[], byte[]>> records = read(root, LEDGER);
        long position;
        try (Admin admin = root.admin()) {
            position = Objects.requireNonNull(Clients.committed(admin, GROUP).get(LEDGER.get(0)));
        }
        List<Committed> beforeTheTime =
                history.stream().filter(each -> each.at().isBefore(recoverable)).toList();
        assertThat(beforeTheTime).hasSizeGreaterThanOrEqualTo(10);
        // The last one may have been acknowledged while its offset was still pending.
        assertThat(position)
                .isGreaterThan(
                        beforeTheTime.get(beforeTheTime.size() - 2).offsets().get(0));
        // The group would be ahead if a transaction that it has passed lacked a record.
        List<Committed> required = history.stream()
                .filter(each ->
                        each.at().isBefore(recoverable) || each.offsets().get(0) < position)
                .toList();
        assertThat(records).anyMatch(each -> each.partition() == 0 && each.offset() == position - 1);
        for (TopicPartition partition : LEDGER) {
            Map<Long, Integer> found = records.stream()
                    .filter(each -> each.partition() == partition.partition())
                    .collect(Collectors.toMap(ConsumerRecord::offset, NumberedTransactions::numberOf));
            required.forEach(
                    each -> assertThat(found).containsEntry(each.offsets().get(partition.partition()), each.number()));
            assertThat(found.values()).doesNotHaveDuplicates().noneMatch(NumberedTransactions::aborts);
        }
    }

    private void checkOtherTopics(RowlockCluster cluster) {
        Login root = login(cluster, "admin");
        List<ConsumerRecord<byte[], byte[]>> archive = read(root, ARCHIVE);
        List<ConsumerRecord<byte[], byte[]>> profiles = read(root, PROFILES);
        assertThat(archive).hasSize(RECORDS).allMatch(each -> each.offset() == NumberedTransactions.numberOf(each));
        assertThat(profiles).allMatch(each -> each.offset() == NumberedTransactions.numberOf(each));
        assertThat(profiles.stream().map(NumberedTransactions::numberOf))
                .containsAll(IntStream.range(RECORDS - KEYS, RECORDS).boxed().toList());
    }

    private void checkRightsAndSchemas(RowlockCluster cluster) {
        Login alice = login(cluster, "alice");
        assertThat(Clients.get(alice.send("archive", 0, new byte[1])).offset()).isEqualTo(RECORDS + OffsetGap.MARGIN);
        assertThat(Clients.failure(alice.send("ledger", 0, new byte[1])))
                .isInstanceOf(TopicAuthorizationException.class);
        RegistryHttp registry = new RegistryHttp(cluster.node(3), "admin:secret");
        registry.awaitServing();
        assertThat(registry.get("/subjects/profiles-value/versions/1"))
                .startsWith("200")
                .contains("'id':1", "string");
        assertThat(registry.register("other-value", "long"))
                .as("the original may have given out further ids after the backup")
                .matches("200 \\{'id':\\d{5},.*");
    }

    /** The producer has the transactional id of the original's, and the new cluster continues the backup. */
    private void checkNewWrites(RowlockCluster cluster) {
        Login root = login(cluster, "admin");
        Committed first;
        try (NumberedTransactions load = new NumberedTransactions(root, LEDGER, GROUP)) {
            Wait.until("a transaction has committed", () -> !load.committed().isEmpty());
            first = load.committed().get(0);
            BackupWait.awaitCurrent(cluster.postgres().access());
        }
        Wait.await("the transaction is visible")
                .untilAsserted(() -> assertThat(read(root, LEDGER))
                        .filteredOn(each -> each.offset() == first.offsets().get(each.partition()))
                        .hasSize(LEDGER.size()));
    }
}
