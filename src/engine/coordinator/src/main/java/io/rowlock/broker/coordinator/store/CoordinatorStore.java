package io.rowlock.broker.coordinator.store;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.StatementTimedOutException;
import io.rowlock.broker.consumer.ConsumerStore;
import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.share.ShareStateStore;
import io.rowlock.broker.coordinator.store.slot.SlotStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;

/**
 * Persists all state of the coordinators, in PostgreSQL or in memory. Each method is one transaction unless it says
 * otherwise, and has committed when its stage completes.
 *
 * <p>Slot epochs fence writes. A writer passes the affected slots with the epochs under which it holds them
 * ({@code held}). The transaction locks these slots in share mode, and taking or releasing a slot changes its epoch. So
 * neither a former coordinator nor an abandoned statement can change a slot. A write returns the slots of {@code held}
 * that are no longer held under that epoch. It skips the changes to those slots and applies all others.
 *
 * <p>A write fails with {@link IllegalArgumentException} and changes nothing if a group's slot is not in {@code held},
 * or if its id fails {@link WriteValidator#isValidGroupId}.
 *
 * <p>Thread-safe and non-blocking. After a {@link MetadataUnavailableException} the outcome is unknown, and the
 * transaction may still be running. The caller must acquire its slots again before the next write, which fences that
 * transaction. A {@link StatementTimedOutException} means that the statement was rolled back. Any other failure is a
 * bug.
 */
public interface CoordinatorStore extends SlotStore, GroupStore {

    /** The transactional ids, which share the slots and the committed offsets with the groups. */
    TransactionStore transactions();

    /** The state of share-partitions. */
    ShareStateStore shares();

    /** The progress of all kinds of groups, by topic. */
    ConsumerStore consumers();
}
