package io.rowlock.spring.test;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.postgres.TemporaryPostgres;
import io.rowlock.sql.InstallScript;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.annotation.Bean;

/** The beans of {@link EmbeddedRowlock}. */
@AutoConfiguration(before = {DataSourceAutoConfiguration.class, KafkaAutoConfiguration.class})
final class EmbeddedRowlockConfiguration {

    @Bean
    @ConditionalOnMissingBean(JdbcConnectionDetails.class)
    Database rowlockDatabase() throws IOException, InterruptedException {
        return new Database(TemporaryPostgres.start(Path.of(System.getProperty("java.io.tmpdir"))));
    }

    @Bean
    EmbeddedBroker rowlockBroker(JdbcConnectionDetails database) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection(database.getJdbcUrl(), database.getUsername(), database.getPassword())) {
            InstallScript.install(connection);
        }
        EmbeddedBroker broker = EmbeddedBroker.start();
        broker.attachOutbox("application", database.getJdbcUrl(), database.getUsername(), database.getPassword());
        return broker;
    }

    /** Flyway, Liquibase and {@code schema.sql} may call the functions that the broker's bean installs. */
    @Bean
    static BeanFactoryPostProcessor rowlockBeforeMigrations() {
        return new AbstractDependsOnBeanFactoryPostProcessor(DataSource.class, "rowlockBroker") {};
    }

    @Bean
    KafkaConnectionDetails rowlockConnectionDetails(EmbeddedBroker broker) {
        return new KafkaConnectionDetails() {
            @Override
            public List<String> getBootstrapServers() {
                return List.of(broker.bootstrapServers());
            }

            @Override
            public String getSecurityProtocol() {
                return "PLAINTEXT";
            }
        };
    }

    record Database(TemporaryPostgres postgres) implements JdbcConnectionDetails, AutoCloseable {

        /** Without the parameter, the role {@code rowlock} would create tables in the schema of Rowlock's functions. */
        @Override
        public String getJdbcUrl() {
            return postgres.login().jdbcUrl() + "?currentSchema=public";
        }

        @Override
        public String getUsername() {
            return postgres.login().username();
        }

        @Override
        public String getPassword() {
            return postgres.login().password();
        }

        @Override
        public void close() throws IOException {
            postgres.close();
        }
    }
}
