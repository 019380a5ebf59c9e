package io.rowlock.node.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.quarkus.agroal.DataSource;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.EnumMap;
import java.util.Map;

/** All datasources of the node. */
@Singleton
public final class Pools {

    private final Map<Pool, AgroalDataSource> all;

    @Inject
    public Pools(
            AgroalDataSource metadata,
            @DataSource("lease") AgroalDataSource lease,
            @DataSource("coordinator") AgroalDataSource coordinator,
            @DataSource("announcements") AgroalDataSource announcements) {
        all = new EnumMap<>(Map.of(
                Pool.METADATA, metadata,
                Pool.LEASE, lease,
                Pool.COORDINATOR, coordinator,
                Pool.ANNOUNCEMENTS, announcements));
    }

    /** The default datasource comes first. */
    Map<Pool, AgroalDataSource> all() {
        return all;
    }

    /** Closes the connections of all pools. */
    public void flush(FlushMode mode) {
        all.values().forEach(pool -> pool.flush(mode));
    }
}
