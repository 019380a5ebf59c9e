package io.rowlock.connector;

import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Hands messages to a test, which acks or nacks them in any order. */
@ApplicationScoped
class Reader {

    private final BlockingQueue<Message<Object>> messages = new LinkedBlockingQueue<>();

    @Incoming("in")
    CompletionStage<Void> read(Message<Object> message) {
        messages.add(message);
        return CompletableFuture.completedFuture(null);
    }

    Message<Object> next() throws InterruptedException {
        Message<Object> message = messages.poll(Topics.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (message == null) {
            throw new AssertionError("no message came");
        }
        return message;
    }

    List<Message<Object>> next(int count) throws InterruptedException {
        List<Message<Object>> all = new ArrayList<>();
        while (all.size() < count) {
            all.add(next());
        }
        return all;
    }

    /** The payloads of the next messages, which are acknowledged. */
    List<Object> acknowledge(int count) throws Exception {
        List<Object> payloads = new ArrayList<>();
        for (Message<Object> message : next(count)) {
            payloads.add(message.getPayload());
            Wait.result(message.ack());
        }
        return payloads;
    }

    /** Acknowledges the messages that have arrived, without waiting for more, and returns their payloads. */
    List<Object> acknowledgeArrived() throws Exception {
        return acknowledge(messages.size());
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }
}
