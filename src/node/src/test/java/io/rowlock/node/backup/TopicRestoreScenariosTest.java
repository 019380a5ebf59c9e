package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.SimSite;
import io.rowlock.broker.simulation.SiteTopics;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SafetyTier
class TopicRestoreScenariosTest {
    private static final String ORDERS = "orders";

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final SimSite site = new SimSite(1, Map.of(), null);
    private final SiteTopics topics = new SiteTopics(site);

    @BeforeEach
    void start() {
        site.bucket.retention = Duration.ofMinutes(1);
        site.bucket.sections.addAll(new SimulatedBackups().sections(site));
        site.create(ORDERS, Map.of("max.message.bytes", "5000", "retention.ms", "86400000"));
        site.restart();
        site.produce(ORDERS, null, record("a"));
        site.awaitBackup();
    }

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    private RecordBatchBuilder record(String key) {
        return new RecordBatchBuilder(CompressionType.NONE)
                .add(site.clock().wallMillis(), key.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private RestoreTopicRequest request() {
        return topics.request(ORDERS);
    }

    @Test
    void aTopicReturnsWithItsLastRecordAndItsSettings() {
        site.produce(ORDERS, null, record("b").producer(7, (short) 0, 0));
        topics.delete(ORDERS);
        assertThat(topics.deleted())
                .singleElement()
                .matches(each -> each.complete() && each.name().equals(ORDERS));
        RestoreTopicRequest request = request();
        RestoreTopicResponse started = topics.restore(request);
        assertThat(started.warnings()).singleElement().asString().contains("retention.ms was 86400000");
        assertThat(topics.send(request).topicId()).as("a repeated request").isEqualTo(started.topicId());
        assertThat(topics.send(request().setReplace(true)).errorMessage()).contains("restored already");

        site.produce(ORDERS, null, record("c").producer(7, (short) 0, 0));
        assertThat(site.read(ORDERS, 0, 0)).isEqualTo(Map.of(0L, "a=", 1L, "b=", 3L, "c="));
        assertThat(Objects.requireNonNull(site.image().topic(ORDERS)).configs())
                .containsEntry("max.message.bytes", "5000")
                .containsEntry("retention.ms", "-1");
        assertThat(site.problems()).isEmpty();
    }

    @Test
    void aRejectedRequestChangesNothing() {
        assertThat(topics.send(topics.request("other")).errorMessage()).contains("no backup");
        assertThat(topics.send(request()).errorMessage()).contains("--before and --as");
        assertThat(topics.send(request().setBeforeMs(site.clock().wallMillis()).setReplace(true))
                        .errorMessage())
                .contains("still exists");
        topics.delete(ORDERS);
        site.create("a.b", Map.of());
        assertThat(topics.send(request().setTarget("a_b")).errorMessage()).contains("collides");
        assertThat(topics.send(request().setTarget("a.b")).errorMessage()).contains("--replace");
        assertThat(topics.send(request().setTarget("../x")).errorCode())
                .isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION.code());
        assertThat(topics.send(request().setValidateOnly(true)).partitions()).hasSize(1);
        assertThat(TopicRestore.in(site.image())).isEmpty();
    }

    @Test
    void aRestoreReservesTheNameAndOutlastsTheRetention() {
        topics.delete(ORDERS);
        UUID id = topics.send(request()).topicId();
        assertThat(topics.send(request()).topicId()).isEqualTo(id);
        site.node.kill();
        site.create(ORDERS, Map.of());
        assertThat(site.image().topic(ORDERS)).isNull();
        site.advance(120);
        site.restart();
        site.advance(5);
        assertThat(site.read(ORDERS)).containsExactly("a=");
    }

    @Test
    void aReplacedSuccessorCanBeRestoredToo() {
        topics.delete(ORDERS);
        site.create(ORDERS, Map.of());
        site.produce(ORDERS, null, record("late"));
        site.awaitBackup();
        topics.restore(request().setReplace(true));
        topics.restore(request().setTarget("successor"));
        assertThat(site.read(ORDERS)).containsExactly("a=");
        assertThat(site.read("successor")).containsExactly("late=");
    }

    @Test
    void aProtectionDuringTheLastUploadEndsTheDeletion() {
        site.bucket.stall(site.node, 5_000);
        assertThat(topics.delete(ORDERS)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        Wait.result(site.store()
                .alterConfigs(List.of(new ConfigChange(
                        new ConfigResource.Topic(ORDERS),
                        (configs, overrides) -> new ConfigChange.Decision.Replace(
                                BackupScenarios.with(configs, "deletion.protection", "true"))))));
        site.produce(ORDERS, null, record("b"));
        assertThat(topics.delete(ORDERS)).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(site.read(ORDERS)).containsExactly("a=", "b=");
        assertThat(topics.deleted()).isEmpty();
    }

    @Test
    void aDamagedBackupReplacesNothing() throws IOException {
        topics.delete(ORDERS);
        String chunk = chunks().get(0);
        flipABit(chunk);
        site.create(ORDERS, Map.of());
        site.produce(ORDERS, null, record("late"));
        topics.send(request().setReplace(true));
        site.advance(5);
        assertThat(site.read(ORDERS)).containsExactly("late=");
        assertThat(site.problems()).singleElement().asString().contains("has failed", chunk);
        topics.send(request().setCancel(true));
        assertThat(site.problems()).isEmpty();
    }

    private List<String> chunks() {
        return site.bucket.objects.keys().stream()
                .filter(key -> key.endsWith(".chunk"))
                .toList();
    }

    private String writeChunk(String topic) {
        List<String> earlier = chunks();
        site.produce(topic, null, record("b"));
        site.awaitBackup();
        return chunks().stream().filter(key -> !earlier.contains(key)).findAny().orElseThrow();
    }

    private void flipABit(String chunk) throws IOException {
        byte[] bytes = site.objects().get(chunk, 0, 10_000);
        bytes[30] ^= 1;
        site.objects().delete(List.of(chunk));
        site.objects().put(chunk, List.of(bytes));
    }

    @Test
    void recordsThatAnOperatorHasGivenUpHoldNoLaterLeaderBack() throws IOException {
        flipABit(writeChunk(ORDERS));
        topics.delete(ORDERS);
        topics.restore(request());
        for (String value : List.of("true", "false")) {
            site.advance(5);
            assertThat(site.alter(ORDERS, "remote.log.copy.disable", value)).isEqualTo(ErrorCode.NONE);
        }
        site.awaitBackup();
        site.restart();
        assertThat(site.read(ORDERS)).containsExactly("a=");
    }

    @Test
    void aDamagedChunkOfARestoredTieredTopicIsAProblemUntilItsRepair() throws IOException {
        site.create("tiered", Map.of("remote.storage.enable", "true"));
        writeChunk("tiered");
        topics.delete("tiered");
        List<String> earlier = chunks();
        topics.restore(topics.request("tiered"));
        site.advance(3);
        List<String> copies =
                chunks().stream().filter(key -> !earlier.contains(key)).toList();
        for (String chunk : copies) {
            flipABit(chunk);
        }
        var fetch = new FetchRequest()
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopic("tiered")
                        .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(1_000)))));
        site.call(
                12,
                fetch,
                FetchResponse.class,
                response -> response.responses().get(0).partitions().get(0).errorCode() != 0);
        site.advance(70);
        assertThat(site.problems()).singleElement().asString().contains("bucket-failing");
        site.node.kill();
        site.restart();
        site.advance(5);
        assertThat(site.problems())
                .as("after a restart")
                .singleElement()
                .asString()
                .contains("bucket-failing");

        for (String chunk : copies) {
            flipABit(chunk);
        }
        site.advance(25);
        assertThat(site.problems()).isEmpty();
    }

    @Test
    void anIdFindsAShortLivedTopicThatOnlyManifestsHave() {
        site.create("brief", Map.of());
        writeChunk("brief");
        UUID id = Objects.requireNonNull(site.image().topic("brief")).id();
        Wait.result(site.store().deleteTopics(List.of(id)));
        for (int i = 0; i < 10; i++) {
            site.advance(1);
            assertThat(topics.send(topics.request("brief").setFormerId(id).setValidateOnly(true))
                            .errorMessage())
                    .isNull();
        }
    }

    @Test
    void aLeaderDoesNotStartWithoutTheRestoredRecords() {
        site.create("lost", new RestoredTopic(new UUID(1, 1), 0, 1, 0, List.of(5L)).addTo(Map.of()));
        site.advance(30);
        assertThat(site.problems()).anyMatch(each -> each.message().contains("lacks its restored records"));

        assertThat(site.alter("lost", "remote.log.copy.disable", "true")).isEqualTo(ErrorCode.NONE);
        site.produce("lost", null, record("b"));
        assertThat(site.alter("lost", "remote.log.copy.disable", "false")).isEqualTo(ErrorCode.NONE);
        site.restart();
        assertThat(site.read("lost")).containsExactly("b=");
    }

    @Test
    void aDeletionDuringAnOutageOfTheBucketWaitsForTheUpload() {
        site.bucket.retention = Duration.ofHours(1);
        site.restart();
        site.advance(20);
        site.bucket.setFailures(site.node, 1_000);
        site.produce(ORDERS, null, record("b"));
        assertThat(topics.delete(ORDERS)).isNotEqualTo(ErrorCode.NONE);
        site.advance(30);
        assertThat(site.image().topic(ORDERS)).isNotNull();

        site.bucket.setFailures(site.node, 0);
        for (int second = 0; second < 120 && site.image().topic(ORDERS) != null; second++) {
            site.advance(1);
        }

        assertThat(site.image().topic(ORDERS)).isNull();
        assertThat(topics.restore(request()).warnings()).noneMatch(each -> each.contains("backup lacks"));
        assertThat(site.read(ORDERS)).containsExactly("a=", "b=");
    }

    @Test
    void aTieredTopicThatUploadsNothingMoreIsDeletedAtOnce() {
        site.create("tiered", Map.of("remote.storage.enable", "true", "remote.log.copy.disable", "true"));
        site.produce("tiered", null, record("a"));
        topics.delete("tiered");
        site.advance(8);
        assertThat(site.image().topic("tiered")).isNull();
    }

    @Test
    void aForcedDeletionDuringAnOutageOfTheBucketReportsWhatItLoses() {
        site.alter("", "delete.topic.force", ORDERS);
        site.advance(20);
        site.bucket.setFailures(site.node, 1_000);
        site.produce(ORDERS, null, record("b"));
        topics.delete(ORDERS);
        site.advance(8);
        assertThat(site.image().topic(ORDERS)).isNull();
        assertThat(site.problems()).anyMatch(each -> each.message().contains("partition 0 from offset 1"));
        site.bucket.setFailures(site.node, 0);
        site.advance(5);
        assertThat(topics.restore(request()).warnings()).anyMatch(each -> each.contains("backup lacks"));
        assertThat(site.read(ORDERS)).containsExactly("a=");
    }

    @Test
    void aTrimmedTopicReturnsUnderAnotherName() {
        long before = site.clock().wallMillis();
        site.advance(1);
        var trim = new DeleteRecordsRequest()
                .setTimeoutMs(2_000)
                .setTopics(List.of(new DeleteRecordsRequest.DeleteRecordsTopic()
                        .setName(ORDERS)
                        .setPartitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().setOffset(1)))));
        site.call(
                2,
                trim,
                DeleteRecordsResponse.class,
                response -> response.topics().get(0).partitions().get(0).lowWatermark() == 1);
        topics.delete(ORDERS);
        topics.restore(request().setBeforeMs(before).setTarget("earlier"));
        assertThat(site.read("earlier")).containsExactly("a=");

        assertThat(topics.restore(request()).partitions().get(0).startOffset()).isOne();
        site.produce(ORDERS, null, record("b"));
        // A boundary takes the first offset if the last backup still listed the trimmed chunk.
        assertThat(site.read(ORDERS, 0, 1).values()).containsExactly("b=");
    }

    /** The upload ends at the open transaction, and so before the markers of the other two. */
    @Test
    void transactionsKeepTheirOutcomesWithoutTheirMarkers() {
        site.alter("", "delete.topic.force", ORDERS);
        List<EndTxnRequest> ends = List.of(begin("aborted"), begin("committed").setCommitted(true));
        EndTxnRequest open = begin("open");
        ends.forEach(end -> site.call(5, end, EndTxnResponse.class, response -> response.errorCode() == 0));
        topics.delete(ORDERS);
        site.produce(
                ORDERS,
                "open",
                record("more")
                        .producer(open.producerId(), open.producerEpoch(), 1)
                        .transactional(),
                ErrorCode.POLICY_VIOLATION);
        site.advance(8);
        assertThat(site.problems()).singleElement().asString().contains("from offset 3", "open transaction");
        topics.restore(request());
        assertThat(site.read(ORDERS)).containsExactly("a=", "committed=");
    }

    private EndTxnRequest begin(String id) {
        var producer = site.call(
                5,
                new InitProducerIdRequest().setTransactionalId(id).setTransactionTimeoutMs(60_000),
                InitProducerIdResponse.class,
                response -> response.errorCode() == 0);
        site.produce(
                ORDERS,
                id,
                record(id)
                        .producer(producer.producerId(), producer.producerEpoch(), 0)
                        .transactional());
        return new EndTxnRequest()
                .setTransactionalId(id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch());
    }
}
