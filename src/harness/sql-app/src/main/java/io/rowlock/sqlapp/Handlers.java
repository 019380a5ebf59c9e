package io.rowlock.sqlapp;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.narayana.jta.runtime.TransactionConfiguration;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.ProducerRecord;
import io.rowlock.connector.Record;
import io.rowlock.connector.ScheduledDelivery;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/**
 * The methods of the channels. Each writes first, and then fails if the value says so: {@code poison} always, {@code flaky} twice with
 * a checked exception, and {@code rollback} twice without an exception. {@code hidden} catches an SQL error.
 */
@Singleton
public class Handlers {

    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
    private final Emitter<String> notes;
    private final MutinyEmitter<ProducerRecord<String, String>> tombstones;
    private final Emitter<String> reminders;
    private final DataSource cluster;

    Handlers(
            @Channel("notes") Emitter<String> notes,
            @Channel("tombstones") MutinyEmitter<ProducerRecord<String, String>> tombstones,
            @Channel("reminders") Emitter<String> reminders,
            @Named("cluster") DataSource cluster) {
        this.notes = notes;
        this.tombstones = tombstones;
        this.reminders = reminders;
        this.cluster = cluster;
    }

    @Incoming("orders")
    @Outgoing("receipts")
    @Transactional
    Record<String, String> order(String value) throws IOException {
        store("orders", value);
        return Record.of("key-" + value, value);
    }

    @Incoming("letters")
    @Transactional
    void letter(String value) throws IOException {
        notes.send(value).toCompletableFuture().join();
        tombstones.sendAndAwait(new ProducerRecord<>(
                "tombstones", 2, null, value, null, List.of(new RecordHeader("h", new byte[] {-1}))));
        store("letters", value);
    }

    @Incoming("deadlines")
    @Transactional
    void deadline(String due) {
        ScheduledDelivery delivery = ScheduledDelivery.at(Instant.parse(due));
        notes.send(Message.of("without id").addMetadata(delivery));
        notes.send(Message.of("with id").addMetadata(delivery.withId("note")));
        reminders.send(Message.of("by intake").addMetadata(delivery.withId("reminder")));
    }

    @Incoming("retried")
    @Transactional
    @Retry(retryOn = IOException.class, jitter = 0)
    void retried(String value) throws IOException {
        store("retried", value);
    }

    @Incoming("timed")
    @Transactional
    @TransactionConfiguration(timeout = 5)
    void timed(String value) throws IOException {
        store("timed", value);
    }

    @Incoming("batches")
    @Transactional(dontRollbackOn = UnsupportedOperationException.class)
    void batch(List<Integer> values) throws IOException {
        for (int value : values) {
            store("batches", value == -1 ? "poison" : Integer.toString(value));
            if (value < 0) {
                throw new UnsupportedOperationException("a failure that commits");
            }
        }
    }

    @Incoming("lists")
    @Transactional
    void list(List<String> values) throws IOException {
        for (String value : values) {
            store("lists", value);
        }
    }

    @Incoming("parallel")
    @Transactional
    @Blocking(ordered = false)
    void parallel(String value) throws IOException {
        store("parallel", value);
    }

    @Incoming("clustered")
    @Transactional
    void clustered(String value) throws IOException, SQLException {
        storeInCluster("clustered", value);
    }

    @Incoming("delayed")
    @Transactional
    void delayed(String value) throws IOException, SQLException {
        storeInCluster("delayed", value);
    }

    @Incoming("keyed")
    @Transactional
    void keyed(String value) throws IOException, SQLException {
        storeInCluster("keyed", value);
    }

    @Incoming("resumed")
    @Transactional
    void resumed(String value) throws IOException {
        store("resumed", value);
    }

    private void store(String channel, String value) throws IOException {
        Entry.store(channel, value);
        failOnRequest(channel, value);
    }

    private void storeInCluster(String channel, String value) throws IOException, SQLException {
        try (Connection connection = cluster.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO public.entry (channel, text) VALUES (?, ?)")) {
            insert.setString(1, channel);
            insert.setString(2, value);
            insert.executeUpdate();
            if (value.equals("hidden")) {
                hideAnError(connection);
            }
        }
        failOnRequest(channel, value);
    }

    private void failOnRequest(String channel, String value) throws IOException {
        boolean isEarly = attempts.merge(channel + value, 1, Integer::sum) <= 2;
        if (value.equals("poison")) {
            throw new IllegalArgumentException(value);
        } else if (value.equals("flaky") && isEarly) {
            throw new IOException(value);
        } else if (value.equals("rollback") && isEarly) {
            QuarkusTransaction.setRollbackOnly();
        }
    }

    private static void hideAnError(Connection connection) {
        try (PreparedStatement failing = connection.prepareStatement("SELECT 1 / 0")) {
            failing.execute();
        } catch (SQLException e) {
            System.getLogger(Handlers.class.getName()).log(System.Logger.Level.INFO, "The method continues", e);
        }
    }
}
