package io.rowlock.broker.partition.isr;

import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.partition.Partition;

/** Where leaders ask the metadata store for other in-sync replicas. */
@FunctionalInterface
public interface IsrChangeSender {

    /**
     * Has {@code change} asked for until the store answers, and {@link Partition#onIsrChangeResult} called with what it says; takes
     * the place of what the partition proposed before and was not sent yet. Called on the partition's owner; does not block.
     */
    void submit(Partition partition, IsrChange change);
}
