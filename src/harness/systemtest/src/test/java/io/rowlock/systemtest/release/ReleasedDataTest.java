package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.EmbeddedBrokerBuilder;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that today's build opens the files and the database that each release wrote, finds the topics and offsets in them, and can
 * append. {@link ReleasedStateTest} covers the other state.
 */
class ReleasedDataTest {

    /** {@link ReleasedStateTest} makes the same checks for the releases in between. */
    static List<Release> firstAndNewest() {
        return List.of(Release.FIRST, Release.newest());
    }

    @ParameterizedTest
    @MethodSource("firstAndNewest")
    void aNodeOpensTheDataDirectoryAndTheDatabase(Release release) throws Exception {
        try (RecordedNode node = new RecordedNode(release)) {
            node.withDirectory().withDatabases().process().start();
            assertWhole(node.process().bootstrap(), release.lines("node-contents.txt"));
            if (release.isAtLeast(Release.THIRD)) {
                SampleJournal.assertReplayed(node.process().bootstrap());
                node.bucket().assertReadable();
            }
            assertThat(node.warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    @SafetyTier
    void anEmptyDatabaseIsRebuiltFromTheDataDirectory(Release release) throws Exception {
        try (RecordedNode recorded = new RecordedNode(release)) {
            RowlockProcess node = recorded.withDirectory().process();
            String report = node.run("rebuild").expectSuccess().out();
            assertThat(report).contains("The database is rebuilt");
            node.start();
            List<String> contents = BrokerContents.read(node.bootstrap());
            List<String> released = release.lines("node-contents.txt");
            if (release == Release.FIRST) {
                assertThat(report).contains("orders: its settings");
                assertThat(topicsAndRecords(contents)).isEqualTo(topicsAndRecords(released));
                assertTopicsRetainAllRecords(contents);
            } else {
                assertThat(withoutGroups(contents)).isEqualTo(withoutGroups(released));
                assertThat(withoutGroups(StateContents.read(node.bootstrap())))
                        .isEqualTo(withoutGroups(release.lines("node-state.txt")));
                assertThat(new SampleSchemas(node).read()).isEqualTo(release.lines("node-schemas.txt"));
                SampleJournal.assertReplayed(node.bootstrap());
            }
            if (release.isAtLeast(Release.THIRD)) {
                recorded.bucket().assertReadable();
                SampleLinks.assertOnlyPromotedTopicIsWritable(node.bootstrap());
            }
        }
    }

    /** The first release stored no settings in its directory. */
    private static void assertTopicsRetainAllRecords(List<String> contents) {
        long topics =
                contents.stream().filter(line -> line.startsWith("topic ")).count();
        for (String setting : List.of("cleanup.policy=delete", "retention.ms=-1", "retention.bytes=-1")) {
            assertThat(contents)
                    .filteredOn(line -> line.startsWith("  setting " + setting))
                    .hasSize((int) topics);
        }
    }

    private static List<String> withoutGroups(List<String> contents) {
        return contents.stream().takeWhile(line -> !line.startsWith("group ")).toList();
    }

    private static List<String> topicsAndRecords(List<String> contents) {
        return withoutGroups(contents).stream()
                .filter(line -> !line.startsWith("  setting "))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void anEmbeddedBrokerOpensItsDirectory(Release release, @TempDir Path directory) throws Exception {
        RecordedNode.unzip(release.file("embedded-data.zip"), directory);
        EmbeddedBrokerBuilder builder = EmbeddedBroker.builder().dataDirectory(directory);
        SampleData.BROKER_SETTINGS.forEach(builder::setting);
        try (EmbeddedBroker broker = builder.start()) {
            assertWhole(broker.bootstrapServers(), release.lines("embedded-contents.txt"));
        }
    }

    /** The files of an embedded PostgreSQL are too large to check in, so the release's own node writes them. */
    @ParameterizedTest
    @MethodSource("io.rowlock.systemtest.release.ReleasedNode#ofThisTier")
    @SafetyTier
    @Timeout(3600)
    void aNodeOpensTheDirectoryOfAKilledReleaseWithItsEmbeddedPostgres(Release release) throws Exception {
        try (RowlockProcess node =
                RowlockProcess.in(TestServers.freshHome("killed-release"), TestServers.nodeOptions(), Map.of())) {
            node.useJar(ReleasedNode.jar(release));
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

    static void assertWhole(String bootstrap, List<String> contents) throws Exception {
        assertThat(BrokerContents.read(bootstrap)).containsExactlyElementsOf(contents);
        try (Producer<String, String> producer = SampleData.producer(bootstrap, Map.of())) {
            var record =
                    new ProducerRecord<>(SampleData.ORDERS.topic(), SampleData.ORDERS.partition(), "new", "record");
            assertThat(producer.send(record).get().offset()).isEqualTo(SampleData.ORDERS_END);
        }
    }
}
