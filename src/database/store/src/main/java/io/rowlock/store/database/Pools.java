package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.agroal.api.configuration.AgroalDataSourceConfiguration.DataSourceImplementation;
import io.agroal.api.configuration.supplier.AgroalConnectionFactoryConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.quarkus.agroal.DataSource;
import io.rowlock.store.database.ConnectionSettings.Configured;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.Driver;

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

    /** Creates a node's datasources with their default settings, in a process without Quarkus. The caller closes them. */
    public static Pools open(String url, String user, String password) throws SQLException {
        Configured configured = new Configured(url, Map.of(), "");
        List<AgroalDataSource> sources = new ArrayList<>();
        for (Pool pool : Pool.values()) {
            ConnectionSettings settings = new ConnectionSettings(pool, configured, configured);
            AgroalDataSourceConfigurationSupplier source = new AgroalDataSourceConfigurationSupplier()
                    .dataSourceImplementation(
                            pool == Pool.ANNOUNCEMENTS
                                    ? DataSourceImplementation.AGROAL_POOLLESS
                                    : DataSourceImplementation.AGROAL);
            AgroalConnectionFactoryConfigurationSupplier factory = source.connectionPoolConfiguration()
                    .maxSize(Pool.SIZE)
                    .acquisitionTimeout(pool.acquisitionTimeout())
                    .exceptionSorter(new PostgreSQLExceptionSorter())
                    .connectionFactoryConfiguration()
                    .jdbcUrl(settings.url())
                    .principal(new NamePrincipal(user))
                    .credential(new SimplePassword(password))
                    .initialSql(settings.initialSql())
                    .jdbcTransactionIsolation(TransactionIsolation.READ_COMMITTED);
            settings.properties().forEach(factory::jdbcProperty);
            sources.add(AgroalDataSource.from(source));
        }
        return new Pools(sources.get(0), sources.get(1), sources.get(2), sources.get(3));
    }

    /** The default datasource comes first. */
    public Map<Pool, AgroalDataSource> all() {
        return all;
    }

    /** Returns what the driver reads from each datasource's URL and properties. */
    public List<Properties> driverProperties() {
        return all.values().stream()
                .map(DirectConnections::factoryOf)
                .map(factory -> Objects.requireNonNull(Driver.parseURL(factory.jdbcUrl(), factory.jdbcProperties())))
                .toList();
    }

    /** Closes the connections of all pools. */
    public void flush(FlushMode mode) {
        all.values().forEach(pool -> pool.flush(mode));
    }
}
