package io.rowlock.connector.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.support.KeyedStreams;
import io.rowlock.testkit.SimClock;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamResultsTest {

    private static final Method METHOD = Runnable.class.getMethods()[0];

    private final SimClock clock = new SimClock();
    private final KeyedStreams keyed = new KeyedStreams(clock);
    private final StreamResults results =
            new StreamResults(Set.of("out"), clock, () -> keyed.waitingSinceNanos("in"), failure -> {});

    /** Whether a record of this key is committed an hour later. */
    private boolean commits(Object key) {
        keyed.arrived(METHOD, "in", key, !(key instanceof byte[]));
        long acknowledgedAt = clock.monotonicNanos();
        clock.advance(Duration.ofHours(1));
        return results.horizonNanos() - acknowledgedAt >= 0;
    }

    private Runnable open(String channel, Object key) {
        keyed.arrived(METHOD, channel, key, true);
        return keyed.opened(METHOD, key);
    }

    @Test
    void commitsDoNotPassARecordThatWaitsForItsStream() {
        Runnable close = open("in", "a");
        assertThat(commits("a")).isTrue();
        assertThat(commits("b")).isFalse();
        keyed.opened(METHOD, "b");
        assertThat(commits("b")).isTrue();
        close.run();
        assertThat(commits("a")).isFalse();
    }

    @Test
    void aConcurrentCopyOfTheChannelHasItsOwnStreams() {
        open("in$2", "a");
        assertThat(commits("a")).isFalse();
    }

    @Test
    void aStreamThatEndsWhileARecordIsOnItsWayOpensAgain() {
        Runnable close = open("in", "a");
        keyed.arrived(METHOD, "in", "a", true);
        close.run();
        keyed.opened(METHOD, "a");
        assertThat(commits("a")).isTrue();
    }

    @Test
    void aKeyWithoutEqualsDoesNotWaitForEver() {
        open("in", "a");
        assertThat(commits(new byte[1])).isFalse();
        keyed.opened(METHOD, new byte[1]);
        assertThat(commits("a")).isTrue();
    }
}
