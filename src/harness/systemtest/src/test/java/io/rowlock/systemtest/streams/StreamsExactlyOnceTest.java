package io.rowlock.systemtest.streams;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutputOnFailure;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.streams.StreamsInput.Kind;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the topology of {@link StreamsTest} with {@code exactly_once_v2}. All results are exact, even the counts, after
 * kill -9 of the application and of the broker amid work. The application restores its state from compacted changelogs.
 */
@Proves(
        client = "Kafka Streams",
        version = "4.4.0",
        what = "the same topology with `exactly_once_v2`; exact results after application and broker were killed")
@SafetyTier
class StreamsExactlyOnceTest {
    private static final int KILLS = Integer.getInteger("rowlock.systemtest.streams-kills", 1);
    private static final String APPLICATION = "exact";
    private static final Map<String, String> INSTANCE = Map.of(
            "processing.guarantee", "exactly_once_v2",
            "group.instance.id", "only",
            "num.stream.threads", "2",
            "commit.interval.ms", "300",
            "transaction.timeout.ms", "60000",
            "heartbeat.interval.ms", "500",
            "reconnect.backoff.max.ms", "200",
            "changelog.segment.ms", "1000",
            "changelog.min.cleanable.dirty.ratio", "0.01");

    private static final ServerProcess server = Target.current()
            .create(
                    "streams-exactly-once",
                    Map.of("group.initial.rebalance.delay.ms", "0", "log.cleaner.backoff.ms", "100"));

    @RegisterExtension
    static final OutputOnFailure OUTPUT = new OutputOnFailure(server);

    private final StreamsInput input = new StreamsInput();
    private final StreamsOutput output = new StreamsOutput(server, input);

    @AfterAll
    static void close() {
        server.close();
    }

    @Test
    @Timeout(3600)
    void theOutputIsExactAfterKills() throws InterruptedException {
        server.start();
        try (Admin admin = Clients.admin(server);
                StreamsInstance instance = new StreamsInstance(server, APPLICATION, "only", INSTANCE)) {
            try {
                StreamsOutput.createTopics(admin, 1);
                run(instance, new StreamsProgress(admin, APPLICATION));
            } catch (AssertionError | RuntimeException e) {
                e.addSuppressed(new IllegalStateException(instance.toString()));
                throw e;
            }
        }
    }

    private void run(StreamsInstance instance, StreamsProgress progress) throws InterruptedException {
        input.send(server, 40, Kind.FULL);
        instance.start();
        instance.awaitRunning();
        output.awaitExactlyRight();
        for (int round = 0; round < KILLS; round++) {
            try (StreamsFlow flow = StreamsFlow.of(input, server, Kind.REPEATABLE)) {
                progress.awaitMore();
                instance.kill();
                instance.start();
                instance.awaitRunning();
                progress.awaitMore();
                server.kill();
                server.start();
                progress.awaitMore();
            }
            output.awaitExactlyRight();
        }
        instance.stop();
        output.assertExactlyRight();
    }
}
