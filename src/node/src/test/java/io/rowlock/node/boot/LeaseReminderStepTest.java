package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaseReminderStepTest {

    private final ManualTime time = new ManualTime();
    private final List<String> logged = new ArrayList<>();
    private @Nullable String lapse;

    @Test
    void warnsEvery30SecondsWhileTheLeaseIsLapsed() {
        LeaseReminderStep step = new LeaseReminderStep(time, () -> lapse, logged::add);
        step.start();
        time.advance(Duration.ofMinutes(1));
        assertThat(logged).isEmpty();

        lapse = "lapsed";
        time.advance(Duration.ofMinutes(1));
        assertThat(logged).containsExactly("lapsed", "lapsed");

        step.stop();
        time.advance(Duration.ofMinutes(1));
        assertThat(logged).hasSize(2);
    }
}
