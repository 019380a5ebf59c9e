package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.erasure.DeletionState;
import io.rowlock.log.file.LogFiles;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ScrubRequest;
import io.rowlock.protocol.message.ScrubResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.QuietLog;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@SafetyTier
class ErasureScenariosTest {
    private static final String PEOPLE = "people";
    private static final String SECRET = "12 Secret Street";

    @AutoClose
    final QuietLog quiet = new QuietLog("io.rowlock");

    private final SimSite site =
            new SimSite(1, Map.of("log.erasure.interval.ms", "1000", "log.segment.delete.delay.ms", "100"), null);

    private void start(Map<String, String> configs) {
        site.create(PEOPLE, configs);
        site.restart();
        site.write(PEOPLE, "large".repeat(200));
        put(SECRET);
        site.awaitBackup();
    }

    private void put(@Nullable String value) {
        site.produce(
                PEOPLE,
                null,
                new RecordBatchBuilder(CompressionType.NONE)
                        .add(
                                site.clock().wallMillis(),
                                new byte[1],
                                value == null ? null : value.getBytes(StandardCharsets.UTF_8)));
    }

    private void alter(String name, String value) {
        assertThat(site.alter(PEOPLE, name, value)).isEqualTo(ErrorCode.NONE);
    }

    private DeletionState state(String scope) {
        return Objects.requireNonNull(
                site.image().entries().get(DeletionState.STORED).get(scope));
    }

    private void assertBecomesFinal(String scope, long deletedAt) {
        site.await(() -> state(scope), () -> state(scope).erasedBefore() > deletedAt);
        assertThat(StoredBytes.of(site.node).toString()).doesNotContain(SECRET);
        site.await(() -> state(scope), () -> state(scope).finalBefore() > deletedAt);
        assertThat(List.of(StoredBytes.of(site.node), StoredBytes.of(site.bucket))
                        .toString())
                .doesNotContain(SECRET);
    }

    @Test
    void aTombstoneIsNotFinalIfCompactionEndsBeforeTheNextCheck() {
        start(Map.of("max.compaction.lag.ms", "1000"));
        String scope = site.topic(PEOPLE).id().toString();
        alter("cleanup.policy", "compact");
        put(null);
        long deletedAt = site.clock().wallMillis();
        alter("cleanup.policy", "delete");
        site.advance(25);
        assertThat(Stream.ofNullable(
                        site.image().entries().get(DeletionState.STORED).get(scope)))
                .allMatch(state -> state.erasedBefore() < deletedAt);

        alter("cleanup.policy", "compact");
        site.advance(1);
        assertBecomesFinal(scope, deletedAt);

        site.bucket.requests.clear();
        site.advance(10);
        assertThat(site.bucket.requests)
                .as("an idle topic is not uploaded again")
                .noneMatch(key -> key.endsWith(".chunk"));
    }

    @Test
    void theDefaultLagErasesAValueFromAnIdleTopicAndKeepsRecordsWithoutAKey() {
        start(Map.of());
        site.produce(
                PEOPLE,
                null,
                new RecordBatchBuilder(CompressionType.NONE)
                        .add(site.clock().wallMillis(), null, "no key".getBytes(StandardCharsets.UTF_8)));
        put(null);
        long deletedAt = site.clock().wallMillis();
        alter("cleanup.policy", "compact");
        site.advance(2);
        assertBecomesFinal(site.topic(PEOPLE).id().toString(), deletedAt);
        assertThat(site.read(PEOPLE)).contains("null=no key");
        assertThat(StoredBytes.of(site.bucket).toString()).contains("no key");
    }

    @Test
    void aTrimBeforeTheCompactionDoesNotHideTheValueFromIt() {
        start(Map.of(
                "cleanup.policy",
                "delete",
                "min.compaction.lag.ms",
                "60000",
                "max.compaction.lag.ms",
                "60000",
                "segment.bytes",
                "1048576",
                "segment.ms",
                "600000"));
        put(null);
        long deletedAt = site.clock().wallMillis();
        site.write(PEOPLE, "later");
        alter("cleanup.policy", "compact,delete");
        site.advance(3);
        // A round for trims would erase the value too.
        trimASegmentThatTheDiskCannotHoldTwice();
        assertThat(site.trim(PEOPLE, 3)).isEqualTo(ErrorCode.NONE);
        site.advance(30);
        assertBecomesFinal(site.topic(PEOPLE).id().toString(), deletedAt);
    }

    @Test
    void aSegmentIsRewrittenOnlyIfTheDiskHasRoomForIt() {
        start(Map.of());
        assertThat(site.trim(PEOPLE, 2)).isEqualTo(ErrorCode.NONE);
        trimASegmentThatTheDiskCannotHoldTwice();

        site.node.disk().setCapacity(Long.MAX_VALUE);
        assertBecomesFinal(DeletionState.TRIMS, site.clock().wallMillis());
    }

    private void trimASegmentThatTheDiskCannotHoldTwice() {
        site.create("large", Map.of());
        site.write("large", "trimmed", "kept".repeat(20_000));
        site.advance(5);
        site.node.disk().setCapacity(site.node.disk().usedBytes() + 250_000);
        assertThat(site.trim("large", 1)).isEqualTo(ErrorCode.NONE);
        site.await(
                () -> state(DeletionState.TRIMS),
                () -> state(DeletionState.TRIMS).waitsFor().contains("free disk space"));
    }

    @Test
    void tieringDoesNotServeWhatCompactionHasRemoved() {
        start(BackupScenarios.with(BackupScenarios.COMPACTED, "max.compaction.lag.ms", Long.toString(Long.MAX_VALUE)));
        put(null);
        IntStream.range(0, 3).forEach(i -> site.write(PEOPLE, "later" + i));
        List<String> compacted = site.read(PEOPLE);
        assertThat(compacted.toString()).doesNotContain(SECRET);
        assertThat(state(site.topic(PEOPLE).id().toString()).waitsFor()).contains("max.compaction.lag.ms");

        alter("cleanup.policy", "delete");
        BackupSimulation.TIERED.forEach((name, value) -> alter(name, value));
        site.advance(10);
        assertThat(site.read(PEOPLE)).isEqualTo(compacted);
        assertThat(site.world.events.of("reads of chunks")).isPositive();
    }

    /** This deletion stores no topic id, like those of release 1.2.0, so the node cannot remove the directory itself. */
    @Test
    void aDeletedTopicWaitsForTheDirectoryThatAStoppedNodeHasKept() throws IOException {
        start(Map.of());
        site.node.kill();
        Wait.result(site.store().deleteTopics(List.of(site.topic(PEOPLE).id())));
        long deletedAt = site.clock().wallMillis();
        site.restart();
        site.advance(20);
        assertThat(state(DeletionState.TOPICS).erasedBefore()).isLessThan(deletedAt);
        assertThat(state(DeletionState.TOPICS).waitsFor()).contains("people-0 on node 1");
        assertThat(state(DeletionState.TRIMS).finalBefore()).isGreaterThan(deletedAt);
        site.advance(600);
        assertThat(site.problems()).singleElement().asString().contains("deletion-delayed", "people-0");

        StoredBytes.remove(site.node, "people-0");
        assertBecomesFinal(DeletionState.TOPICS, deletedAt);
        assertThat(site.problems()).isEmpty();
    }

    @Test
    void aBatchThatHasLostItsTrimmedRecordsSurvivesDamageAndALostDisk() throws IOException {
        start(Map.of());
        transact(false, SECRET);
        transact(true, SECRET, "kept");
        transact(false, "aborted");
        assertThat(site.trim(PEOPLE, 5)).isEqualTo(ErrorCode.NONE);
        assertBecomesFinal(DeletionState.TRIMS, site.clock().wallMillis());
        site.node.losePower();
        site.restart();
        assertIsIntact();

        Path segment = LogFiles.log(SimBrokerProcess.DATA.resolve("people-0"), 0);
        site.node
                .disk()
                .flipBit(
                        segment,
                        StoredBytes.of(site.node)
                                .getOrDefault(segment.toString(), "")
                                .indexOf("kept"),
                        0);
        assertIsIntact();

        site.node.replaceDisk();
        site.restart();
        site.advance(5);
        Wait.result(site.store()
                .elect(
                        ElectionType.UNCLEAN,
                        Set.of(new PartitionId(site.topic(PEOPLE).id(), 0))));
        assertThat(site.read(PEOPLE, 0, 5).values()).containsExactly("null=kept");
    }

    private void assertIsIntact() {
        site.call(0, new ScrubRequest().setStart(true), ScrubResponse.class, response -> response.errorCode() == 0);
        site.advance(10);
        assertThat(site.problems()).isEmpty();
        assertThat(site.read(PEOPLE, 0, 5).values()).containsExactly("null=kept");
    }

    private void transact(boolean commit, String... values) {
        var init = new InitProducerIdRequest().setTransactionalId(PEOPLE).setTransactionTimeoutMs(60_000);
        var producer = site.call(5, init, InitProducerIdResponse.class, response -> response.errorCode() == 0);
        var batch = new RecordBatchBuilder(CompressionType.NONE)
                .producer(producer.producerId(), producer.producerEpoch(), 0)
                .transactional();
        Stream.of(values)
                .forEach(value -> batch.add(site.clock().wallMillis(), null, value.getBytes(StandardCharsets.UTF_8)));
        site.produce(PEOPLE, PEOPLE, batch);
        var end = new EndTxnRequest()
                .setTransactionalId(PEOPLE)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setCommitted(commit);
        site.call(5, end, EndTxnResponse.class, response -> response.errorCode() == 0);
    }
}
