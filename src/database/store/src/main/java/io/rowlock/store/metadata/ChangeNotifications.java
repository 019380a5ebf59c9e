package io.rowlock.store.metadata;

import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.WorkerPool;
import io.rowlock.store.database.Failover;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGNotification;
import org.postgresql.jdbc.PgConnection;

/**
 * Prompts the {@link MetadataCache} to poll after each committed change, with {@code LISTEN} on a dedicated connection
 * and thread. It also reports changes of the coordinator slots and of the schema registry, and wake-ups of the outbox relay. Without the connection, the node
 * polls for metadata and slots. Thread-safe.
 */
public final class ChangeNotifications implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ChangeNotifications.class.getName());

    /** An idle connection is tested after this time, because a broken one is silent too. */
    private static final int IDLE_CHECK_MILLIS = 10_000;

    public static final String REGISTRY_CHANNEL = "rowlock_registry";

    private static final String METADATA_CHANNEL = "rowlock_change";
    private static final String SLOT_CHANNEL = "rowlock_slots";
    private static final String OUTBOX_CHANNEL = "rowlock_outbox";

    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private final DataSource source;
    private final Failover failover;
    private final Runnable onFailover = this::reconnect;
    private final Scheduler scheduler;
    private final MetadataCache metadata;
    private final WorkerPool thread = new WorkerPool(
            "metadata-announcements",
            1,
            thrown -> LOG.log(System.Logger.Level.ERROR, "The listener for metadata notifications failed", thrown));

    private volatile Runnable registryListener = () -> {};

    // Guarded by this.
    private @Nullable Connection listening;
    private boolean closed;

    /** @param source an unpooled data source, because a listening connection cannot be reused */
    public ChangeNotifications(DataSource source, Failover failover, Scheduler scheduler, MetadataCache metadata) {
        this.source = source;
        this.failover = failover;
        this.scheduler = scheduler;
        this.metadata = metadata;
    }

    /** Runs a listener after each change of the schema registry, and after each new connection, which may have missed one. */
    public ChangeNotifications withRegistryListener(Runnable listener) {
        registryListener = listener;
        return this;
    }

    /** Starts to listen, and reconnects whenever the connection is lost. Call once; does not block. */
    public synchronized void start() {
        if (!closed) {
            thread.execute(this::listen);
        }
    }

    private void listen() {
        failover.addListener(onFailover);
        try (Connection connection = source.getConnection()) {
            PgConnection driver = connection.unwrap(PgConnection.class);
            if (adopt(driver)) {
                receive(driver);
            }
        } catch (SQLException e) {
            // The polls log an outage of PostgreSQL.
            LOG.log(System.Logger.Level.DEBUG, "Cannot listen for metadata notifications: {0}", e.getMessage());
        } finally {
            failover.removeListener(onFailover);
            metadata.setNotificationsActive(false);
            scheduler.schedule(RECONNECT_DELAY, this::start);
        }
    }

    private synchronized boolean adopt(Connection connection) {
        listening = connection;
        return !closed;
    }

    private void receive(PgConnection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("LISTEN " + METADATA_CHANNEL + "; LISTEN " + SLOT_CHANNEL + "; LISTEN " + REGISTRY_CHANNEL
                    + "; LISTEN " + OUTBOX_CHANNEL);
        }
        metadata.setNotificationsActive(true);
        registryListener.run();
        while (true) {
            Set<String> channels = Arrays.stream(connection.getNotifications(IDLE_CHECK_MILLIS))
                    .map(PGNotification::getName)
                    .collect(Collectors.toSet());
            if (channels.contains(METADATA_CHANNEL)) {
                metadata.onNotification();
            }
            if (channels.contains(SLOT_CHANNEL)) {
                metadata.hints().onSlotNotification();
            }
            if (channels.contains(OUTBOX_CHANNEL)) {
                metadata.hints().onOutboxNotification();
            }
            if (channels.contains(REGISTRY_CHANNEL)) {
                registryListener.run();
            }
            if (channels.isEmpty() && isReadOnly(connection)) {
                failover.serverIsReadOnly();
                return;
            }
        }
    }

    /** A former primary sends no notifications and no error. If it does not respond at all, the socket timeout ends the query. */
    private static boolean isReadOnly(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW transaction_read_only")) {
            return row.next() && row.getString(1).equals("on");
        }
    }

    private synchronized void reconnect() {
        try {
            if (listening != null) {
                listening.abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot close the LISTEN connection after a failover", e);
        }
    }

    /** Closes the connection and ends the thread. Waits for a connection attempt in progress. */
    @Override
    public void close() throws SQLException, InterruptedException {
        synchronized (this) {
            closed = true;
            if (listening != null) {
                listening.abort(Runnable::run);
            }
        }
        thread.close();
    }
}
