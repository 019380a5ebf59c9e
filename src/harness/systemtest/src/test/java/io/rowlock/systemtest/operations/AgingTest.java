package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.NodeHttp;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Transactions;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * One node runs without a restart while topics, groups, producers, connections and users come and go. Its resources
 * must stay flat.
 *
 * <p>It runs for an hour, or for the time in {@code -Drowlock.systemtest.aging=PT8H}.
 */
@LongTier
class AgingTest {

    private static final Duration LENGTH = Duration.parse(System.getProperty("rowlock.systemtest.aging", "PT1H"));
    private static final int SAMPLES = 12;
    private static final int REMEMBERED_DELETIONS = 10_000;

    @Test
    @Timeout(value = 24, unit = TimeUnit.HOURS)
    void nothingGrowsWithTheNodesAge() throws Exception {
        Map<String, String> settings = Map.of(
                "rowlock.broker.group.initial.rebalance.delay.ms",
                "0",
                "rowlock.broker.offsets.retention.minutes",
                "1",
                "rowlock.broker.producer.id.expiration.ms",
                "60000",
                "rowlock.broker.transactional.id.expiration.ms",
                "60000");
        Map<String, List<Long>> samples = new TreeMap<>();
        try (RowlockProcess node =
                TestServers.node("aging", settings, "-Xmx256m", "-XX:NativeMemoryTracking=summary")) {
            assumeTrue(!node.isNative(), "jcmd needs a JVM");
            node.start();
            String lasting = Clients.topic(node, "lasting", 12, Map.of());
            fillRememberedDeletions(node);
            int rounds = 0;
            for (int i = 0; i < SAMPLES; i++) {
                long end = System.nanoTime() + LENGTH.dividedBy(SAMPLES).toNanos();
                while (System.nanoTime() - end < 0) {
                    comeAndGo(node, lasting, rounds++);
                    // The readers of a deleted topic expire after 30 days, which no setting shortens.
                    OutboxDatabase.run(
                            node.postgres(),
                            "UPDATE rowlock.former_reader SET deleted_at = 'epoch' WHERE deleted_at > 'epoch'");
                }
                Map<String, Long> sample = measure(node);
                System.out.println("After " + rounds + " rounds: " + sample);
                sample.forEach((name, value) ->
                        samples.computeIfAbsent(name, any -> new ArrayList<>()).add(value));
            }
        }
        // The first third fills caches and the history of metadata changes.
        samples.forEach((name, values) -> assertThat(Collections.min(values.subList(SAMPLES - 2, SAMPLES)))
                .as("%s: %s", name, values)
                .isLessThanOrEqualTo(Collections.max(values.subList(SAMPLES / 3, SAMPLES / 2)) * 11 / 10));
    }

    /** The cluster remembers its last deleted topics, so it grows until it has that many. */
    private static void fillRememberedDeletions(RowlockProcess node) {
        try (Admin admin = Clients.admin(node)) {
            for (int count = 0; count < REMEMBERED_DELETIONS; count += 250) {
                List<String> names = Stream.generate(() -> Clients.uniqueName("early"))
                        .limit(250)
                        .toList();
                Clients.done(admin.createTopics(names.stream()
                                .map(name -> new NewTopic(name, 1, (short) 1))
                                .toList())
                        .all());
                Clients.done(admin.deleteTopics(names).all());
            }
        }
    }

    /** Deletes the topic and the user. Leaves the group, the producers and the transactional id to expire. */
    private static void comeAndGo(RowlockProcess node, String lasting, int round) {
        String name = Clients.topic(node, "passing", 2, Map.of());
        Clients.fill(node, Clients.partitions(lasting, 12), 1);
        try (Admin admin = Clients.admin(node)) {
            Clients.done(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), name)))
                    .all());
            try (Producer<byte[], byte[]> producer = Transactions.producer(node, name);
                    Consumer<byte[], byte[]> consumer = Clients.consumer(
                            node,
                            Map.of(
                                    "group.id",
                                    name,
                                    "client.id",
                                    name,
                                    "auto.offset.reset",
                                    "earliest",
                                    "group.protocol",
                                    round % 2 == 0 ? "classic" : "consumer"))) {
                Transactions.commit(producer, name, "value");
                consumer.subscribe(List.of(name));
                Wait.until(
                        "the group reads",
                        () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
                consumer.commitSync();
            }
            Clients.done(admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_256)))
                    .all());
            Clients.done(admin.deleteTopics(List.of(name)).all());
        }
    }

    private static Map<String, Long> measure(RowlockProcess node) throws IOException, SQLException {
        Map<String, Long> sample = new TreeMap<>();
        sample.put(
                "metric series",
                new NodeHttp(node)
                        .metrics()
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .count());
        sample.put("heap KiB", jcmd(node, "GC.class_histogram", "Total +\\d+ +(\\d+)") >> 10);
        sample.put("direct KiB", jcmd(node, "VM.native_memory", "Other \\(reserved=(\\d+)KB"));
        try (Stream<Path> handles = Files.list(Path.of("/proc/" + node.pid() + "/fd"))) {
            sample.put("handles", handles.count());
        }
        sample.put(
                "PostgreSQL KiB",
                Long.valueOf(new OutboxDatabase(node.postgres(), node.postgres())
                        .query("SELECT pg_database_size(current_database()) / 1024")
                        .get(0)));
        return sample;
    }

    private static long jcmd(RowlockProcess node, String command, String regex) {
        String program = Path.of(ServerProcess.java()).resolveSibling("jcmd").toString();
        Matcher number = Pattern.compile(regex)
                .matcher(CommandResult.of(List.of(program, Long.toString(node.pid()), command), "")
                        .expectSuccess()
                        .out());
        assertThat(number.find()).as(command).isTrue();
        return Long.parseLong(number.group(1));
    }
}
