package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.GroupStoreContract;
import java.time.Duration;

class InMemoryCoordinatorStoreTest implements GroupStoreContract {

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore metadata = new InMemoryMetadataStore(time, new FixedRandom());
    private final InMemoryCoordinatorStore groups = new InMemoryCoordinatorStore(metadata, time);

    @Override
    public MetadataStore metadata() {
        return metadata;
    }

    @Override
    public CoordinatorStore groups() {
        return groups;
    }

    @Override
    public CoordinatorStore secondGroups() {
        return groups;
    }

    @Override
    public MetadataStore seenBy(LastSeenMetadata node) {
        return metadata.seenBy(node);
    }

    @Override
    public void elapse(Duration duration) {
        time.advance(duration);
    }
}
