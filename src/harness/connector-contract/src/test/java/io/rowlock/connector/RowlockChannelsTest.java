package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

/** Runs the contract on this connector, and tests its additional behaviour. */
class RowlockChannelsTest extends ChannelsContract {

    RowlockChannelsTest() {
        super(new RowlockDialect());
    }

    /** Two methods that leave it to the test what becomes of their messages. */
    @ApplicationScoped
    static class Pair {

        private final BlockingQueue<Message<String>> ofOne = new LinkedBlockingQueue<>();
        private final BlockingQueue<Message<String>> ofOther = new LinkedBlockingQueue<>();

        @Incoming("in")
        CompletionStage<Void> one(Message<String> message) {
            ofOne.add(message);
            return CompletableFuture.completedStage(null);
        }

        @Incoming("in")
        CompletionStage<Void> other(Message<String> message) {
            ofOther.add(message);
            return CompletableFuture.completedStage(null);
        }

        private static Message<String> next(BlockingQueue<Message<String>> messages) throws InterruptedException {
            Message<String> next = messages.poll(1, TimeUnit.MINUTES);
            if (next == null) {
                throw new AssertionError("no message came");
            }
            return next;
        }

        Message<String> nextOfOne() throws InterruptedException {
            return next(ofOne);
        }

        Message<String> nextOfOther() throws InterruptedException {
            return next(ofOther);
        }
    }

    @Test
    void aBroadcastMessageNeedsTheAckOfEveryMethod(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "text");
        Map<String, String> config = ofRowlock(broker, "broadcast", "true");
        try (Application application = Application.start(config, Pair.class)) {
            Message<String> first = application.bean(Pair.class).nextOfOne();
            Wait.result(first.ack());
            Wait.result(first.ack());
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 0L);
        try (Application application = Application.start(config, Pair.class)) {
            Wait.result(application.bean(Pair.class).nextOfOther().ack());
            Wait.result(application.bean(Pair.class).nextOfOne().ack());
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 1L);
    }

    @Test
    void aMessageThatFailsForSeveralMethodsIsOneDeadLetter(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "text");
        Map<String, String> config = ofRowlock(broker, "broadcast", "true", "failure-strategy", "dead-letter-queue");
        try (Application application = Application.start(config, Pair.class)) {
            Wait.result(application.bean(Pair.class).nextOfOne().nack(new IllegalStateException("one")));
            Wait.result(application.bean(Pair.class).nextOfOther().nack(new IllegalStateException("other")));
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("text");
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 1L);
    }
}
