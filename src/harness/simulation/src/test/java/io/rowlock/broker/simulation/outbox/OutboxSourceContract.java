package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.ParkedStore;
import io.rowlock.broker.outbox.source.StoredBatch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the relay expects of an {@link OutboxSource}. It runs against the SQL functions, and against their model in the simulations. */
public interface OutboxSourceContract extends DatabaseFixture {

    Duration LEASE = Duration.ofMinutes(10);
    long TOKEN = 100;
    int MANY = 1_000_000;
    PartitionId LANE = new PartitionId(new UUID(0, 1), 0);
    PartitionId OTHER_LANE = new PartitionId(new UUID(0, 1), 1);
    PartitionId WAITING_LANE = new PartitionId(new UUID(0, 1), -1);

    /** Begins as a relay does. */
    private OutboxSource relay() {
        OutboxSource source = connect();
        assertThat(await(source.claim("cluster", 1, TOKEN, LEASE))).isTrue();
        source.parked().keepOrder();
        await(source.unfinished());
        await(source.backlog());
        return source;
    }

    private void write(OutboxSource source, long token, Consumer<OutboxChanges> fill) {
        OutboxChanges changes = new OutboxChanges();
        fill.accept(changes);
        assertThat(await(source.write(token, LEASE, changes))).isTrue();
    }

    private List<OutboxRow> read(OutboxSource source, PartitionId... lanes) {
        await(source.poll(MANY, MANY));
        return await(source.read(List.of(lanes), MANY, MANY));
    }

    /** Each row's key, followed by its lane's index if it has a lane. */
    private static List<String> keys(List<OutboxRow> rows) {
        return rows.stream()
                .map(row -> new String(Objects.requireNonNull(row.key()), StandardCharsets.UTF_8)
                        + (row.lane() == null ? "" : "@" + row.lane().index()))
                .toList();
    }

    private static StoredBatch batch(PartitionId partition, List<OutboxRow> rows) {
        return new StoredBatch(partition, 7, (short) 2, new LogPosition(3, 40), rows);
    }

    private static OutboxChanges.Parked park(long id, @Nullable PartitionId lane, ParkReason reason) {
        return new OutboxChanges.Parked(id, lane, reason, "the cause");
    }

    @Test
    default void aValidLeaseKeepsOtherNodesAndClustersOut() {
        OutboxSource holder = relay();

        assertThat(await(connect().claim("cluster", 2, 200, LEASE))).isFalse();
        assertThat(await(connect().claim("other", 1, 200, LEASE))).isFalse();
        assertThat(await(holder.write(TOKEN, Duration.ZERO, new OutboxChanges())))
                .isTrue();
        assertThat(await(connect().claim("cluster", 2, 200, LEASE))).isTrue();
        assertThat(await(holder.write(TOKEN + 1, LEASE, new OutboxChanges()))).isFalse();
    }

    @Test
    default void aWriteWithAUsedTokenOrAfterAFailoverChangesNothing() {
        OutboxSource source = relay();
        OutboxChanges parking = new OutboxChanges();
        parking.parked().add(park(produce("t", "a", 1), null, ParkReason.INVALID));
        write(source, TOKEN, changes -> {});

        assertThat(await(source.write(TOKEN, LEASE, parking))).isFalse();
        produce("t", "b", 1);
        failOver();
        assertThat(await(source.write(TOKEN + 1, LEASE, parking))).isFalse();
        assertThat(keys(read(relay()))).containsExactly("a", "b");
    }

    @Test
    default void eachPartOfAReadEndsWithTheRowThatReachesALimit() {
        OutboxSource source = relay();
        List<Long> ids = Stream.of("a", "b", "c", "d", "e", "f")
                .map(key -> produce("t", key, 1_000))
                .toList();
        write(
                source,
                TOKEN,
                changes -> ids.subList(3, 6).forEach(id -> changes.held().add(new OutboxChanges.Held(id, LANE))));

        assertThat(keys(read(source, LANE))).containsExactly("d@0", "e@0", "f@0", "a", "b", "c");
        assertThat(keys(await(source.read(List.of(LANE), 1, MANY)))).containsExactly("d@0", "a");
        assertThat(keys(await(source.read(List.of(LANE), MANY, 1_500)))).containsExactly("d@0", "e@0", "a", "b");
        assertThat(await(source.backlog()).rows()).isEqualTo(6);
    }

    @Test
    default void otherTopicsPassABacklog() {
        OutboxSource source = relay();
        produce("busy", "a", 1);
        produce("busy", "b", 1);
        produce("quiet", "c", 1);
        read(source);

        assertThat(keys(await(source.readOthers(List.of(), Set.of("busy"), 100, MANY))
                        .rows()))
                .containsExactly("c");
    }

    @Test
    default void releasedRowsRegainTheirPlace() {
        OutboxSource source = relay();
        long first = produce("t", "a", 1);
        write(source, TOKEN, changes -> changes.held().add(new OutboxChanges.Held(first, LANE)));
        write(source, TOKEN + 1, changes -> changes.held().add(new OutboxChanges.Held(first, OTHER_LANE)));
        assertThat(await(source.poll(MANY, MANY)).hasRows()).isFalse();
        produce("t", "b", 1);
        assertThat(keys(read(source, LANE, OTHER_LANE))).containsExactly("a@0", "b");

        write(source, TOKEN + 2, changes -> changes.released().add(LANE));

        assertThat(keys(read(source, LANE))).containsExactly("a", "b");
    }

    @Test
    default void aFinishedBatchDeletesItsRowsAndACancelledOneKeepsThem() {
        OutboxSource source = relay();
        Stream.of("a", "b", "c").forEach(key -> produce("t", key, 1));
        List<OutboxRow> rows = read(source);
        write(source, TOKEN, changes -> {
            changes.batches().add(batch(LANE, List.of(rows.get(0), rows.get(2))));
            changes.batches().add(batch(OTHER_LANE, List.of(rows.get(1))));
            changes.held().add(new OutboxChanges.Held(rows.get(2).id(), LANE));
        });

        write(source, TOKEN + 1, changes -> {
            changes.finished().add(LANE);
            changes.cancelled().add(OTHER_LANE);
        });

        assertThat(keys(read(source, LANE))).containsExactly("b");
        assertThat(await(source.unfinished())).isEqualTo(new OutboxSource.Unfinished(List.of(), List.of()));
    }

    @Test
    default void theNextRelayFindsABatchWithItsRemainingRowsInTheirLanes() {
        OutboxSource source = relay();
        Stream.of("a", "b", "c").forEach(key -> produce("t", key, 1));
        List<OutboxRow> rows = read(source);
        write(source, TOKEN, changes -> changes.batches().add(batch(LANE, rows)));
        write(source, TOKEN + 1, changes -> {
            changes.parked().add(park(rows.get(0).id(), null, ParkReason.OUTCOME_UNKNOWN));
            changes.held().add(new OutboxChanges.Held(rows.get(1).id(), LANE));
        });

        OutboxSource.Unfinished work = await(relay().unfinished());

        assertThat(work.lanes()).containsExactly(LANE);
        assertThat(work.batches()).singleElement().satisfies(found -> {
            assertThat(found).isEqualTo(batch(LANE, found.rows()));
            assertThat(keys(found.rows())).containsExactly("b@0", "c");
        });
    }

    @Test
    default void aChangeMissesARowInAnotherLaneThanItNames() {
        OutboxSource source = relay();
        List<Long> ids =
                Stream.of("a", "b", "c").map(key -> produce("t", key, 1)).toList();
        List<OutboxRow> rows = read(source);
        write(source, TOKEN, changes -> {
            ids.forEach(id -> changes.held().add(new OutboxChanges.Held(id, LANE)));
            changes.batches().add(batch(OTHER_LANE, rows.subList(2, 3)));
        });

        write(source, TOKEN + 1, changes -> {
            changes.parked().add(park(ids.get(0), OTHER_LANE, ParkReason.INVALID));
            changes.moved().add(new OutboxChanges.Moved(ids.get(1), null, WAITING_LANE, ids.get(1)));
            changes.finished().add(OTHER_LANE);
        });

        assertThat(keys(read(source, LANE, WAITING_LANE))).containsExactly("a@0", "b@0", "c@0");
    }

    @Test
    default void aParkedRowReturnsUnderItsIdUnlessItIsDiscarded() {
        OutboxSource source = relay();
        List<Long> ids =
                Stream.of("a", "b", "c").map(key -> produce("t", key, 1)).toList();
        List<OutboxRow> rows = read(source);
        write(
                source,
                TOKEN,
                changes -> ids.subList(0, 2).forEach(id -> changes.parked().add(park(id, null, ParkReason.DENIED))));
        assertThat(await(source.parked().list()))
                .containsExactly(
                        ParkedRow.of(rows.get(0), ParkReason.DENIED, "the cause"),
                        ParkedRow.of(rows.get(1), ParkReason.DENIED, "the cause"));
        assertThat(await(source.backlog()).parkedRows()).isEqualTo(2);

        write(source, TOKEN + 1, changes -> changes.retried().add(ids.get(0)));
        discardParked();
        write(source, TOKEN + 2, changes -> changes.retried().add(ids.get(1)));

        assertThat(read(source)).map(OutboxRow::id).containsExactly(ids.get(0), ids.get(2));
        assertThat(await(source.parked().list())).isEmpty();
    }

    @Test
    default void parkedRowsAreLoadedInPagesWithoutThoseOfUnknownOutcome() {
        OutboxSource source = relay();
        List<Long> ids = Stream.of("a", "b", "c", "d")
                .map(key -> produce("t", key, 1_000))
                .toList();
        write(
                source,
                TOKEN,
                changes -> ids.forEach(id -> changes.parked()
                        .add(park(
                                id, null, id.equals(ids.get(1)) ? ParkReason.OUTCOME_UNKNOWN : ParkReason.TOO_LARGE))));
        ParkedStore parked = source.parked();

        assertThat(await(parked.loadAfter(0, MANY, 1_500)))
                .map(each -> each.row().id())
                .containsExactly(ids.get(0), ids.get(2));
        assertThat(await(parked.loadAfter(ids.get(0), 1, MANY)))
                .map(each -> each.row().id())
                .containsExactly(ids.get(2));
    }

    @Test
    default void waitingRowsAreListedFromAnIdOnAndAnEmptyLaneIsAbsent() {
        OutboxSource source = relay();
        List<Long> ids =
                Stream.of("a", "b", "c").map(key -> produce("t", key, 1)).toList();
        write(
                source,
                TOKEN,
                changes -> ids.forEach(id -> changes.moved().add(new OutboxChanges.Moved(id, null, WAITING_LANE, id))));

        Map<PartitionId, List<ParkedStore.Waiting>> found =
                await(source.parked().firstRows(Map.of(WAITING_LANE, ids.get(1), LANE, 0L), 1));

        assertThat(found).containsOnlyKeys(WAITING_LANE);
        assertThat(found.get(WAITING_LANE)).map(ParkedStore.Waiting::id).containsExactly(ids.get(1));
        write(
                source,
                TOKEN + 1,
                changes -> changes.moved().add(new OutboxChanges.Moved(ids.get(0), WAITING_LANE, null, ids.get(0))));
        assertThat(keys(read(source))).containsExactly("a");
    }

    @Test
    default void aPollMovesTheEarliestRecordsUpToALimitAndSaysThatMoreAreDue() {
        OutboxSource source = relay();
        schedule("last", Duration.ofMinutes(-1), 1_000);
        schedule("third", Duration.ofMinutes(-2), 1_000);
        schedule("second", Duration.ofMinutes(-3), 1_000);
        schedule("first", Duration.ofMinutes(-4), 1_000);

        assertThat(await(source.poll(1, MANY))).isEqualTo(new OutboxSource.Poll(true, Duration.ZERO, false));
        assertThat(keys(await(source.read(List.of(), MANY, MANY)))).containsExactly("first");
        assertThat(await(source.poll(MANY, 1_500)).untilDue()).isZero();
        assertThat(keys(await(source.read(List.of(), MANY, MANY))))
                .containsExactlyInAnyOrder("first", "second", "third");
        assertThat(await(source.poll(MANY, MANY)).untilDue()).isNull();
    }

    @Test
    default void aPollIgnoresADistantRecord() {
        OutboxSource source = relay();
        schedule("a", Duration.ofMinutes(30), 1);

        assertThat(await(source.poll(MANY, MANY))).isEqualTo(new OutboxSource.Poll(false, null, false));
    }

    @Test
    default void aRecordWaitsWhileATransactionCancelsIt() {
        OutboxSource source = relay();
        Stream.of("cancelled", "kept").forEach(key -> schedule(key, Duration.ofMinutes(-1), 1));
        OpenTransaction committing = cancel("cancelled");
        OpenTransaction aborting = cancel("kept");
        assertThat(await(source.poll(MANY, MANY))).isEqualTo(new OutboxSource.Poll(false, null, false));

        committing.end(true);
        aborting.end(false);

        assertThat(keys(read(source))).containsExactly("kept");
    }

    @Test
    default void aResetSparesAPositionThatHasChangedSinceItWasRead() {
        OutboxSource source = relay();
        setPosition("idle", 9);
        setPosition("moving", 9);
        List<ConsumerPosition> read = await(source.positionsAfter(null));
        assertThat(read).map(ConsumerPosition::topic).containsExactly("idle", "moving");
        assertThat(await(source.positionsAfter(read.get(0))))
                .map(ConsumerPosition::topic)
                .containsExactly("moving");
        assertThat(await(source.positionsAfter(read.get(1)))).isEmpty();
        setPosition("moving", 10);

        await(source.resetPositions(Map.of(read.get(0), 5L, read.get(1), 5L)));

        assertThat(await(source.positionsAfter(null)))
                .map(ConsumerPosition::nextOffset)
                .containsExactly(5L, 10L);
    }
}
