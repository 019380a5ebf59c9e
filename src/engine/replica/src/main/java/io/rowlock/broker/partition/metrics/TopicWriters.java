package io.rowlock.broker.partition.metrics;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The recent writers of one topic on this node, and their rates. Thread-safe. Counting a batch takes one map lookup, and locks only to add a
 * writer.
 *
 * <p>The rates are for display. A batch goes uncounted if it arrives just as its idle writer is forgotten.
 */
public final class TopicWriters {

    /** The number of intervals that a rate covers. */
    public static final int RATE_INTERVALS = 12;

    /** Further clients count as {@link TopicWriter#OTHERS}. */
    static final int CLIENTS_MAX = 20;

    /** A writer is forgotten after this many idle intervals. While clients wait for a place, it goes as soon as its rate is 0. */
    static final int IDLE_INTERVALS_MAX = 60;

    private final Map<TopicWriter, Counter> counters = new ConcurrentHashMap<>();
    private final Counter others = new Counter();
    /** Written under the lock. */
    private volatile int clients;

    /** All fields but the first are guarded by the enclosing instance. */
    private static final class Counter {
        final LongAdder records = new LongAdder();
        final double[] rates = new double[RATE_INTERVALS];
        long sampledRecords;
        int samples;
        int idleIntervals;

        void sample(double seconds) {
            long total = records.sum();
            System.arraycopy(rates, 0, rates, 1, rates.length - 1);
            rates[0] = (total - sampledRecords) / seconds;
            idleIntervals = total > sampledRecords ? 0 : Math.min(idleIntervals + 1, IDLE_INTERVALS_MAX);
            samples = total == 0 ? 0 : Math.min(samples + 1, rates.length);
            sampledRecords = total;
        }

        double rate() {
            return Arrays.stream(rates, 0, samples).average().orElse(0);
        }
    }

    public void record(TopicWriter writer, long records) {
        Counter counter = counters.get(writer);
        if (counter == null) {
            counter = hasPlaceFor(writer) ? add(writer) : others;
        }
        counter.records.add(records);
    }

    private boolean hasPlaceFor(TopicWriter writer) {
        return writer.isClient() ? clients < CLIENTS_MAX : !writer.equals(TopicWriter.OTHERS);
    }

    private synchronized Counter add(TopicWriter writer) {
        if (hasPlaceFor(writer)) {
            counters.putIfAbsent(writer, new Counter());
            countClients();
        }
        return counters.getOrDefault(writer, others);
    }

    private void countClients() {
        clients = (int) counters.keySet().stream().filter(TopicWriter::isClient).count();
    }

    /** Ends an interval of this length, and forgets the idle writers. */
    synchronized void sample(double seconds) {
        others.sample(seconds);
        counters.values().forEach(counter -> counter.sample(seconds));
        int idleMax = others.rates[0] > 0 ? RATE_INTERVALS : IDLE_INTERVALS_MAX;
        if (counters.values().removeIf(counter -> counter.idleIntervals >= idleMax)) {
            countClients();
        }
    }

    /** Returns the records per second of each writer. */
    synchronized Map<TopicWriter, Double> rates() {
        Map<TopicWriter, Double> rates = new HashMap<>();
        counters.forEach((writer, counter) -> rates.put(writer, counter.rate()));
        if (others.rate() > 0) {
            rates.put(TopicWriter.OTHERS, others.rate());
        }
        return rates;
    }
}
