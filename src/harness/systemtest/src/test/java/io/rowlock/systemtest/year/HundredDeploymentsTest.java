package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stops the Quarkus service with SIGTERM again and again, each time during a backlog. */
@LongTier
class HundredDeploymentsTest extends Year {

    private static final int BACKLOG = 60;

    @Override
    List<Service> install(Services catalog) {
        return List.of(catalog.quarkus("quarkus"));
    }

    @Test
    @Timeout(3600)
    void skipNoRecordAndMakeNoDeadLetter() throws Throwable {
        Subscriber watched = Subscriber.of("once-letters", site.shop);
        duringBacklog(BACKLOG, () -> {
            for (int deployment = 0; deployment < 100; deployment++) {
                int before = payments.missing(watched).size();
                startAll();
                await(
                        "the service works",
                        () -> assertThat(payments.missing(watched)).hasSizeLessThan(before));
                stopAll();
                int left = payments.missing(watched).size();
                assertThat(left)
                        .as("the backlog after deployment %s", deployment)
                        .isPositive();
                payments.send(BACKLOG - left);
            }
        });
    }
}
