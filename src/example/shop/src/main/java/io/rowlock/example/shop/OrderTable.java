package io.rowlock.example.shop;

import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The table of orders. Its statements join the caller's transaction. */
@Singleton
class OrderTable {

    private final DataSource database;

    OrderTable(DataSource database) {
        this.database = database;
    }

    /** Runs before the channels start. */
    void create(@Observes @Priority(2) StartupEvent event) throws SQLException {
        execute("CREATE SCHEMA IF NOT EXISTS shop");
        execute("""
                CREATE TABLE IF NOT EXISTS shop.orders (
                    id text PRIMARY KEY,
                    customer text NOT NULL,
                    item text NOT NULL,
                    count integer NOT NULL,
                    state text NOT NULL DEFAULT 'waiting')
                """);
    }

    void insert(Order order) throws SQLException {
        execute(
                "INSERT INTO shop.orders VALUES (?, ?, ?, ?)",
                order.id(),
                order.customer(),
                order.item(),
                order.count());
    }

    /** Returns false if the order is not waiting. */
    boolean finish(Order order, String state) throws SQLException {
        return execute("UPDATE shop.orders SET state = ? WHERE id = ? AND state = 'waiting'", state, order.id()) == 1;
    }

    private int execute(String sql, Object... values) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }
}
