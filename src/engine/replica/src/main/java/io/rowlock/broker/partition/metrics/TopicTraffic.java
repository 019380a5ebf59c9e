package io.rowlock.broker.partition.metrics;

import java.util.concurrent.atomic.LongAdder;

/**
 * The client traffic counters of one topic on this node, without replication. Thread-safe; the totals do not lock or allocate.
 */
public final class TopicTraffic {

    private final String topic;
    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final TopicWriters writers = new TopicWriters();

    TopicTraffic(String topic) {
        this.topic = topic;
    }

    String topic() {
        return topic;
    }

    public TopicWriters writers() {
        return writers;
    }

    public void recordIn(long records, int bytes) {
        recordsIn.add(records);
        bytesIn.add(bytes);
    }

    /** Counts the bytes that were sent to a consumer. */
    public void recordOut(int bytes) {
        bytesOut.add(bytes);
    }

    /** Adds the counts of another topic. */
    void add(TopicTraffic other) {
        recordsIn.add(other.recordsIn.sum());
        bytesIn.add(other.bytesIn.sum());
        bytesOut.add(other.bytesOut.sum());
    }

    long recordsIn() {
        return recordsIn.sum();
    }

    long bytesIn() {
        return bytesIn.sum();
    }

    long bytesOut() {
        return bytesOut.sum();
    }

    boolean hasTraffic() {
        return bytesIn() > 0 || bytesOut() > 0;
    }
}
