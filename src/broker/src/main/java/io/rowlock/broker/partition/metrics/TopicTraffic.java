package io.rowlock.broker.partition.metrics;

import java.util.concurrent.atomic.LongAdder;

/** What went in and out of a topic's partitions on this node, replication apart. Any thread; takes no lock and allocates nothing. */
public final class TopicTraffic {

    private final String topic;
    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();

    TopicTraffic(String topic) {
        this.topic = topic;
    }

    String topic() {
        return topic;
    }

    public void recordIn(long records, int bytes) {
        recordsIn.add(records);
        bytesIn.add(bytes);
    }

    /** So many bytes of records go to a consumer. */
    public void recordOut(int bytes) {
        bytesOut.add(bytes);
    }

    /** Takes over what another topic had, which is no more. */
    void add(TopicTraffic ended) {
        recordsIn.add(ended.recordsIn.sum());
        bytesIn.add(ended.bytesIn.sum());
        bytesOut.add(ended.bytesOut.sum());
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
