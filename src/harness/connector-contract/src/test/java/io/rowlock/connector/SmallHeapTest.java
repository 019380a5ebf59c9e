package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a backlog which is larger than the heap waits in the broker. */
@WithRowlock(topics = "topic")
class SmallHeapTest {

    private static final int RECORDS = 160;

    /** Each method is slower than the broker. */
    @ApplicationScoped
    static class Main {
        private static final CountDownLatch DONE = new CountDownLatch(3 * RECORDS);

        @Incoming("ordered")
        @Blocking(ordered = false)
        void inPartitionOrder(byte[] value) throws InterruptedException {
            work(1);
        }

        @Incoming("unordered")
        @Blocking(ordered = false)
        void inAnyOrder(byte[] value) throws InterruptedException {
            work(1);
        }

        @Incoming("lists")
        @Blocking
        void inLists(List<byte[]> values) throws InterruptedException {
            work(values.size());
        }

        private static synchronized void work(int records) throws InterruptedException {
            for (int i = 0; i < records; i++) {
                Thread.sleep(10);
                DONE.countDown();
            }
        }

        public static void main(String[] arguments) throws InterruptedException {
            try (WeldContainer container = new Weld().addBeanClasses(Main.class).initialize()) {
                DONE.await();
                System.out.println("All records are done: " + container.isRunning());
            }
        }
    }

    @Test
    void slowMethodsProcessABacklogThatExceedsTheHeap(EmbeddedBroker broker, @TempDir Path directory) throws Exception {
        new Topics(broker).writePadded("topic", RECORDS, 1_000_000);
        String output = ApplicationProcess.run(
                Main.class,
                directory,
                List.of(
                        "-Xmx96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dkafka.bootstrap.servers=" + broker.bootstrapServers(),
                        "-Dkafka.topic=topic"),
                "incoming.ordered.connector=rowlock",
                "incoming.ordered.group.id=ordered",
                "incoming.ordered.ordered=partition",
                "incoming.unordered.connector=rowlock",
                "incoming.unordered.group.id=unordered",
                "incoming.lists.connector=rowlock",
                "incoming.lists.group.id=lists",
                "incoming.lists.batch=true");
        assertThat(output).contains("All records are done: true");
    }
}
