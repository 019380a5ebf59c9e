package io.rowlock.client.internal.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.FakeBroker;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimRandom;
import io.rowlock.testkit.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class ClientMetadataTest {

    private final SimClock clock = new SimClock();
    private final SimScheduler scheduler = new SimScheduler(clock);
    private final Executor executor = task -> scheduler.schedule(Duration.ZERO, task);
    private final ClientLoop loop = new ClientLoop(executor, executor, scheduler, clock, new SimRandom(1));
    private final ClientConfig client = ClientConfig.of("broker:9092");
    private final FakeBroker broker = new FakeBroker(scheduler, 1);
    private final ClientMetadata cluster = new ClientMetadata(client, new ConnectionPool(client, broker, loop), loop);

    /** Requesting a deleted topic would re-create it. */
    @Test
    void stopsRequestingUnusedTopics() {
        cluster.topic("once");
        cluster.addListener(() -> cluster.topic(FakeBroker.TOPIC));
        scheduler.advance(Duration.ofHours(1));
        assertThat(broker.described).containsExactly(FakeBroker.TOPIC);
        assertThat(cluster.topic(FakeBroker.TOPIC)).isNotNull();
    }

    /** A service may be deployed before the service that writes its topic. */
    @Test
    void aConsumerWaitsForAMissingTopicThatItMayNotCreate() {
        broker.topicError = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        broker.deniesCreation = true;
        List<Boolean> denials = new ArrayList<>();
        cluster.addListener(() -> denials.add(cluster.accessFailure(FakeBroker.TOPIC) != null));

        cluster.createIfAllowed(FakeBroker.TOPIC);
        lookUp();
        assertThat(cluster.error(FakeBroker.TOPIC)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

        broker.topicError = ErrorCode.NONE;
        lookUp();
        assertThat(cluster.topic(FakeBroker.TOPIC)).isNotNull();
        assertThat(denials).containsOnly(false);
    }

    @Test
    void aConsumerIsDeniedATopicThatItMayNotDescribe() {
        broker.topicError = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        cluster.createIfAllowed(FakeBroker.TOPIC);
        lookUp();
        assertThat(cluster.accessFailure(FakeBroker.TOPIC)).hasMessageContaining("TOPIC_AUTHORIZATION_FAILED");
    }

    @Test
    void aProducerIsDeniedAMissingTopicThatItMayNotCreate() {
        broker.topicError = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        broker.deniesCreation = true;
        cluster.createIfMissing(FakeBroker.TOPIC);
        lookUp();
        assertThat(cluster.error(FakeBroker.TOPIC)).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    private void lookUp() {
        cluster.topic(FakeBroker.TOPIC);
        scheduler.advance(Duration.ofSeconds(10));
    }
}
