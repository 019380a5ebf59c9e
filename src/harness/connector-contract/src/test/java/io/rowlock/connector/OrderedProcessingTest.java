package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.ofRowlock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;

/** Tests the ordering of messages that a method processes concurrently. */
@WithRowlock(topics = "topic")
class OrderedProcessingTest {

    private static final int KEYS = 4;
    private static final int ROUNDS = 10;

    /** Waits with the first record of the key 0 until all other keys are through. */
    @ApplicationScoped
    static class Workers {

        private final CountDownLatch others = new CountDownLatch((KEYS - 1) * ROUNDS);
        private final Map<Integer, List<String>> byKey = new ConcurrentHashMap<>();
        private final Set<Integer> busy = ConcurrentHashMap.newKeySet();
        private final List<String> together = new ArrayList<>();

        @Incoming("in")
        @Blocking(ordered = false)
        void work(Record<Integer, String> record) throws InterruptedException {
            int key = Objects.requireNonNull(record.key());
            if (!busy.add(key)) {
                synchronized (together) {
                    together.add(record.value());
                }
            }
            if (key == 0) {
                others.await();
            }
            byKey.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>()).add(record.value());
            busy.remove(key);
            if (key != 0) {
                others.countDown();
            }
        }

        Map<Integer, List<String>> byKey() {
            return Map.copyOf(byKey);
        }

        /** Those that came while another one of their key was in process. */
        List<String> together() {
            synchronized (together) {
                return List.copyOf(together);
            }
        }

        int done() {
            return byKey.values().stream().mapToInt(List::size).sum();
        }
    }

    @Test
    void recordsAreOrderedByKeyAndConcurrentAcrossKeys(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        Map<Integer, List<String>> expected = new HashMap<>();
        for (int i = 0; i < ROUNDS * KEYS; i++) {
            topics.writeKeyed("topic", i % KEYS, "value " + i);
            expected.computeIfAbsent(i % KEYS, any -> new ArrayList<>()).add("value " + i);
        }
        // The last one is seen here before it is acknowledged.
        Map<String, String> config = ofRowlock(broker, "ordered", "key", "revoke-timeout", "20000");
        try (Application application = Application.start(config, Workers.class)) {
            Workers workers = application.bean(Workers.class);
            Wait.until("all are done", () -> workers.done() == ROUNDS * KEYS);
            assertThat(workers.byKey()).isEqualTo(expected);
            assertThat(workers.together()).isEmpty();
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, (long) ROUNDS * KEYS);
    }

    @Test
    void invalidOrderingFailsTheStart(EmbeddedBroker broker) {
        assertThatThrownBy(() -> Application.start(ofRowlock(broker, "ordered", "value"), Reader.class))
                .hasStackTraceContaining("ordered must be key or partition, not value");
        assertThatThrownBy(() -> Application.start(ofRowlock(broker, "ordered", "key", "batch", "true"), Reader.class))
                .hasStackTraceContaining("cannot be combined with batch or enable.auto.commit");
        Map<String, String> withoutLanes = ofRowlock(broker, "ordered", "key", "ordered.max-concurrency", "0");
        assertThatThrownBy(() -> Application.start(withoutLanes, Reader.class))
                .hasStackTraceContaining("ordered.max-concurrency must be at least 1, not 0");
    }
}
