package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ManifestRaceTest {

    /** As when a node with a lower id starts during a round. The stored problem would stay until the next backup. */
    @Test
    @SafetyTier
    void aRoundThatFindsAnotherManifestPublishedStoresNoProblem() {
        SimSite site = new SimSite(1, Map.of(), null);
        site.create("orders", Map.of());
        site.restart();
        for (int delay = 0; delay < SimBucket.INTERVAL.toMillis(); delay += 20) {
            BackupState other = BackupState.in(site.image());
            site.awaitBackup();
            site.world.scheduler.advance(Duration.ofMillis(delay));
            Wait.result(site.store().updateEntries(entries -> {
                other.storeIn(entries);
                return true;
            }));
            for (int step = 0; step < 20; step++) {
                site.world.scheduler.advance(Duration.ofMillis(50));
                assertThat(BackupState.in(site.image()).problem()).isEmpty();
            }
        }
    }
}
