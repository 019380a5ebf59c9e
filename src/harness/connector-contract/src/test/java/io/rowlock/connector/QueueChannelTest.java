package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests channels with {@code share-group=true}. */
@WithRowlock(topics = "topic")
class QueueChannelTest {

    private final RuntimeException broken = new IllegalStateException("broken");

    private final String group = "queue-" + UUID.randomUUID();

    private Map<String, String> queue(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = IncomingConfig.ofRowlock(broker, attributes);
        config.remove("mp.messaging.incoming.in.heartbeat.interval.ms");
        config.remove("mp.messaging.incoming.in.value.deserializer");
        if (!List.of(attributes).contains("auto.offset.reset")) {
            config.remove("mp.messaging.incoming.in.auto.offset.reset");
        }
        config.put("mp.messaging.incoming.in.group.id", group);
        config.put("mp.messaging.incoming.in.share-group", "true");
        config.put("mp.messaging.incoming.in.fetch.max.wait.ms", "50");
        return config;
    }

    private static String offsetAndCount(Message<?> message) {
        IncomingKafkaRecordMetadata<?, ?> metadata =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElseThrow();
        return metadata.getOffset() + "#" + metadata.getDeliveryCount();
    }

    private static Metadata choose(AcknowledgeType type) {
        return Metadata.of(ShareGroupAcknowledgement.from(type));
    }

    @Test
    void ackAcceptsAndNackReleasesUnlessTheMetadataRejects(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "good", "hopeless", "flaky");
        try (Application application =
                Application.start(queue(broker, "tracing-enabled", "false"), Reader.class, Meters.class)) {
            Reader reader = application.bean(Reader.class);
            Meters meters = application.bean(Meters.class);
            List<Message<Object>> first = reader.next(3);
            Wait.until("a message is in process", () -> meters.read("rowlock.channel.oldest") > 0);
            Wait.result(first.get(0).ack());
            Wait.result(first.get(1).nack(broken, choose(AcknowledgeType.REJECT)));
            Wait.result(first.get(2).nack(broken));
            Message<Object> again = reader.next();
            assertThat(offsetAndCount(again)).isEqualTo("2#2");
            Wait.result(again.ack());
            topics.awaitDrained(group);
            assertThat(reader.isEmpty()).isTrue();
            assertThat(application.isReady()).isTrue();
            assertThat(meters.of("messaging.process.duration"))
                    .extracting(each -> each.attribute("error.type") != null)
                    .containsExactly(false, true, true, false);
        }
    }

    @Test
    void aFailureStrategyGetsTheRejectedRecords(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "bad");
        try (Application application =
                Application.start(queue(broker, "failure-strategy", "dead-letter-queue"), Reader.class)) {
            Reader reader = application.bean(Reader.class);
            Wait.result(reader.next().nack(broken, choose(AcknowledgeType.RELEASE)));
            Wait.result(reader.next().nack(broken));
            topics.awaitDrained(group);
            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("bad");
            try (Admin admin = Admin.create(broker.clientProperties())) {
                assertThat(admin.listTopics().names().get()).doesNotContain("dlq." + group);
            }
        }
    }

    @Test
    @LongTier
    void theStrategyFailStopsTheChannelAndReleasesTheRecord(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "bad");
        try (Application failing = Application.start(queue(broker, "failure-strategy", "fail"), Reader.class)) {
            Message<Object> message = failing.bean(Reader.class).next();
            assertThatThrownBy(() -> message.nack(broken).toCompletableFuture().join())
                    .hasCause(broken);
            assertThat(failing.isAlive()).isFalse();
            try (Application next = Application.start(queue(broker), Reader.class)) {
                assertThat(offsetAndCount(next.bean(Reader.class).next())).isEqualTo("0#2");
            }
        }
    }

    public record Job(int number) {}

    @ApplicationScoped
    static class BatchWorker {
        private final List<Job> jobs = new CopyOnWriteArrayList<>();

        @Incoming("in")
        void work(List<Job> batch) {
            jobs.addAll(batch);
        }

        List<Job> jobs() {
            return jobs;
        }
    }

    @Test
    void anUnreadableRecordIsRejectedWithoutTheRestOfItsBatch(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "{\"number\":1}", "no", "nor this", "nor", "any", "other", "{\"number\":2}");
        Map<String, String> config = queue(
                broker,
                "batch",
                "true",
                "failure-strategy",
                "dead-letter-queue",
                "share-group.failure-acknowledgement-type",
                "release");
        try (Application application = Application.start(config, BatchWorker.class)) {
            topics.awaitDrained(group);
            assertThat(application.bean(BatchWorker.class).jobs()).containsExactlyInAnyOrder(new Job(1), new Job(2));
            topics.write("topic", "alone");
            assertThat(topics.readValues("dead-letter-topic-in", 6))
                    .containsExactlyInAnyOrder("no", "nor this", "nor", "any", "other", "alone");
        }
    }

    /** Processes a list of jobs as a whole, or not at all. */
    @ApplicationScoped
    static class FailingWorker {
        private final List<String> done = new CopyOnWriteArrayList<>();
        private final AtomicInteger calls = new AtomicInteger();
        private volatile Consumer<List<String>> check = jobs -> {};

        @Incoming("in")
        @Blocking
        void work(List<String> jobs) {
            calls.incrementAndGet();
            check.accept(jobs);
            done.addAll(jobs);
        }

        void checkWith(Consumer<List<String>> failing) {
            check = failing;
        }

        int calls() {
            return calls.get();
        }

        List<String> done() {
            return done;
        }
    }

    private static RuntimeException readOnly() {
        return new IllegalStateException(new SQLException("cannot execute INSERT in a read-only transaction", "25006"));
    }

    @Test
    void aFailedBatchGivesUpOnlyTheFailingRecord(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        try (Application application = Application.start(
                queue(broker, "batch", "true", "failure-strategy", "dead-letter-queue"), FailingWorker.class)) {
            FailingWorker worker = application.bean(FailingWorker.class);
            worker.checkWith(jobs -> {
                if (jobs.contains("77")) {
                    throw broken;
                }
            });

            topics.write("topic", Topics.numbers(0, 200));

            assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("77");
            topics.awaitDrained(group);
            assertThat(worker.done()).hasSize(199).doesNotHaveDuplicates().doesNotContain("77");
        }
    }

    @Test
    void aBatchWaitsForItsDatabase(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        try (Application application = Application.start(
                queue(broker, "batch", "true", "failure-strategy", "dead-letter-queue"), FailingWorker.class)) {
            FailingWorker worker = application.bean(FailingWorker.class);
            worker.checkWith(jobs -> {
                throw readOnly();
            });
            topics.write("topic", Topics.numbers(0, 100));
            Wait.until(
                    "the health check names the cause",
                    () -> application.liveness().contains("read-only"));

            worker.checkWith(jobs -> {});

            topics.awaitDrained(group);
            assertThat(worker.done()).containsExactlyInAnyOrder(Topics.numbers(0, 100));
            assertThat(application.isAlive()).isTrue();
        }
    }

    @Test
    void anUnavailableDatabaseIsNoAttemptAndCausesNoDeadLetter(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "job");

        try (Application application =
                Application.start(queue(broker, "failure-strategy", "dead-letter-queue"), Reader.class)) {
            Reader reader = application.bean(Reader.class);
            for (int failures = 0; failures < 3; failures++) {
                Wait.result(reader.next().nack(readOnly()));
            }

            Message<Object> last = reader.next();
            assertThat(offsetAndCount(last)).isEqualTo("0#1");
            Wait.result(last.ack());
            topics.awaitDrained(group);
        }
    }

    @Test
    void anOutageShowsInAMetricHoweverManyRecordsItMeets(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", Topics.numbers(0, 6));
        MeterRegistry registry = new SimpleMeterRegistry();
        Metrics.addRegistry(registry);
        try (Application application = Application.start(queue(broker), Reader.class)) {
            Reader reader = application.bean(Reader.class);
            for (Message<Object> job : reader.next(6)) {
                Wait.result(job.nack(readOnly()));
            }
            Wait.until(
                    "the metric exists",
                    () -> registry.find("rowlock.channel.blocked").gauge() != null);
            Wait.until(
                    "the health data counts all attempts",
                    () -> application.liveness().contains("after 6 failed attempts"));

            reader.acknowledge(6);
            Wait.until(
                    "the metric has ended",
                    () -> registry.find("rowlock.channel.blocked").gauge() == null);
        } finally {
            Metrics.removeRegistry(registry);
        }
    }

    @ApplicationScoped
    static class ReadOnlyWorker {
        static final Duration OUTAGE = Duration.ofSeconds(20);

        private final long startNanos = System.nanoTime();
        private final List<String> done = new CopyOnWriteArrayList<>();

        @Incoming("in")
        @Blocking
        void work(String job) {
            if (System.nanoTime() - startNanos < OUTAGE.toNanos()) {
                throw readOnly();
            }
            done.add(job);
        }

        List<String> done() {
            return done;
        }
    }

    /** The outage lasts many times as long as a lock, its renewal and all attempts together. */
    @Test
    @LongTier
    void allJobsAreDoneAfterALongOutage() {
        try (EmbeddedBroker broker = EmbeddedBroker.builder()
                .topic("topic", 1)
                .setting("group.share.min.record.lock.duration.ms", "3000")
                .setting("group.share.record.lock.duration.ms", "3000")
                .setting("group.share.delivery.count.limit", "2")
                .start()) {
            Topics topics = new Topics(broker);
            topics.write("topic", Topics.numbers(0, 100));

            try (Application application = Application.start(
                    queue(
                            broker,
                            "failure-strategy",
                            "dead-letter-queue",
                            "share-group.unprocessed-record-max-age.ms",
                            "1000"),
                    ReadOnlyWorker.class)) {
                topics.awaitDrained(group);

                assertThat(application.bean(ReadOnlyWorker.class).done())
                        .containsExactlyInAnyOrder(Topics.numbers(0, 100));
            }
        }
    }

    @Test
    void anErrorFailsTheChannel(EmbeddedBroker broker) {
        try (Application application =
                Application.start(queue(broker, "batch", "true", "failure-strategy", "ignore"), FailingWorker.class)) {
            FailingWorker worker = application.bean(FailingWorker.class);
            worker.checkWith(jobs -> {
                throw new OutOfMemoryError("simulated");
            });

            new Topics(broker).write("topic", "job");

            Wait.until("the channel is not live", () -> !application.isAlive());
            assertThat(application.liveness()).contains("OutOfMemoryError");
            assertThat(worker.calls()).isOne();
        }
    }

    @Test
    void atTheDefaultsAnUnreadableRecordGoesToTheGroupsDeadLetterTopic(EmbeddedBroker broker) {
        Topics topics = new Topics(broker);
        topics.write("topic", "no JSON", "{\"number\":1}");

        try (Application application = Application.start(queue(broker, "batch", "true"), BatchWorker.class)) {
            topics.awaitDrained(group);

            assertThat(application.bean(BatchWorker.class).jobs()).containsExactly(new Job(1));
            assertThat(topics.readValues("dlq." + group, 1)).containsExactly("no JSON");
        }
    }

    @ApplicationScoped
    static class BufferingWorker {
        @Incoming("in")
        @Outgoing("groups")
        Multi<List<String>> group(Multi<String> jobs) {
            return jobs.group().intoLists().of(100);
        }

        @Incoming("groups")
        void work(List<String> jobs) {}
    }

    @Test
    void aStreamOfPayloadsCannotReadAQueue(EmbeddedBroker broker) {
        assertThatThrownBy(() -> Application.start(queue(broker), BufferingWorker.class))
                .hasStackTraceContaining("accepted before they are processed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExplicitLatestOrATemporaryGroupSkipsTheExistingRecords(boolean isTemporary, EmbeddedBroker broker)
            throws Exception {
        Map<String, String> config = isTemporary ? queue(broker) : queue(broker, "auto.offset.reset", "latest");
        if (isTemporary) {
            config.put("quarkus.uuid", group.substring("queue-".length()));
        }
        Topics topics = new Topics(broker);
        topics.write("topic", "old");

        try (Application application = Application.start(config, Reader.class)) {
            topics.awaitDrained(group);
            topics.write("topic", "new");

            assertThat(offsetAndCount(application.bean(Reader.class).next())).isEqualTo("1#1");
        }
    }

    @ApplicationScoped
    static class StuckWorker {
        private final CompletableFuture<String> started = new CompletableFuture<>();
        private final CompletableFuture<Void> finish = new CompletableFuture<>();

        @Incoming("in")
        @Blocking
        void work(String job) {
            started.complete(job);
            finish.join();
        }

        String awaitStart() {
            return Wait.result(started);
        }

        CompletableFuture<Void> finish() {
            return finish;
        }
    }

    @Test
    @LongTier
    void aBusyWorkerLeavesTheOtherRecordsToOthers(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", Topics.numbers(0, 4));
        try (Application busy = Application.start(queue(broker), StuckWorker.class)) {
            CompletableFuture<Void> finish = busy.bean(StuckWorker.class).finish();
            assertThat(busy.bean(StuckWorker.class).awaitStart()).isEqualTo("0");
            try (Application other = Application.start(queue(broker), Reader.class)) {
                assertThat(other.bean(Reader.class).next(3))
                        .extracting(QueueChannelTest::offsetAndCount)
                        .containsExactly("1#1", "2#1", "3#1");
                finish.complete(null);
                busy.close();
            } finally {
                finish.complete(null);
            }
        }
        // The shutdown has released the 3 unacknowledged records, and accepted the finished one.
        try (Application last = Application.start(queue(broker), Reader.class)) {
            assertThat(last.bean(Reader.class).next(3))
                    .extracting(QueueChannelTest::offsetAndCount)
                    .containsExactly("1#2", "2#2", "3#2");
        }
    }

    /** The second record's lock expires twice, because its worker does not renew it. The first one was acquired earlier. */
    @Test
    @LongTier
    void aSlowHandlerRetainsItsLock() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.builder()
                .topic("topic", 1)
                .setting("group.share.min.record.lock.duration.ms", "3000")
                .setting("group.share.record.lock.duration.ms", "3000")
                .start()) {
            assertThatOnlyARenewedLockLasts(broker);
        }
    }

    private void assertThatOnlyARenewedLockLasts(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", "renewed", "expiring");
        try (Application slow = Application.start(queue(broker, "max.poll.records", "1"), Reader.class)) {
            Message<Object> renewed = slow.bean(Reader.class).next();
            try (Application other =
                    Application.start(queue(broker, "share-group.unprocessed-record-max-age.ms", "1"), Reader.class)) {
                List<Message<Object>> expiring = other.bean(Reader.class).next(3);
                assertThat(expiring)
                        .extracting(QueueChannelTest::offsetAndCount)
                        .containsExactly("1#1", "1#2", "1#3");
                assertThat(other.liveness()).contains("no longer renewed");
                assertThat(other.isAlive()).isTrue();
                Wait.result(renewed.ack());
                Wait.result(expiring.get(2).ack());
                topics.awaitDrained(group);
            }
        }
    }
}
