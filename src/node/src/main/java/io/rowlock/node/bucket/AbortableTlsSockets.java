package io.rowlock.node.bucket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Creates TLS sockets that can be closed during a blocked write.
 *
 * <p>A server stops reading, and an upload blocks in a write. At the timeout, the SDK closes the socket, but the JDK first waits for
 * that write so that it can send TLS's closing message. Only {@code SO_LINGER} limits this wait.
 */
final class AbortableTlsSockets extends SSLSocketFactory {

    private static final int LINGER_SECONDS = 1;

    private final SSLSocketFactory standard;

    /** Reads the JVM's trust store. */
    AbortableTlsSockets() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            standard = context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private static Socket abortable(Socket socket) throws IOException {
        socket.setSoLinger(true, LINGER_SECONDS);
        return socket;
    }

    @Override
    public Socket createSocket() throws IOException {
        return abortable(standard.createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return abortable(standard.createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return abortable(standard.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return abortable(standard.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return abortable(standard.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return abortable(standard.createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return standard.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return standard.getSupportedCipherSuites();
    }
}
