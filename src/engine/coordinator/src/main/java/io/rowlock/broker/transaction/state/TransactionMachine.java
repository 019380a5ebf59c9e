package io.rowlock.broker.transaction.state;

import static io.rowlock.broker.coordinator.store.transaction.ProducerEpochs.NO_PRODUCER_ID;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.config.broker.TransactionSettings;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.protocol.ErrorCode;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for one transactional id, as a pure function. Errors are those of the newest API versions.
 *
 * <p>A timeout and InitProducerId bump the producer epoch, and so does each EndTxn in protocol V2. The state keeps the
 * previous epoch until the next transaction begins, so that the producer can retry. A new producer clears it, which
 * fences the old one. A bump from epoch 32,766 takes a new producer id, and its markers carry the old id with epoch
 * 32,767.
 *
 * @param nowMs the wall-clock time, which is only recorded
 * @param slotEpoch the epoch of the id's slot
 * @param newProducerId an unused producer id, or -1 until a transition has asked for one
 */
public record TransactionMachine(TransactionSettings settings, long nowMs, long slotEpoch, long newProducerId) {

    /** @param stored null if the id does not exist */
    public Transition apply(String transactionalId, @Nullable TransactionSnapshot stored, TransactionCommand command) {
        if (command instanceof TransactionCommand.Init init
                && (init.timeoutMs() <= 0 || init.timeoutMs() > settings.maxTimeoutMs())) {
            return Transition.respond(stored, ErrorCode.INVALID_TRANSACTION_TIMEOUT);
        }
        if (stored == null || stored.state() == TransactionState.DEAD) {
            return command instanceof TransactionCommand.Init init
                    ? create(transactionalId, stored, init)
                    : Transition.respond(stored, ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        if (command instanceof TransactionCommand.Init init) {
            return init(stored, init);
        } else if (command instanceof TransactionCommand.Add add) {
            return add(stored, add);
        } else if (command instanceof TransactionCommand.Verify verify) {
            return verify(stored, verify);
        } else if (command instanceof TransactionCommand.End end) {
            return end(stored, end);
        }
        return abort(stored, (TransactionCommand.Abort) command);
    }

    /** Returns the state after all markers of a decided transaction are replicated. */
    public static TransactionSnapshot complete(TransactionSnapshot decided, long nowMs) {
        return decided.finished(
                decided.state().isCommit() ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT, nowMs);
    }

    private Transition create(
            String transactionalId, @Nullable TransactionSnapshot stored, TransactionCommand.Init init) {
        if (newProducerId == NO_PRODUCER_ID) {
            return Transition.allocate(stored);
        }
        return Transition.respond(
                new TransactionSnapshot(
                        transactionalId,
                        slotEpoch,
                        ProducerEpochs.first(newProducerId),
                        init.timeoutMs(),
                        TransactionState.EMPTY,
                        0,
                        false,
                        Set.of(),
                        -1,
                        nowMs),
                ErrorCode.NONE);
    }

    private Transition init(TransactionSnapshot current, TransactionCommand.Init init) {
        ProducerEpochs producer = current.producer();
        boolean continues = init.producerId() != NO_PRODUCER_ID;
        boolean retry = producer.isRetry(init.producerId(), init.epoch());
        if (continues && !retry && !producer.isCurrent(init.producerId(), init.epoch())) {
            return Transition.respond(current, ErrorCode.PRODUCER_FENCED);
        }
        if (current.state().isPrepared()) {
            return Transition.hold(current);
        }
        if (!retry && lacksProducerId(current)) {
            return Transition.allocate(current);
        }
        ProducerEpochs next = retry ? producer : producer.bump(continues, newProducerId);
        if (current.state() == TransactionState.ONGOING) {
            return Transition.hold(decide(current, false, next));
        }
        return Transition.respond(
                new TransactionSnapshot(
                        current.transactionalId(),
                        current.baseSlotEpoch(),
                        next,
                        init.timeoutMs(),
                        TransactionState.EMPTY,
                        current.number(),
                        false,
                        Set.of(),
                        -1,
                        nowMs),
                ErrorCode.NONE);
    }

    private Transition add(TransactionSnapshot current, TransactionCommand.Add add) {
        Transition rejection = checkProducer(current, add.producerId(), add.epoch());
        if (rejection != null) {
            return rejection;
        }
        boolean ongoing = current.state() == TransactionState.ONGOING;
        if (ongoing && current.partitions().containsAll(add.partitions())) {
            return Transition.respond(current, ErrorCode.NONE);
        }
        Set<PartitionId> partitions = new LinkedHashSet<>(current.partitions());
        partitions.addAll(add.partitions());
        if (partitions.size() > settings.maxPartitions()) {
            return Transition.respond(current, ErrorCode.POLICY_VIOLATION);
        }
        return Transition.respond(
                new TransactionSnapshot(
                        current.transactionalId(),
                        current.baseSlotEpoch(),
                        current.producer().withoutRetry(),
                        current.timeoutMs(),
                        TransactionState.ONGOING,
                        ongoing ? current.number() : current.number() + 1,
                        false,
                        partitions,
                        ongoing ? current.startedAtMs() : nowMs,
                        nowMs),
                ErrorCode.NONE);
    }

    private static Transition verify(TransactionSnapshot current, TransactionCommand.Verify verify) {
        Transition rejection = checkProducer(current, verify.producerId(), verify.epoch());
        if (rejection != null) {
            return rejection;
        }
        boolean included = current.state() == TransactionState.ONGOING
                && current.partitions().containsAll(verify.partitions());
        return Transition.respond(current, included ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE);
    }

    /** Returns null if the request is from the current producer, and no decided transaction is in the way. */
    private static @Nullable Transition checkProducer(TransactionSnapshot current, long producerId, short epoch) {
        if (!current.producer().isCurrent(producerId, epoch)) {
            return fenced(current, producerId);
        }
        return current.state().isPrepared() ? Transition.hold(current) : null;
    }

    /** The producer id that the latest bump replaced is fenced like any older epoch. */
    private static Transition fenced(TransactionSnapshot current, long producerId) {
        return Transition.respond(
                current,
                producerId == current.producer().producerId()
                                || producerId == current.producer().lastProducerId()
                        ? ErrorCode.PRODUCER_FENCED
                        : ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    private Transition end(TransactionSnapshot current, TransactionCommand.End end) {
        ProducerEpochs producer = current.producer();
        TransactionState state = current.state();
        // A process that resumes a saved commit, as Flink's does, may use an older version than the process that made
        // it.
        boolean mayRetry = current.epochBumped() && (end.bumpEpoch() || (end.commit() && state.isCommit()));
        if (mayRetry && producer.isRetry(end.producerId(), end.epoch())) {
            // The commit has lost the race against a timeout. Kafka Streams recovers from this error (KAFKA-20785).
            return end.commit() && state.isAbort() ? fenced(current, end.producerId()) : repeat(current, end);
        }
        if (!producer.isCurrent(end.producerId(), end.epoch())) {
            return fenced(current, end.producerId());
        }
        if (!end.bumpEpoch()) {
            return state == TransactionState.ONGOING
                    ? Transition.decided(decide(current, end.commit(), producer))
                    : repeat(current, end);
        }
        if (state.isPrepared()) {
            return Transition.hold(current);
        }
        // In version 2 a producer may abort without knowing whether its transaction has begun.
        if (state != TransactionState.ONGOING && end.commit()) {
            return Transition.respond(current, ErrorCode.INVALID_TXN_STATE);
        }
        return bumpAndDecide(current, end.commit());
    }

    /** Handles an EndTxn for a transaction that is already decided. */
    private static Transition repeat(TransactionSnapshot current, TransactionCommand.End end) {
        boolean same =
                end.commit() ? current.state().isCommit() : current.state().isAbort();
        return same ? Transition.decided(current) : Transition.respond(current, ErrorCode.INVALID_TXN_STATE);
    }

    private Transition abort(TransactionSnapshot current, TransactionCommand.Abort abort) {
        return current.state() == TransactionState.ONGOING && current.number() == abort.number()
                ? bumpAndDecide(current, false)
                : Transition.respond(current, ErrorCode.INVALID_TXN_STATE);
    }

    private Transition bumpAndDecide(TransactionSnapshot current, boolean commit) {
        return lacksProducerId(current)
                ? Transition.allocate(current)
                : Transition.decided(decide(current, commit, current.producer().bump(true, newProducerId)));
    }

    private boolean lacksProducerId(TransactionSnapshot current) {
        return current.producer().isExhausted() && newProducerId == NO_PRODUCER_ID;
    }

    private TransactionSnapshot decide(TransactionSnapshot current, boolean commit, ProducerEpochs next) {
        return new TransactionSnapshot(
                current.transactionalId(),
                current.baseSlotEpoch(),
                next,
                current.timeoutMs(),
                commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT,
                current.number(),
                !next.equals(current.producer()),
                current.partitions(),
                current.state() == TransactionState.ONGOING ? current.startedAtMs() : nowMs,
                nowMs);
    }
}
