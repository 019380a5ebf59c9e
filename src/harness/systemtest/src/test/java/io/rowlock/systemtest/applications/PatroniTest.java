package io.rowlock.systemtest.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.OffsetLedger;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.Timeline;
import io.rowlock.systemtest.Traffic;
import io.rowlock.systemtest.exactlyonce.BankWork;
import io.rowlock.systemtest.process.Patroni;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a cluster and its applications through switchovers and kills of PostgreSQL's primary under Patroni. Every second event also kills
 * a node. {@code -Drowlock.systemtest.failovers=<number>} sets the number of events.
 */
@LongTier
@Timeout(value = 3, unit = TimeUnit.HOURS)
class PatroniTest {
    private static final int EVENTS = Integer.getInteger("rowlock.systemtest.failovers", 20);
    private static final String URL = "quarkus.datasource.jdbc.url";

    /** Their names differ by one in the last character, so they cover all coordinator slots. */
    private static final List<String> GROUPS =
            IntStream.range(0, 64).mapToObj(i -> "probe-" + (char) ('0' + i)).toList();

    private final Timeline timeline = new Timeline();

    @BeforeAll
    static void needsRowlock() {
        assumeTrue(Target.current() == Target.ROWLOCK);
    }

    @Test
    void withASynchronousStandbyNothingIsLostOrRepeated() throws IOException {
        Ledger ledger = new Ledger(LedgerApplication.QUARKUS, LedgerApplication.QUARKUS);
        try (Patroni patroni = new Patroni(true)) {
            patroni.start();
            ledger.createCreditDatabase(patroni);
            Cluster cluster = Cluster.direct("patroni-synchronous", id -> {
                Map<String, String> settings = ledger.nodeSettings(id);
                settings.put(URL, patroni.url());
                return settings;
            });
            try {
                cluster.startOn(patroni);
                LedgerScenario scenario = new LedgerScenario(ledger, cluster);
                scenario.run(sender -> {
                    scenario.awaitBooked(sender);
                    try (BankWork bank = new BankWork(cluster)) {
                        runEvents(patroni, cluster, false, () -> {
                            bank.awaitProgress();
                            scenario.awaitBooked(sender);
                        });
                        bank.finish();
                    }
                });
                assertThat(cluster.node(1)
                                .run("doctor", "--json", "-b", cluster.bootstrap())
                                .out())
                        .contains("problems")
                        .doesNotContain("data-loss");
            } finally {
                ledger.stop();
                cluster.stop();
            }
        }
    }

    /** Lost commits end exactly-once processing, so the bank only has to continue. */
    @Test
    void withAnAsynchronousStandbyNoAcknowledgedRecordIsLost() throws IOException, SQLException {
        try (Patroni patroni = new Patroni(false)) {
            patroni.start();
            Cluster cluster = Cluster.direct("patroni-asynchronous", Map.of(URL, patroni.url()));
            try {
                cluster.startOn(patroni);
                try (BankWork bank = new BankWork(cluster)) {
                    runEvents(patroni, cluster, true, bank::awaitProgress);
                }
            } finally {
                cluster.stop();
            }
        }
    }

    /** Also writes records with {@code acks=all}, and checks them. */
    private void runEvents(Patroni patroni, Cluster cluster, boolean losesCommits, Runnable awaitProgress)
            throws SQLException {
        String topic = Ledger.topic(cluster, "records");
        Traffic traffic = new Traffic(cluster, topic, Ledger.PARTITIONS, Duration.ofMillis(50));
        try (traffic;
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", cluster.bootstrap(), "retry.backoff.max.ms", 100))) {
            awaitProgress.run();
            for (int event = 0; event < EVENTS; event++) {
                commit(admin, topic);
                runEvent(event, patroni, cluster, losesCommits, () -> commit(admin, topic));
                patroni.repair();
                cluster.awaitInSync(topic);
                cluster.electPreferredLeaders(topic);
                cluster.awaitSpread();
                awaitProgress.run();
            }
        }
        OffsetLedger stored = new OffsetLedger();
        Clients.readAll(cluster, Clients.partitions(topic, Ledger.PARTITIONS), Map.of())
                .forEach(record -> stored.add(new TopicPartition(topic, record.partition()), record.offset()));
        assertThat(stored.missing(traffic.acknowledged())).as("lost records").isEmpty();
        assertThat(traffic.acknowledged().repeated())
                .as("offsets that went to a second record")
                .isZero();
        assertThat(traffic.acknowledged().missing(stored))
                .as("repeated records")
                .isEmpty();
        timeline.add("the log has all " + stored.distinct() + " acknowledged records");
    }

    /** Four events in a row have all combinations. */
    private void runEvent(int event, Patroni patroni, Cluster cluster, boolean losesCommits, Runnable commit)
            throws SQLException {
        boolean killsPrimary = event % 4 == 1 || event % 4 == 2;
        boolean killsNode = event % 2 == 1;
        int id = 1 + event % Cluster.NODES;
        if (killsPrimary && losesCommits) {
            patroni.stallReplication();
            commit.run();
        }
        if (killsNode) {
            cluster.node(id).kill();
            if (killsPrimary && losesCommits) {
                // The standbys lack these elections, and still have the killed node as a leader.
                cluster.awaitDeposed(id);
            }
        }
        if (killsPrimary) {
            patroni.killPrimary();
        } else {
            patroni.switchOver();
        }
        long writable = System.nanoTime();
        if (killsNode && losesCommits) {
            // After an asynchronous promotion, the cluster waits for every node.
            cluster.node(id).start();
        }
        commit.run();
        timeline.add("event %d, %s %s: commits resumed %d ms after the new primary's first write"
                .formatted(
                        event + 1,
                        killsPrimary ? "kill" : "switchover",
                        killsNode ? "with node " + id + " killed" : "with all nodes alive",
                        Duration.ofNanos(System.nanoTime() - writable).toMillis()));
        if (killsNode && !losesCommits) {
            cluster.node(id).start();
        }
    }

    /** Returns when every coordinator has committed an offset. */
    private static void commit(Admin admin, String topic) {
        Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0, Clients.uniqueName("commit")));
        GROUPS.stream()
                .map(group -> admin.alterConsumerGroupOffsets(group, offsets).all())
                .toList()
                .forEach(Clients::done);
    }
}
