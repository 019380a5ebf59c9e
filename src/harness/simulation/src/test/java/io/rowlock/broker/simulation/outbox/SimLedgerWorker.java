package io.rowlock.broker.simulation.outbox;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.outbox.LedgerSimulation.ModelBug;
import io.rowlock.broker.simulation.outbox.SimLedgerDatabase.Outcome;
import io.rowlock.broker.simulation.outbox.SimLedgerDatabase.Transaction;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of a consumer that follows {@code docs/design/sql.md#positions}, for one assignment of one partition. It fetches from the
 * simulated nodes, and uses one transaction for each transfer. It shares no code with the connector.
 */
final class SimLedgerWorker {
    private static final short FETCH_VERSION = 17;
    private static final int LATENCY_MILLIS_MAX = 8;
    private static final int RETRY_MILLIS_MAX = 200;

    private final SimWorld world;
    private final SimClient client;
    private final SimLedgerDatabase database;
    private final int partition;
    private final ModelBug bug;

    /** The unprocessed transfers, by offset. */
    private final TreeMap<Long, Long> fetched = new TreeMap<>();

    private long position;
    private boolean revoked;

    SimLedgerWorker(SimWorld world, SimClient client, SimLedgerDatabase database, int partition, ModelBug bug) {
        this.world = world;
        this.client = client;
        this.database = database;
        this.partition = partition;
        this.bug = bug;
    }

    /** Drops the fetched records, and continues at the stored position. */
    void seekToPosition() {
        fetched.clear();
        inDatabase(() -> {
            long stored = database.position(partition);
            inService(() -> {
                position = stored;
                next();
            });
        });
    }

    /** Stops after the current transaction. */
    void revoke() {
        revoked = true;
    }

    /** A statement that was sent arrives even if its process is paused or killed. */
    private void inDatabase(Runnable statement) {
        world.scheduler.schedule(Duration.ofMillis(client.random.nextInt(LATENCY_MILLIS_MAX)), statement);
    }

    private void inService(Runnable step) {
        client.later(LATENCY_MILLIS_MAX, step);
    }

    private void next() {
        if (revoked) {
            return;
        }
        Map.Entry<Long, Long> record = fetched.pollFirstEntry();
        if (record == null) {
            fetch();
            return;
        }
        long expected = bug == ModelBug.CONTINUES_AFTER_A_ROLLBACK ? 0 : position;
        Transaction transaction = new Transaction(client, partition, record.getKey(), expected);
        position = record.getKey() + 1;
        inDatabase(() -> database.consume(
                transaction, outcome -> inService(() -> book(transaction, outcome, record.getValue()))));
    }

    private void book(Transaction transaction, Outcome outcome, long transfer) {
        if (outcome == Outcome.ALREADY_PROCESSED && bug != ModelBug.IGNORES_THE_RESULT_OF_CONSUME) {
            world.events.count("records already processed");
            rollBack(transaction, this::next);
        } else if (outcome == Outcome.ERROR || client.random.chance(20)) {
            rollBack(transaction, this::recover);
        } else if (bug == ModelBug.PRODUCES_AFTER_THE_COMMIT) {
            commit(
                    transaction,
                    transfer,
                    List.of(),
                    () -> inDatabase(() -> {
                        database.outbox.commit(List.of(database.produce(transfer)));
                        inService(this::next);
                    }));
        } else {
            inDatabase(() -> {
                List<OutboxRow> rows = List.of(database.produce(transfer));
                inService(() -> commit(transaction, transfer, rows, this::next));
            });
        }
    }

    private void commit(Transaction transaction, long transfer, List<OutboxRow> rows, Runnable then) {
        inDatabase(() -> {
            boolean committed = database.commit(transaction, transfer, rows);
            boolean responseLost = committed && client.random.chance(20);
            world.events.count("commits without a response", responseLost ? 1 : 0);
            inService(committed && !responseLost ? then : this::recover);
        });
    }

    private void rollBack(Transaction transaction, Runnable then) {
        inDatabase(() -> {
            database.rollBack(transaction::equals);
            inService(then);
        });
    }

    private void recover() {
        world.events.count("seeks after a failure");
        client.later(RETRY_MILLIS_MAX, bug == ModelBug.CONTINUES_AFTER_A_ROLLBACK ? this::next : this::seekToPosition);
    }

    private void fetch() {
        int leader = client.leader(partition);
        if (leader < 0) {
            onFetched(null);
            return;
        }
        FetchRequest request = new FetchRequest()
                .setSessionEpoch(-1)
                .setMaxWaitMs(500)
                .setMinBytes(1)
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopicId(client.topic().id())
                        .setPartitions(List.of(new FetchRequest.FetchPartition()
                                .setPartition(partition)
                                .setCurrentLeaderEpoch(client.leaderEpoch(partition))
                                .setFetchOffset(position)
                                .setPartitionMaxBytes(10_000)))));
        client.ask(leader, ApiKey.FETCH, FETCH_VERSION, request, this::onFetched);
    }

    private void onFetched(@Nullable ApiMessage message) {
        FetchResponse.PartitionData data = message instanceof FetchResponse response
                        && !response.responses().isEmpty()
                ? response.responses().get(0).partitions().get(0)
                : null;
        if (data == null || data.errorCode() != ErrorCode.NONE.code()) {
            client.learn();
            client.later(RETRY_MILLIS_MAX, this::next);
        } else {
            if (data.records() instanceof BufferRecords records) {
                Records.forEach(records.buffer(), (offset, value) -> fetched.put(offset, Long.valueOf(value)));
                // A batch can begin before the position.
                fetched.headMap(position).clear();
            }
            inService(this::next);
        }
        if (message != null) {
            ReceivedRecords.release(message);
        }
    }
}
