package io.rowlock.systemtest.year;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Sends payments, and accounts for each: one booking, a dead letter if it is invalid, or a known loss. A negative payment is invalid. */
final class Payments {

    private final Site site;
    /** Those of the current event that were not deleted on purpose. */
    private final Set<Long> due = new TreeSet<>();

    /** Those that nobody must book, of all events. */
    private final Set<Long> aborted = new HashSet<>();

    private long next = 1;

    Payments(Site site) {
        this.site = site;
    }

    /** A payment that an earlier event has missed does not fail this one too. */
    void beginEvent() {
        due.clear();
    }

    long nextNumber() {
        return next;
    }

    /** Sends valid payments to all partitions in turn. */
    void send(int count) {
        int partitions = site.partitions();
        send(numbers(count, 1), number -> Math.floorMod(number, partitions));
    }

    void sendTo(int partition, int count) {
        send(numbers(count, 1), number -> partition);
    }

    /** Sends payments to partition 0 as the clients do whose default is {@code acks=1}. */
    void sendWithAcksOne(int count) {
        try (Producer<byte[], byte[]> producer =
                Clients.producer(site.cluster, Map.of("acks", "1", "enable.idempotence", false))) {
            send(producer, numbers(count, 1), number -> 0);
        }
    }

    /** Sends one payment to partition 0 for each way in which the applications fail. */
    void sendInvalid() {
        send(numbers(4, -1), number -> 0);
    }

    /** Sends a payment to partition 0 that no consumer must book, and returns its offset. */
    long sendExpendable() {
        List<Long> one = numbers(1, 1);
        due.removeAll(one);
        return send(one, number -> 0);
    }

    /** Sends payments to partition 0 in a Kafka transaction, and aborts that. */
    void sendAborted(int count) {
        List<Long> numbers = numbers(count, 1);
        due.removeAll(numbers);
        aborted.addAll(numbers);
        try (Producer<byte[], byte[]> producer =
                Clients.producer(site.cluster, Map.of("transactional.id", "checkout"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, numbers, number -> 0);
            producer.abortTransaction();
        }
    }

    void sendThroughOutbox() {
        site.shop.run("SELECT rowlock.produce('payments', '%1$s'::text, '%1$s'::text)"
                .formatted(numbers(1, 1).get(0)));
    }

    private List<Long> numbers(int count, int sign) {
        List<Long> numbers = LongStream.range(next, next + count)
                .mapToObj(each -> sign * each)
                .toList();
        next += count;
        due.addAll(numbers);
        for (String schema : List.of("worker", "released")) {
            site.runInShop("INSERT INTO " + schema + ".account SELECT unnest(ARRAY" + numbers + "), 0");
        }
        return numbers;
    }

    /** Returns the last offset. */
    private long send(List<Long> numbers, Function<Long, Integer> partition) {
        try (Producer<byte[], byte[]> producer = Clients.producer(site.cluster, Map.of())) {
            return send(producer, numbers, partition);
        }
    }

    private static long send(Producer<byte[], byte[]> producer, List<Long> numbers, Function<Long, Integer> partition) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (Long number : numbers) {
            byte[] text = number.toString().getBytes(UTF_8);
            sent.add(producer.send(new ProducerRecord<>(Site.TOPIC, partition.apply(number), text, text)));
        }
        sent.forEach(Clients::done);
        return Clients.get(sent.get(sent.size() - 1)).offset();
    }

    /** The payments of this event that a subscriber has yet to book. */
    List<Long> missing(Subscriber subscriber) throws SQLException {
        Set<Long> booked = new HashSet<>(subscriber.booked());
        return due.stream()
                .filter(each -> !booked.contains(each) && (each > 0 || !subscriber.rejectsInvalidPayments()))
                .toList();
    }

    /** Checks the bookings of all events so far. */
    void assertNoWrongBooking(Subscriber subscriber) throws SQLException {
        Set<Long> seen = new HashSet<>();
        assertThat(subscriber.booked())
                .as("the repeated, aborted or invalid bookings of %s", subscriber.name())
                .filteredOn(each -> (!seen.add(each) && !subscriber.mayRepeat())
                        || aborted.contains(each)
                        || (each < 0 && subscriber.rejectsInvalidPayments()))
                .isEmpty();
    }

    /** Returns the headers of this event's dead letters, by topic and payment. */
    Map<String, Map<Long, String>> deadLetters(List<Subscriber> subscribers) {
        Map<String, Map<Long, String>> letters = new TreeMap<>();
        subscribers.stream()
                .filter(Subscriber::hasDeadLetters)
                .forEach(each -> letters.put(each.deadLetterTopic(), new TreeMap<>()));
        List<TopicPartition> partitions = letters.keySet().stream()
                .map(topic -> new TopicPartition(topic, 0))
                .toList();
        for (ConsumerRecord<byte[], byte[]> letter :
                Clients.readAll(site.cluster, partitions, Map.of("fetch.max.wait.ms", 10))) {
            Long payment = Long.valueOf(new String(letter.value(), UTF_8));
            if (due.contains(payment)) {
                Objects.requireNonNull(letters.get(letter.topic()))
                        .put(
                                payment,
                                Stream.of(letter.headers().toArray())
                                        .filter(header -> header.key().matches(".*(reason|cause|message)"))
                                        .map(header -> new String(header.value(), UTF_8))
                                        .collect(Collectors.joining("; ")));
            }
        }
        return letters;
    }

    List<Long> invalid() {
        return due.stream().filter(each -> each < 0).toList();
    }
}
