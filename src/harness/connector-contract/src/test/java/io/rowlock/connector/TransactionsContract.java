package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** The contract of both connectors for {@code KafkaTransactions}. */
@WithRowlock(topics = {"topic:2", "out"})
abstract class TransactionsContract {

    /** Hides which connector's {@code KafkaTransactions} the channel {@code out} has. The work gets a sender and {@code markForAbort}. */
    interface Transactions {

        Uni<Void> run(BiFunction<Consumer<String>, Runnable, Uni<Void>> work);

        Uni<Void> runAndAck(Message<?> message, BiFunction<Consumer<String>, Runnable, Uni<Void>> work);

        boolean isInProgress();
    }

    /** Copies values to {@code out}, and fails after the first copy of each value that ends with 3. */
    abstract static class Copier {

        private final Set<String> failed = ConcurrentHashMap.newKeySet();

        @Inject
        Transactions transactions;

        Uni<Void> copy(Message<?> message, List<String> values) {
            return transactions.runAndAck(message, (send, abort) -> {
                values.forEach(send);
                return values.stream().anyMatch(value -> value.endsWith("3") && failed.add(value))
                        ? Uni.createFrom().failure(new IllegalStateException("the first attempt fails"))
                        : DONE;
            });
        }
    }

    @ApplicationScoped
    static class RecordCopier extends Copier {

        @Incoming("in")
        Uni<Void> read(Message<String> message) {
            return copy(message, List.of(message.getPayload()));
        }
    }

    @ApplicationScoped
    static class BatchCopier extends Copier {

        @Incoming("in")
        Uni<Void> read(Message<List<String>> batch) {
            return copy(batch, batch.getPayload());
        }
    }

    static final Uni<Void> DONE = Uni.createFrom().voidItem();

    private final Dialect dialect;
    private final Class<? extends Transactions> emitter;

    TransactionsContract(Dialect dialect, Class<? extends Transactions> emitter) {
        this.dialect = dialect;
        this.emitter = emitter;
    }

    Map<String, String> writer(EmbeddedBroker broker) {
        Map<String, String> config = new HashMap<>();
        config.put("mp.messaging.outgoing.out.connector", dialect.connector());
        config.put("mp.messaging.outgoing.out.bootstrap.servers", broker.bootstrapServers());
        config.put("mp.messaging.outgoing.out.value.serializer", StringSerializer.class.getName());
        config.put("mp.messaging.outgoing.out.acks", "all");
        config.put("mp.messaging.outgoing.out.transactional.id", "writer-" + UUID.randomUUID());
        return config;
    }

    Map<String, String> processor(EmbeddedBroker broker, String... incomingAttributes) {
        Map<String, String> config = IncomingConfig.of(dialect, broker, incomingAttributes);
        config.putIfAbsent("mp.messaging.incoming.in.commit-strategy", "ignore");
        config.putIfAbsent("mp.messaging.incoming.in.failure-strategy", "ignore");
        config.put("mp.messaging.incoming.in.isolation.level", "read_committed");
        config.put("mp.messaging.incoming.in.fetch.max.wait.ms", "20");
        config.putAll(writer(broker));
        return config;
    }

    static void await(Uni<Void> result) {
        result.await().atMost(Topics.PATIENCE);
    }

    static Uni<Void> write(Transactions transactions, String... values) {
        return transactions.run((send, abort) -> {
            Stream.of(values).forEach(send);
            return DONE;
        });
    }

    /** Waits until the offsets of all numbers are committed, and checks that each number has one committed copy. */
    static void assertCopiedOnce(EmbeddedBroker broker, int count) {
        Topics topics = Topics.readCommitted(broker);
        Wait.until(
                "all offsets are committed",
                () -> topics.committed(IncomingConfig.GROUP, "topic").values().stream()
                                .mapToLong(offset -> offset)
                                .sum()
                        == count);
        assertThat(topics.readValues("out", count)).containsExactlyInAnyOrder(Topics.numbers(0, count));
    }

    @Test
    void onlyCommittedTransactionsAreVisible(EmbeddedBroker broker) {
        try (Application application = Application.start(writer(broker), emitter)) {
            Transactions transactions = application.bean(emitter);
            await(write(transactions, "a", "b"));
            assertThatThrownBy(() -> await(transactions.run((send, abort) -> {
                        send.accept("failed");
                        throw new IllegalArgumentException("the work failed");
                    })))
                    .hasMessage("the work failed");
            assertThatThrownBy(() -> await(transactions.run((send, abort) -> {
                        send.accept("marked");
                        abort.run();
                        return DONE;
                    })))
                    .satisfies(failure -> assertThat(failure.toString()).contains("TransactionAbortedException"));
            await(transactions.run((send, abort) -> {
                assertThat(transactions.isInProgress()).isTrue();
                assertThatThrownBy(() -> write(transactions, "nested")).isInstanceOf(IllegalStateException.class);
                send.accept("c");
                return DONE;
            }));
            assertThat(transactions.isInProgress()).isFalse();
            assertThat(Topics.readCommitted(broker).readValues("out", 3)).containsExactly("a", "b", "c");
        }
    }

    @Test
    void batchesAreProcessedExactlyOnceDespiteAborts(EmbeddedBroker broker) {
        new Topics(broker).write("topic", Topics.numbers(0, 20));
        try (Application application = Application.start(
                processor(broker, "batch", "true", "max.poll.records", "4"), emitter, BatchCopier.class)) {
            assertCopiedOnce(broker, 20);
            assertThat(application.isAlive()).isTrue();
        }
    }
}
