package io.rowlock.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Restores a running cluster into one node with an embedded PostgreSQL. */
@SafetyTier
class RestoreDrillTest {

    private static final int RECORDS = 20;

    private final Path home = TestServers.freshHome("restore-drill");
    private final Path bucket = home.resolve("bucket");
    private final String url = bucket.toUri().toString();
    private final Map<String, String> settings =
            Map.of("rowlock.object-storage.url", url, "rowlock.object-storage.backup-interval", "1s");

    @Test
    void aDrillLeavesTheOriginalUnchanged() throws Exception {
        try (RowlockCluster original =
                        RowlockCluster.direct(home.resolve("original"), 2, TestServers.nodeOptions(), id -> settings);
                RowlockProcess drill = TestServers.node(home.resolve("drill"), settings)) {
            original.start();
            String topic =
                    Clients.topic(original, "orders", List.of(List.of(2, 1)), Map.of("min.insync.replicas", "2"));
            String elsewhere = Clients.topic(original, "elsewhere", List.of(List.of(2)), Map.of());
            List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0), new TopicPartition(elsewhere, 0));
            Clients.fill(original, partitions, RECORDS);
            String originalId = storeOffsets(original, partitions.get(0));
            BackupWait.awaitCurrent(original.postgres().access());
            Map<Path, ByteBuffer> objects = objects();

            CommandResult used = original.node(1).run("restore", "--from", url);
            assertThat(used.exitCode()).as(used.toString()).isEqualTo(4);
            assertThat(used.err()).contains("never overwrites a cluster");
            assertThat(drill.run("restore", "--from", url).expectSuccess().out())
                    .contains("Groups: 2 (queue, sql)", "The cluster is restored");
            assertThat(drill.run("restore", "--from", url).expectSuccess().out())
                    .contains("Nothing was changed");
            CommandResult withoutBucket = CommandResult.of(
                    drill.commandLine().stream()
                            .filter(argument -> !argument.startsWith("-Drowlock.object-storage."))
                            .toList(),
                    "");
            assertThat(withoutBucket.exitCode()).as(withoutBucket.toString()).isEqualTo(2);
            assertThat(withoutBucket.err()).contains("have yet to download the records");
            drill.start();

            assertThat(Clients.readAll(drill, partitions, Map.of())).hasSize(2 * RECORDS);
            checkOffsets(drill, partitions.get(0));
            Clients.fill(drill, partitions, RECORDS);
            BackupWait.awaitCurrent(drill.postgres());
            try (Admin admin = Clients.admin(drill)) {
                assertThat(Clients.get(admin.describeCluster().clusterId())).isNotEqualTo(originalId);
                Clients.done(admin.deleteTopics(List.of(topic)).all());
            }
            BackupWait.awaitCurrent(drill.postgres());

            assertThat(objects()).containsAllEntriesOf(objects);
            assertThat(Clients.readAll(original, partitions, Map.of())).hasSize(2 * RECORDS);
            assertThat(drill.run("check", "--bucket", url, "--cluster", originalId)
                            .expectSuccess()
                            .out())
                    .contains("No damage.");
        }
    }

    @Test
    void theDrillCommandUsesNoneOfProductionsDatabases() throws Exception {
        Path directory = home.resolve("a drill");
        try (RowlockProcess production = TestServers.node(home.resolve("production"), settings);
                ServerSocket attached = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            production.start();
            String topic = Clients.topic(production, "orders", 2, Map.of());
            Clients.fill(production, Clients.partitions(topic, 2), RECORDS);
            int sourcePort = linkToAFormerSource(production);
            String database = "jdbc:postgresql://127.0.0.1:" + attached.getLocalPort() + "/shop";
            production.set("quarkus.datasource.jdbc.url", database);
            List<String> command = new ArrayList<>(List.of("env", "ROWLOCK_OUTBOX_SOURCES_SHOP_URL=" + database));
            command.addAll(production.commandLine("restore", "--from", url, "--drill", directory.toString()));

            try (ServerSocket source = new ServerSocket(sourcePort, 1, InetAddress.getLoopbackAddress())) {
                assertThat(CommandResult.of(command, "", Duration.ofMinutes(10))
                                .expectSuccess()
                                .out())
                        .containsPattern(topic + " +2 +" + 2 * RECORDS + "\n")
                        .contains("mirrored", "No damage.", "The drill has passed.");

                for (ServerSocket unused : List.of(attached, source)) {
                    unused.setSoTimeout(1);
                    assertThatThrownBy(unused::accept).isInstanceOf(SocketTimeoutException.class);
                }
            }
            assertThat(directory.toFile().list()).containsExactlyInAnyOrder("drill.lock", "node.log");
        }
    }

    /** Stops the node after a backup with a link, and returns the port that the link's source had. */
    private static int linkToAFormerSource(RowlockProcess node) throws Exception {
        try (EmbeddedBroker source = EmbeddedBroker.start();
                Admin admin = Clients.admin(node)) {
            source.createTopic("mirrored", 1);
            String line = "link create dr --topic mirrored --no-acls --source %s --bootstrap-server %s";
            node.run(line.formatted(source.bootstrapServers(), node.bootstrap()).split(" "))
                    .expectSuccess();
            Wait.until(
                    "the link has created its topic",
                    () -> Clients.get(admin.listTopics().names()).contains("mirrored"));
            BackupWait.awaitCurrent(node.postgres());
            node.stop();
            return source.port();
        }
    }

    /** Stores a share group's start offset and a SQL position, and returns the cluster's id. */
    private static String storeOffsets(RowlockCluster cluster, TopicPartition partition) throws SQLException {
        assertThat(consume(cluster.postgres().access(), partition, 6)).isTrue();
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(
                    admin.alterShareGroupOffsets("queue", Map.of(partition, 4L)).all());
            return Clients.get(admin.describeCluster().clusterId());
        }
    }

    private static void checkOffsets(RowlockProcess node, TopicPartition partition) throws SQLException {
        assertThat(consume(node.postgres(), partition, 6)).isFalse();
        assertThat(consume(node.postgres(), partition, 7)).isTrue();
        try (Admin admin = Clients.admin(node)) {
            assertThat(Clients.get(admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo("queue")))
                    .hasEntrySatisfying(
                            partition, found -> assertThat(found.startOffset()).isEqualTo(4));
            assertThat(Clients.get(admin.describeShareGroups(List.of("queue")).all()))
                    .containsKey("queue");
        }
    }

    private static boolean consume(PostgresAccess postgres, TopicPartition partition, long offset) throws SQLException {
        try (Connection connection = postgres.connect();
                PreparedStatement statement = connection.prepareStatement("SELECT rowlock.consume('sql', ?, ?, ?)")) {
            statement.setString(1, partition.topic());
            statement.setInt(2, partition.partition());
            statement.setLong(3, offset);
            try (ResultSet result = statement.executeQuery()) {
                return result.next() && result.getBoolean(1);
            }
        }
    }

    /** The chunks and sections of all clusters. Manifests are left out, because the nodes are writing new ones. */
    private Map<Path, ByteBuffer> objects() throws IOException {
        Map<Path, ByteBuffer> objects = new HashMap<>();
        for (File cluster :
                Objects.requireNonNull(bucket.toFile().listFiles((parent, name) -> name.startsWith("cluster-")))) {
            for (String kind : List.of("partitions", "sections")) {
                try (Stream<Path> files = Files.walk(cluster.toPath().resolve(kind))) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        objects.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
                    }
                }
            }
        }
        assertThat(objects).isNotEmpty();
        return objects;
    }
}
