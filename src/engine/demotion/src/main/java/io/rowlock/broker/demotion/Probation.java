package io.rowlock.broker.demotion;

import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.config.replication.DemotionSettings;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Ends this node's demotion once it has been healthy for long enough. The node keeps replicating meanwhile, so its disk is probed under
 * the real load. One check runs at a time.
 *
 * <p>The healthy time starts again after a restart, a failed probe, a disk that is slower than its peers' or, if that
 * caused the demotion, a full disk. A node would otherwise rejoin the ISRs between two failures.
 */
final class Probation {
    /** After so much healthy time, the next demotion is no longer a relapse. */
    private static final Duration MEMORY = Duration.ofHours(1);

    private final DemotionContext node;
    private @Nullable Demotion observed;
    private long brokerEpoch;
    private Duration healthy = Duration.ZERO;

    Probation(DemotionContext node) {
        this.node = node;
    }

    CompletionStage<?> check(boolean asSlowAsPeers) {
        Demotion demotion = node.image().entries().get(Demotion.STORED).get(node.id());
        DemotionSettings settings = node.settings();
        long epoch = node.membership().brokerEpoch();
        if (!Objects.equals(demotion, observed)
                || epoch != brokerEpoch
                || node.probe().failure() != null
                || (node.reserve().lacksSpace() && demotion != null && demotion.cause() == Demotion.Cause.FULL_DISK)
                || (node.isDiskSlow() && !asSlowAsPeers)) {
            observed = demotion;
            brokerEpoch = epoch;
            healthy = Duration.ZERO;
        } else if (asSlowAsPeers
                || settings.diskLatency().isZero()
                || node.probe().latestMillis() < settings.diskLatency().toMillis()) {
            healthy = healthy.plus(DiskProbe.INTERVAL);
        }
        if (demotion == null
                || healthy.compareTo(demotion.active() ? demotion.probation(settings.probation()) : MEMORY) < 0) {
            return CompletableFuture.completedFuture(null);
        }
        return node.store().updateEntries(entries -> end(entries, demotion));
    }

    private boolean end(EntryEditor entries, Demotion served) {
        boolean unchanged = served.equals(entries.get(Demotion.STORED).get(node.id()));
        if (unchanged && served.active()) {
            new Demotion(served.cause(), served.count(), false).store(entries, node.id());
        } else if (unchanged) {
            Demotion.forget(entries, node.id());
        }
        return unchanged;
    }
}
