package io.rowlock.spring.listener;

import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.Positions.RecordId;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps one transaction open across the container's calls for consecutive records of a partition, and the method joins it. After any failure,
 * the records are fetched again, because the method may have changed their payloads. The one that has failed then has its own transaction,
 * in which the error handler's rules apply. Confined to the consumer's thread.
 */
final class RecordGroups {

    private static final Log LOG = LogFactory.getLog(RecordGroups.class);

    private static final class Group {
        final TransactionStatus status;
        final ConsumerRecord<?, ?> first;
        final long beganNanos = System.nanoTime();
        final List<Long> offsets = new ArrayList<>();
        long stepBeganNanos;
        boolean hasRunAll;

        Group(TransactionStatus status, ConsumerRecord<?, ?> first) {
            this.status = status;
            this.first = first;
        }

        int size() {
            return offsets.size();
        }
    }

    private final GroupPositions positions;
    private final ListenerTransaction transaction;
    private final PositionStore store;
    private final GroupLimit limit;

    /** For each record of the last poll, the next one of its partition. */
    private final IdentityHashMap<ConsumerRecord<?, ?>, ConsumerRecord<?, ?>> successors = new IdentityHashMap<>();

    /** By partition, the offset that may have failed the last group. It joins no group. */
    private final Map<TopicPartition, Long> suspects = new HashMap<>();

    private @Nullable Group open;
    private boolean isInListener;

    RecordGroups(GroupPositions positions, ListenerTransaction transaction, GroupLimit limit) {
        this.positions = positions;
        this.transaction = transaction;
        this.store = transaction.store();
        this.limit = limit;
    }

    void onPolled(ConsumerRecords<?, ?> records) {
        successors.clear();
        for (TopicPartition id : records.partitions()) {
            List<? extends ConsumerRecord<?, ?>> some = records.records(id);
            for (int i = 1; i < some.size(); i++) {
                successors.put(some.get(i - 1), some.get(i));
            }
        }
    }

    /** Processes a record together with its neighbours. Returns false, and does nothing, if it needs its own transaction. */
    boolean process(ConsumerRecord<?, ?> record, Runnable listener) {
        if (open == null && limit.records() > 1 && mayJoin(record) && mayJoin(successors.get(record))) {
            open = begin(record);
        }
        Group group = open;
        if (group == null) {
            return false;
        }
        boolean hasSucceeded = false;
        try {
            run(group, record, listener);
            if (group.size() >= limit.records()
                    || System.nanoTime() - group.beganNanos >= GroupLimit.TIME_MAX.toNanos()
                    || !mayJoin(successors.get(record))) {
                commit(group, record);
            }
            hasSucceeded = true;
        } catch (RuntimeException e) {
            blame(group, record, e);
        } finally {
            if (!hasSucceeded) {
                abandon();
            }
        }
        return true;
    }

    /** Call it after a record has committed in its own transaction. */
    void onSingleCommit() {
        limit.onCommit(1);
    }

    /** The container passes an unreadable record to its error handler, which must not run inside a group's transaction. */
    private boolean mayJoin(@Nullable ConsumerRecord<?, ?> record) {
        return record != null
                && suspects.getOrDefault(GroupPositions.partitionOf(record), -1L) != record.offset()
                && Arrays.stream(record.headers().toArray())
                        .noneMatch(header -> header.key().startsWith("springDeserializerException"));
    }

    /** Returns null unless the record is new. Its own transaction then meets the same obstacle, and deals with it. */
    private @Nullable Group begin(ConsumerRecord<?, ?> first) {
        TransactionStatus status = null;
        try {
            status = transaction.begin();
            if (advance(first, position(first).offset()) && positions.admit(first)) {
                return new Group(status, first);
            }
        } catch (RuntimeException e) {
            LOG.debug("Group " + positions.group() + " cannot begin a transaction for several records", e);
        }
        if (status != null) {
            rollBack(status);
        }
        return null;
    }

    private boolean advance(ConsumerRecord<?, ?> record, long expected) {
        RecordId id =
                position(record).recordId(record.offset(), record.leaderEpoch().orElse(-1));
        PositionKey key = positions.key(GroupPositions.partitionOf(record));
        return store.run(session -> Positions.advance(session, key, expected, id, id));
    }

    private PartitionPosition position(ConsumerRecord<?, ?> record) {
        return Objects.requireNonNull(positions.loaded(GroupPositions.partitionOf(record)));
    }

    private void run(Group group, ConsumerRecord<?, ?> record, Runnable listener) {
        group.stepBeganNanos = System.nanoTime();
        group.offsets.add(record.offset());
        if (group.size() == 2) {
            store.run(session -> session.query(GroupLimit.LIMIT_WAITS));
        }
        isInListener = true;
        try {
            listener.run();
        } finally {
            isInListener = false;
        }
        if (group.status.isRollbackOnly()) {
            throw new UnexpectedRollbackException("The listener has marked its transaction as rollback-only");
        }
        // The next record would otherwise read an entity that this one's bulk update has changed.
        group.status.flush();
        TransactionSynchronizationManager.getResourceMap().values().forEach(RecordGroups::detachEntities);
        store.checkNotAborted();
    }

    /** JPA is optional. */
    private static void detachEntities(Object resource) {
        Method getter = ReflectionUtils.findMethod(resource.getClass(), "getEntityManager");
        if (getter != null) {
            ReflectionUtils.invokeMethod(
                    ClassUtils.getMethod(getter.getReturnType(), "clear"),
                    ReflectionUtils.invokeMethod(getter, resource));
        }
    }

    private void commit(Group group, ConsumerRecord<?, ?> last) {
        group.hasRunAll = true;
        if (group.size() > 1) {
            Positions.allOrNone(List.of(true, advance(last, group.first.offset() + 1)));
        }
        // It is registered last, so that its check follows the application's callbacks.
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                store.checkNotAborted();
            }

            @Override
            public void afterCompletion(int completion) {
                if (completion == STATUS_COMMITTED) {
                    open = null;
                    position(last).passed(last.offset(), last.leaderEpoch().orElse(-1), true);
                    limit.onCommit(group.size());
                }
            }
        });
        transaction.commit(group.status);
    }

    private void blame(Group group, ConsumerRecord<?, ?> record, RuntimeException failure) {
        if (open == null) {
            LOG.warn(
                    "A callback has failed after " + group.size() + " records of group " + positions.group()
                            + " have committed",
                    failure);
            return;
        }
        LOG.debug(
                "A transaction with " + group.size() + " records of group " + positions.group() + " has failed",
                failure);
        if (group.size() > 1) {
            limit.onFailure(
                    group.size(), failure, System.nanoTime() - group.stepBeganNanos >= GroupLimit.STALL.toNanos());
        }
        // A failed commit names no record, so the next group ends in the middle of this one.
        long suspect = group.hasRunAll ? group.offsets.get(group.size() / 2) : record.offset();
        suspects.put(GroupPositions.partitionOf(record), suspect);
    }

    /** Rolls an open transaction back, and has its records fetched again. A container that stops leaves one behind. */
    void abandon() {
        Group group = open;
        if (group != null && !isInListener) {
            open = null;
            // The container commits its whole poll next, which must not pass these records.
            positions.reload(List.of(group.first));
            rollBack(group.status);
        }
    }

    private void rollBack(TransactionStatus status) {
        try {
            if (!status.isCompleted()) {
                transaction.rollBack(status);
            }
        } catch (RuntimeException e) {
            LOG.warn("Group " + positions.group() + " has lost its connection during a rollback: " + e);
        }
    }
}
