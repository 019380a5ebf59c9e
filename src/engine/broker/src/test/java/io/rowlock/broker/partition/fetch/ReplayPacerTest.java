package io.rowlock.broker.partition.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.testkit.SimClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Consumers replay from a disk whose reads and syncs share a budget for each 100 ms. The model advances by 1 ms. */
class ReplayPacerTest {
    private static final int SLICE_MILLIS = 100;
    private static final int READ_BYTES = 1_000_000;

    /** A consumer processes a read in this time, so it would replay 200 MB/s. */
    private static final int READ_MILLIS = 5;

    private final SimClock clock = new SimClock();
    private final ReplicaMetrics metrics = new ReplicaMetrics();
    private long diskBytes;
    private final ReplayPacer pacer = new ReplayPacer(clock, metrics::writeLoad, () -> diskBytes);

    private int diskMegabytes = 125;
    private int writeMegabytes = 5;
    private boolean readsAreCached;
    private IntToLongFunction ownSyncMillis = millis -> 1;

    /** @param megabytes the rate of each consumer in the second half of the run */
    private record Result(long p99Millis, List<Double> megabytes) {}

    private Result replay(int consumers, int seconds) {
        List<ReplayPacer.Reader> readers =
                Stream.generate(pacer::newReader).limit(consumers).toList();
        long[] busyUntil = new long[consumers];
        double[] megabytes = new double[consumers];
        List<Long> waits = new ArrayList<>();
        long budget = 0;
        long syncEnds = 0;
        for (int now = 0; now < seconds * 1_000; now++) {
            budget = now % SLICE_MILLIS == 0 ? diskMegabytes * 1_000L * SLICE_MILLIS : budget;
            metrics.recordAppend(writeMegabytes * 1_000);
            if (now >= syncEnds && writeMegabytes > 0) {
                long took = ownSyncMillis.applyAsLong(now) + (budget > 0 ? 0 : SLICE_MILLIS - now % SLICE_MILLIS);
                metrics.recordSync(took * 1_000_000);
                syncEnds = now + took;
            }
            boolean counts = now >= seconds * 500;
            if (counts) {
                waits.add(syncEnds - now);
            }
            for (int i = 0; i < consumers; i++) {
                if (now >= busyUntil[i]
                        && (budget > 0 || readsAreCached)
                        && readers.get(i).pause().isZero()) {
                    readers.get(i).read(isLimited -> READ_BYTES);
                    budget -= readsAreCached ? 0 : READ_BYTES;
                    diskBytes += readsAreCached ? 0 : READ_BYTES;
                    busyUntil[i] = (long) now + READ_MILLIS;
                    megabytes[i] += counts ? READ_BYTES / 1e6 / (seconds / 2.0) : 0;
                }
            }
            clock.advance(Duration.ofMillis(1));
        }
        waits.sort(null);
        return new Result(
                waits.get(waits.size() * 99 / 100),
                Arrays.stream(megabytes).boxed().toList());
    }

    @Test
    void aReplayThatSaturatesTheDiskLeavesRoomForTheSyncs() {
        Result result = replay(1, 120);

        assertThat(result.p99Millis()).isLessThanOrEqualTo(3);
        assertThat(result.megabytes().get(0)).isBetween(85.0, 125.0);
        assertThat(pacer.currentLimit()).isPositive();
    }

    @Test
    void theLimitEndsWithTheReplay() {
        replay(1, 4);
        clock.advance(ReplayPacer.IDLE_TIME);
        assertThat(pacer.currentLimit()).isZero();

        diskMegabytes = 1_000;
        assertThat(replay(1, 4).megabytes().get(0)).isGreaterThan(195);
    }

    @Test
    void eachConsumerStillOutrunsTheProducers() {
        writeMegabytes = 20;

        assertThat(replay(3, 60).megabytes()).allMatch(rate -> rate > 1.5 * writeMegabytes);
    }

    @Test
    void nothingIsPacedWithoutWrites() {
        writeMegabytes = 0;

        assertThat(replay(1, 10).megabytes().get(0)).isGreaterThan(120);
        assertThat(pacer.currentLimit()).isZero();
    }

    @Test
    void readsFromThePageCacheAreNotBlamedForSlowSyncs() {
        readsAreCached = true;
        ownSyncMillis = millis -> millis < 2_000 ? 1 : 50;

        assertThat(replay(1, 10).megabytes().get(0)).isGreaterThan(195);
    }

    @Test
    void singleSlowSyncsAreIgnored() {
        diskMegabytes = 1_000;
        ownSyncMillis = millis -> millis % 2_000 == 0 ? 150 : 1;

        assertThat(replay(1, 20).megabytes().get(0)).isGreaterThan(195);
    }

    @Test
    void aReplayRecoversIfTheSyncsAreSlowForAnotherReason() {
        diskMegabytes = 1_000;
        ownSyncMillis = millis -> 20;

        assertThat(replay(1, 100).megabytes().get(0)).isGreaterThan(190);
    }
}
