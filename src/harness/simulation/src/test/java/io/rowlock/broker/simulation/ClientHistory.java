package io.rowlock.broker.simulation;

import io.rowlock.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the clients' responses and checks them. Records acknowledged with {@code acks=all} are present, consumed
 * records never change, and no record is duplicated or out of its producer's order.
 */
public final class ClientHistory {

    /** A record whose append was acknowledged to a client, or which a client has read around an unclean election. */
    private record Acknowledged(String value, long offset) {}

    private final SimCluster cluster;
    private final Map<Integer, Long> gapEnds = new HashMap<>();
    private final SimWorld world;
    private final List<TreeMap<Long, String>> read = new ArrayList<>();
    private final List<Set<Acknowledged>> acknowledged = new ArrayList<>();
    private final Map<String, Long> createdMillis = new HashMap<>();

    public ClientHistory(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        for (int i = 0; i < cluster.topic.partitions(); i++) {
            read.add(new TreeMap<>());
            acknowledged.add(new LinkedHashSet<>());
        }
    }

    void created(String value) {
        createdMillis.put(value, world.nowMillis());
    }

    /** 0 for a value that no {@link SimProducer} has written. */
    public long createdMillis(String value) {
        return createdMillis.getOrDefault(value, 0L);
    }

    /** Records an {@code acks=all} acknowledgement. {@code offset} is -1 if the response had none. */
    void acknowledgedByAll(int partition, String value, long offset) {
        world.events.count("records acknowledged by all");
        acknowledged.get(partition).add(new Acknowledged(value, offset));
    }

    void acknowledgedByLeader() {
        world.events.count("records acknowledged by the leader");
    }

    /** Records a consumed record, and the high watermark of its fetch response. */
    public void read(int partition, long offset, String value, long highWatermark) {
        world.events.count("records read");
        if (offset >= highWatermark) {
            throw new Violation(
                    4,
                    "record " + offset + " of partition " + partition + " was read above the high watermark "
                            + highWatermark);
        }
        if (cluster.isGivenUp(partition)) {
            acknowledged.get(partition).add(new Acknowledged(value, offset));
            return;
        }
        String before = read.get(partition).putIfAbsent(offset, value);
        if (before != null && !before.equals(value)) {
            throw new Violation(
                    3,
                    "record " + offset + " of partition " + partition + " was '" + before + "' and is now '" + value
                            + "'");
        }
    }

    /** See {@link Invariant#reset}. */
    void reset(int partition) {
        read.get(partition)
                .forEach((offset, value) -> acknowledged.get(partition).add(new Acknowledged(value, offset)));
        read.get(partition).clear();
        gapEnds.remove(partition);
    }

    /** The highest position that any consumer has reached in the partition. */
    long readUntil(int partition) {
        TreeMap<Long, String> records = read.get(partition);
        return records.isEmpty() ? 0 : records.lastKey() + 1;
    }

    /** Checks a gap in a fetch response. */
    void skipped(int partition, long from, long until) {
        if (!cluster.losses.excusesGapInBucket(partition)) {
            throw new Violation(1, "a fetch of partition " + partition + " skips from offset " + from + " to " + until);
        }
    }

    /** Checks a batch without records, which only an election that may have lost records leaves. */
    void passedGap(int partition, RecordBatch gap) {
        if (!cluster.losses.anySince(partition, 0) && cluster.world.events.of("stores put back") == 0) {
            throw new Violation(1, "partition " + partition + " has the gap " + gap + " without such an election");
        }
        gapEnds.put(partition, gap.nextOffset());
    }

    /** Whether a consumer has read the last record below this offset, or has passed a gap that ends there. */
    boolean hasReached(int partition, long offset) {
        return readUntil(partition) == offset || gapEnds.getOrDefault(partition, -1L) == offset;
    }

    /** Checks an OFFSET_OUT_OF_RANGE error, which must not occur at an offset that was read before. */
    void outOfRange(int partition, long position) {
        if (position <= readUntil(partition) && !cluster.isGivenUp(partition)) {
            throw new Violation(
                    1,
                    "offset " + position + " of partition " + partition + " was read before and is out of range now");
        }
    }

    /** Verifies the history against the final records of a partition. */
    public void verifyAgainst(int partition, Map<Long, String> log) {
        Map<String, Long> offsets = new HashMap<>();
        Map<String, Integer> lastOfProducer = new HashMap<>();
        log.forEach((offset, value) -> {
            Long twice = offsets.putIfAbsent(value, offset);
            if (twice != null) {
                throw new Violation(5, "'" + value + "' stands at " + twice + " and " + offset + " of " + partition);
            }
            int dash = value.lastIndexOf('-');
            int number = Integer.parseInt(value.substring(dash + 1));
            Integer last = lastOfProducer.put(value.substring(0, dash), number);
            if (last != null && last >= number) {
                throw new Violation(5, "'" + value + "' follows number " + last + " in partition " + partition);
            }
        });
        for (Acknowledged each : acknowledged.get(partition)) {
            Long found = offsets.get(each.value());
            if ((found == null || (each.offset() >= 0 && found != each.offset()))
                    && !cluster.losses.excuses(partition, createdMillis(each.value()), each.offset(), each.value())) {
                throw new Violation(
                        1,
                        "'" + each.value() + "' was acknowledged by all at " + each.offset() + " of partition "
                                + partition + " and is " + (found == null ? "gone" : "at " + found));
            }
        }
        read.get(partition).forEach((offset, value) -> {
            @Nullable String found = log.get(offset);
            if (!value.equals(found)) {
                throw new Violation(
                        3,
                        "record " + offset + " of partition " + partition + " was read as '" + value + "' and is now '"
                                + found + "'");
            }
        });
    }

    /** An invariant was violated. */
    public static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        public Violation(int rule, String what) {
            super("rule " + rule + ": " + what);
        }
    }
}
