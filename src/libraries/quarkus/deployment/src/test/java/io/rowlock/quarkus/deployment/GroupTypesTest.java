package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import io.rowlock.client.Consumer;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.KafkaTransactions;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application with a channel of each group type. */
@SafetyTier
class GroupTypesTest {

    private static final String IN = "mp.messaging.incoming.";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Office.class, Members.class, Job.class))
            .overrideConfigKey("quarkus.application.name", "office")
            .overrideConfigKey(IN + "orders.consumer-rebalance-listener.name", "members")
            .overrideConfigKey(IN + "orders.commit-strategy", "ignore")
            .overrideConfigKey(IN + "notes.consumer-rebalance-listener.name", "members")
            .overrideConfigKey(IN + "notes.session.timeout.ms", "30000")
            .overrideConfigKey(IN + "jobs.share-group", "true")
            .overrideConfigKey(IN + "jobs.concurrency", "2");

    public record Job(String name) {}

    @Singleton
    @Identifier("members")
    public static class Members implements RebalanceListener {
        final Map<String, String> idsByTopic = new ConcurrentHashMap<>();

        @Override
        public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> partitions) {
            partitions.forEach(each ->
                    idsByTopic.put(each.topic(), consumer.groupMetadata().memberId()));
            return Uni.createFrom().voidItem();
        }
    }

    @Singleton
    public static class Office {
        final List<String> deliveries = new CopyOnWriteArrayList<>();
        final CountDownLatch quickJobDone = new CountDownLatch(1);

        @Inject
        @Channel("invoices")
        KafkaTransactions<String> invoices;

        @Incoming("orders")
        Uni<Void> bill(Message<String> order) {
            return invoices.withTransactionAndAck(order, emitter -> {
                emitter.send(order.getPayload());
                return Uni.createFrom().voidItem();
            });
        }

        @Incoming("notes")
        void read(String note) {}

        @Incoming("jobs")
        @Blocking
        void work(Job job, IncomingKafkaRecordMetadata<?, ?> metadata) throws InterruptedException {
            deliveries.add(job.name() + "#" + metadata.getDeliveryCount());
            if (job.name().equals("slow")) {
                quickJobDone.await();
            } else if (metadata.getDeliveryCount() == 1) {
                throw new IllegalStateException("not yet");
            } else {
                quickJobDone.countDown();
            }
        }
    }

    @Inject
    RowlockCompanion companion;

    @Inject
    Office office;

    @Inject
    @Identifier("members")
    Members members;

    /** In the consumer protocol the client generates a member id in Base64. A classic member gets a UUID from the coordinator. */
    @Test
    void theConsumerProtocolIsTheDefaultUnlessAnAttributeNeedsTheClassicOne() {
        companion.send("orders", "tea");
        companion.send("notes", "hello");

        companion.within(LIMIT).awaitCaughtUp("office", "orders");
        companion.within(LIMIT).awaitCaughtUp("office", "notes");

        assertThat(companion.awaitRecords("invoices", 1, String.class).get(0).value())
                .isEqualTo("tea");
        assertThat(members.idsByTopic.get("orders")).hasSize(22);
        assertThat(members.idsByTopic.get("notes")).matches("(notes-)?[0-9a-f-]{36}");
    }

    /** The slow job ends only if the other worker gets the next record of the same partition, twice. */
    @Test
    void theWorkersOfAQueueShareOnePartition() {
        companion.send("jobs", new Job("slow"));
        companion.send("jobs", "not JSON");
        companion.send("jobs", new Job("quick"));

        companion.within(LIMIT).awaitDrained("office-jobs", "jobs");

        assertThat(office.deliveries).containsExactlyInAnyOrder("slow#1", "quick#1", "quick#2");
    }
}
