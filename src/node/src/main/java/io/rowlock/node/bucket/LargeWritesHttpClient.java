package io.rowlock.node.bucket;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** The SDK's client for {@link HttpURLConnection}, which would send an upload with one system call for each 8 KiB. */
final class LargeWritesHttpClient implements SdkHttpClient {
    private static final int WRITE_BYTES = 128 << 10;

    private final UrlConnectionFactory connections;

    LargeWritesHttpClient(UrlConnectionFactory connections) {
        this.connections = connections;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        HttpURLConnection connection =
                connections.createConnection(request.httpRequest().getUri());
        HttpExecuteRequest.Builder changed = HttpExecuteRequest.builder().request(request.httpRequest());
        request.contentStreamProvider()
                .ifPresent(body -> changed.contentStreamProvider(() -> new SendingStream(body, connection)));
        return UrlConnectionHttpClient.create(uri -> connection).prepareRequest(changed.build());
    }

    /** The JDK keeps the connections. */
    @Override
    public void close() {}

    /** Sends the body itself when the SDK begins to copy it, and leaves it nothing to copy. */
    private static final class SendingStream extends InputStream {
        private final InputStream body;
        private final HttpURLConnection connection;

        SendingStream(ContentStreamProvider body, HttpURLConnection connection) {
            this.body = body.newStream();
            this.connection = connection;
        }

        @Override
        public int read() throws IOException {
            OutputStream out = new BufferedOutputStream(connection.getOutputStream(), WRITE_BYTES);
            body.transferTo(out);
            out.flush();
            return -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return read();
        }
    }
}
