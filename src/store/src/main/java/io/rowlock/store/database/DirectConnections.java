package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration;
import io.agroal.api.configuration.AgroalDataSourceConfiguration.DataSourceImplementation;
import io.agroal.api.configuration.supplier.AgroalConnectionFactoryConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/** Derives unpooled datasources from a pool. They use the pool's server, credentials and TLS settings. The caller closes them. */
public final class DirectConnections {

    private static final int MAX_CONNECTIONS = 4;

    private DirectConnections() {}

    /**
     * Connections for long work such as a migration: the pool's session, without its limits on statements and transactions.
     *
     * @param lockTimeout a value of PostgreSQL's {@code lock_timeout}
     */
    public static AgroalDataSource withoutTimeouts(AgroalDataSource pool, String lockTimeout) throws SQLException {
        return derive(
                pool,
                Map.of("socketTimeout", "0", "queryTimeout", "0"),
                factoryOf(pool).initialSql() + "; SET statement_timeout = 0;"
                        + " SET idle_in_transaction_session_timeout = 0; SET lock_timeout = '" + lockTimeout + "'");
    }

    /** @param overrides driver properties that replace those of the pool and of its URL */
    static AgroalDataSource derive(AgroalDataSource pool, Map<String, String> overrides, String initialSql)
            throws SQLException {
        return derive(pool, factoryOf(pool).jdbcUrl(), overrides, initialSql);
    }

    /** @param jdbcUrl replaces the pool's URL */
    static AgroalDataSource derive(
            AgroalDataSource pool, String jdbcUrl, Map<String, String> overrides, String initialSql)
            throws SQLException {
        AgroalConnectionFactoryConfiguration original = factoryOf(pool);
        JdbcUrl url = new JdbcUrl(jdbcUrl);
        overrides.keySet().forEach(url::remove);
        AgroalConnectionFactoryConfigurationSupplier factory =
                withLoginOf(original).jdbcUrl(url.text()).initialSql(initialSql);
        Properties properties = original.jdbcProperties();
        properties.stringPropertyNames().forEach(name -> factory.jdbcProperty(name, properties.getProperty(name)));
        overrides.forEach(factory::jdbcProperty);
        AgroalDataSourceConfigurationSupplier configuration = new AgroalDataSourceConfigurationSupplier()
                .dataSourceImplementation(DataSourceImplementation.AGROAL_POOLLESS);
        configuration.connectionPoolConfiguration().maxSize(MAX_CONNECTIONS).connectionFactoryConfiguration(factory);
        return AgroalDataSource.from(configuration);
    }

    /** Copies the driver and the credentials. Agroal's copy constructor would share the mutable properties with the original. */
    static AgroalConnectionFactoryConfigurationSupplier withLoginOf(AgroalConnectionFactoryConfiguration original) {
        AgroalConnectionFactoryConfigurationSupplier factory = new AgroalConnectionFactoryConfigurationSupplier()
                .connectionProviderClass(original.connectionProviderClass())
                .trackJdbcResources(original.trackJdbcResources())
                .loginTimeout(original.loginTimeout())
                .principal(original.principal());
        original.credentials().forEach(factory::credential);
        return factory;
    }

    static AgroalConnectionFactoryConfiguration factoryOf(AgroalDataSource pool) {
        return pool.getConfiguration().connectionPoolConfiguration().connectionFactoryConfiguration();
    }
}
