package io.rowlock.microprofileapp;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The exactly-once channel and the inbox of the servers with JTA. */
@ApplicationScoped
public class Payments {

    @Inject
    @Channel("audits")
    Emitter<String> audits;

    @Incoming("payments")
    @Outgoing("bookings")
    @Transactional
    public String book(String id) throws NamingException, SQLException {
        insert("payment", id);
        audits.send(id).toCompletableFuture().join();
        if (id.equals("bad")) {
            throw new SQLException("a checked exception, after which JTA would commit");
        }
        return id;
    }

    @Incoming("jobs")
    @Transactional
    public void work(String id) throws NamingException, SQLException {
        insert("job", id);
        if (id.equals("bad")) {
            throw new SQLException("a job that always fails");
        }
    }

    @SuppressWarnings("BanJNDI") // A fixed local name.
    private static void insert(String table, String id) throws NamingException, SQLException {
        DataSource database = InitialContext.doLookup("jdbc/shop");
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table + " VALUES (?)")) {
            insert.setString(1, id);
            insert.execute();
        }
    }
}
