package io.rowlock.node.boot;

import io.agroal.api.AgroalDataSource;
import io.quarkus.runtime.StartupEvent;
import io.rowlock.store.schema.SchemaMigration;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;

/** Migrates the database of {@code @QuarkusTest} classes as a node does. These tests do not run the node's start-up steps. */
@Singleton
class SchemaForTests {

    void migrate(@Observes StartupEvent event, AgroalDataSource dataSource, Flyway flyway) throws SQLException {
        new SchemaMigration(dataSource, flyway, connection -> {}).run();
    }
}
