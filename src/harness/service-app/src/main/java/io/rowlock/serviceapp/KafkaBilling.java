package io.rowlock.serviceapp;

import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.hibernate.Session;

/**
 * The service with a table of processed ids and Debezium's outbox. It deletes each outbox row in the transaction that inserts it, as
 * Debezium's own extension does.
 */
@Singleton
public class KafkaBilling {

    private final EntityManager entities;

    KafkaBilling(EntityManager entities) {
        this.entities = entities;
    }

    @Incoming("kafka-payments")
    @Transactional
    void book(String payment) {
        long number = Account.numberOf(payment);
        entities.unwrap(Session.class).doWork(connection -> {
            if (update(connection, "INSERT INTO processed VALUES (?) ON CONFLICT DO NOTHING", number) == 1) {
                String receipt = Account.book(payment);
                update(connection, "INSERT INTO outbox VALUES (?, 'receipts', ?, ?)", number, payment.strip(), receipt);
                update(connection, "DELETE FROM outbox WHERE id = ?", number);
            }
        });
    }

    private static int update(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return statement.executeUpdate();
        }
    }
}
