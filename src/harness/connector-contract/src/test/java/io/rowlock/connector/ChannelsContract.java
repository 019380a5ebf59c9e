package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.OutgoingContract.Writer;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.vertx.ContextLocals;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of both connectors for channel wiring and broker outages. */
@WithRowlock(topics = {"topic", "wide:4"})
abstract class ChannelsContract {

    private final Dialect dialect;

    ChannelsContract(Dialect dialect) {
        this.dialect = dialect;
    }

    @Test
    final void copiesOfAChannelShareItsPartitions(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("wide", numbers(0, 200));
        Map<String, String> config = IncomingConfig.of(dialect, broker, "topic", "wide", "concurrency", "2");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            Set<Object> all = new HashSet<>();
            // What the first member has when the second joins may come to either again.
            while (all.size() < 200) {
                all.addAll(reader.acknowledge(1));
            }
            assertThat(all).containsExactlyInAnyOrder((Object[]) numbers(0, 200));
            Wait.until("both are members", () -> topics.members(GROUP).size() == 2);
        }
    }

    /** Two methods with the same channel. */
    @ApplicationScoped
    static class Audience {

        private final List<String> ofOne = new CopyOnWriteArrayList<>();
        private final List<String> ofOther = new CopyOnWriteArrayList<>();

        @Incoming("in")
        void one(String text) {
            ofOne.add(text);
        }

        @Incoming("in")
        void other(String text) {
            ofOther.add(text);
        }

        boolean has(String... texts) {
            return ofOne.equals(List.of(texts)) && ofOther.equals(List.of(texts));
        }
    }

    /** Whether a method may miss records that are there at the start, because another one was connected before it. */
    boolean mayBroadcastEarly() {
        return false;
    }

    @Test
    final void severalMethodsMayReadEachMessage(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        int waiting = mayBroadcastEarly() ? 0 : 25;
        topics.write("topic", numbers(0, waiting));
        Map<String, String> config = IncomingConfig.of(dialect, broker, "broadcast", "true");
        try (Application application = Application.start(config, Audience.class)) {
            Audience audience = application.bean(Audience.class);
            topics.write("topic", numbers(waiting, 50));
            Wait.until("both have all", () -> audience.has(numbers(0, 50)));
        }
    }

    /** One method with two channels. */
    @ApplicationScoped
    static class Junction {

        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Incoming("in")
        @Incoming("too")
        void read(String text) {
            seen.add(text);
        }

        List<String> seen() {
            return seen;
        }
    }

    @Test
    final void aMethodMayReadSeveralChannels(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "here");
        topics.write("wide", "there");
        Map<String, String> config = IncomingConfig.of(dialect, broker);
        IncomingConfig.of(dialect, broker, "topic", "wide")
                .forEach((name, value) -> config.put(name.replace(".in.", ".too."), value));
        try (Application application = Application.start(config, Junction.class)) {
            Junction junction = application.bean(Junction.class);
            // Each may come again, since the second channel joins the group of the first.
            Wait.until("both have come", () -> junction.seen().containsAll(List.of("here", "there")));
        }
    }

    /** Notes something beside each message in one step, and looks for it in the next. */
    @ApplicationScoped
    static class TwoSteps {

        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Incoming("in")
        @Outgoing("between")
        String first(String text) {
            ContextLocals.put("note", "of " + text);
            return text;
        }

        @Incoming("between")
        void second(String text) {
            if (text.equals("3")) {
                throw new IllegalStateException("broken");
            }
            seen.add(text + " " + ContextLocals.get("note", "none"));
        }

        List<String> seen() {
            return seen;
        }
    }

    @Test
    final void messageContextReachesTheNextStep(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "1", "2");
        try (Application application = Application.start(IncomingConfig.of(dialect, broker), TwoSteps.class)) {
            TwoSteps steps = application.bean(TwoSteps.class);
            Wait.until("both have come", () -> steps.seen().size() == 2);
            assertThat(steps.seen()).containsExactly("1 of 1", "2 of 2");
        }
    }

    @Test
    final void aFailureInALaterStepNacksTheRecord(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "2", "3", "4");
        Map<String, String> config = IncomingConfig.of(dialect, broker, "failure-strategy", "dead-letter-queue");
        try (Application application = Application.start(config, TwoSteps.class)) {
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("3");
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    final void aBatchThatAlwaysFailsIsADeadLetterForEachRecord(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 5));
        Map<String, String> config = IncomingConfig.of(
                dialect,
                broker,
                "batch",
                "true",
                "failure-strategy",
                "dead-letter-queue",
                "auto.commit.interval.ms",
                "50");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            Wait.until("all records have failed", () -> {
                if (!reader.isEmpty()) {
                    Wait.result(reader.next().nack(new IllegalStateException("broken")));
                }
                return topics.committed(GROUP, "topic").containsValue(5L);
            });
            assertThat(topics.readValues("dead-letter-topic-in", 5)).containsExactlyInAnyOrder(numbers(0, 5));
            assertThat(application.isAlive()).isTrue();
        }
    }

    /** One that reads what it writes. */
    private Map<String, String> circle(EmbeddedBroker broker) {
        Map<String, String> config = IncomingConfig.of(dialect, broker, "auto.commit.interval.ms", "50");
        config.put("mp.messaging.outgoing.out.connector", dialect.connector());
        config.put("mp.messaging.outgoing.out.topic", "topic");
        config.put("mp.messaging.outgoing.out.acks", "all");
        config.put(
                "mp.messaging.outgoing.out.value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        return config;
    }

    private static List<CompletableFuture<Void>> send(Writer writer, String... texts) {
        List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        for (String text : texts) {
            outcomes.add(writer.send(text));
        }
        return outcomes;
    }

    /** Some of what was read before may come again: its commit may not have been kept. */
    private static void awaitAll(Reader reader, String... texts) throws Exception {
        Set<Object> missing = new HashSet<>(List.of(texts));
        while (!missing.isEmpty()) {
            missing.removeAll(reader.acknowledge(1));
        }
    }

    @Test
    final void bothDirectionsResumeAfterABrokerRestart(@TempDir Path data) throws Exception {
        EmbeddedBroker first =
                EmbeddedBroker.builder().dataDirectory(data).topic("topic", 1).start();
        try (first;
                Application application = Application.start(circle(first), Writer.class, Reader.class)) {
            Writer writer = application.bean(Writer.class);
            Reader reader = application.bean(Reader.class);
            send(writer, numbers(0, 50)).forEach(Wait::result);
            awaitAll(reader, numbers(0, 25));
            first.close();
            List<CompletableFuture<Void>> meanwhile = send(writer, numbers(50, 100));
            try (EmbeddedBroker second = EmbeddedBroker.builder()
                    .dataDirectory(data)
                    .port(first.port())
                    .start()) {
                meanwhile.forEach(Wait::result);
                awaitAll(reader, numbers(25, 100));
                Topics topics = new Topics(second);
                assertThat(topics.readValues("topic", 100)).containsExactly(numbers(0, 100));
                Wait.until("all is committed", () -> {
                    reader.acknowledgeArrived();
                    return topics.committed(GROUP, "topic").equals(Map.of(0, 100L));
                });
                assertThat(application.isAlive()).isTrue();
                application.close();
            }
        }
    }

    @Test
    final void anApplicationMayStartBeforeItsBroker(@TempDir Path data) throws Exception {
        EmbeddedBroker away =
                EmbeddedBroker.builder().dataDirectory(data).topic("topic", 1).start();
        away.close();
        try (Application application = Application.start(circle(away), Writer.class, Reader.class)) {
            List<CompletableFuture<Void>> early = send(application.bean(Writer.class), numbers(0, 10));
            try (EmbeddedBroker broker = EmbeddedBroker.builder()
                    .dataDirectory(data)
                    .port(away.port())
                    .start()) {
                early.forEach(Wait::result);
                awaitAll(application.bean(Reader.class), numbers(0, 10));
                assertThat(new Topics(broker).readValues("topic", 10)).containsExactly(numbers(0, 10));
                application.close();
            }
        }
    }
}
