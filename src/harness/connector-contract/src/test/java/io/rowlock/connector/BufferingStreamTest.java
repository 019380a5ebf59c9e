package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.IncomingConfig.atDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** Tests the methods whose records are acknowledged before their results exist. */
@WithRowlock(topics = {"topic", "out"})
class BufferingStreamTest {

    /** Emits nothing before its stream ends. */
    @ApplicationScoped
    static class Groups {
        private final AtomicInteger seen = new AtomicInteger();

        @Incoming("in")
        @Outgoing("out")
        Multi<String> group(Multi<String> values) {
            return values.invoke(seen::incrementAndGet)
                    .invoke(value -> {
                        if (value.equals("fatal")) {
                            throw new IllegalStateException("broken");
                        }
                    })
                    .group()
                    .intoLists()
                    .of(1_000)
                    .onItem()
                    .transformToIterable(list -> list);
        }

        int seen() {
            return seen.get();
        }
    }

    @ApplicationScoped
    static class Rejecting {
        @Incoming("out")
        @Outgoing("stored")
        String store(String result) {
            throw new IllegalStateException("No room for " + result);
        }
    }

    private static Map<String, String> config(EmbeddedBroker broker) {
        Map<String, String> config = atDefaults(broker, "auto.commit.interval.ms", "10", "revoke-timeout", "120000");
        config.put("mp.messaging.outgoing.out.connector", "rowlock");
        return config;
    }

    private static void runUntilSeen(int count, Map<String, String> config, Class<?>... beans) {
        try (Application application = Application.start(config, beans)) {
            Wait.until(
                    "the stream has its records",
                    () -> application.bean(Groups.class).seen() >= count);
        }
    }

    @Test
    void aRedeploymentNeitherLosesNorRepeatsWhatAStreamHasBuffered(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        for (int from = 0; from < 300; from += 100) {
            topics.write("topic", Topics.numbers(from, from + 100));
            runUntilSeen(100, config(broker), Groups.class);
        }
        assertThat(topics.readValues("out", 300)).containsExactly(Topics.numbers(0, 300));
        assertThat(topics.committed(GROUP, "topic")).containsValue(300L);
    }

    @Test
    void theRecordsOfAStreamThatFailsAreNotCommitted(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "buffered", "fatal");
        runUntilSeen(2, config(broker), Groups.class);
        assertThat(topics.committed(GROUP, "topic")).containsValue(0L);
    }

    @Test
    void theRecordsOfAResultThatFailsAreNotCommitted(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "buffered");
        Map<String, String> config = config(broker);
        config.put("mp.messaging.outgoing.stored.connector", config.remove("mp.messaging.outgoing.out.connector"));
        runUntilSeen(1, config, Groups.class, Rejecting.class);
        assertThat(topics.committed(GROUP, "topic")).containsValue(0L);
    }
}
