package io.rowlock.store.database;

import io.agroal.api.AgroalDataSource;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.sql.JdbcHosts;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens a new connection to detect what open sessions cannot: a changed password, and a smart shutdown of PostgreSQL, which waits
 * until all sessions have ended.
 */
@Singleton
public final class ConnectionProbe {
    private static final System.Logger LOG = System.getLogger(ConnectionProbe.class.getName());
    private static final String CANNOT_CONNECT_NOW = "57P03";
    private static final String TOO_MANY_CONNECTIONS = "53300";

    private final AgroalDataSource pool;
    private final Failover failover;
    private final OutageLogger logins = new OutageLogger(new SystemClock(), LOG, "A new login to PostgreSQL");
    private final OutageLogger allHosts =
            new OutageLogger(new SystemClock(), LOG, "Connecting to a host of PostgreSQL");

    public ConnectionProbe(Pools pools, Failover failover) {
        this.pool = Objects.requireNonNull(pools.all().get(Pool.LEASE));
        this.failover = failover;
    }

    /** Blocks. Only a shutdown closes the node's connections: it must keep them if the server grants no new ones. One thread calls it. */
    public void check() {
        String url = DirectConnections.factoryOf(pool).jdbcUrl();
        Optional<SQLException> failure = connect(url);
        if (failure.isEmpty()) {
            logins.succeeded();
            allHosts.succeeded();
            return;
        }
        Map<String, String> hosts = JdbcHosts.split(url);
        Collection<SQLException> failures = hosts.size() == 1 ? List.of(failure.get()) : connectToEach(hosts);
        failures.stream()
                .filter(DatabaseProblem::isRejectedLogin)
                .findFirst()
                .map(DatabaseProblem::of)
                .ifPresent(logins::failed);
        List<String> states = failures.stream()
                .map(each -> String.valueOf(each.getSQLState()))
                .toList();
        // The server that is shutting down may be a standby, beside a primary that is only full.
        if (states.contains(CANNOT_CONNECT_NOW) && !states.contains(TOO_MANY_CONNECTIONS)) {
            failover.serverIsShuttingDown();
        }
    }

    /** Why a login was rejected, or null if one has succeeded since. Any thread. */
    public @Nullable String rejectedLogin() {
        return logins.current();
    }

    /** Any thread. */
    public void report(AlertSink alerts) {
        alerts.report(AlertKind.DATABASE_LOGIN_FAILING, logins);
    }

    private Collection<SQLException> connectToEach(Map<String, String> hosts) {
        Map<String, SQLException> failures = new LinkedHashMap<>();
        hosts.forEach((host, url) -> connect(url).ifPresent(failure -> failures.put(host, failure)));
        if (failures.size() == hosts.size()) {
            allHosts.failed(JdbcHosts.combine(failures));
        }
        return failures.values();
    }

    private Optional<SQLException> connect(String url) {
        try (AgroalDataSource source =
                DirectConnections.derive(pool, url, Map.of("ApplicationName", "rowlock-probe"), "")) {
            source.getConnection().close();
            return Optional.empty();
        } catch (SQLException e) {
            // The lease renewals log an outage of PostgreSQL.
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Cannot open a connection to probe PostgreSQL: {0}",
                    DatabaseProblem.firstLine(e));
            return Optional.of(e);
        }
    }
}
