package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes that have nothing to replicate notice each other's end all the same. */
@LongTier
class WatchedNodesTest {
    private static final String CAUSE =
            "SELECT cause FROM rowlock.deposition WHERE node_id = 3 ORDER BY version DESC LIMIT 1";

    /** Who was refused while node 3 started tries again within a second, and testifies only against whom it has reached. */
    private static final int ALL_ARE_CONNECTED_SECONDS = 3;

    /** The same on a slow machine: nothing shows when they are. */
    private static final int SURELY_CONNECTED_SECONDS = 30;

    /** With leases that do not run out before the others have noticed, even if these stand still for a while. */
    @RegisterExtension
    static final Cluster cluster = Cluster.direct("watched-nodes", Map.of("rowlock.lease.ttl", "20s"));

    @Test
    void aKilledNodeIsDeposedBecauseNobodyListensThere() throws InterruptedException {
        cluster.awaitSpread();
        String cause = causeOfEndAfter(ALL_ARE_CONNECTED_SECONDS);
        if (!cause.equals("REFUSED")) {
            cluster.node(3).start();
            cause = causeOfEndAfter(SURELY_CONNECTED_SECONDS);
        }
        assertThat(cause).isEqualTo("REFUSED");
    }

    /** Kills node 3 after that time, and tells why it was deposed. */
    private static String causeOfEndAfter(int seconds) throws InterruptedException {
        TimeUnit.SECONDS.sleep(seconds);
        cluster.node(3).kill();
        cluster.awaitDeposed(3);
        return cluster.queryText(CAUSE).get(0);
    }
}
