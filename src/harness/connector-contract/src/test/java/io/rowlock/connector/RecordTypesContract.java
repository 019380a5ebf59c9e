package io.rowlock.connector;

import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** The contract of both connectors for record and keyed-stream parameter types. */
@WithRowlock(topics = "topic")
abstract class RecordTypesContract {

    private final Dialect dialect;

    RecordTypesContract(Dialect dialect) {
        this.dialect = dialect;
    }

    /** What a method made of its records. */
    static class Seen {

        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        void add(String line) {
            lines.add(line);
        }

        List<String> next(int count) throws InterruptedException {
            List<String> all = new ArrayList<>();
            while (all.size() < count) {
                String line = lines.poll(Topics.PATIENCE.toSeconds(), TimeUnit.SECONDS);
                if (line == null) {
                    throw new AssertionError("only these came: " + all);
                }
                all.add(line);
            }
            return all;
        }
    }

    /** A bean whose method {@code in} takes a record as Kafka's consumer has it, and notes {@code topic-partition@offset key=value}. */
    abstract Class<? extends Seen> takesRecords();

    /** The same for a batch of them, with the number of partitions that it has records of. */
    abstract Class<? extends Seen> takesBatches();

    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = IncomingConfig.of(dialect, broker, attributes);
        config.put(
                "mp.messaging.incoming.in.key.deserializer",
                "org.apache.kafka.common.serialization.StringDeserializer");
        return config;
    }

    @Test
    final void aMethodMayTakeTheWholeRecord(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "a", "b");
        try (Application application = Application.start(config(broker), takesRecords())) {
            assertThat(application.bean(takesRecords()).next(2)).containsExactly("topic-0@0 a=a", "topic-0@1 b=b");
        }
    }

    @Test
    final void aMethodMayTakeABatchOfWholeRecords(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "a", "b");
        try (Application application = Application.start(config(broker, "batch", "true"), takesBatches())) {
            assertThat(application.bean(takesBatches()).next(2))
                    .containsExactly("topic-0@0 a=a of 1", "topic-0@1 b=b of 1");
        }
    }

    /** Counts the payloads of each key. */
    @ApplicationScoped
    static class PerKey {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> count(KeyedMulti<String, String> ofOneKey) {
            return ofOneKey.onItem()
                    .scan(() -> 0, (count, payload) -> count + 1)
                    .map(count -> ofOneKey.key() + count);
        }
    }

    @ApplicationScoped
    static class Counted extends Seen {

        @Incoming("counted")
        void read(String line) {
            add(line);
        }
    }

    @Test
    final void eachKeyHasAStreamOfItsOwn(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "a", "b", "a", "a");
        try (Application application = Application.start(config(broker), PerKey.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(6))
                    .containsExactlyInAnyOrder("a0", "a1", "a2", "a3", "b0", "b1");
        }
    }

    /** Odd and even ones, whatever their keys are. */
    @ApplicationScoped
    static class Parity implements KeyValueExtractor {

        @Override
        public boolean canExtract(Message<?> first, Type keyType, Type valueType) {
            return true;
        }

        @Override
        public Object extractKey(Message<?> message, Type keyType) {
            return Integer.parseInt((String) message.getPayload()) % 2 == 0 ? "even" : "odd";
        }

        @Override
        public Object extractValue(Message<?> message, Type valueType) {
            return message.getPayload();
        }

        @Override
        public int getPriority() {
            return DEFAULT_PRIORITY - 1;
        }
    }

    @Test
    final void theApplicationMayExtractItsOwnKeys(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", numbers(0, 3));
        try (Application application = Application.start(config(broker), PerKey.class, Counted.class, Parity.class)) {
            assertThat(application.bean(Counted.class).next(5))
                    .containsExactlyInAnyOrder("even0", "even1", "even2", "odd0", "odd1");
        }
    }
}
