package io.rowlock.spring.test;

import com.zaxxer.hikari.HikariDataSource;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.spring.RowlockAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs further applications on the shared broker and PostgreSQL. */
final class Applications implements AutoCloseable {
    private final EmbeddedBroker broker;
    private final JdbcConnectionDetails database;
    private final List<HikariDataSource> pools = new ArrayList<>();

    Applications(EmbeddedBroker broker, JdbcConnectionDetails database) {
        this.broker = broker;
        this.database = database;
    }

    ApplicationContextRunner runner() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        ApplicationAvailabilityAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        RowlockAutoConfiguration.class))
                .withPropertyValues(
                        "spring.kafka.bootstrap-servers=" + broker.bootstrapServers(),
                        "spring.datasource.url=" + url(),
                        "spring.datasource.username=" + database.getUsername(),
                        "spring.datasource.password=" + database.getPassword());
    }

    String url() {
        return database.getJdbcUrl();
    }

    /** Creates a database that is not attached to the broker, and returns its URL. */
    String createDatabase(String name) {
        new JdbcTemplate(pool(url(), true)).execute("CREATE DATABASE " + name);
        return url().replaceFirst("/[^/?]*\\?", "/" + name + "?");
    }

    HikariDataSource pool(String url, boolean autoCommit) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(database.getUsername());
        pool.setPassword(database.getPassword());
        pool.setAutoCommit(autoCommit);
        pool.setMinimumIdle(0);
        pools.add(pool);
        return pool;
    }

    @Override
    public void close() {
        pools.forEach(HikariDataSource::close);
    }
}
