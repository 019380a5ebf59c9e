package io.rowlock.connector;

import static io.rowlock.connector.IncomingConfig.GROUP;
import static io.rowlock.connector.Topics.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.Consumer;
import io.rowlock.client.RebalanceListener;
import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the contract on this connector, and tests its additional behaviour. */
class RowlockIncomingTest extends IncomingContract {

    RowlockIncomingTest() {
        super(new RowlockDialect());
    }

    @Override
    Map<String, String> config(EmbeddedBroker broker, String... attributes) {
        return IncomingConfig.ofRowlock(broker, attributes);
    }

    @Override
    boolean mayReadTwice() {
        return false;
    }

    /** A payload of the application. */
    public record Order(String item, int count) {}

    @ApplicationScoped
    static class Orders {

        private final BlockingQueue<Record<Integer, Order>> orders = new LinkedBlockingQueue<>();

        @Incoming("in")
        void read(Record<Integer, Order> order) {
            orders.add(order);
        }

        Record<Integer, Order> next() throws InterruptedException {
            Record<Integer, Order> next = orders.poll(1, TimeUnit.MINUTES);
            if (next == null) {
                throw new AssertionError("no order came");
            }
            return next;
        }
    }

    @Test
    void withoutADeserializerPayloadsAreReadAsTheParameterType(EmbeddedBroker broker) throws Exception {
        new Topics(broker).writeKeyed("topic", 258, "{\"item\":\"tea\",\"count\":2}");
        Map<String, String> config = config(broker);
        config.remove("mp.messaging.incoming.in.value.deserializer");
        try (Application application = Application.start(config, Orders.class)) {
            assertThat(application.bean(Orders.class).next()).isEqualTo(Record.of(258, new Order("tea", 2)));
        }
    }

    /** Takes its time with the first message, while the others wait in line. */
    @ApplicationScoped
    static class Dawdler {

        private final CompletableFuture<Void> first = new CompletableFuture<>();
        private final Set<Object> seen = ConcurrentHashMap.newKeySet();

        @Incoming("in")
        Uni<Void> read(String text) {
            seen.add(text);
            return Uni.createFrom().completionStage(first);
        }

        void goOn() {
            first.complete(null);
        }

        Set<Object> seen() {
            return Set.copyOf(seen);
        }
    }

    @Test
    void queuedRecordsAreLeftToTheNextOwnerOfTheirPartition(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("wide", numbers(0, 400));
        Map<String, String> config = config(broker, "topic", "wide");
        try (Application first = Application.start(config, Dawdler.class)) {
            Dawdler dawdler = first.bean(Dawdler.class);
            Wait.until("the first message is in process", () -> dawdler.seen().size() == 1);
            Set<Object> held = dawdler.seen();
            try (Application second = Application.start(config, Reader.class)) {
                Reader other = second.bean(Reader.class);
                Set<Object> ofOther = new HashSet<>(other.acknowledge(1));
                dawdler.goOn();
                Set<Object> all = new HashSet<>();
                Wait.until("400 records are read", () -> {
                    ofOther.addAll(other.acknowledgeArrived());
                    all.addAll(ofOther);
                    all.addAll(dawdler.seen());
                    return all.size() >= 400;
                });
                ofOther.removeAll(held);
                assertThat(dawdler.seen()).doesNotContainAnyElementsOf(ofOther);
            }
        }
    }

    /** What waits beside the retries is nobody's yet, either. */
    @Test
    void withRetriesOnlyDeliveredRecordsCountAsInProcess(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 3));
        String[] attributes = {
            "failure-strategy", "delayed-retry-topic",
            "delayed-retry-topic.topics", "again_50",
            "partition.assignment.strategy", "RangeAssignor",
            // The only partition goes to the first member by its name.
            "client.id", "b"
        };
        try (Application first = Application.start(config(broker, attributes), Dawdler.class)) {
            Dawdler dawdler = first.bean(Dawdler.class);
            Wait.until("the first message is in process", () -> dawdler.seen().size() == 1);
            attributes[attributes.length - 1] = "a";
            try (Application second = Application.start(config(broker, attributes), Reader.class)) {
                assertThat(second.bean(Reader.class).acknowledge(3)).containsExactly("0", "1", "2");
            }
            dawdler.goOn();
            topics.write("topic", "last");
            Wait.until("the last one has come", () -> dawdler.seen().contains("last"));
            assertThat(dawdler.seen()).containsExactlyInAnyOrder("0", "last");
        }
    }

    @ApplicationScoped
    static class OrderLists {

        private final BlockingQueue<Order> orders = new LinkedBlockingQueue<>();

        @Incoming("in")
        void read(List<Order> some) {
            orders.addAll(some);
        }

        @Nullable
        Order next() throws InterruptedException {
            return orders.poll(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void batchesAreReadAsTheirElementType(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "{\"item\":\"tea\",\"count\":2}", "{\"item\":\"milk\",\"count\":1}");
        Map<String, String> config = config(broker, "batch", "true");
        config.remove("mp.messaging.incoming.in.value.deserializer");
        try (Application application = Application.start(config, OrderLists.class)) {
            OrderLists lists = application.bean(OrderLists.class);
            assertThat(lists.next()).isEqualTo(new Order("tea", 2));
            assertThat(lists.next()).isEqualTo(new Order("milk", 1));
        }
    }

    /** One payload is the list here. */
    @Test
    void genericTypesAreDeserialized(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "[{\"item\":\"tea\",\"count\":2},{\"item\":\"milk\",\"count\":1}]");
        Map<String, String> config = config(broker);
        config.remove("mp.messaging.incoming.in.value.deserializer");
        try (Application application = Application.start(config, OrderLists.class)) {
            OrderLists lists = application.bean(OrderLists.class);
            assertThat(lists.next()).isEqualTo(new Order("tea", 2));
            assertThat(lists.next()).isEqualTo(new Order("milk", 1));
        }
    }

    /** Hears of partitions before their records come, and has its group begin in the middle. */
    @ApplicationScoped
    @Identifier(GROUP)
    static class FromTheMiddle implements RebalanceListener {

        @Override
        public Uni<Void> assigned(Consumer consumer, Set<TopicPartition> partitions) {
            partitions.forEach(partition -> consumer.seek(partition, StartOffset.at(5)));
            return Uni.createFrom().voidItem();
        }
    }

    @Test
    void aRebalanceListenerMaySeek(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", numbers(0, 7));
        try (Application application = Application.start(config(broker), Reader.class, FromTheMiddle.class)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactly("5", "6");
        }
    }

    /** The other connector commits nothing further, reports itself dead, and gets all after it again. */
    @Test
    void aStuckRecordNeitherBlocksOthersNorFailsTheChannel(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", numbers(0, 10_000));
        Map<String, String> config =
                config(broker, "auto.commit.interval.ms", "50", "throttled.unprocessed-record-max-age.ms", "100");
        try (Application application = Application.start(config, Reader.class)) {
            Reader reader = application.bean(Reader.class);
            reader.acknowledge(500);
            assertThat(reader.next().getPayload()).isEqualTo("500");
            assertThat(reader.acknowledge(9_499)).endsWith("9999");
            Wait.until(
                    "the slow record is told of", () -> application.liveness().contains("topic-0@500"));
            assertThat(application.isAlive()).isTrue();
            assertThat(application.isReady()).isTrue();
        }
        assertThat(topics.committed(GROUP, "topic")).containsEntry(0, 500L);
        topics.write("topic", "new");
        try (Application application = Application.start(config, Reader.class)) {
            assertThat(application.bean(Reader.class).acknowledge(2)).containsExactly("500", "new");
            Wait.until(
                    "all is committed", () -> topics.committed(GROUP, "topic").equals(Map.of(0, 10_001L)));
        }
    }

    /** Records in process are finished and committed before another member gets their partition. */
    @Test
    void aRebalanceWaitsForRecordsInProcess(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeToAll("wide", 4, "before");
        Map<String, String> config = config(broker, "topic", "wide", "revoke-timeout", "60000");
        try (Application first = Application.start(config, Reader.class)) {
            Reader one = first.bean(Reader.class);
            List<Message<Object>> inProcess = one.next(4);
            try (Application second = Application.start(config(broker, "topic", "wide"), Reader.class)) {
                Reader other = second.bean(Reader.class);
                // Partitions that are on their way to another member are read by nobody.
                int[] read = new int[4];
                int written = 0;
                while (written - Arrays.stream(read).min().orElseThrow() < 5) {
                    topics.writeToAll("wide", 4, "later");
                    written++;
                    // Read both partitions that stay to their end: an unacknowledged record would delay close().
                    int end = written;
                    while (Arrays.stream(read).filter(count -> count == end).count() < 2) {
                        Message<Object> message = one.next();
                        read[dialect.origin(message).partition()]++;
                        Wait.result(message.ack());
                    }
                }
                assertThat(other.isEmpty()).isTrue();
                one.acknowledgeArrived();
                for (Message<Object> message : inProcess) {
                    Wait.result(message.ack());
                }
                assertThat(other.acknowledge(1)).containsExactly("later");
                // Nothing is left in process there, and the other one has less patience.
                first.close();
            }
        }
    }

    /** Its partition was with another member meanwhile, which went on. */
    @Test
    void aLateAcknowledgmentDoesNotSetTheGroupBack(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeToAll("wide", 4, "before");
        Map<String, String> config = config(broker, "topic", "wide", "commit-strategy", "latest");
        try (Application first = Application.start(config, Reader.class)) {
            Reader one = first.bean(Reader.class);
            List<Message<Object>> late = one.next(4);
            int taken;
            try (Application second = Application.start(config, Reader.class)) {
                Reader other = second.bean(Reader.class);
                Message<Object> again = other.next();
                taken = dialect.origin(again).partition();
                Wait.result(again.ack());
                topics.writeToAll("wide", 4, "more");
                Wait.until("committed by the other", () -> {
                    other.acknowledgeArrived();
                    return Long.valueOf(2)
                            .equals(topics.committed(GROUP, "wide").get(taken));
                });
            }
            topics.writeToAll("wide", 4, "last");
            Message<Object> next = one.next();
            while (dialect.origin(next).partition() != taken) {
                next = one.next();
            }
            for (Message<Object> message : late) {
                Wait.result(message.ack());
            }
            assertThat(topics.committed(GROUP, "wide")).containsEntry(taken, 2L);
        }
    }
}
