package io.rowlock.broker.simulation;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One process of a transactional application. It runs random transactions until it is fenced or killed.
 *
 * <p>Protocol V1 cannot tell a delayed request from one of the next transaction. A V1 producer therefore bumps its epoch
 * after a transaction that may have left such a request behind.
 */
final class SimTransactionalProducer {
    static final int TIMEOUT_MILLIS = 4_000;

    private static final int PAUSE_MILLIS_MAX = 200;
    private static final int BATCHES_MAX = 2;
    private static final int PARTITION_PER_MILLE = 600;
    private static final int OFFSET_PER_MILLE = 500;
    private static final int ABORT_PER_MILLE = 200;
    private static final int LATE_WRITE_PER_MILLE = 100;
    private static final int STALL_PER_MILLE = 15;

    private final SimCluster cluster;
    private final SimWorld world;
    private final TransactionHistory history;
    private final SimTransactionalApplication application;
    private final UnreliableClient client;
    private final SimRandom random;
    private final SimCoordinatorClient coordinator;
    private final SimCoordinatorClient group;
    private final int[] sequences;
    private SimProducerEpoch producer;
    private long epochMillis;
    private boolean needsNewEpoch = true;

    /** The partitions whose writes are running, and the first error of the others. */
    private int writing;

    private ErrorCode writeError = ErrorCode.NONE;

    SimTransactionalProducer(
            SimCluster cluster,
            TransactionHistory history,
            SimTransactionalApplication application,
            SimClient direct,
            boolean v2) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.history = history;
        this.application = application;
        this.client = new UnreliableClient(world, direct, application.delayed, this::onNoResponse);
        this.random = direct.random;
        this.coordinator = new SimCoordinatorClient(cluster, client, SimCoordinatorClient.TRANSACTION, application.id);
        this.group = new SimCoordinatorClient(cluster, client, SimCoordinatorClient.GROUP, application.id);
        this.sequences = new int[cluster.topic.partitions()];
        this.producer = new SimProducerEpoch(application.id, v2, -1, (short) -1);
    }

    void start() {
        client.direct.learn();
        next();
    }

    void kill() {
        client.direct.process.kill();
    }

    boolean isInitialized() {
        return producer.producerId() >= 0;
    }

    private void onNoResponse(ApiKey api) {
        if (!isInitialized()) {
            application.onStrayInit();
        }
        // Sequence numbers cover the copies of a batch that is acknowledged in the end.
        needsNewEpoch |= !producer.v2() && api != ApiKey.PRODUCE;
    }

    private void next() {
        if (!needsNewEpoch) {
            client.direct.later(PAUSE_MILLIS_MAX, this::begin);
            return;
        }
        coordinator.send(producer.init(TIMEOUT_MILLIS), (error, response) -> {
            if (error == ErrorCode.NONE) {
                useEpoch(response.producerId(), response.producerEpoch());
                next();
            } else {
                requireCause("InitProducerId", error, null);
                application.onFenced(this);
            }
        });
    }

    private void useEpoch(long producerId, short epoch) {
        if (isInitialized() && producerId != producer.producerId()) {
            world.events.count("producer ids replaced");
        }
        producer = producer.with(producerId, epoch);
        needsNewEpoch = false;
        epochMillis = world.nowMillis();
        Arrays.fill(sequences, 0);
    }

    private void begin() {
        SimTransaction transaction = history.begin(application.id, producer.v2());
        List<Integer> partitions = IntStream.range(0, sequences.length)
                .filter(each -> random.chance(PARTITION_PER_MILLE))
                .boxed()
                .toList();
        writing = partitions.size();
        writeError = ErrorCode.NONE;
        partitions.forEach(partition -> addPartition(transaction, partition));
        if (partitions.isEmpty()) {
            addOffset(transaction, () -> decide(transaction, false));
        }
    }

    private void addPartition(SimTransaction transaction, int partition) {
        if (producer.v2()) {
            write(transaction, partition);
            return;
        }
        coordinator.send(producer.addPartition(cluster.topic, partition), (error, response) -> {
            if (error == ErrorCode.NONE) {
                write(transaction, partition);
            } else {
                onWritten(transaction, error);
            }
        });
    }

    private void write(SimTransaction transaction, int partition) {
        writer(transaction, partition).send(error -> onWritten(transaction, error));
    }

    private SimTransactionWriter writer(SimTransaction transaction, int partition) {
        SimTransactionWriter writer = new SimTransactionWriter(cluster, client, producer, partition);
        for (int i = 1 + random.nextInt(BATCHES_MAX); i > 0; i--) {
            writer.add(transaction, sequences[partition]++);
        }
        return writer;
    }

    private void onWritten(SimTransaction transaction, ErrorCode error) {
        if (error != ErrorCode.NONE) {
            requireCause("a write", error, transaction);
            writeError = error;
        }
        writing--;
        if (writing > 0) {
            return;
        }
        if (writeError != ErrorCode.NONE) {
            abortAfterError(transaction);
        } else if (random.chance(OFFSET_PER_MILLE)) {
            addOffset(transaction, () -> decide(transaction, true));
        } else {
            decide(transaction, true);
        }
    }

    private void addOffset(SimTransaction transaction, Runnable then) {
        Runnable commit =
                () -> step(group, producer.commitOffset(cluster.topic, transaction.number), transaction, () -> {
                    transaction.hasOffset = true;
                    then.run();
                });
        if (producer.v2()) {
            commit.run();
        } else {
            step(coordinator, producer.addOffsets(), transaction, commit);
        }
    }

    private void step(SimCoordinatorClient target, CoordinatorCall<?> call, SimTransaction transaction, Runnable then) {
        target.send(call, (error, response) -> {
            if (error == ErrorCode.NONE) {
                then.run();
            } else {
                requireCause(call.api().toString(), error, transaction);
                abortAfterError(transaction);
            }
        });
    }

    private void decide(SimTransaction transaction, boolean hasWrites) {
        if (hasWrites && random.chance(LATE_WRITE_PER_MILLE)) {
            world.events.count("transactions aborted with a write in flight");
            writer(transaction, transaction.writes.get(0).partition()).sendDelayed();
            abortAfterError(transaction);
        } else if (random.chance(STALL_PER_MILLE)) {
            client.direct.later(2 * TIMEOUT_MILLIS, () -> end(transaction, true));
        } else {
            end(transaction, !random.chance(ABORT_PER_MILLE));
        }
    }

    private void abortAfterError(SimTransaction transaction) {
        needsNewEpoch = true;
        end(transaction, false);
    }

    private void end(SimTransaction transaction, boolean commit) {
        transaction.commitRequested = commit;
        coordinator.send(producer.end(commit), (error, response) -> {
            if (error != ErrorCode.NONE) {
                requireCause("EndTxn", error, transaction);
                application.onFenced(this);
                return;
            }
            world.events.count((producer.v2() ? "V2" : "V1") + (commit ? " commits" : " aborts"));
            history.observe(transaction, commit, "the EndTxn response");
            if (producer.v2()) {
                useEpoch(response.producerId(), response.producerEpoch());
            }
            if (!commit && needsNewEpoch && world.nowMillis() < world.idleAfterAbortUntilMillis) {
                world.events.count("producers idle after an abort");
            } else if (!commit || application.onCommitted()) {
                next();
            }
        });
    }

    private boolean isRetired() {
        return isInitialized() && producer.producerId() < world.restores.retiredBelow(world.store.producerIdFloor());
    }

    /** Only a timeout, a successor, lost records or a restored store may fail a transaction. */
    private void requireCause(String request, ErrorCode error, @Nullable SimTransaction transaction) {
        boolean fencing = error == ErrorCode.PRODUCER_FENCED || error == ErrorCode.INVALID_PRODUCER_EPOCH;
        if (fencing && transaction != null && world.nowMillis() - transaction.beganMillis >= TIMEOUT_MILLIS) {
            world.events.count("requests rejected after a transaction timeout");
        } else if ((fencing || error == ErrorCode.INVALID_PRODUCER_ID_MAPPING) && application.mayBeFenced(this)) {
            world.events.count("requests of zombies rejected");
        } else if (isRetired()
                && (error == ErrorCode.INVALID_PRODUCER_ID_MAPPING
                        || (error == ErrorCode.PRODUCER_FENCED && request.equals("InitProducerId")))) {
            // Its InitProducerId creates the id again. If the response is lost, the retry looks like a zombie's.
            world.events.count("requests of retired producers rejected");
        } else if (error != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                || IntStream.range(0, sequences.length)
                        .noneMatch(partition -> cluster.losses.anySince(partition, epochMillis))) {
            throw new AssertionError(request + " of " + producer + " fails with " + error + " without a cause");
        }
    }
}
