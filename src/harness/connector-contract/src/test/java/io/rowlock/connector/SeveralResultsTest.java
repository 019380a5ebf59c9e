package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.connector.support.Results;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.connector.OutboundConnector;
import io.smallrye.reactive.messaging.providers.helpers.MultiUtils;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.junit.jupiter.api.Test;

/** A result that stands for several records, or for none, on a channel without an outbox. */
@WithRowlock(topics = {"topic", "out"})
class SeveralResultsTest {

    /** The word {@code null} becomes a null element, and {@code large} one that the broker rejects. */
    @ApplicationScoped
    static class Words {
        @Incoming("in")
        @Outgoing("out")
        List<String> split(String line) {
            return Arrays.stream(line.split(" "))
                    .filter(word -> !word.isEmpty())
                    .map(word -> word.equals("null") ? null : word.replace("large", "x".repeat(2 << 20)))
                    .toList();
        }
    }

    public static class Joining implements Serializer<List<String>> {
        @Override
        public byte[] serialize(String topic, List<String> words) {
            return String.join("+", words).getBytes(UTF_8);
        }
    }

    private static Application start(EmbeddedBroker broker, String attribute, String value) {
        Map<String, String> config = IncomingConfig.ofRowlock(
                broker, "failure-strategy", "dead-letter-queue", "auto.commit.interval.ms", "50");
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        config.put("mp.messaging.outgoing.out." + attribute, value);
        return Application.start(config, Words.class);
    }

    @Test
    void aListThatMayBeOneRecordFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> start(broker, "topic", "out"))
                .hasStackTraceContaining("method split returns java.util.List<java.lang.String>")
                .hasStackTraceContaining("set mp.messaging.outgoing.out.split-results=true")
                .hasStackTraceContaining("set mp.messaging.outgoing.out.split-results=false");
    }

    @Test
    void aRecordIsAcknowledgedWithItsLastElementAndFailsOnceWithAnyOfThem(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "a b", "c null", "large large", "d", " ");

        try (Application application = start(broker, "split-results", "true")) {
            Wait.until(
                    "all records are committed",
                    () -> topics.committed(IncomingConfig.GROUP, "topic").equals(Map.of(0, 5L)));
        }

        assertThat(topics.read("out", 3))
                .extracting(record -> Topics.text(record.key()) + "=" + Topics.text(record.value()))
                .containsExactly("a b=a", "a b=b", "d=d");
        assertThat(topics.readValues("dead-letter-topic-in", 2)).containsExactlyInAnyOrder("c null", "large large");
    }

    @Test
    void aListStaysOneRecordIfTheChannelSaysSo(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "a b");

        try (Application application = start(broker, "split-results", "false")) {
            assertThat(topics.readValues("out", 1)).containsExactly("[\"a\",\"b\"]");
        }
    }

    @Test
    void aListStaysOneRecordIfTheSerializerTakesLists(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "a b");

        try (Application application = start(broker, "value.serializer", Joining.class.getName())) {
            assertThat(topics.readValues("out", 1)).containsExactly("a+b");
        }
    }

    /** Has the name of the connector with which SmallRye's guide tests a method. */
    @ApplicationScoped
    @Connector("smallrye-in-memory")
    static class InMemory implements OutboundConnector {
        private final List<Object> received = new CopyOnWriteArrayList<>();

        List<Object> received() {
            return received;
        }

        @Override
        public Flow.Subscriber<? extends Message<?>> getSubscriber(Config config) {
            return MultiUtils.<Message<?>, Message<?>>via(
                    messages -> messages.invoke(message -> received.add(message.getPayload())));
        }
    }

    @Test
    void anInMemorySinkReceivesTheElements(EmbeddedBroker broker) {
        new Topics(broker).write("topic", "a b");
        Map<String, String> config = IncomingConfig.ofRowlock(broker);
        config.put("mp.messaging.outgoing.out.connector", "smallrye-in-memory");
        config.put("mp.messaging.outgoing.out.split-results", "true");

        try (Application application = Application.start(config, Words.class, InMemory.class)) {
            Wait.await("both words")
                    .untilAsserted(
                            () -> assertThat(application.bean(InMemory.class).received())
                                    .containsExactly("a", "b"));
        }
    }

    @Test
    void aCancellationGoesToThePartitionOfItsKeyOrToAll(EmbeddedBroker broker) {
        broker.createTopic("out.scheduled", 3);

        try (Application application = start(broker, "split-results", "true")) {
            ScheduledRecords scheduled = application.bean(ScheduledRecords.class);
            scheduled
                    .sendCancellation("out", "ada", "keyed")
                    .toCompletableFuture()
                    .join();
            scheduled
                    .sendCancellation("out", null, "keyless")
                    .toCompletableFuture()
                    .join();
            assertThatThrownBy(() -> scheduled.cancel("out", "keyed")).hasMessageContaining("call sendCancellation");
            assertThatThrownBy(() -> scheduled.cancel("in", "keyed")).hasMessageContaining("no outgoing channel in");
        }

        assertThat(new Topics(broker).read("out.scheduled", 4))
                .extracting(record -> Topics.header(record, "rowlock-cancel") + " "
                        + (record.key() == null ? record.partition() : Topics.text(record.key())))
                .containsExactlyInAnyOrder("keyed ada", "keyless 0", "keyless 1", "keyless 2");
    }

    @Test
    void theStreamOfABlockingMethodHasALimit() {
        assertThat(Results.collect(Multi.createFrom().range(0, 100_000))).isNotNull();
        assertThatThrownBy(() -> Results.collect(Multi.createFrom().range(0, 100_001)))
                .hasMessageContaining("more than 100000 items");
    }
}
