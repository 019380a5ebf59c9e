package io.rowlock.microprofile.core;

import io.rowlock.connector.support.StrictStreams;
import io.rowlock.testkit.tck.ReactiveStreamsTck;
import io.rowlock.testkit.tier.LongTier;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.providers.helpers.MultiUtils;
import io.smallrye.reactive.messaging.providers.helpers.SenderProcessor;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.reactivestreams.tck.flow.FlowSubscriberBlackboxVerification;

/** The Reactive Streams TCK, on the streams that a server receives. */
@LongTier
class ReactiveStreamsTest {

    private final ExecutorService workers = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        workers.shutdown();
    }

    private static TestEnvironment environment() {
        return new TestEnvironment(ReactiveStreamsTck.SIGNAL_MILLIS, ReactiveStreamsTck.SILENCE_MILLIS, 20);
    }

    @TestFactory
    Stream<DynamicTest> incoming() {
        IncomingStream.Settings settings = new IncomingStream.Settings("in", message -> message, workers, reason -> {});
        return ReactiveStreamsTck.cases(
                new FlowPublisherVerification<Delivery>(environment(), ReactiveStreamsTck.RELEASE_MILLIS) {
                    @Override
                    public Flow.Publisher<Delivery> createFlowPublisher(long count) {
                        return IncomingStream.of(
                                Multi.createFrom()
                                        .iterable(
                                                () -> LongStream.range(0, count).iterator())
                                        .map(Message::of),
                                settings);
                    }

                    @Override
                    public Flow.Publisher<Delivery> createFailedFlowPublisher() {
                        return IncomingStream.of(Multi.createFrom().failure(new IOException("broken")), settings);
                    }
                });
    }

    @TestFactory
    Stream<DynamicTest> outgoing() {
        return ReactiveStreamsTck.cases(new FlowSubscriberBlackboxVerification<Envelope>(environment()) {
            @Override
            public Flow.Subscriber<Envelope> createFlowSubscriber() {
                SenderProcessor sender = new SenderProcessor(
                        10, true, message -> Uni.createFrom().voidItem());
                return new OutgoingStream(
                        StrictStreams.subscriber(MultiUtils.via(sender, messages -> messages)),
                        payload -> null,
                        workers,
                        workers);
            }

            @Override
            public Envelope createElement(int element) {
                CompletionStage<Void> done = CompletableFuture.completedStage(null);
                return new Envelope(element, List.of(), null, () -> done, reason -> done);
            }
        });
    }
}
