package io.rowlock.store.database;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.postgresql.PGProperty;

/**
 * Creates the driver's sockets, and records why the latest attempt on each host failed. Neither the driver's errors nor
 * the pool's timeouts name the address. The record is static, because the driver creates a factory per connection.
 */
@RegisterForReflection
public final class RecordingSocketFactory extends SocketFactory {

    private record Failure(String description, long atNanos) {}

    /** Once the first host works again, the driver no longer tries the others, so their failures must expire. */
    private static final Duration FAILURE_TTL = Duration.ofSeconds(30);

    private static final Clock CLOCK = new SystemClock();
    private static final Map<String, Failure> FAILURES = new ConcurrentSkipListMap<>();

    /** Appends the address and the cause for each host whose latest connection attempt has failed. */
    public static String withLastFailure(String message) {
        String failures = FAILURES.values().stream()
                .filter(failure -> CLOCK.monotonicNanos() - failure.atNanos() < FAILURE_TTL.toNanos())
                .map(Failure::description)
                .collect(Collectors.joining(" "));
        return failures.isEmpty() ? message : message.replaceFirst("\\.$", "") + ". " + failures;
    }

    /** False where the application has a class loader of its own, as in Quarkus' development and test modes. */
    static boolean isVisibleToDriver() {
        return Objects.equals(RecordingSocketFactory.class.getClassLoader(), PGProperty.class.getClassLoader());
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress target, int timeoutMillis) throws IOException {
                InetSocketAddress address = (InetSocketAddress) target;
                String host = address.getHostString() + ":" + address.getPort();
                try {
                    super.connect(target, timeoutMillis);
                    FAILURES.remove(host);
                } catch (IOException e) {
                    FAILURES.put(host, new Failure(describe(address, e), CLOCK.monotonicNanos()));
                    throw e;
                }
            }
        };
    }

    static String describe(InetSocketAddress target, IOException failure) {
        String attempt = "The last attempt to connect to " + target.getHostString() + ":" + target.getPort();
        return target.isUnresolved()
                ? attempt + " failed: the host name cannot be resolved."
                : attempt + " (address " + target.getAddress().getHostAddress() + ") failed: "
                        + DatabaseProblem.firstLine(failure) + ".";
    }

    // The driver connects its sockets itself, and does not call these.

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return new Socket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return new Socket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return new Socket(host, port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return new Socket(host, port, localHost, localPort);
    }
}
