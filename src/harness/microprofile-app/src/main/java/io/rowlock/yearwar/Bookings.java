package io.rowlock.yearwar;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A plain channel, an exactly-once channel and an inbox. */
@ApplicationScoped
public class Bookings {

    @Inject
    Validator validator;

    @Incoming("plain-letters")
    @Transactional
    public void atLeastOnce(String payment) throws NamingException, SQLException {
        book("plain-letters", payment);
        validator.check(payment);
    }

    @Incoming("letters")
    @Transactional
    public void exactlyOnce(String payment) throws NamingException, SQLException {
        book("letters", payment);
        try {
            validator.check(payment);
        } catch (IllegalArgumentException e) {
            System.getLogger(getClass().getName()).log(System.Logger.Level.INFO, "The method continues after " + e);
        }
    }

    @Incoming("inbox-letters")
    @Transactional
    public void throughInbox(String payment) throws NamingException, SQLException {
        book("inbox-letters", payment);
        validator.check(payment);
    }

    @SuppressWarnings("BanJNDI") // A fixed local name.
    private static void book(String channel, String payment) throws NamingException, SQLException {
        DataSource database = InitialContext.doLookup("jdbc/shop");
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO booking (consumer, payment) VALUES (?, ?)")) {
            insert.setString(
                    1,
                    ConfigProvider.getConfig()
                            .getValue("mp.messaging.incoming." + channel + ".group.id", String.class));
            insert.setLong(2, Long.parseLong(payment));
            insert.execute();
        }
    }
}
