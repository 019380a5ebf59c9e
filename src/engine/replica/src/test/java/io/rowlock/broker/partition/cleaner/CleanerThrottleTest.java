package io.rowlock.broker.partition.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.SimClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleanerThrottleTest {

    private final SimClock clock = new SimClock();
    private double bytesPerSecond = 1000;
    private long appendedBytes;
    private final CleanerThrottle throttle = new CleanerThrottle(clock, () -> bytesPerSecond, () -> appendedBytes);

    @ParameterizedTest
    @CsvSource({"0, 0", "1000, 6", "40000000, 3", "200000000, 0"})
    void yieldsToProducersUnlessItWouldFallBehind(long appendedPerSecond, long pauseMillis) {
        bytesPerSecond = Double.MAX_VALUE;
        clock.advance(Duration.ofSeconds(1));
        appendedBytes = appendedPerSecond;

        throttle.record(1_000_000, Duration.ofMillis(2).toNanos());

        assertThat(throttle.pause()).isCloseTo(Duration.ofMillis(pauseMillis), Duration.ofNanos(1));
    }

    @Test
    void pausesForAsLongAsTheRateRequires() {
        assertThat(throttle.pause()).isZero();
        throttle.record(500, 0);
        throttle.record(1000, 0);
        assertThat(throttle.pause()).isEqualTo(Duration.ofMillis(1500));
        clock.advance(Duration.ofMillis(1499));
        assertThat(throttle.pause()).isEqualTo(Duration.ofMillis(1));
        clock.advance(Duration.ofMillis(1));
        assertThat(throttle.pause()).isZero();
    }

    @Test
    void idleTimeIsNotSavedUp() {
        clock.advance(Duration.ofDays(1));
        throttle.record(1000, 0);
        assertThat(throttle.pause()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aNewRateAppliesToTheExistingDebt() {
        bytesPerSecond = 1;
        throttle.record(1 << 20, 0);
        assertThat(throttle.pause()).isEqualTo(Duration.ofSeconds(1 << 20));
        bytesPerSecond = 1 << 20;
        assertThat(throttle.pause()).isEqualTo(Duration.ofSeconds(1));
        bytesPerSecond = Double.MAX_VALUE;
        clock.advance(Duration.ofNanos(1));
        assertThat(throttle.pause()).isZero();
        throttle.record(1 << 20, 0);
        clock.advance(Duration.ofNanos(1));
        assertThat(throttle.pause()).isZero();
    }
}
