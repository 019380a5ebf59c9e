package io.rowlock.bench.latency;

import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.client.OpenLoop;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A steady load of one stock producer.
 *
 * @param nodes with one, a latency ends with the acknowledgement. With three, it ends at a consumer
 */
record LatencyCase(int megabytesPerSecond, int partitions, int nodes) {
    /** The case of the README's plot. */
    static final LatencyCase HEADLINE = new LatencyCase(20, 12, 1);

    static final List<LatencyCase> ALL = List.of(
            new LatencyCase(2, 12, 1),
            HEADLINE,
            new LatencyCase(80, 12, 1),
            new LatencyCase(2, 1_000, 1),
            new LatencyCase(20, 1_000, 1),
            new LatencyCase(80, 1_000, 1),
            new LatencyCase(10, 12, 3));

    /** A segment holds a partition's records of this long, and retention keeps them as long again. */
    private static final int SEGMENT_SECONDS = 60;

    /** Kafka rejects smaller segments. */
    private static final int SEGMENT_BYTES_MIN = 1 << 20;

    static LatencyCase named(String name) {
        return ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("unknown case " + name));
    }

    String name() {
        return megabytesPerSecond + "-" + partitions + (nodes == 1 ? "" : "-replicated");
    }

    String title() {
        return String.format(Locale.ROOT, "%d MB/s to %,d partitions", megabytesPerSecond, partitions)
                + (nodes == 1 ? "" : ", 3 replicas, to a consumer");
    }

    int recordsPerSecond() {
        return megabytesPerSecond * 1_000_000 / OpenLoop.RECORD_BYTES;
    }

    /** They make segments roll and expire within a run. */
    Map<String, String> topicConfigs() {
        long segmentBytes = Math.max(SEGMENT_BYTES_MIN, megabytesPerSecond * 1_000_000L * SEGMENT_SECONDS / partitions);
        return Map.of(
                "segment.bytes", Long.toString(segmentBytes),
                "retention.ms", Integer.toString(SEGMENT_SECONDS * 1_000),
                "file.delete.delay.ms", "1000");
    }
}
