package io.rowlock.systemtest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.port.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;

/** The source of a migration: Apache Kafka with ACLs, a SASL_SSL listener and a registry. Plaintext clients are super users. */
public final class MigrationSource implements AutoCloseable {

    public static final String SUBJECT = "shop.orders-value";
    public static final int SCHEMA_ID = 41;

    private static final Map<String, String> REGISTRY = Map.of(
            "/subjects",
            "['" + SUBJECT + "']",
            "/subjects/" + SUBJECT + "/versions",
            "[3]",
            "/subjects/" + SUBJECT + "/versions/3",
            "{'id':" + SCHEMA_ID + ",'version':3,'schema':'\\'bytes\\''}",
            "/config",
            "{'compatibilityLevel':'FULL'}");

    private final int securedPort = FreePorts.take();
    private final PemFiles pem;
    private final KafkaProcess kafka;
    private final HttpServer registry;

    /** Writes {@code ca.crt} to the directory. */
    public MigrationSource(Path directory) throws IOException, GeneralSecurityException {
        TestCertificate authority = TestCertificate.authority("CN=authority");
        TestCertificate identity = authority.issue("CN=kafka");
        pem = PemFiles.write(directory, authority, identity);
        Path keyStore =
                Files.writeString(directory.resolve("kafka.pem"), identity.keyPem() + identity.certificatePem());
        kafka = TestServers.kafka(
                "migration-source",
                Map.ofEntries(
                        Map.entry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                        Map.entry("super.users", "User:ANONYMOUS;User:admin"),
                        Map.entry(
                                "listener.security.protocol.map",
                                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL"),
                        Map.entry("sasl.enabled.mechanisms", "SCRAM-SHA-512"),
                        Map.entry(
                                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                                "org.apache.kafka.common.security.scram.ScramLoginModule required;"),
                        Map.entry("ssl.keystore.type", "PEM"),
                        Map.entry("ssl.keystore.location", keyStore.toString()),
                        Map.entry("log.initial.task.delay.ms", "1000"),
                        Map.entry("log.flush.start.offset.checkpoint.interval.ms", "500"),
                        Map.entry("log.cleaner.backoff.ms", "100"),
                        Map.entry("log.cleaner.dedupe.buffer.size", "4000000"),
                        Map.entry("offsets.topic.num.partitions", "1"),
                        Map.entry("transaction.state.log.num.partitions", "1"),
                        Map.entry("group.initial.rebalance.delay.ms", "0")));
        kafka.addListener("SASL_SSL://" + address());
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            try (exchange) {
                String json = REGISTRY.get(exchange.getRequestURI().getPath());
                byte[] body = Objects.requireNonNullElse(json, "{}")
                        .replace('\'', '"')
                        .getBytes(UTF_8);
                // On a reused connection, this server delays each response by 40 ms, and a link requests over 100 ids.
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(json == null ? 404 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        registry.start();
    }

    public KafkaProcess kafka() {
        return kafka;
    }

    /** The address of the SASL_SSL listener. */
    public String address() {
        return "127.0.0.1:" + securedPort;
    }

    public String registryUrl() {
        return "http://127.0.0.1:" + registry.getAddress().getPort();
    }

    public Login login(String user, String password) {
        return new Login(address(), "SASL_SSL", "SCRAM-SHA-512", user, password, pem);
    }

    @Override
    public void close() {
        registry.stop(0);
        kafka.close();
    }
}
