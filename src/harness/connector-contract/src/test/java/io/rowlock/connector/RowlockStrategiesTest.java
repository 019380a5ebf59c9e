package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.junit.jupiter.api.Test;

/** Tests custom commit and failure strategies. */
@WithRowlock(topics = {"topic", "wide:4"})
class RowlockStrategiesTest {

    /** What a record's message has with it. */
    record Mark(long offset) {}

    /** Commits every tenth record alone, and has the acknowledgment wait for that. */
    @ApplicationScoped
    @Identifier("tens")
    static class Tens implements CommitHandler.Factory {

        @Override
        public CommitHandler create(String channel, String group, Map<String, String> attributes) {
            assertThat(channel).isEqualTo("in");
            assertThat(group).isEqualTo(GROUP);
            assertThat(attributes).containsEntry("topic", "topic");
            return new CommitHandler() {
                @Override
                public List<Object> metadata(IncomingRecord record) {
                    return List.of(new Mark(record.offset()));
                }

                @Override
                public Uni<Void> done(Consumer consumer, IncomingRecord record) {
                    return record.offset() % 10 == 9
                            ? consumer.commit(Map.of(record.topicPartition(), OffsetAndMetadata.after(record)))
                            : Uni.createFrom().voidItem();
                }
            };
        }
    }

    @Test
    void aCustomCommitHandlerSeesEachRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 25));
        Map<String, String> config = ofRowlock(broker, "commit-strategy", "tens");
        try (Application application = Application.start(config, Reader.class, Tens.class)) {
            List<Message<Object>> messages = application.bean(Reader.class).next(25);
            for (int i = 0; i < 25; i++) {
                assertThat(messages.get(i).getMetadata(Mark.class)).contains(new Mark(i));
                Wait.result(messages.get(i).ack());
                if (i >= 9) {
                    assertThat(topics.committed(GROUP, "topic")).containsEntry(0, (i + 1) / 10 * 10L);
                }
            }
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 20L);
    }

    /** Takes its time with each record. */
    @ApplicationScoped
    @Identifier("notes")
    static class Notes implements FailureHandler.Factory {

        private final List<String> reasons = new CopyOnWriteArrayList<>();
        private final AtomicInteger atOnce = new AtomicInteger();
        private final AtomicInteger most = new AtomicInteger();

        @Override
        public FailureHandler create(String channel, Map<String, String> attributes) {
            return this::handle;
        }

        private Uni<Void> handle(IncomingRecord record, Throwable reason, Metadata metadata) {
            most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
            reasons.add(record.offset() + " " + reason.getClass().getSimpleName());
            return Uni.createFrom()
                    .voidItem()
                    .onItem()
                    .delayIt()
                    .by(Duration.ofMillis(1))
                    .invoke(atOnce::decrementAndGet);
        }

        List<String> reasons() {
            return reasons;
        }

        int most() {
            return most.get();
        }
    }

    /** However many there are, none waits in a buffer that might be full one day. */
    @Test
    void recordsThatCannotBeReadFailOneAfterTheOther(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(1_000, 1_200));
        topics.write("topic", "last one");
        Map<String, String> config = ofRowlock(
                broker,
                "failure-strategy",
                "notes",
                "value.deserializer",
                "org.apache.kafka.common.serialization.LongDeserializer");
        try (Application application = Application.start(config, Reader.class, Notes.class)) {
            Notes notes = application.bean(Notes.class);
            Reader reader = application.bean(Reader.class);
            Wait.result(reader.next().nack(new IllegalStateException("broken")));
            assertThat(application.isAlive()).isTrue();
            List<String> expected = new ArrayList<>();
            for (int offset = 0; offset < 200; offset++) {
                expected.add(offset + " SerializationException");
            }
            expected.add("200 IllegalStateException");
            assertThat(notes.reasons()).isEqualTo(expected);
            assertThat(notes.most()).isEqualTo(1);
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 201L);
    }

    /** Commits each record; the example in the documentation. */
    @ApplicationScoped
    @Identifier("each")
    static class CommitEach implements CommitHandler.Factory {

        @Override
        public CommitHandler create(String channel, String group, Map<String, String> attributes) {
            return (consumer, record) ->
                    consumer.commit(Map.of(record.topicPartition(), OffsetAndMetadata.after(record)));
        }
    }

    /** Some of the messages were in process for longer than their partitions could wait. */
    @Test
    void aLateCommitDoesNotStopTheChannel(EmbeddedBroker broker) throws Exception {
        new Topics(broker).writeToAll("wide", 4, "text");
        Map<String, String> config = ofRowlock(broker, "topic", "wide", "commit-strategy", "each");
        try (Application first = Application.start(config, Reader.class, CommitEach.class)) {
            List<Message<Object>> late = first.bean(Reader.class).next(4);
            try (Application second = Application.start(config, Reader.class, CommitEach.class)) {
                assertThat(second.bean(Reader.class).next().getPayload()).isEqualTo("text");
                for (Message<Object> message : late) {
                    Wait.result(message.ack());
                }
                assertThat(first.isAlive()).isTrue();
            }
        }
    }

    /** Fails with everything. */
    @ApplicationScoped
    @Identifier("broken")
    static class Broken implements CommitHandler.Factory, FailureHandler.Factory {

        @Override
        public CommitHandler create(String channel, String group, Map<String, String> attributes) {
            return (consumer, record) -> {
                throw new IllegalStateException("no commit");
            };
        }

        @Override
        public FailureHandler create(String channel, Map<String, String> attributes) {
            return (record, reason, metadata) -> {
                throw new IllegalStateException("no way out");
            };
        }
    }

    /** Or it would keep partitions that it does not read any more. */
    @Test
    void aStrategyThatFailsEndsTheChannel(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "text");
        Map<String, String> commits = ofRowlock(broker, "commit-strategy", "broken");
        try (Application application = Application.start(commits, Reader.class, Broken.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            assertThatThrownBy(() -> Wait.result(message.ack())).hasRootCauseMessage("no commit");
            Wait.until("the channel ends", () -> !application.isAlive());
        }
        Map<String, String> failures = ofRowlock(broker, "failure-strategy", "broken");
        try (Application application = Application.start(failures, Reader.class, Broken.class)) {
            Message<Object> message = application.bean(Reader.class).next();
            assertThatThrownBy(() -> Wait.result(message.nack(new IllegalArgumentException("not processed"))))
                    .hasRootCauseMessage("no way out");
            Wait.until("the channel ends", () -> !application.isAlive());
        }
    }

    @Test
    void anUnknownStrategyFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> Application.start(ofRowlock(broker, "commit-strategy", "thorttled"), Reader.class))
                .hasStackTraceContaining(
                        "commit-strategy must be throttled, latest, ignore, checkpoint or the @Identifier");
        assertThatThrownBy(() -> Application.start(ofRowlock(broker, "failure-strategy", "dlq"), Reader.class))
                .hasStackTraceContaining("failure-strategy must be fail, ignore, dead-letter-queue");
    }
}
