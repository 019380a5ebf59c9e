package io.rowlock.broker.outbox.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.PositionEpoch;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.Sink.Position;
import io.rowlock.protocol.message.SinkReadResponse.SinkResult;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SinkPlanTest {
    private static final TopicInfo TOPIC = new TopicInfo(new UUID(1, 1), "orders", false, List.of(), Map.of());

    /** The sink has read up to offset 19 in epoch 3. It needs the epoch of its new position to notice another truncation. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            the leader has the epoch,          INTAKE, 14, 3,  14, 3,  false
            the leader lacks the epoch,        INTAKE, 14, 1,  14, 1,  true
            the same for an inbox,             INBOX,  20, 1,  20, 1,  true
            a leader of 1.0.0 names no epoch,  INTAKE, 14, -1, 14, -1, true
            no record precedes the divergence, INTAKE, 5,  -1, 5,  -1, false
            a table reads everything again,    LATEST, 14, 1,  -1, -1, false
            """)
    void aTruncationNamesAPossibleSkip(
            String situation,
            Sink.Mode mode,
            long divergingOffset,
            int divergingEpoch,
            long nextOffset,
            int nextEpoch,
            boolean maySkip) {
        SinkPlan plan = new SinkPlan(sinkAt(mode, new Position(20, 3, 20)), TOPIC, List.of(), 100, 0);
        SinkResult result = new SinkResult()
                .setLogStartOffset(5)
                .setLastStableOffset(30)
                .setDivergingOffset(divergingOffset)
                .setDivergingEpoch(divergingEpoch);

        plan.add(0, result, (record, changes) -> 0);

        assertThat(plan.end()).containsEntry(0, new Position(nextOffset, nextEpoch, 30));
        assertThat(plan.changes.parked())
                .extracting(each -> each.message().contains("may have skipped"))
                .containsExactly(maySkip);
    }

    @Test
    void anIdlePositionStoresTheBoundOfItsEpoch() {
        SinkPlan plan = new SinkPlan(sinkAt(Sink.Mode.INBOX, new Position(20, -1, 20)), TOPIC, List.of(), 100, 0);
        int bound = PositionEpoch.atMost(3);

        plan.add(
                0,
                new SinkResult().setNextOffset(20).setLastStableOffset(20).setLastEpoch(bound),
                (record, changes) -> 0);

        assertThat(plan.changes.positions()).containsEntry(0, new Position(20, bound, 20));
    }

    @Test
    void aPartitionThatWaitsForItsFirstTurnHasABound() {
        SinkPlan full = new SinkPlan(sinkAt(Sink.Mode.INBOX, new Position(20, 3, 20)), TOPIC, List.of(), 0, 0);

        full.add(
                1,
                new SinkResult().setLogStartOffset(5).setLastStableOffset(9).setLastEpoch(2),
                (record, changes) -> 0);

        assertThat(full.changes.positions()).containsEntry(1, new Position(5, PositionEpoch.atMost(2), 9));
    }

    private static Sink sinkAt(Sink.Mode mode, Position position) {
        return new Sink(
                1,
                TOPIC.name(),
                mode,
                new Sink.Target(null, true, null, null),
                Principal.ANONYMOUS,
                0,
                TOPIC.id(),
                Map.of(0, position),
                null,
                false,
                false,
                InboxStatus.EMPTY);
    }
}
