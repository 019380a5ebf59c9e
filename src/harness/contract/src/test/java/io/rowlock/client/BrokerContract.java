package io.rowlock.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The base of the contracts: one server for all tests, and a client and a topic name for each test. */
@TestInstance(Lifecycle.PER_CLASS)
abstract class BrokerContract {

    static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Vertx vertx = Vertx.vertx();
    private TestServer server = new NoServer();
    String topic = "";
    RowlockClient client = RowlockClient.create(vertx, ClientConfig.of("127.0.0.1:1"));

    /** A placeholder until the server is started. */
    private static final class NoServer implements TestServer {
        @Override
        public String bootstrap() {
            throw new IllegalStateException("there is no server yet");
        }

        @Override
        public void restart() {}

        @Override
        public void close() {}
    }

    /** Starts the broker under test. */
    abstract TestServer start(Path home);

    @BeforeAll
    final void startServer(@TempDir Path home) {
        server = start(home);
    }

    @AfterAll
    final void closeServer() {
        server.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @BeforeEach
    final void connect() {
        topic = "topic-" + UUID.randomUUID();
        client = RowlockClient.create(vertx, ClientConfig.of(bootstrap()).withRequestTimeout(Duration.ofSeconds(20)));
    }

    @AfterEach
    final void disconnect() {
        client.close().await().atMost(PATIENCE);
    }

    final Vertx vertx() {
        return vertx;
    }

    final String bootstrap() {
        return server.bootstrap();
    }

    final void restart() {
        server.restart();
    }

    final org.apache.kafka.clients.admin.Admin admin() {
        return org.apache.kafka.clients.admin.Admin.create(Map.of("bootstrap.servers", bootstrap()));
    }

    final void create(int partitions, Map<String, String> configs) {
        create(topic, partitions, configs);
    }

    final void create(String name, int partitions, Map<String, String> configs) {
        Wait.until("topic " + name + " is created", () -> {
            try (var admin = admin()) {
                admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(configs)))
                        .all()
                        .get();
                return true;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof InvalidReplicationFactorException)) {
                    throw e;
                }
                // Apache Kafka fences a stalled broker until its next heartbeat.
                return false;
            }
        });
    }

    static byte[] bytes(Object text) {
        return text.toString().getBytes(UTF_8);
    }
}
