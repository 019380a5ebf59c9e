package io.rowlock.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreFailuresTest {

    /** A read-only server, a rotated password, an expired certificate, a revoked privilege. */
    @ParameterizedTest
    @ValueSource(strings = {"25006", "28P01", "28000", "42501"})
    void aServerThatRejectsTheNodeIsAnOutageAndNoDefect(String state) {
        assertThat(StoreFailures.translate(new SQLException("rejected", state)))
                .isInstanceOf(MetadataUnavailableException.class)
                .hasMessageContaining("rejected");
    }

    @Test
    void aDatabaseThatWasReplacedByAnEmptyOneIsAnOutageWithCures() {
        for (String state : new String[] {"42P01", "3F000", "3D000"}) {
            assertThat(StoreFailures.translate(new SQLException("does not exist", state)))
                    .isInstanceOf(MetadataUnavailableException.class)
                    .hasMessageContainingAll("lost Rowlock's tables", state, "backup", "rebuild");
        }
    }

    /** As the pool does it when its own patience ends. */
    @Test
    void aServerThatDoesNotAnswerNewConnectionsIsAway() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/none?loginTimeout=60";
            CompletableFuture<SQLException> refused = new CompletableFuture<>();
            Thread connecting = new Thread(() -> {
                try (var unexpected = DriverManager.getConnection(url, "nobody", "nothing")) {
                    refused.completeExceptionally(new AssertionError("connected to " + unexpected));
                } catch (SQLException e) {
                    refused.complete(e);
                }
            });
            connecting.start();
            silent.accept().getInputStream().read();
            connecting.interrupt();
            assertThat(StoreFailures.translate(refused.join()))
                    .isInstanceOf(MetadataUnavailableException.class)
                    .hasMessage("PostgreSQL is unavailable: the connection attempt timed out");
            connecting.join();
        }
    }
}
