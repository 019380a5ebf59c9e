package io.rowlock.bench.latency;

import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.client.OpenLoop;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A steady load of one stock producer.
 *
 * @param nodes with one, a latency ends with the acknowledgement. With three, it ends at a consumer
 * @param background what the node does meanwhile. Such a case is compared with {@link #HEADLINE}, and not with Kafka
 */
record LatencyCase(
        int megabytesPerSecond,
        int partitions,
        int nodes,
        @Nullable Background background) {
    /** The case of the README's plot. */
    static final LatencyCase HEADLINE = new LatencyCase(20, 12, 1, null);

    static final List<LatencyCase> ALL = Stream.concat(
                    Stream.of(
                            new LatencyCase(2, 12, 1, null),
                            HEADLINE,
                            new LatencyCase(80, 12, 1, null),
                            new LatencyCase(2, 1_000, 1, null),
                            new LatencyCase(20, 1_000, 1, null),
                            new LatencyCase(80, 1_000, 1, null),
                            new LatencyCase(10, 12, 3, null)),
                    Stream.of(Background.values()).map(background -> new LatencyCase(20, 12, 1, background)))
            .toList();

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
        return background != null
                ? background.toString()
                : megabytesPerSecond + "-" + partitions + (nodes == 1 ? "" : "-replicated");
    }

    String title() {
        return String.format(Locale.ROOT, "%d MB/s to %,d partitions", megabytesPerSecond, partitions)
                + (nodes == 1 ? "" : ", 3 replicas, to a consumer")
                + (background == null ? "" : ", during " + background.title());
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
