package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import java.util.List;

/** Faults of the store and of the connections to it. */
final class StoreFaults {
    private static final int AWAY_MILLIS_MAX = 8_000;
    private static final int CUT_MILLIS_MAX = 6_000;
    private static final int PER_MILLE_MAX = 200;
    private static final int WITH_ALL_NODES_PER_MILLE = 400;

    private StoreFaults() {}

    /** Nobody reaches it. */
    static void outage(FaultWindow trouble, SimNode any) {
        trouble.world.tally.count("outages of the store");
        trouble.world.weather.setDown(true);
        trouble.later(AWAY_MILLIS_MAX, () -> trouble.world.weather.setDown(false));
    }

    static void cutOff(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("nodes cut from the store");
        trouble.world.weather.cutOff(node.id);
        trouble.later(CUT_MILLIS_MAX, () -> trouble.world.weather.reach(node.id));
    }

    /** Some of what is asked takes seconds, and some of it is lost on the way there or back. */
    static void degrade(FaultWindow trouble, SimNode any) {
        trouble.world.weather.setStalls(trouble.random.nextInt(PER_MILLE_MAX));
        trouble.world.weather.setLosses(trouble.random.nextInt(PER_MILLE_MAX));
        trouble.later(AWAY_MILLIS_MAX, () -> {
            trouble.world.weather.setStalls(0);
            trouble.world.weather.setLosses(0);
        });
    }

    /**
     * It fails over to an older copy of itself. Only where acknowledged means synced: else the lost part may be all that knew what
     * a power loss took, or an older copy of a disk, and then nobody leaves it to an operator who leads. Sometimes all nodes are killed with it, so that what they
     * knew of the lost part is in their files alone; but only if all knew it, since the first to start believes the store else.
     */
    static void restoreBackup(FaultWindow trouble, SimNode any) {
        if (isSafe(trouble)) {
            Runnable restore = trouble.world.store.backUp();
            List<List<Integer>> replicas = replicas(trouble);
            trouble.laterUnlessOver(AWAY_MILLIS_MAX, () -> {
                if (!isSafe(trouble)) {
                    return;
                }
                if (!replicas.equals(replicas(trouble))) {
                    trouble.world.tally.count("stores put back to before a move");
                }
                if (trouble.random.chance(WITH_ALL_NODES_PER_MILLE) && trouble.cluster.allNodesCaughtUp()) {
                    trouble.world.tally.count("stores put back under nodes that start anew");
                    trouble.cluster.nodes.forEach(node -> {
                        node.kill();
                        trouble.startLater(node);
                    });
                }
                trouble.cluster.restoreStore(restore);
            });
        }
    }

    private static boolean isSafe(FaultWindow trouble) {
        return !trouble.world.everUnsynced() && trouble.world.tally.of("disks put back to an older copy") == 0;
    }

    private static List<List<Integer>> replicas(FaultWindow trouble) {
        return trouble.cluster.topicInfo().partitions().stream()
                .map(PartitionInfo::replicas)
                .toList();
    }
}
