package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.outbox.source.TopicConsumers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What the sinks expect of a {@link SinkStore}. It runs against the SQL functions, and against their model in the simulations. */
public interface SinkStoreContract extends DatabaseFixture {

    UUID TOPIC_ID = new UUID(0, 1);
    Sink.Position AT_FIVE = new Sink.Position(5, 2, 9);
    Sink.Position AT_NINE = new Sink.Position(9, 2, 9);

    private SinkStore table() {
        addSink("t", Sink.Mode.ALL);
        return connect().sinks();
    }

    private Sink load(SinkStore store) {
        List<Sink> sinks = await(store.load());
        assertThat(sinks).hasSize(1);
        return sinks.get(0);
    }

    private static SinkChanges at(UUID topicId, Map<Integer, Sink.Position> positions) {
        SinkChanges changes = new SinkChanges(topicId);
        changes.positions().putAll(positions);
        return changes;
    }

    private void write(SinkStore store, SinkChanges changes) {
        Sink sink = load(store);
        assertThat(await(store.write(sink, sink.token() + 1, changes))).hasValue(0);
    }

    @Test
    default void aWriteChangesOnlyItsPartitionsAndFencesTheEarlierToken() {
        SinkStore store = table();
        Sink fresh = load(store);
        assertThat(fresh.topicId()).isNull();
        assertThat(fresh.positions()).isEmpty();
        write(store, at(TOPIC_ID, Map.of(0, AT_FIVE, 1, AT_FIVE)));
        write(store, at(TOPIC_ID, Map.of(1, AT_NINE)));

        assertThat(await(store.write(fresh, 77, at(TOPIC_ID, Map.of(0, AT_NINE)))))
                .isEmpty();

        assertThat(load(store).positions()).isEqualTo(Map.of(0, AT_FIVE, 1, AT_NINE));
        assertThat(load(store).token()).isEqualTo(fresh.token() + 2);
    }

    @Test
    default void anotherTopicIdDeletesTheEarlierPositions() {
        SinkStore store = table();
        UUID recreated = new UUID(0, 2);
        write(store, at(TOPIC_ID, Map.of(0, AT_NINE, 1, AT_NINE)));

        write(store, at(recreated, Map.of(0, AT_FIVE)));

        assertThat(load(store).topicId()).isEqualTo(recreated);
        assertThat(load(store).positions()).isEqualTo(Map.of(0, AT_FIVE));
    }

    @Test
    default void aSinkShowsThatItHasParkedARecord() {
        SinkStore store = table();
        assertThat(load(store).hasParked()).isFalse();
        SinkChanges changes = at(TOPIC_ID, Map.of(0, AT_FIVE));
        changes.parked().add(SinkChanges.Parked.at(0, 3, SinkChanges.Reason.RECORDS_DELETED, "the cause"));

        write(store, changes);

        assertThat(load(store).hasParked()).isTrue();
        assertThat(await(store.dueRetries(load(store), 10))).isEmpty();
        discardParked();
        assertThat(load(store).hasParked()).isFalse();
    }

    @Test
    default void aProblemLastsUntilItIsRemoved() {
        SinkStore store = table();
        await(store.report(load(store), "the cause"));
        write(store, at(TOPIC_ID, Map.of(0, AT_FIVE)));
        assertThat(load(store).problem()).isEqualTo("the cause");

        await(store.report(load(store), null));

        assertThat(load(store).problem()).isNull();
    }

    @Test
    default void aReportRaisesOnlyTheEndsOfCurrentPositions() {
        SinkStore store = table();
        Sink fenced = load(store);
        write(store, at(TOPIC_ID, Map.of(0, AT_FIVE, 1, AT_FIVE)));

        await(store.reportEnds(fenced, Map.of(0, 99L)));
        await(store.reportEnds(load(store), Map.of(0, 25L, 1, 7L, 2, 25L)));

        assertThat(load(store).positions()).isEqualTo(Map.of(0, new Sink.Position(5, 2, 25), 1, AT_FIVE));
    }

    @Test
    default void positionsAndSinksAreTheConsumersOfATopic() {
        addSink("copied", Sink.Mode.ALL);
        setPosition("read", 9);
        setPosition("other", 9);

        assertThat(await(connect().consumersOf(Set.of("copied", "read", "unused"))))
                .isEqualTo(new TopicConsumers(Set.of("copied", "read"), Map.of("read", Map.of(0, 9L))));
    }

    @Test
    default void eachConsumerReportsItsKindAndOnlyTheProgressInThisTopic() {
        SinkStore store = table();
        write(store, at(TOPIC_ID, Map.of(0, AT_FIVE, 1, new Sink.Position(-1, -1, 9))));
        addSink("t", Sink.Mode.INBOX);
        setPosition("t", 9);

        assertThat(progress(TOPIC_ID))
                .isEqualTo(Map.of(
                        ConsumerKind.TABLE,
                        Map.of(0, 5L),
                        ConsumerKind.INBOX,
                        Map.of(),
                        ConsumerKind.POSITION,
                        Map.of(0, 9L)));
        assertThat(progress(new UUID(0, 2))).containsEntry(ConsumerKind.TABLE, Map.of());
    }

    private Map<ConsumerKind, Map<Integer, Long>> progress(UUID topicId) {
        Map<ConsumerKind, Map<Integer, Long>> found = new HashMap<>();
        await(connect().progress("shop", List.of(new TopicInfo(topicId, "t", false, List.of(), Map.of()))))
                .forEach(each -> found.put(each.id().kind(), each.offsets()));
        return found;
    }
}
