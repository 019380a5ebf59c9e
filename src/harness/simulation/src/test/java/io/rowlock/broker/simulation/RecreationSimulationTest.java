package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.store.NewPartitions;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import io.rowlock.testkit.Mutant.Change;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.seed.Simulation;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecreationSimulationTest {

    private static final String TOPIC = "payments";

    private final SeededSimulation simulation = new RecreationSimulation();
    private final QuietLog quiet = new QuietLog("io.rowlock");

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    @Test
    @Simulation
    void aRecreatedTopicReusesNoOffset() throws InterruptedException {
        simulation.assertPasses(24, "continued topics");
    }

    @Test
    @SafetyTier
    void findsADeletionThatDoesNotStopWrites() throws Exception {
        simulation.assertFinds(
                "a deletion does not stop writes",
                new Change("partition.LinkedLog", "partition.settings().remote().deleting()", "false"),
                RecreationSimulation.RULE);
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        a position,                       payments, true,   0, 2
        no position,                      other,    true,   0, 2
        the setting is off,               payments, false,  0, 0
        a database that does not respond, other,    true,  60, 2
        """)
    void everyTopicContinuesUnlessTheSettingIsOff(
            String situation, String consumed, String setting, int latencySeconds, long start) {
        SimSite site = new SimSite(1, Map.of("recreated.topics.continue.offsets", setting), null);
        SimOutbox database = startWithPosition(site, consumed);
        site.write(TOPIC, "a", "b");
        database.bytesPerSecond = 1;
        database.latency = Duration.ofSeconds(latencySeconds);

        recreate(site);
        site.write(TOPIC, "c");
        site.node.losePower();
        site.restart();
        site.awaitBackup();

        assertThat(site.read(TOPIC, 0, start)).as(situation).isEqualTo(Map.of(start, "c=c"));
        assertThat(Loss.in(site.image())).isEmpty();
    }

    @Test
    @SafetyTier
    void aPartitionThatReturnsLaterContinuesToo() {
        SimSite site = new SimSite(1, Map.of(), null);
        startWithPosition(site, TOPIC);
        addPartition(site);
        site.write(TOPIC, "a", "b");

        recreate(site);
        recreate(site);
        addPartition(site);
        site.write(TOPIC, "c");

        assertThat(site.read(TOPIC, 1, 2)).isEqualTo(Map.of(2L, "c=c"));
        assertThat(site.topic(TOPIC).partitions().get(1).leaderEpoch()).isGreaterThanOrEqualTo(2);
    }

    @Test
    @SafetyTier
    void aRestoreOverARecreatedTopicWithRecordsIsALoss() {
        SimSite site = new SimSite(1, Map.of(), null);
        site.bucket.retention = Duration.ofHours(1);
        startWithPosition(site, TOPIC);
        site.write(TOPIC, "a", "b");
        recreate(site);
        site.write(TOPIC, "c");

        RestoreTopicResponse plan = site.call(
                0,
                new RestoreTopicRequest()
                        .setName(TOPIC)
                        .setTarget(TOPIC)
                        .setReplace(true)
                        .setAttemptId(site.world.random.uuid()),
                RestoreTopicResponse.class,
                response -> response.errorCode() == 0);
        assertThat(plan.warnings()).anyMatch(each -> each.contains("would skip their backlog"));
        site.await(site::problems, () -> TopicRestore.in(site.image()).isEmpty());
        awaitOnNode(site, plan);

        assertThat(site.read(TOPIC)).containsExactly("a=a", "b=b");
        assertThat(Loss.in(site.image())).anyMatch(loss -> loss.message().contains("skips its backlog"));
    }

    @SafetyTier
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        a position,                   false, false, the position sql in database shop
        a position; deleted topic,    false, true,  the position sql in database shop
        an inbox,                     true,  false, the inbox sink-0 in database shop
        an inbox; deleted topic,      true,  true,  the inbox sink-0 in database shop
        """)
    void aRestoreThatSkipsABacklogNeedsAnOption(String situation, boolean isInbox, boolean isDeleted, String consumer) {
        SimSite site = new SimSite(1, Map.of(), null);
        site.bucket.retention = Duration.ofHours(1);
        SiteTopics topics = new SiteTopics(site);
        SimOutbox database = startWithPosition(site, TOPIC);
        site.write(TOPIC, "a", "b");
        RestoreTopicRequest request =
                topics.request(TOPIC).setFormerId(site.topic(TOPIC).id()).setReplace(!isDeleted);
        recreate(site);
        site.write(TOPIC, "c");
        if (isInbox) {
            SimInbox inbox = SimInbox.withoutWorkers(site.world, database, TOPIC);
            site.await(site::problems, () -> !inbox.isEmpty());
        } else {
            database.positions.put(TOPIC, new SimOutbox.Position(3, site.world.nowMillis()));
        }
        if (isDeleted) {
            delete(site);
        }

        assertThat(topics.send(request).errorMessage()).as(situation).contains(consumer, "--as", "--skip-backlog");
        assertThat(TopicRestore.in(site.image())).isEmpty();
        topics.restore(topics.request(TOPIC).setFormerId(request.formerId()).setTarget("other"));
        awaitOnNode(site, topics.restore(request.setSkipBacklog(true)));
        assertThat(site.read(TOPIC)).containsExactly("a=a", "b=b");
    }

    @Test
    @SafetyTier
    void aRestoreKeepsARecreatedTopicThatIsReadDuringTheCopy() {
        SimSite site = new SimSite(1, Map.of(), null);
        site.bucket.retention = Duration.ofHours(1);
        SiteTopics topics = new SiteTopics(site);
        SimOutbox database = startWithPosition(site, TOPIC);
        site.write(TOPIC, "a", "b");
        recreate(site);
        site.write(TOPIC, "c");

        assertThat(topics.send(topics.request(TOPIC).setReplace(true)).errorMessage())
                .isNull();
        database.positions.put(TOPIC, new SimOutbox.Position(3, site.world.nowMillis()));
        site.await(
                site::problems,
                () -> !TopicRestore.in(site.image(), TopicRestore.Phase.FAILED).isEmpty());

        assertThat(site.problems().toString()).contains("would skip their backlog");
        assertThat(site.read(TOPIC)).containsExactly("c=c");
    }

    /** Until the node has seen the store's change, the name means the replaced topic. */
    private static void awaitOnNode(SimSite site, RestoreTopicResponse plan) {
        site.call(
                12,
                new MetadataRequest().setTopics(null),
                MetadataResponse.class,
                response -> response.topics().stream()
                        .anyMatch(each -> each.topicId().equals(plan.topicId())));
    }

    private static SimOutbox startWithPosition(SimSite site, String topic) {
        SimOutbox database = new SimOutbox(site.world, "shop");
        database.positions.put(topic, new SimOutbox.Position(1, site.world.nowMillis()));
        site.world.outboxes.add(database);
        site.create(TOPIC, Map.of());
        site.restart();
        return database;
    }

    private static void recreate(SimSite site) {
        delete(site);
        site.create(TOPIC, Map.of());
        site.advance(10);
    }

    private static void delete(SimSite site) {
        site.call(
                5,
                new DeleteTopicsRequest().setTopicNames(List.of(TOPIC)).setTimeoutMs(20_000),
                DeleteTopicsResponse.class,
                response -> site.image().topic(TOPIC) == null);
    }

    private static void addPartition(SimSite site) {
        Wait.result(site.store()
                .addPartitions(List.of(new NewPartitions(site.topic(TOPIC).id(), 1, List.of(List.of(1))))));
    }
}
