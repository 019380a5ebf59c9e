package io.rowlock.broker.group.store;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import java.time.Duration;

class InMemoryGroupStoreTest implements GroupStoreContract {

    private final ManualTime time = new ManualTime();
    private final InMemoryMetadataStore metadata = new InMemoryMetadataStore(time, new FixedRandom());
    private final InMemoryGroupStore groups = new InMemoryGroupStore(metadata, time);

    @Override
    public MetadataStore metadata() {
        return metadata;
    }

    @Override
    public GroupStore groups() {
        return groups;
    }

    @Override
    public GroupStore secondGroups() {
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
