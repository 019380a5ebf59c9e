package io.rowlock.connector;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.connector.incoming.Broadcast;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.tck.ReactiveStreamsTck;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Flow;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.reactivestreams.tck.flow.FlowSubscriberBlackboxVerification;

/** The Reactive Streams TCK, on the streams of the client and the connector. */
@LongTier
@WithRowlock(topics = {"topic", "out"})
class ReactiveStreamsTest {

    private static final Vertx VERTX = Vertx.vertx();

    private final EmbeddedBroker broker;
    private final Application application = Application.start(Map.of());

    ReactiveStreamsTest(EmbeddedBroker broker) {
        this.broker = broker;
    }

    @BeforeEach
    void fillTopic() {
        new Topics(broker).write("topic", Topics.numbers(0, 200));
    }

    @AfterEach
    void stop() {
        application.close();
    }

    @AfterAll
    static void closeVertx() {
        Wait.result(VERTX.close().toCompletionStage());
    }

    @TestFactory
    Stream<DynamicTest> consumer() {
        RowlockClient client = RowlockClient.create(VERTX, ClientConfig.of(broker.bootstrapServers()));
        Subscription start = Subscription.partitions(Map.of(new TopicPartition("topic", 0), StartOffset.earliest()));
        return publisher(
                false,
                count -> client.consumer(ConsumerConfig.defaults(), start).records());
    }

    @TestFactory
    Stream<DynamicTest> incomingChannel() {
        return publisher(false, count -> incoming(Map.of()));
    }

    @TestFactory
    Stream<DynamicTest> channelOrderedByKey() {
        return publisher(false, count -> incoming(Map.of("ordered", "key")));
    }

    @TestFactory
    Stream<DynamicTest> broadcast() {
        return publisher(
                true,
                count -> Broadcast.of(
                        Multi.createFrom()
                                .iterable(() -> LongStream.range(0, count).iterator())
                                .map(Message::of),
                        0,
                        Duration.ZERO));
    }

    @TestFactory
    Stream<DynamicTest> outgoingChannel() {
        return ReactiveStreamsTck.cases(new FlowSubscriberBlackboxVerification<Message<?>>(environment()) {
            @Override
            @SuppressWarnings("unchecked")
            public Flow.Subscriber<Message<?>> createFlowSubscriber() {
                return (Flow.Subscriber<Message<?>>)
                        application.bean(RowlockConnector.class).getSubscriber(config(Map.of("topic", "out")));
            }

            @Override
            public Message<?> createElement(int element) {
                return Message.of("record " + element);
            }
        });
    }

    private Flow.Publisher<?> incoming(Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        all.putAll(Map.of(
                "topic", "topic",
                "group.id", UUID.randomUUID().toString(),
                "auto.offset.reset", "earliest",
                "graceful-shutdown", "false"));
        return application.bean(RowlockConnector.class).getPublisher(config(all));
    }

    private Config config(Map<String, String> attributes) {
        return new SmallRyeConfigBuilder()
                .withDefaultValues(attributes)
                .withDefaultValue("channel-name", UUID.randomUUID().toString())
                .withDefaultValue("bootstrap.servers", broker.bootstrapServers())
                .build();
    }

    private static TestEnvironment environment() {
        return new TestEnvironment(ReactiveStreamsTck.SIGNAL_MILLIS, ReactiveStreamsTck.SILENCE_MILLIS, 20);
    }

    private static Stream<DynamicTest> publisher(boolean ends, LongFunction<Flow.Publisher<?>> publishers) {
        return ReactiveStreamsTck.cases(
                new FlowPublisherVerification<Object>(environment(), ReactiveStreamsTck.RELEASE_MILLIS) {
                    @Override
                    @SuppressWarnings("unchecked")
                    public Flow.Publisher<Object> createFlowPublisher(long count) {
                        return (Flow.Publisher<Object>) publishers.apply(count);
                    }

                    @Override
                    public Flow.@Nullable Publisher<Object> createFailedFlowPublisher() {
                        return null;
                    }

                    @Override
                    public long maxElementsFromPublisher() {
                        return ends ? super.maxElementsFromPublisher() : publisherUnableToSignalOnComplete();
                    }
                });
    }
}
