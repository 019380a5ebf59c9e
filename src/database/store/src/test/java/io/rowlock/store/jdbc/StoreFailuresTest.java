package io.rowlock.store.jdbc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.store.database.RecordingSocketFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreFailuresTest {

    /** A read-only server, a rotated password, an expired certificate, a revoked privilege. */
    @ParameterizedTest
    @ValueSource(strings = {"25006", "28P01", "28000", "42501"})
    void aServerThatRejectsTheNodeIsAnOutage(String state) {
        assertThat(translate(new SQLException("rejected", state)))
                .isInstanceOf(MetadataUnavailableException.class)
                .hasMessageContaining("rejected");
    }

    @Test
    void anEmptyDatabaseIsAnOutageWithRemedies() {
        for (String state : new String[] {"42P01", "3F000", "3D000"}) {
            assertThat(translate(new SQLException("does not exist", state)))
                    .isInstanceOf(MetadataUnavailableException.class)
                    .hasMessageContainingAll("lost Rowlock's tables", state, "backup", "rebuild");
        }
    }

    /** As the pool does it when its own patience ends. */
    @Test
    void aConnectionTimeoutIsAnOutage() throws IOException, InterruptedException {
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
            assertThat(translate(refused.join()))
                    .isInstanceOf(MetadataUnavailableException.class)
                    .hasMessage("PostgreSQL is unavailable: the connection attempt timed out");
            connecting.join();
        }
    }

    @Test
    void aFailureToConnectNamesTheHostTheAddressAndTheCause() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String server = "localhost:" + notListening.getLocalPort();
            String url =
                    "jdbc:postgresql://" + server + "/none?socketFactory=" + RecordingSocketFactory.class.getName();

            SQLException refused =
                    catchThrowableOfType(SQLException.class, () -> DriverManager.getConnection(url, "a", "b"));
            // The operating system words this cause, in the user's language.
            assertThat(refused.getCause()).isInstanceOf(ConnectException.class);
            SQLException poolTimeout = new SQLException("Acquisition timeout");

            for (SQLException failure : List.of(refused, poolTimeout)) {
                assertThat(StoreFailures.translate(failure, RecordingSocketFactory::withLastFailure))
                        .hasMessageContaining(server + " (address 127.0.0.1) failed: "
                                + requireNonNull(refused.getCause()).getMessage());
            }
        }
    }

    @Test
    void aFailureToConnectNamesEachHost() throws IOException {
        try (Socket first = new Socket();
                Socket second = new Socket()) {
            first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            second.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String[] hosts = {"localhost:" + first.getLocalPort(), "localhost:" + second.getLocalPort()};
            String url = "jdbc:postgresql://" + String.join(",", hosts) + "/none?socketFactory="
                    + RecordingSocketFactory.class.getName();
            SQLException refused =
                    catchThrowableOfType(SQLException.class, () -> DriverManager.getConnection(url, "a", "b"));

            assertThat(StoreFailures.translate(refused, RecordingSocketFactory::withLastFailure))
                    .hasMessageContainingAll(hosts);
        }
    }

    @Test
    void aBrokenConnectionNamesItsCause() {
        assertThat(translate(new SQLException("An I/O error occurred.", "08006", new IOException("Read timed out"))))
                .hasMessage("PostgreSQL is unavailable: An I/O error occurred (Read timed out).");
    }

    private static RuntimeException translate(SQLException failure) {
        return StoreFailures.translate(failure, UnaryOperator.identity());
    }
}
