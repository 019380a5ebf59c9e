package io.rowlock.spring;

import io.rowlock.positions.RelayWakeUps;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.transaction.support.TransactionSynchronization;

/** Wakes the relay after a commit. It uses another thread, because the caller still holds a connection of the pool. Thread-safe. */
final class RelayWakeUp implements TransactionSynchronization {

    private final DataSource dataSource;
    private final RelayWakeUps wakeUps = new RelayWakeUps(System::nanoTime);
    private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("rowlock-wake-up-");

    RelayWakeUp(DataSource dataSource) {
        this.dataSource = dataSource;
        threads.setDaemon(true);
    }

    @Override
    public void afterCommit() {
        // A SingleConnectionDataSource would hand out the connection of the caller's next transaction.
        if (!(dataSource instanceof SmartDataSource)) {
            wakeUps.onCommitted(() -> threads.submitCompletable(this::send));
        }
    }

    private boolean send() throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(RelayWakeUps.NOTIFY);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return true;
        }
    }
}
