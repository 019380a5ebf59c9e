package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;

/** A group that is rebalanced again and again while it works. */
@WithRowlock(topics = "topic:4")
class RebalanceChurnTest {

    private static final int ROUNDS = 8;
    private static final int RECORDS = 50;

    @ApplicationScoped
    static class Worker {

        private final Queue<String> done = new ConcurrentLinkedQueue<>();

        @Incoming("in")
        void work(String text) {
            done.add(text);
        }

        /** Goes on growing, and can be read after the application has ended. */
        Queue<String> done() {
            return done;
        }
    }

    @Test
    void rebalancesCauseNoDuplicatesGapsOrCommitRegressions(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        Map<String, String> config = ofRowlock(broker, "auto.commit.interval.ms", "20", "revoke-timeout", "20000");
        List<String> ofGuests = new ArrayList<>();
        Map<Integer, Long> committed = new HashMap<>();
        try (Application host = Application.start(config, Worker.class)) {
            Queue<String> steady = host.bean(Worker.class).done();
            for (int written = 0; written < ROUNDS * RECORDS; written += RECORDS) {
                try (Application guest = Application.start(config, Worker.class)) {
                    Queue<String> other = guest.bean(Worker.class).done();
                    topics.write("topic", numbers(written, written + RECORDS));
                    int expected = written + RECORDS;
                    Wait.until("all is done", () -> {
                        requireGrowth(committed, topics.committed(GROUP, "topic"));
                        return steady.size() + ofGuests.size() + other.size() >= expected;
                    });
                    guest.close();
                    ofGuests.addAll(other);
                }
            }
            Wait.until("all is committed", () -> {
                requireGrowth(committed, topics.committed(GROUP, "topic"));
                return committed.values().stream().mapToLong(Long::longValue).sum() == ROUNDS * RECORDS;
            });
            List<String> all = new ArrayList<>(ofGuests);
            all.addAll(steady);
            assertThat(all).containsExactlyInAnyOrder(numbers(0, ROUNDS * RECORDS));
        }
    }

    private static void requireGrowth(Map<Integer, Long> before, Map<Integer, Long> now) {
        before.forEach((partition, offset) -> assertThat(now.get(partition)).isGreaterThanOrEqualTo(offset));
        before.putAll(now);
    }
}
