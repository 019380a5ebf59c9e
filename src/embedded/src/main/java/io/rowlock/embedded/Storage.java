package io.rowlock.embedded;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.group.store.GroupStore;
import io.rowlock.log.directory.LogDirectory;
import java.io.IOException;

/** Where a broker's data is, with what the cluster knew of it before. The methods are called once, in this order. */
interface Storage {

    /** Opens the directory for this process; its closing is added to {@code parts}. */
    LogDirectory open(CloseableStack parts) throws IOException;

    InMemoryMetadataStore cluster() throws IOException;

    /** Hears of every change before the broker acts upon it. */
    void persistChangesOf(MetadataCache metadata);

    /** @param membership joined */
    GroupStore groups(InMemoryMetadataStore cluster, Membership membership) throws IOException;
}
