package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.Keyed;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.Type;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** Runs the contract on this connector, and tests types that need no configured deserializer. */
class RowlockRecordTypesTest extends RecordTypesContract {

    RowlockRecordTypesTest() {
        super(new RowlockDialect());
    }

    @ApplicationScoped
    static class Records extends Seen {

        @Incoming("in")
        void read(ConsumerRecord<String, String> record) {
            add(record.topic() + "-" + record.partition() + "@" + record.offset() + " " + record.key() + "="
                    + record.value());
        }
    }

    @Override
    Class<? extends Seen> takesRecords() {
        return Records.class;
    }

    @ApplicationScoped
    static class Batches extends Seen {

        @Incoming("in")
        void read(ConsumerRecords<String, String> records) {
            for (ConsumerRecord<String, String> record : records) {
                add(record.topic() + "-" + record.partition() + "@" + record.offset() + " " + record.key() + "="
                        + record.value() + " of " + records.partitions().size());
            }
        }
    }

    @Override
    Class<? extends Seen> takesBatches() {
        return Batches.class;
    }

    private Map<String, String> withoutDeserializers(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = config(broker, attributes);
        config.keySet().removeIf(name -> name.endsWith("deserializer"));
        return config;
    }

    public record Order(String item, int count) {}

    @ApplicationScoped
    static class Orders extends Seen {

        @Incoming("in")
        void read(ConsumerRecord<Integer, Order> order) {
            add(order.key() + " " + order.value());
        }
    }

    @Test
    void consumerRecordsAreReadAsTheirTypeArguments(EmbeddedBroker broker) throws Exception {
        new Topics(broker).writeKeyed("topic", 258, "{\"item\":\"tea\",\"count\":2}");
        try (Application application = Application.start(withoutDeserializers(broker), Orders.class)) {
            assertThat(application.bean(Orders.class).next(1)).containsExactly("258 " + new Order("tea", 2));
        }
    }

    @ApplicationScoped
    static class OrderBatches extends Seen {

        @Incoming("in")
        void read(ConsumerRecords<Integer, Order> orders) {
            orders.partitions()
                    .forEach(partition -> orders.records(partition)
                            .forEach(order -> add(partition + " " + order.key() + " " + order.value())));
        }
    }

    @Test
    void batchesOfConsumerRecordsAreReadAsTheirTypeArguments(EmbeddedBroker broker) throws Exception {
        new Topics(broker).writeKeyed("topic", 258, "{\"item\":\"tea\",\"count\":2}");
        Map<String, String> config = withoutDeserializers(broker, "batch", "true");
        try (Application application = Application.start(config, OrderBatches.class)) {
            assertThat(application.bean(OrderBatches.class).next(1))
                    .containsExactly("topic-0 258 " + new Order("tea", 2));
        }
    }

    @ApplicationScoped
    static class PerCustomer {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> sum(@Keyed(KeyValueFromKafkaRecordExtractor.class) KeyedMulti<Integer, Order> ordersOfOne) {
            return ordersOfOne
                    .onItem()
                    .scan(() -> 0, (sum, order) -> sum + order.count())
                    .map(sum -> ordersOfOne.key() + " has " + sum);
        }
    }

    @Test
    void keyedStreamsAreReadAsTheirTypeArguments(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeKeyed("topic", 1, "{\"item\":\"tea\",\"count\":2}");
        // Its key is no number.
        topics.write("topic", "{\"item\":\"coal\",\"count\":7}");
        topics.writeKeyed("topic", 1, "{\"item\":\"milk\",\"count\":3}");
        Map<String, String> config = withoutDeserializers(broker, "failure-strategy", "ignore");
        try (Application application = Application.start(config, PerCustomer.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(3)).containsExactly("1 has 0", "1 has 2", "1 has 5");
        }
    }

    @ApplicationScoped
    static class PerCustomerByDefault {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> items(KeyedMulti<Integer, String> itemsOfOne) {
            return itemsOfOne.map(item -> itemsOfOne.key() + " has " + item);
        }
    }

    /** Nothing has failed: a stream has no place for nothing, and there is nothing else to do with it. */
    @Test
    void keyedStreamsSkipTombstones(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeKeyed("topic", 1, null);
        topics.writeKeyed("topic", 1, "tea");
        topics.writeKeyed("topic", 1, null);
        topics.writeKeyed("topic", 2, "milk");
        Map<String, String> config = withoutDeserializers(broker);
        try (Application application = Application.start(config, PerCustomerByDefault.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(2)).containsExactly("1 has tea", "2 has milk");
            assertThat(application.isAlive()).isTrue();
        }
        assertThat(topics.committed(IncomingConfig.GROUP, "topic")).containsEntry(0, 4L);
    }

    /** As it is where a payload is read by a deserializer that the configuration names. */
    @Test
    void aKeyThatCannotBeReadEndsNoStreams(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeKeyed("topic", 1, "tea");
        topics.write("topic", "no number");
        topics.writeKeyed("topic", 2, "milk");
        Map<String, String> config = config(broker, "failure-strategy", "dead-letter-queue");
        config.remove("mp.messaging.incoming.in.key.deserializer");
        try (Application application = Application.start(config, PerCustomerByDefault.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(2)).containsExactly("1 has tea", "2 has milk");
        }
        assertThat(topics.readValues("dead-letter-topic-in", 1)).containsExactly("no number");
    }

    /** Takes the key from the payload. */
    @ApplicationScoped
    static class ByCount implements KeyValueExtractor {

        @Override
        public boolean canExtract(Message<?> first, Type keyType, Type valueType) {
            return first.getPayload() instanceof Order;
        }

        @Override
        public Object extractKey(Message<?> message, Type keyType) {
            return ((Order) message.getPayload()).count();
        }

        @Override
        public Object extractValue(Message<?> message, Type valueType) {
            return message.getPayload();
        }

        @Override
        public int getPriority() {
            return DEFAULT_PRIORITY - 1;
        }
    }

    @ApplicationScoped
    static class PerCount {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> items(KeyedMulti<Integer, Order> ordersOfOne) {
            return ordersOfOne.map(order -> ordersOfOne.key() + " of " + order.item());
        }
    }

    @Test
    void aKeyFromThePayloadNeedsNoRecordKey(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        // Texts are their own keys here, which are no numbers.
        topics.write("topic", "{\"item\":\"tea\",\"count\":2}", "{\"item\":\"coal\",\"count\":7}");
        Map<String, String> config = withoutDeserializers(broker);
        try (Application application = Application.start(config, PerCount.class, ByCount.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(2)).containsExactly("2 of tea", "7 of coal");
        }
    }

    /** The first payload of each key. */
    @ApplicationScoped
    static class Firsts {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> first(KeyedMulti<String, String> ofOneKey) {
            return ofOneKey.select().first();
        }
    }

    /** The runtime reads no more than 256 streams at a time. */
    @Test
    void streamsThatEndMakeRoomForOtherKeys(EmbeddedBroker broker) throws Exception {
        String[] keys = Topics.numbers(0, 1_000);
        new Topics(broker).write("topic", keys);
        try (Application application = Application.start(config(broker), Firsts.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(keys.length)).containsExactly(keys);
        }
    }

    /** Streams that do not end need as many places. */
    @Test
    void aPropertyAllowsMoreKeysAtATime(EmbeddedBroker broker) throws Exception {
        String property = "mutiny.buffer-size.s";
        String[] keys = Topics.numbers(0, 1_000);
        new Topics(broker).write("topic", keys);
        System.setProperty(property, "1000");
        try (Application application = Application.start(config(broker), PerKey.class, Counted.class)) {
            // Each has a zero before its first payload.
            assertThat(application.bean(Counted.class).next(2 * keys.length)).contains("0" + 1, "999" + 1);
        } finally {
            System.clearProperty(property);
        }
    }

    /** Ends a key's stream at its second payload. */
    @ApplicationScoped
    static class Pairs {

        @Incoming("in")
        @Outgoing("counted")
        Multi<String> two(KeyedMulti<String, String> ofOneKey) {
            return ofOneKey.select().first(2);
        }
    }

    @Test
    void aChannelIsNotReadyWhileAKeyWaitsForAStream(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.write("topic", Topics.numbers(0, 257));
        Map<String, String> config =
                config(broker, "throttled.unprocessed-record-max-age.ms", "100", "auto.commit.interval.ms", "50");
        try (Application application = Application.start(config, Pairs.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(256)).doesNotContain("256");
            Wait.until("the channel is not ready", () -> !application.isReady());

            topics.write("topic", "0");
            assertThat(application.bean(Counted.class).next(2)).containsExactly("0", "256");
            Wait.until("the channel is ready again", application::isReady);
        }
    }

    @ApplicationScoped
    static class Chained {

        @Incoming("in")
        @Outgoing("doubled")
        String twice(String item) {
            return item + item;
        }

        @Incoming("doubled")
        @Outgoing("counted")
        Multi<String> items(KeyedMulti<String, String> itemsOfOne) {
            return itemsOfOne.map(item -> itemsOfOne.key() + " has " + item);
        }
    }

    @Test
    void keyedStreamsTakeTheResultsOfAnEarlierMethod(EmbeddedBroker broker) throws Exception {
        new Topics(broker).write("topic", "a");
        try (Application application = Application.start(config(broker), Chained.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(1)).containsExactly("a has aa");
        }
    }

    @ApplicationScoped
    static class Messages {

        @Incoming("in")
        @Outgoing("counted")
        Multi<Message<String>> items(KeyedMulti<Integer, Message<String>> itemsOfOne) {
            return itemsOfOne.map(item -> item.withPayload(itemsOfOne.key() + " has " + item.getPayload()));
        }
    }

    /** A message may have nothing for its payload. */
    @Test
    void keyedStreamsOfMessagesIncludeTombstones(EmbeddedBroker broker) throws Exception {
        Topics topics = new Topics(broker);
        topics.writeKeyed("topic", 1, null);
        topics.writeKeyed("topic", 1, "tea");
        topics.writeKeyed("topic", 2, null);
        Map<String, String> config = withoutDeserializers(broker);
        try (Application application = Application.start(config, Messages.class, Counted.class)) {
            assertThat(application.bean(Counted.class).next(3))
                    .containsExactly("1 has null", "1 has tea", "2 has null");
        }
        assertThat(topics.committed(IncomingConfig.GROUP, "topic")).containsEntry(0, 3L);
    }

    @ApplicationScoped
    static class KeyedTwice {

        @Incoming("in")
        @Outgoing("middle")
        Multi<String> first(KeyedMulti<String, String> items) {
            return items;
        }

        @Incoming("middle")
        @Outgoing("counted")
        Multi<String> second(KeyedMulti<String, String> items) {
            return items;
        }
    }

    @ApplicationScoped
    static class KeyedTwiceAtMostOnce {

        @Incoming("in")
        @Outgoing("middle")
        @Acknowledgment(Acknowledgment.Strategy.PRE_PROCESSING)
        Multi<String> first(KeyedMulti<String, String> items) {
            return items;
        }

        @Incoming("middle")
        @Outgoing("counted")
        @Acknowledgment(Acknowledgment.Strategy.PRE_PROCESSING)
        Multi<String> second(KeyedMulti<String, String> items) {
            return items;
        }
    }

    @Test
    void severalKeyedMethodsMustAcceptTheLossOfWaitingPayloads(EmbeddedBroker broker) throws Exception {
        assertThatThrownBy(() -> Application.start(config(broker), KeyedTwice.class, Counted.class))
                .hasStackTraceContaining("several methods that take a KeyedMulti of payloads: [first, second]");
        Application.start(config(broker), KeyedTwiceAtMostOnce.class, Counted.class)
                .close();
    }
}
