package io.rowlock.yearapp;

import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The methods of the channels. Those whose failure strategy would stop at an invalid payment accept it. */
@Singleton
public class Bookings {

    private final Validator validator;
    private final DataSource own;
    private final DataSource cluster;

    Bookings(Validator validator, DataSource own, @Named("cluster") DataSource cluster) {
        this.validator = validator;
        this.own = own;
        this.cluster = cluster;
    }

    @Incoming("plain-fail")
    @Transactional
    void plainFail(String payment) {
        Booking.store("plain-fail", payment);
    }

    @Incoming("plain-ignore")
    @Transactional
    void plainIgnore(String payment) {
        Booking.store("plain-ignore", payment);
        validator.check(payment);
    }

    @Incoming("plain-letters")
    @Transactional
    void plainLetters(String payment) {
        Booking.store("plain-letters", payment);
        validator.check(payment);
    }

    @Incoming("once-retry")
    @Transactional
    void onceRetry(String payment) {
        Booking.store("once-retry", payment);
        if (Boolean.getBoolean("year.broken")) {
            throw new IllegalStateException("This release is broken");
        }
    }

    @Incoming("once-fail")
    @Transactional
    void onceFail(String payment) {
        Booking.store("once-fail", payment);
    }

    @Incoming("once-ignore")
    @Transactional
    void onceIgnore(String payment) {
        Booking.store("once-ignore", payment);
        failIfInvalid(payment);
    }

    @Incoming("once-letters")
    @Transactional
    void onceLetters(String payment) {
        Booking.store("once-letters", payment);
        failIfInvalid(payment);
    }

    @Incoming("once-list-letters")
    @Transactional
    void onceListLetters(List<String> payments) {
        payments.forEach(payment -> Booking.store("once-list-letters", payment));
        payments.forEach(this::failIfInvalid);
    }

    @Incoming("once-delayed")
    @Transactional
    void onceDelayed(String payment) {
        Booking.store("once-delayed", payment);
        failIfInvalid(payment);
    }

    @Incoming("once-cluster")
    @Transactional
    void onceCluster(String payment) throws SQLException {
        try (Connection connection = cluster.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO public.booking (consumer, payment) VALUES ('once-cluster', ?)")) {
            insert.setLong(1, Long.parseLong(payment));
            insert.execute();
        }
    }

    @Incoming("inbox-letters")
    @Transactional
    void inboxLetters(String payment) {
        Booking.store("inbox-letters", payment);
        failIfInvalid(payment);
    }

    /** The number of an invalid payment selects how it fails. Only the first way throws. */
    private void failIfInvalid(String payment) {
        int way = Math.floorMod(Long.parseLong(payment), 4);
        if (way == 0 || !payment.startsWith("-")) {
            validator.check(payment);
            return;
        }
        try {
            switch (way) {
                case 1 -> validator.check(payment);
                case 2 -> QuarkusTransaction.setRollbackOnly();
                default -> {
                    try (Connection connection = own.getConnection();
                            PreparedStatement failing = connection.prepareStatement("SELECT 1 / 0")) {
                        failing.execute();
                    }
                }
            }
        } catch (IllegalArgumentException | SQLException e) {
            System.getLogger(getClass().getName()).log(System.Logger.Level.INFO, "The method continues after " + e);
        }
    }
}
