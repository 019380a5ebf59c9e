package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that offsets and the application's state resume together. */
@WithRowlock(topics = "topic")
class CheckpointsTest {

    /** What the application makes of its records. */
    public record Sum(int count, long total) {

        Sum plus(long number) {
            return new Sum(count + 1, total + number);
        }
    }

    @ApplicationScoped
    static class Adder {

        private volatile Sum sum = new Sum(0, 0);

        @Incoming("in")
        CompletionStage<Void> add(Message<String> message) {
            CheckpointMetadata<Sum> checkpoint = CheckpointMetadata.fromMessage(message);
            if (message.getPayload().equals("broken")) {
                checkpoint.transform(() -> new Sum(0, 0), before -> before.plus(1_000));
                return message.nack(new IllegalStateException("broken"));
            }
            long number = Long.parseLong(message.getPayload());
            sum = checkpoint.transform(() -> new Sum(0, 0), before -> before.plus(number));
            return message.ack();
        }

        Sum sum() {
            return sum;
        }
    }

    private static Map<String, String> config(EmbeddedBroker broker, Path directory) {
        return ofRowlock(
                broker,
                "commit-strategy",
                "checkpoint",
                "checkpoint.state-type",
                Sum.class.getName(),
                "checkpoint.file.state-dir",
                directory.toString());
    }

    /** Each number counts once, also those behind which the application failed before anything was due. */
    @Test
    void checkpointStateResumesWithItsOffset(EmbeddedBroker broker, @TempDir Path directory) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 100));
        Map<String, String> config = config(broker, directory);
        try (Application application = Application.start(config, Adder.class)) {
            Adder adder = application.bean(Adder.class);
            Wait.until("all are added", () -> adder.sum().count() == 100);
            topics.write("topic", "broken", "7");
            Wait.until("the channel ends", () -> !application.isAlive());
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 100L);
        Map<String, String> again = config(broker, directory);
        again.put("mp.messaging.incoming.in.failure-strategy", "ignore");
        try (Application application = Application.start(again, Adder.class)) {
            Adder adder = application.bean(Adder.class);
            Wait.until("the last is added", () -> adder.sum().count() > 0);
            assertThat(adder.sum()).isEqualTo(new Sum(101, 99 * 50 + 7));
        }
    }

    @Test
    void persistOnAckWaitsUntilTheStateIsSaved(EmbeddedBroker broker, @TempDir Path directory) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 3));
        Map<String, String> config = config(broker, directory);
        config.put("mp.messaging.incoming.in.auto.commit.interval.ms", "1000000");
        try (Application application = Application.start(config, Reader.class)) {
            List<Message<Object>> messages = application.bean(Reader.class).next(3);
            CheckpointMetadata.<Sum>fromMessage(messages.get(1)).setNext(new Sum(2, 1), true);
            CheckpointMetadata.<Sum>fromMessage(messages.get(2)).setNext(new Sum(3, 3), true);
            Wait.result(messages.get(0).ack());
            Wait.result(messages.get(2).ack());
            assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 1L);
            Wait.result(messages.get(1).ack());
            assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 3L);
        }
    }

    @Test
    void aCheckpointOfADeletedTopicStopsTheChannel(EmbeddedBroker broker, @TempDir Path directory) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10));
        try (Application application = Application.start(config(broker, directory), Adder.class)) {
            Wait.until(
                    "all are added", () -> application.bean(Adder.class).sum().count() == 10);
        }
        topics.delete("topic");
        broker.createTopic("topic", 1);
        topics.write("topic", numbers(0, 30));

        try (Application application = Application.start(config(broker, directory), Adder.class)) {
            Wait.until("the channel ends", () -> !application.isAlive());
            assertThat(application.bean(Adder.class).sum().count()).isZero();
        }
        Files.delete(directory.resolve(GROUP + "/topic-0"));
        try (Application application = Application.start(config(broker, directory), Adder.class)) {
            Wait.until(
                    "all are added", () -> application.bean(Adder.class).sum().equals(new Sum(30, 29 * 15)));
        }
    }

    @Test
    void aMissingCheckpointStopsTheChannelUntilTheOffsetsAreReset(EmbeddedBroker broker, @TempDir Path directory)
            throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10));
        try (Application application = Application.start(config(broker, directory), Adder.class)) {
            Wait.until(
                    "all are added", () -> application.bean(Adder.class).sum().count() == 10);
        }
        topics.write("topic", "10");

        Map<String, String> elsewhere = config(broker, directory.resolve("empty"));
        try (Application application = Application.start(elsewhere, Adder.class)) {
            Wait.until("the channel ends", () -> !application.isAlive());
            assertThat(application.liveness()).contains("checkpoint of topic-0 at offset 10, but this store lacks it");
            assertThat(application.bean(Adder.class).sum().count()).isZero();
        }

        try (Admin admin = Admin.create(broker.clientProperties())) {
            admin.alterConsumerGroupOffsets(GROUP, Map.of(new TopicPartition("topic", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        try (Application application = Application.start(elsewhere, Adder.class)) {
            Wait.until(
                    "the state is rebuilt",
                    () -> application.bean(Adder.class).sum().equals(new Sum(11, 55)));
        }
    }

    @Test
    void anOutageStopsTheChannelInsteadOfSkippingRecords(EmbeddedBroker broker, @TempDir Path directory)
            throws Exception {
        new Topics(broker).write("topic", "valid");
        Map<String, String> config = config(broker, directory);
        config.put("mp.messaging.incoming.in.failure-strategy", "ignore");
        try (Application application = Application.start(config, Reader.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            assertThatThrownBy(() -> Wait.result(message.nack(new SQLException("Connection refused", "08001"))))
                    .hasRootCauseInstanceOf(SQLException.class);
            assertThat(application.isAlive()).isFalse();
        }
        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(1)).containsExactly("valid");
        }
    }

    /** Either would lose records after a crash, or their states. */
    @Test
    void checkpointsNeedPartitionOrder(EmbeddedBroker broker, @TempDir Path directory) {
        for (Map.Entry<String, String> each :
                Map.of("ordered", "key", "batch", "true").entrySet()) {
            Map<String, String> config = config(broker, directory);
            config.put("mp.messaging.incoming.in." + each.getKey(), each.getValue());
            assertThatThrownBy(() -> Application.start(config, Reader.class))
                    .hasStackTraceContaining("cannot be combined with batch or ordered=key");
        }
    }

    @Test
    void missingCheckpointAttributesFailTheStart(EmbeddedBroker broker, @TempDir Path directory) {
        Map<String, String> withoutType = config(broker, directory);
        withoutType.remove("mp.messaging.incoming.in.checkpoint.state-type");
        assertThatThrownBy(() -> Application.start(withoutType, Reader.class))
                .hasStackTraceContaining("needs checkpoint.state-type");
        Map<String, String> withoutDirectory = config(broker, directory);
        withoutDirectory.remove("mp.messaging.incoming.in.checkpoint.file.state-dir");
        assertThatThrownBy(() -> Application.start(withoutDirectory, Reader.class))
                .hasStackTraceContaining("needs checkpoint.file.state-dir");
        Map<String, String> unknownStore = config(broker, directory);
        unknownStore.put("mp.messaging.incoming.in.checkpoint.state-store", "cloud");
        assertThatThrownBy(() -> Application.start(unknownStore, Reader.class))
                .hasStackTraceContaining("checkpoint.state-store must be file, database or the @Identifier");
    }
}
