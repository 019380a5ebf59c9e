package io.rowlock.spring.health;

import io.rowlock.positions.Inbox;
import io.rowlock.positions.JdbcSession;
import io.rowlock.positions.RelayWatch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Notices an outbox or an inbox that no node serves, a failing inbox, and a consumer that an {@link Error} has stopped. Thread-safe. */
public final class ServiceHealth implements ApplicationListener<ConsumerStoppedEvent>, AutoCloseable {

    private static final Log LOG = LogFactory.getLog(ServiceHealth.class);

    private final ApplicationEventPublisher events;
    private final Map<String, RelayWatch> watches = new ConcurrentHashMap<>();
    private final ScheduledExecutorService checks;

    public ServiceHealth(ApplicationEventPublisher events) {
        this.events = events;
        CustomizableThreadFactory threads = new CustomizableThreadFactory("rowlock-relay-watch-");
        threads.setDaemon(true);
        this.checks = Executors.newSingleThreadScheduledExecutor(threads);
    }

    public void watchOutbox(String beanName, DataSource dataSource) {
        watch(beanName, RelayWatch.ofOutbox(beanName, System::nanoTime), dataSource);
    }

    public void watchInbox(Inbox inbox, DataSource dataSource) {
        watch("inbox " + inbox.name(), RelayWatch.ofInbox(inbox, System::nanoTime), dataSource);
    }

    private void watch(String name, RelayWatch watch, DataSource dataSource) {
        // A SingleConnectionDataSource would hand out the connection of the application's transaction.
        if (!(dataSource instanceof SmartDataSource) && watches.putIfAbsent(name, watch) == null) {
            var unused = checks.scheduleWithFixedDelay(
                    () -> check(name, watch, dataSource), 0, RelayWatch.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private static void check(String name, RelayWatch watch, DataSource dataSource) {
        try (Connection connection = dataSource.getConnection()) {
            JdbcSession.run(connection, watch::check);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException | RuntimeException e) {
            LOG.debug("Cannot check whether a node serves " + name, e);
        }
    }

    /** Returns the problems by the name of their outbox or inbox. */
    Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        watches.forEach((name, watch) -> {
            String problem = watch.problem();
            if (problem != null) {
                problems.put(name, problem);
            }
        });
        return problems;
    }

    double unservedSeconds() {
        return watches.values().stream().mapToDouble(RelayWatch::seconds).max().orElse(0);
    }

    /** Spring stops the consumer for good, and would report the application as live. */
    @Override
    public void onApplicationEvent(ConsumerStoppedEvent event) {
        if (event.getReason() == ConsumerStoppedEvent.Reason.ERROR) {
            AvailabilityChangeEvent.publish(events, event.getSource(), LivenessState.BROKEN);
        }
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}
