package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration.TransactionIsolation;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.agroal.api.configuration.supplier.AgroalConnectionFactoryConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalConnectionPoolConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.quarkus.agroal.runtime.DataSourceJdbcRuntimeConfig;
import io.quarkus.agroal.runtime.DataSourcesJdbcRuntimeConfig;
import io.quarkus.agroal.runtime.JdbcDriver;
import io.quarkus.arc.Unremovable;
import io.quarkus.datasource.common.runtime.DataSourceUtil;
import io.quarkus.datasource.common.runtime.DatabaseKind;
import io.quarkus.jdbc.postgresql.runtime.PostgreSQLAgroalConnectionConfigurer;
import io.rowlock.sql.DatabaseTls;
import io.rowlock.store.database.ConnectionSettings.Configured;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/** Completes the configuration of each datasource, after Quarkus has read its keys and before Quarkus creates its pool. */
@Singleton
@Unremovable
@Alternative
@Priority(1)
@JdbcDriver(DatabaseKind.POSTGRESQL)
class PoolConfigurer extends PostgreSQLAgroalConnectionConfigurer {

    private static final System.Logger LOG = System.getLogger(PoolConfigurer.class.getName());

    /** Quarkus does not pass the datasource's name, so application.properties gives each named one this driver property. */
    private static final String POOL_PROPERTY = "rowlock-pool";

    private final Config config;
    private final DataSourcesJdbcRuntimeConfig jdbcConfig;
    private final Provider<AgroalDataSource> defaultDataSource;
    private final Failover failover;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    PoolConfigurer(
            Config config,
            DataSourcesJdbcRuntimeConfig jdbcConfig,
            Provider<AgroalDataSource> defaultDataSource,
            Failover failover) {
        this.config = config;
        this.jdbcConfig = jdbcConfig;
        this.defaultDataSource = defaultDataSource;
        this.failover = failover;
    }

    /** This is the last hook that Quarkus calls for a datasource, and the only one that it always calls. */
    @Override
    public void setExceptionSorter(String databaseKind, AgroalDataSourceConfigurationSupplier dataSource) {
        AgroalConnectionPoolConfigurationSupplier poolConfig = dataSource.connectionPoolConfiguration();
        AgroalConnectionFactoryConfiguration own =
                poolConfig.connectionFactoryConfiguration().get();
        Map<String, String> properties = new HashMap<>();
        own.jdbcProperties().forEach((name, value) -> properties.put(name.toString(), value.toString()));
        Pool pool = Pool.valueOf(Objects.requireNonNullElse(properties.remove(POOL_PROPERTY), Pool.METADATA.name()));

        ConnectionSettings settings =
                new ConnectionSettings(pool, shared(), new Configured(own.jdbcUrl(), properties, own.initialSql()));
        settings.warnings().forEach(this::warnOnce);
        if (Boolean.getBoolean(DatabaseTls.ENFORCED)) {
            settings.requireTls();
        }
        String nodeId = config.getOptionalValue("rowlock.node-id", String.class).orElse("");
        AgroalConnectionFactoryConfigurationSupplier factory = DirectConnections.withLoginOf(own)
                .jdbcUrl(settings.url())
                .initialSql(settings.initialSql() + "; " + SessionSql.identify(nodeId))
                // Otherwise the pool resets a returned connection to the level that it had before the initial SQL.
                .jdbcTransactionIsolation(TransactionIsolation.READ_COMMITTED);
        if (pool == Pool.METADATA || own.credentials().isEmpty()) {
            PasswordFilePlugin.driverProperties(config).forEach(factory::jdbcProperty);
        }
        settings.properties().forEach(factory::jdbcProperty);
        if (own.jdbcTransactionIsolation().isDefined()
                && own.jdbcTransactionIsolation() != TransactionIsolation.READ_COMMITTED) {
            warnOnce("Ignoring " + pool.key("jdbc.transaction-isolation-level")
                    + ": Rowlock depends on read committed. Remove it.");
        }
        if (!isSet(pool, "jdbc.acquisition-timeout")) {
            poolConfig.acquisitionTimeout(pool.acquisitionTimeout());
        }
        if (!isSet(pool, "jdbc.idle-removal-interval")) {
            // Another application could take the place of a closed connection.
            poolConfig.reapTimeout(Duration.ZERO);
        }
        if (!isSet(pool, "jdbc.max-size") && pool != Pool.ANNOUNCEMENTS) {
            int minSize = config.getValue(pool.key("jdbc.min-size"), Integer.class);
            poolConfig.maxSize(Math.max(Pool.SIZE, minSize));
        }
        Duration loginTimeout = own.loginTimeout();
        if (pool != Pool.METADATA) {
            AgroalConnectionPoolConfiguration shared =
                    defaultDataSource.get().getConfiguration().connectionPoolConfiguration();
            inheritCredentials(own, shared.connectionFactoryConfiguration(), factory);
            inheritPoolSettings(pool, shared, poolConfig);
            if (inherits(pool, "jdbc.login-timeout")) {
                loginTimeout = shared.connectionFactoryConfiguration().loginTimeout();
            }
        }
        if (!loginTimeout.isZero()) {
            // The driver prefers this property, for which Rowlock has a default, to Agroal's setting.
            factory.jdbcProperty("loginTimeout", Double.toString(loginTimeout.toMillis() / 1e3));
        }
        poolConfig.connectionFactoryConfiguration(factory).exceptionSorter(failover::isFatal);
    }

    private Configured shared() {
        DataSourceJdbcRuntimeConfig jdbc = Objects.requireNonNull(
                        jdbcConfig.dataSources().get(DataSourceUtil.DEFAULT_DATASOURCE_NAME))
                .jdbc();
        return new Configured(
                jdbc.url().orElseThrow(),
                jdbc.additionalJdbcProperties(),
                jdbc.newConnectionSql().orElse(""));
    }

    /** The credentials are the password and the credentials provider. */
    private static void inheritCredentials(
            AgroalConnectionFactoryConfiguration own,
            AgroalConnectionFactoryConfiguration shared,
            AgroalConnectionFactoryConfigurationSupplier factory) {
        if (own.principal() == null) {
            factory.principal(shared.principal());
        }
        if (own.credentials().isEmpty()) {
            shared.credentials().forEach(factory::credential);
        }
    }

    /** Pool sizes are not inherited, because each pool has its own load. */
    private void inheritPoolSettings(
            Pool pool, AgroalConnectionPoolConfiguration shared, AgroalConnectionPoolConfigurationSupplier target) {
        Map<String, Runnable> settings = Map.of(
                "jdbc.acquisition-timeout", () -> target.acquisitionTimeout(shared.acquisitionTimeout()),
                "jdbc.max-lifetime", () -> target.maxLifetime(shared.maxLifetime()),
                "jdbc.idle-removal-interval", () -> target.reapTimeout(shared.reapTimeout()),
                "jdbc.background-validation-interval", () -> target.validationTimeout(shared.validationTimeout()),
                "jdbc.foreground-validation-interval",
                        () -> target.idleValidationTimeout(shared.idleValidationTimeout()),
                "jdbc.validate-on-borrow", () -> target.validateOnBorrow(shared.validateOnBorrow()),
                "jdbc.validation-query-sql", () -> target.connectionValidator(shared.connectionValidator()),
                "jdbc.validation-query-timeout", () -> target.connectionValidator(shared.connectionValidator()),
                "jdbc.leak-detection-interval", () -> target.leakTimeout(shared.leakTimeout()));
        settings.forEach((setting, copy) -> {
            if (inherits(pool, setting)) {
                copy.run();
            }
        });
    }

    private boolean inherits(Pool pool, String setting) {
        return isSet(Pool.METADATA, setting) && !isSet(pool, setting);
    }

    /** Quarkus' own defaults come from sources without a positive ordinal. */
    private boolean isSet(Pool pool, String setting) {
        ConfigValue value = config.getConfigValue(pool.key(setting));
        return value.getValue() != null && value.getSourceOrdinal() > 0;
    }

    private void warnOnce(String warning) {
        if (logged.add(warning)) {
            LOG.log(System.Logger.Level.WARNING, warning);
        }
    }
}
