package io.rowlock.systemtest.year;

import io.rowlock.systemtest.OutboxDatabase;
import java.sql.SQLException;
import java.util.List;

/**
 * A group or an inbox that reads the payments. Its name says how it does that.
 *
 * @param bookings a query that returns the payment of each booking
 */
record Subscriber(String name, OutboxDatabase database, String bookings) {

    static Subscriber of(String name, OutboxDatabase database) {
        return new Subscriber(name, database, "SELECT payment FROM public.booking WHERE consumer = '" + name + "'");
    }

    /** The manual's programs add each payment to an account, here to the one with its number. */
    static Subscriber withAccounts(String name, OutboxDatabase database, String schema) {
        return new Subscriber(
                name, database, "SELECT name FROM " + schema + ".account, generate_series(1, balance / name::bigint)");
    }

    boolean isInbox() {
        return name.contains("inbox");
    }

    boolean mayRepeat() {
        return name.contains("plain");
    }

    boolean hasDeadLetters() {
        return name.endsWith("letters") || name.endsWith("delayed");
    }

    boolean rejectsInvalidPayments() {
        return hasDeadLetters() || name.endsWith("ignore");
    }

    String deadLetterTopic() {
        return "dead-letter-topic-" + name;
    }

    List<Long> booked() throws SQLException {
        return database.query(bookings).stream().map(Long::valueOf).toList();
    }
}
