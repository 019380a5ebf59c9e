package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.PausableChannel;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The contract of both connectors for backpressure. */
@WithRowlock(topics = "topic")
abstract class SlowReceiversContract {

    private static final long MEGABYTE = 1 << 20;

    private final Dialect dialect;

    SlowReceiversContract(Dialect dialect) {
        this.dialect = dialect;
    }

    /** Writes to something that takes a record only now and then. */
    @ApplicationScoped
    static class Sink {

        private final Semaphore room = new Semaphore(0);
        private final List<Integer> written = new CopyOnWriteArrayList<>();

        @Incoming("in")
        @Blocking
        void write(String line) throws InterruptedException {
            room.acquire();
            written.add(Integer.valueOf(line.substring(0, line.indexOf(' '))));
        }

        void take(int count) {
            room.release(count);
        }

        List<Integer> written() {
            return written;
        }
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /**
     * Far more waits than an application should hold, for longer than a silent member keeps its partitions, or one of Kafka's own clients
     * that nobody asks for records.
     */
    @Test
    final void aSlowSinkCostsNoMemoryAndNoPartitions(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        int count = 10_000;
        topics.writePadded("topic", count, 10_000);
        Map<String, String> config = IncomingConfig.of(
                dialect,
                broker,
                "auto.commit.interval.ms",
                "50",
                "session.timeout.ms",
                "12000",
                "max.poll.interval.ms",
                "12000",
                "throttled.unprocessed-record-max-age.ms",
                "0");
        long before = heapBytes();
        try (Application application = Application.start(config, Sink.class)) {
            Sink sink = application.bean(Sink.class);
            sink.take(100);
            Wait.until(
                    "some are committed", () -> topics.committed(GROUP, "topic").equals(Map.of(0, 100L)));
            Set<String> members = topics.members(GROUP);
            Thread.sleep(13_000);
            assertThat(heapBytes() - before).isLessThan(50 * MEGABYTE);
            assertThat(application.isAlive()).isTrue();
            sink.take(100);
            Wait.until(
                    "more are committed", () -> topics.committed(GROUP, "topic").equals(Map.of(0, 200L)));
            assertThat(topics.members(GROUP)).isEqualTo(members).hasSize(1);
            sink.take(count);
            Wait.until(
                    "all are committed", () -> topics.committed(GROUP, "topic").equals(Map.of(0, (long) count)));
            assertThat(sink.written())
                    .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
        }
    }

    /** Asks for one message, and then for the next. */
    @ApplicationScoped
    static class OneByOne implements Flow.Subscriber<String> {

        private final AtomicLong wanted = new AtomicLong();
        private final List<String> received = new CopyOnWriteArrayList<>();

        @Inject
        @Channel("in")
        Multi<String> messages;

        private Flow.@Nullable Subscription subscription;

        void begin() {
            messages.subscribe(this);
        }

        @Override
        public void onSubscribe(Flow.Subscription to) {
            subscription = to;
            ask();
        }

        private void ask() {
            wanted.incrementAndGet();
            Objects.requireNonNull(subscription).request(1);
        }

        @Override
        public void onNext(String text) {
            received.add(wanted.decrementAndGet() < 0 ? "unasked " + text : text);
            ask();
        }

        @Override
        public void onError(Throwable failure) {
            received.add(failure.toString());
        }

        @Override
        public void onComplete() {
            received.add("the end");
        }

        List<String> received() {
            return received;
        }
    }

    @Test
    final void deliveryRespectsDemand(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", numbers(0, 1_000));
        try (Application application = Application.start(IncomingConfig.of(dialect, broker), OneByOne.class)) {
            OneByOne subscriber = application.bean(OneByOne.class);
            subscriber.begin();
            Wait.until("all have come", () -> subscriber.received().size() >= 1_000);
            assertThat(subscriber.received()).containsExactly(numbers(0, 1_000));
        }
    }

    /** Reads the same topic for another group. */
    @ApplicationScoped
    static class Witness {

        private final List<String> seen = new CopyOnWriteArrayList<>();

        @Incoming("witness")
        void read(String text) {
            seen.add(text);
        }

        List<String> seen() {
            return seen;
        }
    }

    @Test
    final void aPausedChannelGetsNothingUntilItIsResumed(EmbeddedBroker broker) throws Exception {
        Map<String, String> config = IncomingConfig.of(dialect, broker, "pausable", "true", "initially-paused", "true");
        IncomingConfig.of(dialect, broker)
                .forEach((name, value) -> config.put(name.replace(".in.", ".witness."), value));
        config.put("mp.messaging.incoming.witness.group.id", "witnesses");
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10));
        try (Application application = Application.start(config, Reader.class, Witness.class)) {
            Reader reader = application.bean(Reader.class);
            Witness witness = application.bean(Witness.class);
            PausableChannel channel = application.bean(ChannelRegistry.class).getPausable("in");
            Wait.until("the witness has all", () -> witness.seen().size() == 10);
            assertThat(channel.isPaused()).isTrue();
            assertThat(reader.isEmpty()).isTrue();
            channel.resume();
            assertThat(reader.acknowledge(10)).containsExactly((Object[]) numbers(0, 10));
            channel.pause();
            topics.write("topic", "later");
            Wait.until("the witness has that, too", () -> witness.seen().size() == 11);
            channel.resume();
            assertThat(reader.acknowledge(1)).containsExactly("later");
        }
    }
}
