package io.rowlock.broker.simulation.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimInbox;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.TopicShape;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Runs the contracts of an application's database against the models that the simulations use. */
class SimDatabaseTest implements OutboxSourceContract, SinkStoreContract, InboxContract, ConsumeCallContract {

    private final SimWorld world = new SimWorld(1, Durability.FSYNC, Map.of());
    private final TopicShape topic = new TopicShape(new UUID(0, 1), "shop", 1);
    private final SimLedgerDatabase ledger = new SimLedgerDatabase(world, topic, true);
    private final SimOutbox database = ledger.outbox;
    private final Map<String, Long> scheduledIds = new HashMap<>();
    private long lastId;
    private @Nullable SimInbox inbox;

    @Override
    public OutboxSource connect() {
        return database.connectWithoutFaults();
    }

    @Override
    public <T> T await(CompletionStage<T> call) {
        world.scheduler.advance(Duration.ofMillis(20));
        assertThat(call.toCompletableFuture()).isDone();
        return call.toCompletableFuture().join();
    }

    private OutboxRow row(String topicName, String key, int valueBytes) {
        return new OutboxRow(
                ++lastId,
                null,
                world.clock.wallMillis(),
                Principal.ANONYMOUS,
                topicName,
                null,
                key.getBytes(StandardCharsets.UTF_8),
                new byte[valueBytes],
                List.of(),
                key.length() + valueBytes,
                null);
    }

    @Override
    public long produce(String topicName, String key, int valueBytes) {
        database.commit(List.of(row(topicName, key, valueBytes)));
        return lastId;
    }

    @Override
    public void schedule(String key, Duration delay, int valueBytes) {
        database.schedule(row("t", key, valueBytes), world.nowMillis() + delay.toMillis());
        scheduledIds.put(key, lastId);
    }

    @Override
    public OpenTransaction cancel(String key) {
        long id = Objects.requireNonNull(scheduledIds.get(key));
        assertThat(database.cancel(id)).isTrue();
        return commit -> database.endCancel(id, commit);
    }

    @Override
    public void discardParked() {
        database.discardParked();
        database.sinks.discardParked();
    }

    @Override
    public void failOver() {
        database.failOver();
    }

    @Override
    public void setPosition(String topicName, long offset) {
        database.positions.put(topicName, new SimOutbox.Position(offset, world.nowMillis()));
    }

    @Override
    public void addSink(String topicName, Sink.Mode mode) {
        if (mode == Sink.Mode.INBOX) {
            inbox = SimInbox.withoutWorkers(world, database, topicName);
        } else {
            database.sinks.add(topicName, mode, changes -> {});
        }
    }

    @Override
    public Optional<Taken> take() {
        return Objects.requireNonNull(inbox)
                .takeFirst()
                .map(taken -> new Taken(taken.record().offset(), taken.end()::accept));
    }

    @Override
    public Call consume(long offset, long expected) {
        var transaction =
                new SimLedgerDatabase.Transaction(new SimClient(world, "service", 1, topic), 0, offset, expected);
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        ledger.consume(transaction, result -> outcome.complete(Outcome.valueOf(result.name())));
        return new Call(outcome, commit -> {
            if (commit) {
                ledger.commit(transaction, offset, List.of());
            } else {
                ledger.rollBack(transaction::equals);
            }
        });
    }
}
