package io.rowlock.connector.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

class BroadcastTest {
    private static final Multi<Message<Integer>> BACKLOG =
            Multi.createFrom().items(1, 2, 3).map(Message::of);

    private final List<Integer> acked = new ArrayList<>();
    private final Multi<Message<Integer>> tracked = BACKLOG.map(message -> message.withAck(() -> {
        acked.add(message.getPayload());
        return CompletableFuture.completedFuture(null);
    }));

    @Test
    void lateSubscriberMissesNoMessage() {
        Multi<? extends Message<?>> channel = Broadcast.of(BACKLOG, 2, Duration.ofHours(1));
        AssertSubscriber<Object> first = read(channel).assertHasNotReceivedAnyItem();
        read(channel).assertItems(1, 2, 3);
        first.assertItems(1, 2, 3);
    }

    @Test
    void missingSubscriberDelaysOthersOnlyUntilTheTimeout() {
        read(Broadcast.of(BACKLOG, 2, Duration.ofMillis(1)))
                .awaitCompletion(Duration.ofMinutes(1))
                .assertItems(1, 2, 3);
    }

    @Test
    void recordsWaitForASubscriberAndThoseThatOneLeavesGoToTheNext() {
        Multi<? extends Message<?>> channel = Broadcast.of(tracked, 0, Duration.ZERO);
        AssertSubscriber<Message<?>> leaving = subscribe(channel, 2);
        leaving.getItems().get(0).ack();
        leaving.cancel();
        assertThat(acked).containsExactly(1);

        AssertSubscriber<Message<?>> next = subscribe(channel, 2);
        next.getItems().forEach(Message::ack);
        leaving.getItems().get(1).ack();
        assertThat(acked).containsExactly(1, 2, 3);
    }

    @Test
    void aSubscriberThatLeavesHoldsUpNoAckUnlessItIsAMethod() {
        Multi<? extends Message<?>> channel = Broadcast.of(tracked, 1, Duration.ofHours(1));
        AssertSubscriber<Message<?>> method = subscribe(channel, 0);
        AssertSubscriber<Message<?>> leaving = subscribe(channel, 2);
        AssertSubscriber<Message<?>> staying = subscribe(channel, 2);
        method.request(2);
        staying.getItems().forEach(Message::ack);
        method.getItems().get(0).ack();
        assertThat(acked).isEmpty();

        leaving.cancel();
        method.cancel();
        assertThat(acked).containsExactly(1);
    }

    private static AssertSubscriber<Message<?>> subscribe(Multi<? extends Message<?>> channel, int demand) {
        return channel.subscribe().withSubscriber(AssertSubscriber.<Message<?>>create(demand));
    }

    private static AssertSubscriber<Object> read(Multi<? extends Message<?>> channel) {
        return channel.<Object>map(Message::getPayload).subscribe().withSubscriber(AssertSubscriber.create(10));
    }
}
