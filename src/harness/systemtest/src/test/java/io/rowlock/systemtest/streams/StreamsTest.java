package io.rowlock.systemtest.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.streams.StreamsInput.Kind;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests Kafka Streams (the version that {@code src/harness/kafka-peer} names, at least once, classic group protocol):
 * word count, windows, joins, and for each a store with a changelog, against a broker that compacts all the time.
 *
 * <p>Shown: the output equals that of a plain computation over the same input. The state comes back from the changelogs
 * after kill -9 and the loss of the local state; where all had been committed, nothing is lost or duplicated. Where
 * application or broker are killed amid work, nothing is missing, and what is idempotent is exactly right. An instance
 * with standby replicas takes over from one that dies. After {@code kafka-streams-application-reset} everything is
 * recomputed, with the same result.
 *
 * <p>{@code -Drowlock.systemtest.streams-kills=20} kills application and broker in twenty rounds instead of one, every
 * other time with the local state.
 */
@Proves(
        client = "Kafka Streams",
        version = "4.4.0",
        what =
                "word count, windows, suppression, sessions, joins of tables and streams, at least once; applications and broker killed and restarted, standby replicas, application reset")
@LongTier
class StreamsTest {
    private static final int KILLS = Integer.getInteger("rowlock.systemtest.streams-kills", 1);
    private static final String APPLICATION = "regatta";
    private static final List<String> STORES = List.of(
            "word-counts",
            "numbers-of-window",
            "until-closed",
            "numbers-of-session",
            "table-customers",
            "table-left",
            "table-right",
            "joined",
            "referred");

    private static final Map<String, String> BROKER =
            Map.of("group.initial.rebalance.delay.ms", "0", "log.cleaner.backoff.ms", "100");

    /** Changelogs in small segments that may be compacted soon, so that what is restored has been compacted. */
    private static final Map<String, String> INSTANCE = Map.of(
            "num.stream.threads", "2",
            "commit.interval.ms", "300",
            "repartition.purge.interval.ms", "300",
            "session.timeout.ms", "15000",
            "heartbeat.interval.ms", "500",
            "reconnect.backoff.max.ms", "200",
            "changelog.segment.ms", "1000",
            "changelog.min.cleanable.dirty.ratio", "0.01");

    private static final ServerProcess server = Target.current().create("streams", BROKER);

    @RegisterExtension
    static final OutputOnFailure OUTPUT = new OutputOnFailure(server);

    private final StreamsInput input = new StreamsInput();
    private final StreamsOutput output = new StreamsOutput(server, input);

    @BeforeAll
    static void start() {
        server.start();
    }

    @AfterAll
    static void close() {
        server.close();
    }

    @Test
    @Timeout(3600)
    void theOutputMatchesAPlainComputation() throws InterruptedException {
        try (Admin admin = Clients.admin(server);
                StreamsInstance first = instance("first", "group.instance.id", "first");
                StreamsInstance second = instance("second", "num.standby.replicas", "1");
                StreamsInstance third = instance("third", "num.standby.replicas", "1")) {
            StreamsProgress progress = new StreamsProgress(admin, APPLICATION);
            try {
                StreamsOutput.createTopics(admin, 1);
                isRightFromTheStart(first, progress);
                isRightWithAStateThatWasRestored(first, progress);
                nothingIsMissingAfterKillsAmidWork(first, progress);
                anotherTakesOver(second, third, progress);
                isRightAfterAReset(admin, third, progress);
            } catch (AssertionError | RuntimeException e) {
                e.addSuppressed(new IllegalStateException(first + "\n" + second + "\n" + third));
                throw e;
            }
        }
    }

    private static StreamsInstance instance(String name, String setting, String value) {
        Map<String, String> config = new HashMap<>(INSTANCE);
        config.put(setting, value);
        return new StreamsInstance(server, APPLICATION, name, config);
    }

    private void isRightFromTheStart(StreamsInstance instance, StreamsProgress progress) {
        input.send(server, 40, Kind.FULL);
        instance.start();
        instance.awaitRunning();
        for (int commit = 0; commit < 4; commit++) {
            progress.awaitAll();
            input.send(server, 2, Kind.REPEATABLE);
        }
        progress.awaitAll();
        assertThat(StreamsExpectation.of(input.sent()).late())
                .as("numbers that come when their window is closed")
                .isPositive();
        output.assertExactlyRight();
        assertInternalTopics(progress);
        Wait.await("what was read of a repartition topic is deleted")
                .pollInterval(StreamsProgress.PAUSE)
                .until(() ->
                        progress
                                .offsets(Set.of(APPLICATION + "-words-repartition"), OffsetSpec.earliest())
                                .values()
                                .stream()
                                .allMatch(start -> start > 0));
        assertThat(instance.complaints()).isEmpty();
    }

    private static void assertInternalTopics(StreamsProgress progress) {
        Map<String, String> policies = progress.settings("cleanup.policy");
        Map<String, String> retentions = progress.settings("retention.ms");
        assertThat(policies).hasSizeGreaterThan(STORES.size());
        policies.forEach((topic, policy) -> {
            if (!StreamsProgress.isChangelog(topic)) {
                assertThat(policy).as(topic).isEqualTo("delete");
                assertThat(retentions).containsEntry(topic, "-1");
            } else if (topic.contains("numbers-of-")) {
                assertThat(policy.split(",")).as(topic).containsExactlyInAnyOrder("compact", "delete");
            } else {
                assertThat(policy).as(topic).isEqualTo("compact");
            }
        });
    }

    private void isRightWithAStateThatWasRestored(StreamsInstance instance, StreamsProgress progress) {
        Wait.await("the changelog of the counts is compacted")
                .pollInterval(StreamsProgress.PAUSE)
                .until(() -> changelogSize(progress) < 1);
        instance.kill();
        instance.deleteState();
        input.send(server, 20, Kind.FULL);
        instance.start();
        instance.awaitRunning();
        progress.awaitAll();
        for (String store : STORES) {
            assertThat(instance.restored("-" + store + "-"))
                    .as("records restored of %s", store)
                    .isPositive();
        }
        output.assertExactlyRight();
    }

    /** The share of its records that a compacted changelog still holds. */
    private double changelogSize(StreamsProgress progress) {
        String changelog = APPLICATION + "-word-counts-changelog";
        long ever = progress.offsets(Set.of(changelog), OffsetSpec.latest()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return (double) output.read(changelog).size() / ever;
    }

    private void nothingIsMissingAfterKillsAmidWork(StreamsInstance instance, StreamsProgress progress)
            throws InterruptedException {
        for (int round = 0; round < KILLS; round++) {
            try (StreamsFlow flow = StreamsFlow.of(input, server, Kind.FIXED_SESSIONS)) {
                progress.awaitMore();
                instance.kill();
                if (round % 2 == 1) {
                    instance.deleteState();
                }
                restart(instance, progress);
            }
            progress.awaitAll();
            try (StreamsFlow flow = StreamsFlow.of(input, server, Kind.REPEATABLE)) {
                // The first commit stores new sessions, and the later ones extend them.
                for (int commit = 0; commit < 3; commit++) {
                    progress.awaitMore();
                }
                server.kill();
                server.start();
                progress.awaitMore();
            }
            progress.awaitAll();
            output.assertNothingIsMissing(APPLICATION);
        }
        instance.stop();
    }

    private static void restart(StreamsInstance instance, StreamsProgress progress) {
        instance.start();
        instance.awaitRunning();
        progress.awaitMore();
    }

    private void anotherTakesOver(StreamsInstance one, StreamsInstance other, StreamsProgress progress)
            throws InterruptedException {
        one.start();
        one.awaitRunning();
        other.start();
        Wait.await("both have tasks, and keep state for each other")
                .pollInterval(StreamsProgress.PAUSE)
                .until(() -> one.active() > 0 && other.active() > 0 && one.standby() > 0 && other.standby() > 0);
        try (StreamsFlow flow = StreamsFlow.of(input, server, Kind.FIXED_SESSIONS)) {
            progress.awaitMore();
            one.kill();
            // A single instance holds no standby state.
            Wait.await("it has all tasks")
                    .pollInterval(StreamsProgress.PAUSE)
                    .until(() -> other.active() > 0 && other.standby() == 0);
            progress.awaitMore();
        }
        progress.awaitAll();
        output.assertNothingIsMissing(APPLICATION);
        other.kill();
    }

    /**
     * The reset removes the member that was just killed. The results computed amid kills are then recomputed, with
     * exact counts.
     */
    private void isRightAfterAReset(Admin admin, StreamsInstance instance, StreamsProgress progress) {
        KafkaTool.run(
                        "org.apache.kafka.tools.StreamsResetter",
                        "--bootstrap-server",
                        server.bootstrap(),
                        "--application-id",
                        APPLICATION,
                        "--input-topics",
                        String.join(",", StreamsTopics.inputs()),
                        "--force")
                .expectSuccess();
        assertThat(progress.internalTopics()).isEmpty();
        Clients.committed(admin, APPLICATION).forEach((partition, offset) -> {
            if (StreamsTopics.inputs().contains(partition.topic())) {
                assertThat(offset).as("where %s begins", partition).isZero();
            }
        });
        Map<TopicPartition, RecordsToDelete> results = new HashMap<>();
        StreamsTopics.outputs()
                .forEach(topic -> Clients.partitions(topic, StreamsInput.PARTITIONS)
                        .forEach(partition -> results.put(partition, RecordsToDelete.beforeOffset(-1))));
        Clients.done(admin.deleteRecords(results).all());
        instance.deleteState();
        instance.start();
        instance.awaitRunning();
        progress.awaitAll();
        output.assertExactlyRight();
    }
}
