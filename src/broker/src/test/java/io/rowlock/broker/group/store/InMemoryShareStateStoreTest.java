package io.rowlock.broker.group.store;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.MetadataStore;
import org.junit.jupiter.api.BeforeEach;

class InMemoryShareStateStoreTest extends ShareStateStoreContract {

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore metadata = new InMemoryMetadataStore(time, new FixedRandom());
    private final InMemoryGroupStore groups = new InMemoryGroupStore(metadata, time);

    @BeforeEach
    void fillTheCluster() {
        createSharePartitions();
    }

    @Override
    protected MetadataStore metadata() {
        return metadata;
    }

    @Override
    protected GroupStore groups() {
        return groups;
    }
}
