package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.broker.outbox.source.SinkStore;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The order in which workers take an inbox's records. It runs against the SQL functions, and against their model in the simulations. */
public interface InboxContract extends DatabaseFixture {

    /** A record in process. */
    record Taken(long offset, OpenTransaction transaction) {}

    /** Calls {@code rowlock.take} in a new transaction. */
    Optional<Taken> take();

    private SinkStore inbox() {
        addSink("t", Sink.Mode.INBOX);
        return connect().sinks();
    }

    /** Writes a record for each key. */
    private void fill(SinkStore store, long firstOffset, String... keys) {
        SinkChanges changes = new SinkChanges(new UUID(0, 1));
        long offset = firstOffset;
        for (String key : keys) {
            SinkRecord record =
                    new SinkRecord(0, offset++, 1, key.getBytes(StandardCharsets.UTF_8), new byte[1], List.of());
            changes.rows().add(new SinkChanges.Row(record, null, null));
        }
        changes.positions().put(0, new Sink.Position(offset, 0, offset));
        Sink sink = await(store.load()).get(0);
        assertThat(await(store.write(sink, sink.token() + 1, changes))).hasValue(0);
    }

    /** Requires that this record is the next one, and that no other is available beside it. */
    private OpenTransaction takeOnly(long offset) {
        Taken taken = take().orElseThrow();
        assertThat(taken.offset()).isEqualTo(offset);
        assertThat(take()).isEmpty();
        return taken.transaction();
    }

    @Test
    default void aRecordWaitsForTheCommitOfItsKeysEarlierOneWhileOtherKeysPass() {
        SinkStore store = inbox();
        fill(store, 0, "a", "a", "b");
        Taken first = take().orElseThrow();
        assertThat(first.offset()).isZero();
        takeOnly(2).end(true);
        assertThat(await(store.load()).get(0).inbox().records()).isEqualTo(2);

        first.transaction().end(false);
        takeOnly(0).end(true);
        takeOnly(1).end(true);

        assertThat(take()).isEmpty();
    }

    @Test
    default void recordsThatArriveBehindOneInProcessKeepTheirOrder() {
        SinkStore store = inbox();
        fill(store, 0, "a");
        OpenTransaction first = takeOnly(0);
        fill(store, 1, "a");
        fill(store, 2, "a");
        assertThat(take()).isEmpty();

        first.end(false);
        takeOnly(0).end(true);
        takeOnly(1).end(true);
        takeOnly(2).end(true);

        assertThat(take()).isEmpty();
    }

    @Test
    default void aRecordThatArrivesBehindALockedSuccessorKeepsItsOrder() {
        SinkStore store = inbox();
        fill(store, 0, "a", "a");
        OpenTransaction first = takeOnly(0);
        fill(store, 2, "a");

        first.end(true);
        takeOnly(1).end(true);
        takeOnly(2).end(true);

        assertThat(take()).isEmpty();
    }
}
