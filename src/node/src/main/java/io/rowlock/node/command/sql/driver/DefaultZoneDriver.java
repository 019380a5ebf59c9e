package io.rowlock.node.command.sql.driver;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.core.SocketFactoryFactory;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.WrappedFactory;

/**
 * Opens connections that have the database's default time zone.
 *
 * <p>The JDBC driver always sends the JVM's zone at login. That replaces the server's setting, even for RESET, and no query shows an
 * ordinary role what the setting was. These connections therefore use sockets that remove the zone from the startup message.
 */
public final class DefaultZoneDriver {

    private static final String TLS_FACTORY = "sslfactory";
    private static final String CONFIGURED_TLS_FACTORY = "rowlock.sslfactory";

    private DefaultZoneDriver() {}

    public static Connection connect(String url, Properties login) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(login);
        properties.setProperty(
                CONFIGURED_TLS_FACTORY,
                Objects.requireNonNullElse(Driver.parseURL(url, login), login)
                        .getProperty(TLS_FACTORY, LibPQFactory.class.getName()));
        properties.putIfAbsent("socketFactory", PlainSockets.class.getName());
        // The last parameter of the URL overrides both earlier ones and the properties.
        String filtered = url + (url.contains("?") ? "&" : "?") + TLS_FACTORY + "=" + TlsSockets.class.getName();
        return Objects.requireNonNull(new Driver().connect(filtered, properties));
    }

    /** The driver creates this factory by its name. */
    @RegisterForReflection
    public static final class PlainSockets extends SocketFactory {

        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public OutputStream getOutputStream() throws IOException {
                    return new StartupFilter(super.getOutputStream());
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return createSocket(InetAddress.getByName(host), port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return createSocket(host, port, null, 0);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return createSocket(InetAddress.getByName(host), port, local, localPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, @Nullable InetAddress local, int localPort)
                throws IOException {
            Socket socket = createSocket();
            socket.bind(new InetSocketAddress(local, localPort));
            socket.connect(new InetSocketAddress(host, port));
            return socket;
        }
    }

    /** Wraps the factory that the driver would use, which still checks the certificates. The driver creates it by its name. */
    @RegisterForReflection
    public static final class TlsSockets extends WrappedFactory {

        public TlsSockets(Properties properties) throws SQLException {
            Properties configured = new Properties(properties);
            configured.setProperty(TLS_FACTORY, properties.getProperty(CONFIGURED_TLS_FACTORY));
            factory = SocketFactoryFactory.getSslSocketFactory(configured);
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return new FilteredTlsSocket((SSLSocket) super.createSocket(plain, host, port, autoClose), factory);
        }
    }
}
