package io.rowlock.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.Response;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.RequestHandler;
import io.rowlock.net.server.TcpServer;
import io.rowlock.net.tls.ClientTls;
import io.rowlock.net.tls.ServerTls;
import io.rowlock.net.tls.TlsProbe;
import io.rowlock.node.config.TlsSettings.Engine;
import io.rowlock.ports.SystemClock;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.TransferableRecords;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.cert.CRL;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener with one event loop, on each TLS engine. */
@Timeout(120)
@SafetyTier
class TlsEnginesTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final TestCertificate authority = TestCertificate.authority("CN=authority");
    private final TestCertificate alice = authority.issue("CN=alice");
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final PooledByteBufAllocator pool = new PooledByteBufAllocator(true, 0, 1, 8192, 8, 0, 0, false);
    private final MemoryBudget budget = new MemoryBudget(256 * 1024);
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile Predicate<Certificate> revoked = certificate -> false;
    private volatile Consumer<Exchange> handler = TlsEnginesTest::echo;
    private @Nullable TcpServer server;
    private int port;

    TlsEnginesTest() throws Exception {}

    @AfterEach
    void nothingLeaks() {
        if (server != null) {
            Wait.result(server.stop(Duration.ZERO));
        }
        Wait.until("all buffers are released", () -> pool.pinnedDirectMemory() == 0 && budget.used() == 0);
        Wait.result(vertx.close().toCompletionStage());
    }

    @ParameterizedTest
    @CsvSource({
        "BORINGSSL,RSA,TLSv1.3",
        "BORINGSSL,RSA,TLSv1.2",
        "BORINGSSL,EC,TLSv1.3",
        "BORINGSSL,EC,TLSv1.2",
        "JDK,EC,TLSv1.3",
        "JDK,EC,TLSv1.2"
    })
    void echoesFramesThatExceedTheMemoryBudget(Engine engine, String algorithm, String protocol) throws Exception {
        start(engine, authority.issue("CN=broker", algorithm, DAY, "localhost"));
        SSLContext client = client(alice);
        // The second connection resumes the session.
        for (int connection = 0; connection < 2; connection++) {
            try (SSLSocket socket = connect(client)) {
                socket.setEnabledProtocols(new String[] {protocol});
                for (int size : new int[] {0, 3, 16_380, 600_000, 7}) {
                    assertEchoes(socket, size);
                }
            }
        }
        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JDK"})
    void readsAFileOnlyAsFastAsTheClientReceivesIt(Engine engine) throws Exception {
        start(engine, alice);
        HugeFile file = new HugeFile();
        handler = exchange -> {
            handler = TlsEnginesTest::echo;
            exchange.respond(file);
        };
        try (SSLSocket stalled = connect(client(alice));
                SSLSocket other = connect(client(alice))) {
            stalled.getOutputStream().write(new byte[Integer.BYTES]);
            Wait.until("the response has begun", () -> file.bytesRead.get() > 0);
            long before;
            do {
                before = file.bytesRead.get();
                assertEchoes(other, 1);
            } while (file.bytesRead.get() != before);
            assertThat(file.bytesRead.get()).isLessThan(file.sizeInBytes() / 8);
            assertThat(pool.pinnedDirectMemory()).isLessThan(1 << 20);
        }
        Wait.until("the file is released", () -> file.releases.get() == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JDK"})
    void aSlowHandshakeDoesNotDelayEstablishedConnections(Engine engine) throws Exception {
        start(engine, alice);
        try (SSLSocket established = connect(client(alice));
                SSLSocket slow = connect(client(authority.issue("CN=bob")))) {
            assertEchoes(established, 1);
            CompletableFuture<Void> entered = new CompletableFuture<>();
            CompletableFuture<Boolean> verdict = new CompletableFuture<>();
            revoked = certificate -> {
                entered.complete(null);
                return verdict.join();
            };
            try {
                slow.startHandshake();
                Wait.result(entered);
                assertEchoes(established, 1);
            } finally {
                verdict.complete(false);
            }
            assertEchoes(slow, 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JDK"})
    void namesTheCauseOfAFailedHandshake(Engine engine) throws Exception {
        start(engine, alice);
        Wait.result(TlsProbe.run(vertx, "127.0.0.1", port, Wait.TIMEOUT));

        assertRejected(connect(client(null)), "the client sent no certificate");
        assertRejected(
                connect(client(authority.issue("CN=old", "EC", DAY.negated(), "localhost"))),
                "the certificate of the client has expired");
        assertRejected(new Socket(InetAddress.getLoopbackAddress(), port), "the client sent plaintext");
        revoked = alice.certificate()::equals;
        assertRejected(connect(client(alice)), "the certificate is revoked");
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JDK"})
    void aNodeVerifiesTheHostNameOfItsPeer(Engine engine) throws Exception {
        start(engine, authority.issue("CN=broker", "EC", DAY, "localhost"));
        SslContext context = contexts(engine).client(material(alice));
        TcpPeerNetwork network = new TcpPeerNetwork(vertx, new SystemClock(), 1_000, "test");

        Wait.result(network.withTls(new ClientTls(() -> context, true)).connect("localhost", port, Wait.TIMEOUT))
                .close();
        Wait.result(network.withTls(new ClientTls(() -> context, false)).connect("127.0.0.1", port, Wait.TIMEOUT))
                .close();
        assertThatThrownBy(() -> network.withTls(new ClientTls(() -> context, true))
                        .connect("127.0.0.1", port, Wait.TIMEOUT)
                        .toCompletableFuture()
                        .get())
                .hasMessageContaining("No subject alternative names matching IP address 127.0.0.1");
    }

    @Test
    void anExpiredOrMismatchedPairIsUnusable() throws Exception {
        TlsMaterial valid = material(alice);
        valid.verify(Instant.now());
        assertThatThrownBy(() -> valid.verify(valid.expiry().plusSeconds(1))).hasMessageContaining("CN=alice expired");
        assertThatThrownBy(() -> valid.verify(Instant.EPOCH)).hasMessageContaining("is not valid before");
        assertThatThrownBy(() -> new TlsMaterial(authority.key(), valid.chain(), null).verify(Instant.now()))
                .hasMessage("the private key does not belong to the certificate CN=alice");
    }

    private void assertRejected(Socket socket, String reason) throws IOException {
        try (socket) {
            assertThatThrownBy(() -> assertEchoes(socket, 8)).isInstanceOf(IOException.class);
        }
        Wait.until("a reported failure", () -> !failures.isEmpty());
        assertThat(failures).singleElement().asString().contains(reason);
        failures.clear();
    }

    private static void assertEchoes(Socket socket, int size) throws IOException {
        byte[] payload = new byte[size];
        new Random(size).nextBytes(payload);
        ByteBuffer frame =
                ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(payload);
        socket.getOutputStream().write(frame.array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] received = new byte[Math.min(in.readInt(), size + 1)];
        in.readFully(received);
        assertThat(received).isEqualTo(payload);
    }

    private static TlsContexts contexts(Engine engine) {
        return new TlsContexts(engine, List.of("TLSv1.2", "TLSv1.3"), null);
    }

    private TlsMaterial material(TestCertificate identity) throws Exception {
        CRL list = new CRL("X.509") {
            @Override
            public boolean isRevoked(Certificate certificate) {
                return revoked.test(certificate);
            }

            @Override
            public String toString() {
                return "the test's revocation list";
            }
        };
        return new TlsMaterial(
                identity.key(),
                List.of(identity.certificate()),
                RevocationCheck.trustManagers(authority.trustStore(), List.of(list)));
    }

    private void start(Engine engine, TestCertificate identity) throws Exception {
        SslContext context = contexts(engine).server(material(identity));
        BoundedLog log = new BoundedLog(System.getLogger("test"), new SystemClock(), 10, DAY);
        server = new TcpServer(
                vertx,
                new TcpServer.Settings("127.0.0.1", 0, 1, 100, 128),
                new ConnectionResources(ConnectionLimits.defaults(), budget, pool, log),
                new ServerTls(() -> context, ClientAuth.REQUIRE, Wait.TIMEOUT),
                connection -> new RequestHandler() {
                    @Override
                    public void handshakeCompleted(SSLSession session) {
                        try {
                            session.getPeerPrincipal();
                        } catch (IOException e) {
                            failures.add(e.toString());
                        }
                    }

                    @Override
                    public void handshakeFailed(String reason) {
                        failures.add(reason);
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        handler.accept(exchange);
                    }
                });
        port = Wait.result(server.start());
    }

    private SSLContext client(@Nullable TestCertificate identity) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                identity == null ? null : identity.keyManagers().getKeyManagers(),
                authority.trustManagers().getTrustManagers(),
                null);
        return context;
    }

    private SSLSocket connect(SSLContext client) throws IOException {
        SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void echo(Exchange exchange) {
        ByteBuf frame = exchange.frame().retain();
        exchange.respond(new Response() {
            @Override
            public MessageWriter encode(ByteBufAllocator allocator) {
                MessageWriter writer = new MessageWriter(allocator);
                writer.writeInt(0);
                writer.buffer().writeBytes(frame);
                return writer;
            }

            @Override
            public void release() {
                frame.release();
            }
        });
    }

    /** A response of 1 GiB that counts how much of it was read. */
    private static final class HugeFile implements Response, TransferableRecords {
        final AtomicLong bytesRead = new AtomicLong();
        final AtomicInteger releases = new AtomicInteger();

        @Override
        public MessageWriter encode(ByteBufAllocator allocator) {
            MessageWriter writer = new MessageWriter(allocator);
            writer.writeInt(0);
            writer.writeRecords(this, false, false, "records");
            return writer;
        }

        @Override
        public int sizeInBytes() {
            return 1 << 30;
        }

        @Override
        public long transferTo(long from, WritableByteChannel target) {
            throw new AssertionError("a zero-copy transfer would bypass TLS");
        }

        @Override
        public void readInto(int from, ByteBuffer target) {
            int length = Math.min(sizeInBytes() - from, target.remaining());
            bytesRead.addAndGet(length);
            target.position(target.position() + length);
        }

        @Override
        public void release() {
            releases.incrementAndGet();
        }
    }
}
