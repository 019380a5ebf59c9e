package io.rowlock.serviceapp;

import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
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

    /** The same work, rewritten for batches. It needs three statements for each batch, beside those of the accounts. */
    @Incoming("kafka-batches")
    @Transactional
    void bookAll(List<String> payments) {
        entities.unwrap(Session.class).doWork(connection -> {
            long[] numbers = markProcessed(
                    connection, payments.stream().mapToLong(Account::numberOf).toArray());
            String[] receipts = Arrays.stream(numbers)
                    .mapToObj(Long::toString)
                    .map(Account::book)
                    .toArray(String[]::new);
            update(
                    connection,
                    "INSERT INTO outbox SELECT id, 'receipts', id::text, receipt FROM unnest(?, ?) AS new (id, receipt)",
                    numbers,
                    receipts);
            update(connection, "DELETE FROM outbox WHERE id = ANY (?)", (Object) numbers);
        });
    }

    /** Returns the numbers that are new. */
    private static long[] markProcessed(Connection connection, long[] numbers) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO processed SELECT unnest(?) ON CONFLICT DO NOTHING RETURNING id")) {
            insert.setObject(1, numbers);
            LongStream.Builder added = LongStream.builder();
            try (ResultSet rows = insert.executeQuery()) {
                while (rows.next()) {
                    added.add(rows.getLong(1));
                }
            }
            return added.build().toArray();
        }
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
