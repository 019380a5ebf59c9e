package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The likeliest events of a year, with Quarkus and the manual's Python programs. */
@SafetyTier
class OrdinaryYearTest extends Year {

    @Override
    List<Service> install(Services catalog) throws Exception {
        List<Service> all = new ArrayList<>(List.of(catalog.quarkus("quarkus")));
        all.addAll(catalog.python());
        return all;
    }

    @Test
    @Order(1)
    void aStopOutlastsTheRetentionOfOffsets() throws Exception {
        stopAll();
        payments.send(20);
        for (String group : List.of("paused", "console-consumer-1")) {
            Clients.done(site.admin
                    .alterConsumerGroupOffsets(
                            group, Map.of(new TopicPartition(Site.TOPIC, 0), new OffsetAndMetadata(0)))
                    .all());
        }
        site.metadata.own(
                "UPDATE rowlock.consumer_group SET phase_since = phase_since - interval '30 days'",
                "UPDATE rowlock.committed_offset SET committed_at = committed_at - interval '30 days'");
        site.metadata.await("SELECT group_id FROM rowlock.v_committed_offsets WHERE group_id = 'console-consumer-1'");
        assertThat(Clients.committed(site.admin, "paused")).hasSize(1);
        Clients.done(site.admin.deleteConsumerGroups(List.of("paused")).all());

        for (Subscriber each : services.get(0).subscribers) {
            if (!each.isInbox()) {
                assertThat(Clients.committed(site.admin, each.name()))
                        .as("the offsets of %s", each.name())
                        .hasSize(2);
            }
        }
    }

    @Test
    @Order(2)
    void aTrimOvertakesStoppedConsumers() throws Exception {
        stopAll();
        long lost = payments.sendExpendable();
        payments.sendTo(0, 30);
        site.shop.await("SELECT min(next_offset) > " + lost + " FROM rowlock.sink_position WHERE partition = 0", "t");
        String groups = Long.toString(
                subscribers().stream().filter(each -> !each.isInbox()).count());
        String surveyed = "SELECT count(*) FROM rowlock.v_consumers WHERE topic = 'payments' AND kind <> 'inbox' AND ";
        site.metadata.await(surveyed + "lag > 30", groups);
        Clients.done(site.admin
                .deleteRecords(Map.of(new TopicPartition(Site.TOPIC, 0), RecordsToDelete.beforeOffset(lost + 1)))
                .all());
        site.metadata.await(surveyed + "lost_records = 1", groups);
        startAll();
        account();

        site.metadata.await("SELECT count(*) FROM rowlock.entry WHERE kind = 'loss'", groups);
        assertThat(site.rowlock("doctor").out()).contains("offset " + lost + " of partition 0. Its group: python-own.");
        site.rowlock("doctor --acknowledge all").expectSuccess();
        for (Service service : services) {
            service.subscribers.stream()
                    .filter(each -> !each.isInbox())
                    .forEach(each -> assertThat(service.output())
                            .contains("Group %s has lost the offsets %s to %s of payments-0"
                                    .formatted(each.name(), lost, lost)));
        }
    }

    @Test
    @Order(3)
    void aPartitionIsAddedWhileConsumersAreDown() throws Exception {
        Clients.done(site.admin
                .alterConsumerGroupOffsets("stock", Map.of(new TopicPartition(Site.TOPIC, 1), new OffsetAndMetadata(0)))
                .all());
        stopAll();
        Clients.done(site.admin
                .createPartitions(Map.of(Site.TOPIC, NewPartitions.increaseTo(3)))
                .all());
        payments.sendTo(2, 30);

        try (Consumer<byte[], byte[]> stock =
                Clients.consumer(site.cluster, Map.of("group.id", "stock", "auto.offset.reset", "latest"))) {
            TopicPartition added = new TopicPartition(Site.TOPIC, 2);
            stock.assign(List.of(added));
            assertThat(stock.position(added)).isZero();
        }
    }

    @Test
    @Order(4)
    void aDeploymentInterruptsABacklog() throws Throwable {
        duringBacklog(60, this::stopAll);
    }

    @Test
    @Order(5)
    void theDatabaseRestartsDuringABacklog() throws Throwable {
        duringBacklog(60, () -> {
            site.shopServer.stop();
            try {
                site.awaitProblems("outbox-failing");
            } finally {
                site.shopServer.startAgain();
            }
        });
    }

    @Test
    @Order(6)
    void theTopicIsRecreatedWhileConsumersAreDown() throws Exception {
        stopAll();
        recreateTopic();
    }

    @Test
    @Order(7)
    void theTopicIsRecreatedUnderRunningConsumers() throws Exception {
        recreateTopic();
    }

    private void recreateTopic() throws SQLException {
        site.deleteTopic();
        site.createTopic(Site.TOPIC, 3);
        payments.send(25);
        startAll();
        site.shop.await("SELECT count(*) = (SELECT count(*) FROM rowlock.v_inboxes) FROM rowlock.v_sink_parked", "t");
        site.awaitProblems("sink-parked");
        site.shop.query("SELECT rowlock.discard_sink_parked(id) FROM rowlock.v_sink_parked");
    }

    @Test
    @Order(8)
    void aDeletedTopicWithABacklogIsWrittenToAndRestored() throws Exception {
        stopAll();
        // Like full inboxes, closed ones leave their backlog in the topic.
        site.shop.run("SELECT rowlock.close_inbox('inbox-letters/payments'), rowlock.close_inbox('billing')");
        payments.send(30);
        site.deleteTopic();
        site.shop.run("SELECT rowlock.open_inbox('billing', 'payments')");
        payments.sendThroughOutbox();
        site.shop.run("SELECT rowlock.produce('receipts', 'other'::text, 'topics do not wait'::text)");
        site.shop.await("SELECT topic FROM rowlock.outbox", Site.TOPIC);
        await(
                "the doctor names the topic",
                () -> assertThat(site.rowlock("doctor").out()).contains("Topic payments is deleted"));

        site.rowlock("topic restore payments --replace --yes").expectSuccess();
    }

    @Test
    @Order(9)
    void invalidPaymentsFailWithAndWithoutAnException() throws Exception {
        payments.sendInvalid();
        payments.sendTo(0, 5);
        account();

        assertThat(payments.deadLetters(services.get(0).subscribers))
                .allSatisfy((topic, letters) -> assertThat(letters)
                        .allSatisfy((payment, reason) -> assertThat(reason)
                                .contains(
                                        switch (topic.contains("plain") ? 0 : Math.floorMod(payment, 4)) {
                                            case 2 -> "marked for rollback";
                                            case 3 -> "transaction is aborted";
                                            default -> "Payment " + payment + " is invalid";
                                        })));
        site.awaitProblems("unhandled-dead-letters");
        Clients.done(site.admin
                .deleteRecords(subscribers().stream()
                        .filter(Subscriber::hasDeadLetters)
                        .collect(Collectors.toMap(
                                each -> new TopicPartition(each.deadLetterTopic(), 0),
                                each -> RecordsToDelete.beforeOffset(-1))))
                .all());
        payments.beginEvent();
    }

    /** Gives the positions an epoch of which the leader has no record, as they have after an unclean election. */
    @Test
    @Order(10)
    void aLeaderHasOlderRecordsAtThePositions() throws Exception {
        payments.sendTo(0, 1);
        account();
        stopAll();
        payments.sendTo(0, 10);
        int lostEpoch = site.moveLeadership();
        site.moveLeadership();
        String ofLibraries = " WHERE partition_index = 0 AND leader_epoch IS NOT NULL";
        site.shop.own("UPDATE rowlock.consumer_position SET leader_epoch = " + lostEpoch + ofLibraries
                + " AND topic = 'payments'");
        site.metadata.own("UPDATE rowlock.consumer_position SET leader_epoch = " + lostEpoch + ", max_epoch = "
                + lostEpoch + ofLibraries);
        startAll();
        account();

        for (Service service : services) {
            service.subscribers.stream()
                    .filter(each ->
                            !each.isInbox() && !each.mayRepeat() && !each.name().startsWith("python"))
                    .forEach(each -> assertThat(service.output())
                            .containsPattern("Group " + each.name() + " continues at .* after an unclean election"));
        }
    }

    @Test
    @Order(11)
    void aBrokenReleaseIsRolledBack() throws Exception {
        services.get(0).stop();
        Service broken = new Services(site).quarkus("broken", "-Dyear.broken=true");
        broken.start();
        try {
            payments.sendTo(1, 10);
            await(
                    "the health data names the record",
                    () -> assertThat(broken.health())
                            .containsPattern(
                                    "payments-1 is blocked at offset \\d+ .* since 20\\d\\d-.*This release is broken"));
            await(
                    "the cluster names the exception",
                    () -> assertThat(site.rowlock("topic describe payments").err())
                            .containsPattern("keeps failing at offset \\d+ of payments-1: .*This release is broken"));
        } finally {
            broken.stop();
        }
    }

    @Test
    @Order(12)
    void namedConsumersStopForTenTimesTheRetention() throws Exception {
        site.rowlock("topic alter payments --config retention.consumers=*").expectSuccess();
        stopAll();
        payments.send(30);
        site.rowlock("topic alter payments --config retention.ms=1000 --yes").expectSuccess();
        try {
            site.metadata.await(
                    "SELECT lag_seconds >= 12 FROM rowlock.v_consumers WHERE topic = 'payments' AND name = 'python-own'",
                    "t");
            startAll();
            account();
            // This group has not run since before the topic was re-created, and retention waits for it too.
            site.metadata.await("SELECT lag > 30 FROM rowlock.v_consumers WHERE name = 'stock'", "t");
            Clients.done(site.admin.deleteConsumerGroups(List.of("stock")).all());
            site.metadata.await(
                    "SELECT bool_and(log_start_offset = high_watermark) FROM rowlock.partition_progress"
                            + " JOIN rowlock.topic USING (topic_id) WHERE name = 'payments'",
                    "t");
        } finally {
            site.rowlock("topic alter payments --delete-config retention.ms --delete-config retention.consumers --yes")
                    .expectSuccess();
        }
    }

    @Test
    @Order(13)
    void aProducersTransactionIsAborted() {
        payments.sendAborted(100);
        payments.sendTo(0, 5);
    }

    @Test
    @Order(14)
    void oldRecordsAreCopiedAndTheirTopicIsReconfigured() {
        Archive archive = new Archive(site);
        archive.copyMonthOldRecords();
        archive.awaitRetentionBeside("archive");
        archive.assertComplete();

        site.rowlock("topic alter archive --config retention.ms=365d").expectSuccess();
        archive.replaceSettings("max.message.bytes", "2000000");
        assertThat(site.rowlock("topic describe archive").out()).contains("retention.ms");

        site.rowlock("topic alter archive --config cleanup.policy=compact --config max.compaction.lag.ms=1000 --yes")
                .expectSuccess();
        archive.assertCompleteAfterCompaction();
    }

    @Test
    @Order(15)
    void aLimitIsRaisedAfterTheOutboxHasHitIt() {
        site.rowlock("topic create prices --config max.message.bytes=200").expectSuccess();
        site.shop.run("SELECT rowlock.produce('prices', 'tea'::text, repeat('1', 300))");
        site.shop.await("SELECT topic FROM rowlock.v_outbox_parked", "prices");
        site.shop.run("SELECT rowlock.produce('prices', 'tea'::text, '2'::text)");
        site.rowlock("topic alter prices --delete-config max.message.bytes").expectSuccess();

        await(
                "both prices have arrived, in order",
                () -> assertThat(Clients.readAll(site.cluster, Clients.partitions("prices", 1), Map.of()))
                        .map(record -> record.value().length)
                        .containsExactly(300, 1));
    }

    @Test
    @Order(16)
    void aStockConsumerStopsForLongerThanTheDefaultRetention() {
        Archive archive = new Archive(site);
        String topic = Clients.topic(site.cluster, "reports", 1, Map.of());
        List<TopicPartition> partitions = Clients.partitions(topic, 1);
        Wait.await("the coordinator knows the topic")
                .ignoreExceptionsMatching(e -> e.getCause() instanceof UnknownTopicOrPartitionException)
                .untilAsserted(() -> Clients.done(site.admin
                        .alterConsumerGroupOffsets("reporting", Map.of(partitions.get(0), new OffsetAndMetadata(0)))
                        .all()));
        Clients.fill(site.cluster, partitions, 1_010);
        site.rowlock("cluster config --config log.retention.ms=1000 --yes").expectSuccess();
        try {
            archive.awaitRetentionBeside(topic);
            try (Consumer<byte[], byte[]> stock =
                    Clients.consumer(site.cluster, Map.of("group.id", "reporting", "auto.offset.reset", "latest"))) {
                stock.assign(partitions);
                assertThat(Clients.pollCount(stock, 1_010)).hasSize(1_010);
            }
        } finally {
            site.rowlock("cluster config --delete-config log.retention.ms --yes")
                    .expectSuccess();
            Clients.done(site.admin.deleteTopics(List.of(topic)).all());
        }
    }

    @Test
    @Order(17)
    void theLeaderLosesItsDiskAfterWritesWithAcksOne() {
        RowlockProcess leader = site.cluster.node(site.leader());
        payments.sendWithAcksOne(50);
        leader.kill();
        ServerProcess.deleteTree(leader.dataDirectory());
        leader.start();
        site.cluster.awaitInSync(Site.TOPIC);
        new Archive(site).assertComplete();
    }

    @Test
    @Order(18)
    void aServiceIsKilledDuringABacklog() throws Throwable {
        duringBacklog(60, services.get(0)::kill);
    }
}
