package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.smallrye.mutiny.Multi;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a client without a reachable broker. The tests with brokers are in {@code src/harness/contract}. */
class WithoutBrokerTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Vertx vertx = Vertx.vertx();
    private final RowlockClient client = RowlockClient.create(vertx, ClientConfig.of("127.0.0.1:1"));

    @AfterEach
    void close() {
        client.close().await().atMost(PATIENCE);
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private static OutgoingRecord record(int number) {
        return OutgoingRecord.of("topic", null, new byte[number % 100]);
    }

    /** The producer requests only as many records as can be in flight. */
    @Test
    void sendAllAppliesBackpressure() {
        Producer producer = client.producer(ProducerConfig.defaults().withDeliveryTimeout(Duration.ofSeconds(5)));
        AtomicInteger taken = new AtomicInteger();
        assertThat(catchThrowable(() -> producer.sendAll(Multi.createFrom()
                                .range(0, 1_000_000)
                                .invoke(taken::incrementAndGet)
                                .map(WithoutBrokerTest::record))
                        .collect()
                        .last()
                        .await()
                        .atMost(PATIENCE)))
                .isInstanceOf(TimedOutException.class)
                .hasMessageContaining("not delivered within 5000 ms")
                .hasMessageContaining("127.0.0.1:1");
        assertThat(taken.get()).isBetween(1, 20_000);
    }

    @Test
    void closeFailsUndeliveredRecords() {
        Producer producer = client.producer(ProducerConfig.defaults());
        var outcome = producer.send(record(1)).subscribeAsCompletionStage();
        producer.close(Duration.ofMillis(100)).await().atMost(PATIENCE);
        assertThat(catchThrowable(outcome::join)).hasMessageContaining("closed before the record was delivered");
    }

    @Test
    void anAddressMustNotNameMoreSecurityThanTheClientHas() {
        ClientSecurity login = ClientSecurity.saslPlaintext(SaslConfig.plain("alice", "secret"));

        assertThat(catchThrowable(() -> RowlockClient.create(vertx, ClientConfig.of("ssl://127.0.0.1:1"))))
                .hasMessageContaining("names SSL, but the client would connect with PLAINTEXT");
        assertThat(catchThrowable(() -> RowlockClient.create(vertx, ClientConfig.of("SASL_SSL://127.0.0.1:1"), login)))
                .hasMessageContaining("names SASL_SSL, but the client would connect with SASL_PLAINTEXT");
        RowlockClient.create(vertx, ClientConfig.of("SASL_PLAINTEXT://127.0.0.1:1"), login)
                .close()
                .await()
                .atMost(PATIENCE);
    }
}
