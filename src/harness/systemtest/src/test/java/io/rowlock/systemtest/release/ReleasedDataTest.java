package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.EmbeddedBrokerBuilder;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that today's build opens the files and the database that the release wrote, finds everything in them, and can
 * append.
 */
class ReleasedDataTest {

    @Test
    void aNodeOpensTheDataDirectoryAndTheDatabase() throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("released-database"));
                RowlockProcess node = nodeOn(postgres)) {
            try (Connection connection = postgres.access().connect();
                    Statement statement = connection.createStatement()) {
                statement.execute(Files.readString(Release.file("database.sql")));
            }
            unzip("node-data.zip", node.dataDirectory());
            node.start();
            assertWhole(node.bootstrap(), Release.lines("node-contents.txt"));
            // Only a busy machine causes that warning.
            assertThat(node.standardOutput().lines())
                    .filteredOn(line -> !line.contains("Groups are still loading"))
                    .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
        }
    }

    /** The release stored no settings in its directory, so the topics must retain all records. */
    @Test
    @LongTier
    void anEmptyDatabaseIsRebuiltFromTheDataDirectory() throws Exception {
        try (PostgresServer postgres = PostgresServer.start(TestServers.freshHome("rebuilt-database"));
                RowlockProcess node = nodeOn(postgres)) {
            unzip("node-data.zip", node.dataDirectory());
            assertThat(node.run("rebuild").expectSuccess().out())
                    .contains("orders: its settings", "The database is rebuilt");
            node.start();
            List<String> contents = BrokerContents.read(node.bootstrap());
            assertThat(topicsAndRecords(contents)).isEqualTo(topicsAndRecords(Release.lines("node-contents.txt")));
            long topics =
                    contents.stream().filter(line -> line.startsWith("topic ")).count();
            for (String setting : List.of("cleanup.policy=delete", "retention.ms=-1", "retention.bytes=-1")) {
                assertThat(contents)
                        .filteredOn(line -> line.startsWith("  setting " + setting))
                        .hasSize((int) topics);
            }
        }
    }

    private static List<String> topicsAndRecords(List<String> contents) {
        return contents.stream()
                .takeWhile(line -> !line.startsWith("group "))
                .filter(line -> !line.startsWith("  setting "))
                .toList();
    }

    @Test
    void anEmbeddedBrokerOpensItsDirectory(@TempDir Path directory) throws Exception {
        unzip("embedded-data.zip", directory);
        EmbeddedBrokerBuilder builder = EmbeddedBroker.builder().dataDirectory(directory);
        SampleData.BROKER_SETTINGS.forEach(builder::setting);
        try (EmbeddedBroker broker = builder.start()) {
            assertWhole(broker.bootstrapServers(), Release.lines("embedded-contents.txt"));
        }
    }

    /** The files of an embedded PostgreSQL are too large to check in, so the release's own node writes them. */
    @Test
    @LongTier
    @Timeout(3600)
    void aNodeOpensTheDirectoryOfAKilledReleaseWithItsEmbeddedPostgres() throws Exception {
        try (RowlockProcess node =
                RowlockProcess.in(TestServers.freshHome("killed-release"), List.of("-Xmx256m"), Map.of())) {
            node.useJar(ReleasedNode.jar());
            node.start();
            List<String> contents = SampleData.write(node.bootstrap());
            ProcessHandle postmaster = node.postmaster().orElseThrow();
            node.kill();
            postmaster.destroy();
            postmaster.onExit().get();
            node.useJar(ProjectLayout.nodeJar());
            node.start();
            assertWhole(node.bootstrap(), contents);
        }
    }

    private static RowlockProcess nodeOn(PostgresServer postgres) {
        Map<String, String> settings = new HashMap<>(postgres.access().nodeSettings());
        SampleData.BROKER_SETTINGS.forEach((name, value) -> settings.put("rowlock.broker." + name, value));
        return TestServers.node("released-data", settings);
    }

    private static void assertWhole(String bootstrap, List<String> contents) throws Exception {
        assertThat(BrokerContents.read(bootstrap)).containsExactlyElementsOf(contents);
        try (Producer<String, String> producer = SampleData.producer(bootstrap, Map.of())) {
            var record =
                    new ProducerRecord<>(SampleData.ORDERS.topic(), SampleData.ORDERS.partition(), "new", "record");
            assertThat(producer.send(record).get().offset()).isEqualTo(SampleData.ORDERS_END);
        }
    }

    private static void unzip(String name, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Release.file(name));
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.toList()) {
                Path target = directory.resolve(entry.toString().substring(1));
                if (Files.isDirectory(entry)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(entry, target);
                }
            }
        }
    }
}
