package io.rowlock.positions;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The methods of PostgreSQL's JDBC driver that {@link Connection} lacks. It uses reflection, because an application may have only a reactive
 * driver, and an application server hides its driver. Thread-safe.
 */
record PgDriver(Class<?> connectionType, Method state, Method processId, Method notifications, Method payload) {

    /** Null if the driver is not visible. */
    private static final @Nullable PgDriver LOADED = load();

    private static @Nullable PgDriver load() {
        try {
            Class<?> type = Class.forName("org.postgresql.core.BaseConnection");
            return new PgDriver(
                    type,
                    type.getMethod("getTransactionState"),
                    type.getMethod("getBackendPID"),
                    type.getMethod("getNotifications", int.class),
                    Class.forName("org.postgresql.PGNotification").getMethod("getParameter"));
        } catch (ClassNotFoundException | NoSuchMethodException absent) {
            return null;
        }
    }

    static boolean isVisible() {
        return LOADED != null;
    }

    /** Returns null unless the connection is from the driver that this class sees. */
    static @Nullable PgDriver of(Connection connection) throws SQLException {
        return LOADED != null && connection.isWrapperFor(LOADED.connectionType) ? LOADED : null;
    }

    /** Whether a transaction is open, and none of its statements has failed. It needs no round trip. */
    boolean isInValidTransaction(Connection connection) throws SQLException {
        return call(state, connection.unwrap(connectionType)).toString().equals("OPEN");
    }

    /** The process id that the server has reported at the login. */
    int processId(Connection connection) throws SQLException {
        return (Integer) call(processId, connection.unwrap(connectionType));
    }

    /** Returns the payloads of the next notifications, or none after the limit. */
    List<String> awaitNotifications(Connection connection, Duration limit) throws SQLException {
        List<String> payloads = new ArrayList<>();
        for (Object each : (Object[]) call(notifications, connection.unwrap(connectionType), (int) limit.toMillis())) {
            payloads.add((String) call(payload, each));
        }
        return payloads;
    }

    private static Object call(Method method, Object target, Object... arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof SQLException failed ? failed : new SQLException("Cannot call " + method, e);
        }
    }
}
