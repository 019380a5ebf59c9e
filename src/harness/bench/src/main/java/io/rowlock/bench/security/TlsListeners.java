package io.rowlock.bench.security;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Gives Rowlock and Kafka a TLS listener, with a new self-signed key. */
public final class TlsListeners {

    private final Path home;
    private final String keyStore;
    private final String password = UUID.randomUUID().toString();

    /** @param home an existing directory, for the key and for Kafka */
    public TlsListeners(Path home) {
        this.home = home;
        this.keyStore = home.resolve("key.p12").toString();
        createKey();
    }

    private void createKey() {
        CommandResult.of(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "RSA",
                                "-dname",
                                "CN=bench",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-keystore",
                                keyStore,
                                "-storepass",
                                password),
                        "")
                .expectSuccess();
    }

    public Map<String, String> nodeSettings(int port) {
        return Map.of(
                "rowlock.listeners.tls.port",
                Integer.toString(port),
                "rowlock.listeners.tls.protocol",
                "SSL",
                "rowlock.listeners.tls.tls-configuration-name",
                "bench",
                "quarkus.tls.bench.key-store.p12.path",
                keyStore,
                "quarkus.tls.bench.key-store.p12.password",
                password);
    }

    public ServerProcess kafka(int tlsPort) {
        List<Integer> ports = FreePorts.take(2);
        return KafkaProcess.on(
                ports.get(0),
                ports.get(1),
                home.resolve("kafka"),
                BenchTarget.HEAP,
                Map.of(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:" + ports.get(0) + ",CONTROLLER://127.0.0.1:" + ports.get(1)
                                + ",SSL://127.0.0.1:" + tlsPort,
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL",
                        "ssl.keystore.type",
                        "PKCS12",
                        "ssl.keystore.location",
                        keyStore,
                        "ssl.keystore.password",
                        password));
    }

    public Map<String, Object> clientSettings(int port) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                keyStore,
                "ssl.truststore.password",
                password);
    }
}
