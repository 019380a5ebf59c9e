package io.rowlock.broker.simulation.outbox;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.TopicShape;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A model of a service's database: {@code rowlock.consume} with its row lock, a table of booked transfers, and an outbox. */
final class SimLedgerDatabase {
    /** The result of {@code rowlock.consume}. */
    enum Outcome {
        NEW,
        ALREADY_PROCESSED,
        ERROR
    }

    /** A transaction that begins with {@code rowlock.consume}. It is compared by identity. */
    static final class Transaction {
        final SimClient owner;
        final int partition;
        final long offset;
        final long expected;

        private Consumer<Outcome> caller = any -> {};
        private boolean waits = true;

        Transaction(SimClient owner, int partition, long offset, long expected) {
            this.owner = owner;
            this.partition = partition;
            this.offset = offset;
            this.expected = expected;
        }
    }

    final SimOutbox outbox;

    /** The numbers of the booked transfers, in commit order. */
    final List<Long> postings = new ArrayList<>();

    private final SimWorld world;
    private final TopicShape output;
    private final boolean locksPositions;
    private final long[] positions;

    /** In arrival order. The first one of each partition holds its position's lock. */
    private final List<Transaction> open = new ArrayList<>();

    private long sequence;

    SimLedgerDatabase(SimWorld world, TopicShape output, boolean locksPositions) {
        this.world = world;
        this.output = output;
        this.locksPositions = locksPositions;
        this.positions = new long[output.partitions()];
        this.outbox = new SimOutbox(world, output.name());
        world.outboxes.add(outbox);
    }

    long position(int partition) {
        return positions[partition];
    }

    boolean isIdle() {
        return open.isEmpty() && outbox.isEmpty();
    }

    /** Begins a transaction. {@code caller} receives the result once the transaction has the lock. */
    void consume(Transaction transaction, Consumer<Outcome> caller) {
        transaction.caller = caller;
        open.add(transaction);
        grantLock(transaction.partition);
        if (transaction.waits) {
            world.events.count("waits for a position's lock");
        }
    }

    private void grantLock(int partition) {
        open.stream()
                .filter(each -> each.partition == partition)
                .limit(locksPositions ? 1 : Long.MAX_VALUE)
                .filter(each -> each.waits)
                .toList()
                .forEach(each -> respond(each, outcome(each)));
    }

    private Outcome outcome(Transaction transaction) {
        long position = positions[transaction.partition];
        if (transaction.offset < position) {
            return Outcome.ALREADY_PROCESSED;
        }
        return position < transaction.expected ? Outcome.ERROR : Outcome.NEW;
    }

    private static void respond(Transaction transaction, Outcome outcome) {
        transaction.waits = false;
        transaction.caller.accept(outcome);
    }

    /** Returns the row of {@code rowlock.produce}, which has its id before its transaction commits. */
    OutboxRow produce(long transfer) {
        return produce(output.name(), transfer, List.of());
    }

    OutboxRow produce(String topic, long transfer, List<OutboxRow.Header> headers) {
        return new OutboxRow(
                ++sequence,
                null,
                world.clock.wallMillis(),
                Principal.ANONYMOUS,
                topic,
                null,
                new byte[] {LedgerSimulation.payer(transfer)},
                Long.toString(transfer).getBytes(StandardCharsets.UTF_8),
                headers,
                10,
                null);
    }

    /** Commits the position, the posting and the rows together. Returns false if the transaction was aborted. */
    boolean commit(Transaction transaction, long transfer, List<OutboxRow> rows) {
        if (!open.remove(transaction)) {
            return false;
        }
        positions[transaction.partition] = Math.max(positions[transaction.partition], transaction.offset + 1);
        postings.add(transfer);
        outbox.commit(rows);
        grantLock(transaction.partition);
        return true;
    }

    void rollBack(Predicate<Transaction> which) {
        List<Transaction> ended = open.stream().filter(which).toList();
        open.removeAll(ended);
        for (Transaction each : ended) {
            if (each.waits) {
                respond(each, Outcome.ERROR);
            }
            grantLock(each.partition);
        }
    }

    /** Promotes the synchronous standby, which ends all open transactions. */
    void failOver() {
        world.events.count("transactions lost in a failover", open.size());
        rollBack(any -> true);
        outbox.failOver();
    }
}
