package io.rowlock.client;

import static io.rowlock.client.BrokerContract.PATIENCE;
import static io.rowlock.client.BrokerContract.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowingConsumer;

/** Creates the clients of a security test, and closes them. */
final class SecuredClients implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx();
    private final List<RowlockClient> all = new ArrayList<>();

    RowlockClient create(String bootstrap, ClientSecurity security) {
        RowlockClient client = RowlockClient.create(vertx, ClientConfig.of(bootstrap), security);
        all.add(client);
        return client;
    }

    /** Writes a record to a new topic, and reads it in a group. */
    static void assertRoundTrip(RowlockClient client, String topic) {
        send(client, topic).await().atMost(PATIENCE);
        assertThat(readFirst(client, topic).await().atMost(PATIENCE).value()).isEqualTo(bytes(topic));
    }

    /** Checks the failures of a producer, a consumer and an admin client, each on a new client. */
    static void assertAllFail(Supplier<RowlockClient> clients, String topic, ThrowingConsumer<Throwable> check) {
        List<Function<RowlockClient, Uni<?>>> operations = List.of(
                client -> send(client, topic),
                client -> readFirst(client, topic),
                client -> client.admin().latestOffsets(List.of(new TopicPartition(topic, 0))));
        for (var operation : operations) {
            check.accept(
                    catchThrowable(() -> operation.apply(clients.get()).await().atMost(PATIENCE)));
        }
    }

    private static Uni<SentRecord> send(RowlockClient client, String topic) {
        Producer producer = client.producer(ProducerConfig.defaults());
        return producer.send(OutgoingRecord.of(topic, null, bytes(topic))).eventually(() -> producer.close(PATIENCE));
    }

    private static Uni<IncomingRecord> readFirst(RowlockClient client, String topic) {
        ConsumerConfig config = ConsumerConfig.inGroup(topic).withAutoOffsetReset(OffsetReset.of("earliest"));
        return client.consumer(config, Subscription.topics(List.of(topic)))
                .records()
                .toUni();
    }

    @Override
    public void close() {
        all.forEach(client -> client.close().await().atMost(PATIENCE));
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
