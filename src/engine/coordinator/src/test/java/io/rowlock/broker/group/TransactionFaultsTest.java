package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.SeenWriteSequences;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.transaction.TransactionMarker;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.broker.transaction.TransactionCoordinator;
import io.rowlock.broker.transaction.peer.MarkerSender;
import io.rowlock.broker.transaction.repair.RestoreGuard;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.broker.transaction.state.TransactionCommand.Add;
import io.rowlock.broker.transaction.state.TransactionCommand.End;
import io.rowlock.broker.transaction.state.TransactionCommand.Init;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The transaction coordinator on the slots of a group coordinator, with store faults and slow leaders. */
class TransactionFaultsTest {

    private static final PartitionId PARTITION = new PartitionId(CoordinatorFixture.TOPIC, 0);
    private static final short EPOCH = 0;

    private final CoordinatorFixture node = new CoordinatorFixture();
    private final List<TransactionMarker> markers = new ArrayList<>();
    private ErrorCode leaderResponse = ErrorCode.NONE;
    private @Nullable TransactionCoordinator coordinator;

    @BeforeEach
    void beginATransaction() {
        MarkerSender sender = new MarkerSender(
                (leader, partition, leaderEpoch, marker) -> {
                    markers.add(marker);
                    return CompletableFuture.completedFuture(leaderResponse);
                },
                node::image,
                () -> CompletableFuture.completedFuture(null),
                node.scheduler);
        node.beforeStart = (groups, owners) -> coordinator = new TransactionCoordinator(
                new TransactionSettings(60_000, 600_000, Duration.ofMinutes(1), 1, 10),
                node.store,
                groups.slotManager(),
                owners,
                () -> CompletableFuture.completedFuture(7L),
                sender,
                new RestoreGuard(
                        1,
                        node::image,
                        () -> CompletableFuture.completedFuture(null),
                        new PeerRequests(1, node::image),
                        new SeenWriteSequences()),
                new SimRandom(1),
                node.clock,
                node.scheduler);
        node.shards(3).start();
        Objects.requireNonNull(coordinator).start();
        assertThat(submit("t", new Init(60_000, -1, (short) -1))).containsExactly(ErrorCode.NONE);
        assertThat(submit("t", new Add(7, EPOCH, List.of(PARTITION, new PartitionId(new UUID(9, 9), 0)))))
                .containsExactly(ErrorCode.NONE);
    }

    private List<ErrorCode> submit(String id, TransactionCommand command) {
        List<ErrorCode> responses = new ArrayList<>();
        Objects.requireNonNull(coordinator).submit(id, command, Runnable::run, result -> responses.add(result.error()));
        node.run();
        return responses;
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT", "RESPONSE_LOST", "LATE", "TIMED_OUT"})
    void aDecisionWithAnUnknownOutcomeSendsNoMarkerAndIsNeverReversed(FaultyGroupStore.Line fault) {
        node.store.line = fault;
        List<ErrorCode> commit = submit("t", new End(7, EPOCH, true, true));
        node.elapse(Duration.ofSeconds(70));
        assertThat(commit).containsExactly(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(markers).isEmpty();
        node.store.heal();
        node.elapse(Duration.ofSeconds(10));
        node.store.land();
        assertThat(markers).extracting(TransactionMarker::commit).containsExactly(true);
        assertThat(submit("t", new End(7, EPOCH, true, true))).containsExactly(ErrorCode.NONE);
    }

    @Test
    void aSlowLeaderDelaysRequestsBrieflyAndTheSuccessorFinishes() {
        leaderResponse = ErrorCode.NOT_ENOUGH_REPLICAS;
        List<ErrorCode> commit = submit("t", new End(7, EPOCH, true, false));
        List<ErrorCode> next = submit("t", new Add(7, EPOCH, List.of(PARTITION)));
        assertThat(commit).isEmpty();
        node.elapse(Duration.ofMillis(1_100));
        assertThat(commit).containsExactly(ErrorCode.NONE);
        assertThat(next).containsExactly(ErrorCode.CONCURRENT_TRANSACTIONS);
        node.start();
        List<ErrorCode> held = submit("t", new Add(7, EPOCH, List.of(PARTITION)));
        leaderResponse = ErrorCode.NONE;
        node.elapse(Duration.ofMillis(100));
        assertThat(held).containsExactly(ErrorCode.NONE);
        assertThat(markers.get(markers.size() - 1).coordinatorEpoch())
                .isGreaterThan(markers.get(0).coordinatorEpoch());
    }

    @Test
    void aLongTransactionIsListedWithItsId() {
        List<AlertSink.Detail> listed = new ArrayList<>();
        leaderResponse = ErrorCode.NOT_ENOUGH_REPLICAS;
        for (int seconds : List.of(295, 10)) {
            node.elapse(Duration.ofSeconds(seconds));
            Objects.requireNonNull(coordinator).report((kind, topic, message, details) -> listed.addAll(details));
        }
        assertThat(listed)
                .containsExactly(new AlertSink.Detail(
                        AlertSink.Right.DESCRIBE_TRANSACTION, "t", "Its transactional id is 't'."));
    }

    private void requestAbort() {
        Objects.requireNonNull(coordinator)
                .describe("t", Runnable::run, found -> found.states().forEach(node.store::requestAbort));
        node.run();
    }

    /** Returns the values of the metrics, by name and labels. */
    private Map<String, Double> metrics() {
        Map<String, Double> values = new HashMap<>();
        Objects.requireNonNull(coordinator).read(new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                values.put((metric.name() + " " + String.join(" ", labels)).strip(), value);
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
                throw new AssertionError(metric);
            }
        });
        return values;
    }

    @Test
    void aRequestedAbortSurvivesAStoreFaultAndIsCounted() {
        requestAbort();
        node.store.control = FaultyGroupStore.Line.CUT;
        leaderResponse = ErrorCode.NOT_ENOUGH_REPLICAS;
        node.elapse(Duration.ofSeconds(2));
        assertThat(markers).isEmpty();

        node.store.heal();
        node.elapse(Duration.ofSeconds(3));
        assertThat(markers).extracting(TransactionMarker::commit).containsOnly(false);
        assertThat(metrics())
                .containsEntry("rowlock_transaction_aborts_total operator", 1.0)
                .containsEntry("rowlock_transaction_markers_pending", 1.0)
                .containsEntry("rowlock_transactions_open", 1.0)
                .hasEntrySatisfying(
                        "rowlock_transaction_oldest_age_seconds",
                        age -> assertThat(age).isBetween(4.8, 5.1));

        leaderResponse = ErrorCode.NONE;
        node.elapse(Duration.ofSeconds(3));
        assertThat(metrics())
                .containsEntry("rowlock_transaction_markers_pending", 0.0)
                .containsEntry("rowlock_transactions_open", 0.0)
                .containsEntry("rowlock_transaction_oldest_age_seconds", 0.0);
        assertThat(submit("t", new End(7, EPOCH, true, false))).containsExactly(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aRequestThatArrivesAfterTheCommitSparesTheNextTransaction() {
        requestAbort();
        assertThat(submit("t", new End(7, EPOCH, true, false))).containsExactly(ErrorCode.NONE);
        node.elapse(Duration.ofSeconds(5));
        assertThat(node.store.asked).doesNotContain("find abort requests");

        assertThat(submit("t", new Add(7, EPOCH, List.of(PARTITION)))).containsExactly(ErrorCode.NONE);
        node.elapse(Duration.ofSeconds(5));
        assertThat(node.store.asked).contains("find abort requests");
        assertThat(submit("t", new End(7, EPOCH, true, false))).containsExactly(ErrorCode.NONE);
        assertThat(metrics()).containsEntry("rowlock_transaction_commits_total", 2.0);
    }

    @Test
    void abortsAreCountedByReason() {
        submit("t", new End(7, EPOCH, false, false));
        submit("t", new Add(7, EPOCH, List.of(PARTITION)));
        submit("t", new Init(1_000, -1, (short) -1));
        submit("t", new Add(7, (short) 2, List.of(PARTITION)));
        node.elapse(Duration.ofSeconds(2));

        assertThat(metrics())
                .containsEntry("rowlock_transaction_aborts_total producer", 1.0)
                .containsEntry("rowlock_transaction_aborts_total fenced", 1.0)
                .containsEntry("rowlock_transaction_aborts_total timeout", 1.0)
                .containsEntry("rowlock_transaction_aborts_total operator", 0.0);
    }

    @Test
    void offsetsThatLoseTheRaceAgainstAnAbortAreRetriedAndThenFenced() {
        assertThat(submit("t", new TransactionCommand.Abort(1))).containsExactly(ErrorCode.NONE);
        OffsetCommit offset = new OffsetCommit(new OffsetKey("g", CoordinatorFixture.TOPIC, 0), 5, -1, "", null);
        List<ErrorCode> responses = new ArrayList<>();
        node.coordinator()
                .commitInTransaction(
                        "g",
                        CoordinatorFixture.STRANGER,
                        new TransactionalOffsets("t", 7, EPOCH, 1, List.of(offset)),
                        Runnable::run,
                        result -> responses.add(result.error()));
        node.run();
        assertThat(responses).containsExactly(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(submit("t", new Add(7, EPOCH, List.of()))).containsExactly(ErrorCode.PRODUCER_FENCED);
    }

    /** The request may be for a later transaction, which only the successor knows. */
    @ParameterizedTest
    @ValueSource(shorts = {EPOCH, EPOCH + 1})
    void aReplacedCoordinatorNeitherConfirmsNorFencesFromMemory(short epoch) {
        assertThat(submit("t", new End(7, EPOCH, true, false))).containsExactly(ErrorCode.NONE);
        node.elapse(Duration.ofSeconds(7));
        assertThat(node.takeOver(2)).isNotEmpty();
        assertThat(submit("t", new End(7, epoch, true, false))).containsExactly(ErrorCode.NOT_COORDINATOR);
    }

    /** The successor may have created the id. */
    @Test
    void aReplacedCoordinatorDoesNotReportAnIdAsUnknown() {
        Add add = new Add(8, EPOCH, List.of(PARTITION));
        assertThat(submit("new", add)).containsExactly(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        node.elapse(Duration.ofSeconds(7));
        assertThat(node.takeOver(2)).isNotEmpty();
        assertThat(submit("new", add)).containsExactly(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void requestsForAnUnknownIdAreRetriableWhileTheStoreIsDown() {
        node.store.line = FaultyGroupStore.Line.CUT;
        node.store.control = FaultyGroupStore.Line.CUT;
        Add add = new Add(8, EPOCH, List.of(PARTITION));
        List<ErrorCode> sent = submit("new", add);
        List<ErrorCode> queued = submit("new", add);
        node.elapse(Duration.ofSeconds(4));
        assertThat(sent).containsExactly(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(queued).containsExactly(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }

    private List<String> listedIds() {
        CompletableFuture<TransactionCoordinator.Found> found =
                Objects.requireNonNull(coordinator).list().toCompletableFuture();
        node.run();
        return found.join().states().stream()
                .map(TransactionSnapshot::transactionalId)
                .toList();
    }

    @Test
    void aNewIdEvictsAFinishedOneButNeverOneThatIsCompleting() {
        Init init = new Init(60_000, -1, (short) -1);
        leaderResponse = ErrorCode.NOT_ENOUGH_REPLICAS;
        submit("t", new End(7, EPOCH, true, false));
        node.elapse(Duration.ofSeconds(5));
        assertThat(submit("other", init)).containsExactly(ErrorCode.POLICY_VIOLATION);

        leaderResponse = ErrorCode.NONE;
        node.elapse(Duration.ofSeconds(5));
        // Some of these ids belong to another shard than the one that they evict.
        for (int checkpoint = 0; checkpoint < 20; checkpoint++) {
            String id = "checkpoint-" + checkpoint;
            assertThat(submit(id, init)).containsExactly(ErrorCode.NONE);
            assertThat(submit(id, new Add(7, EPOCH, List.of(PARTITION)))).containsExactly(ErrorCode.NONE);
            assertThat(submit(id, new End(7, EPOCH, true, false))).containsExactly(ErrorCode.NONE);
            assertThat(listedIds()).containsExactly(id);
        }
        assertThat(submit("t", new Add(7, EPOCH, List.of(PARTITION))))
                .containsExactly(ErrorCode.INVALID_PRODUCER_ID_MAPPING);

        node.start();
        node.elapse(Duration.ofSeconds(5));
        assertThat(listedIds()).as("the ids in the store").containsExactly("checkpoint-19");
        assertThat(submit("t", init)).containsExactly(ErrorCode.NONE);
        assertThat(listedIds()).containsExactly("t");
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT", "RESPONSE_LOST", "LATE", "TIMED_OUT"})
    void anEvictedIdCanReturnWhileItsDeletionHasAnUnknownOutcome(FaultyGroupStore.Line fault) {
        Init init = new Init(60_000, -1, (short) -1);
        submit("t", new End(7, EPOCH, true, false));
        node.store.line = fault;
        submit("other", init);
        node.elapse(Duration.ofSeconds(5));
        node.store.heal();
        node.elapse(Duration.ofSeconds(10));
        assertThat(submit("t", init)).containsExactly(ErrorCode.NONE);
        node.store.land();

        node.start();
        node.elapse(Duration.ofSeconds(5));
        assertThat(listedIds()).containsExactly("t");
    }

    @Test
    void aTimeoutAbortsAndExpiryMakesRoomForAnotherId() {
        Init init = new Init(1, -1, (short) -1);
        assertThat(submit("other", init)).containsExactly(ErrorCode.POLICY_VIOLATION);
        node.elapse(Duration.ofSeconds(61));
        assertThat(markers).extracting(TransactionMarker::commit).containsExactly(false);
        node.elapse(Duration.ofMinutes(12));
        assertThat(submit("t", new End(7, EPOCH, false, true))).containsExactly(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        assertThat(submit("other", init)).containsExactly(ErrorCode.NONE);
    }
}
