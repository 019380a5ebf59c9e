package io.rowlock.broker.cluster.memory;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.RecoveryContract;

class InMemoryRecoveryTest extends RecoveryContract<InMemoryMetadataStore> {

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore(time, new FixedRandom());

    @Override
    public InMemoryMetadataStore access(LastSeenMetadata witness) {
        return store.seenBy(witness);
    }

    @Override
    public Runnable backUp() {
        return store.backUp();
    }

    @Override
    public void goOnWithout(int nodeId) {
        store.goOnWithout(nodeId);
    }
}
