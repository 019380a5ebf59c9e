package io.rowlock.broker.simulation;

import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.SimDisk;
import java.time.Duration;
import java.util.List;

/** Faults of processes, machines and disks. */
final class NodeFaults {
    private static final int PAUSE_MILLIS_MAX = 6_000;
    private static final int MOMENT_MILLIS_MAX = 50;
    private static final int SLOWNESS_MAX = 100;
    private static final int BYTES_LEFT_MAX = 3_000;
    private static final int FAILED_PER_MILLE_MAX = 100;
    private static final int ONLY_PROCESS_PER_MILLE = 500;

    private NodeFaults() {}

    static void kill(FaultWindow trouble, SimNode node) {
        node.kill();
        trouble.startLater(node);
    }

    static void losePower(FaultWindow trouble, SimNode node) {
        node.losePower();
        trouble.startLater(node);
    }

    static void losePowerOfAll(FaultWindow trouble, SimNode any) {
        trouble.cluster.nodes.forEach(node -> losePower(trouble, node));
    }

    /** As a supervisor does that starts it at once: the cluster may not even notice. */
    static void killForMillis(FaultWindow trouble, SimNode node) {
        node.kill();
        trouble.later(MOMENT_MILLIS_MAX, node::start);
    }

    /** It lost what was not synced, and is there again before its lease runs out. */
    static void losePowerForMillis(FaultWindow trouble, SimNode node) {
        node.losePower();
        trouble.later(MOMENT_MILLIS_MAX, node::start);
    }

    /** All that its threads and its disk do takes long, but gets done. */
    static void slow(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("slow nodes");
        node.setSlowness(2 + trouble.random.nextInt(SLOWNESS_MAX));
        trouble.later(PAUSE_MILLIS_MAX, () -> node.setSlowness(1));
    }

    static void replaceDisk(FaultWindow trouble, SimNode node) {
        trouble.cluster.replaceDisk(node::replaceDisk);
        trouble.startLater(node);
    }

    /**
     * Somebody copies the disk of a node that is down, and puts it back later. Of one on which the node has not run since it is the same.
     * Not where the store is put back, too: it would forget who lacks something.
     */
    static void restoreDisk(FaultWindow trouble, SimNode node) {
        node.kill();
        SimDisk copy = node.backUp();
        node.start();
        trouble.laterUnlessOver(2 * FaultWindow.DOWN_MILLIS_MAX, () -> {
            if (copy != null && trouble.world.tally.of("stores put back") == 0) {
                trouble.cluster.replaceDisk(() -> node.restore(copy));
                trouble.startLater(node);
            }
        });
    }

    static void fillDisk(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("full disks");
        node.fillDisk(trouble.random.nextInt(BYTES_LEFT_MAX));
        trouble.later(PAUSE_MILLIS_MAX, node::freeDiskSpace);
    }

    /** Until somebody sees it, and starts the machine anew or the process alone. */
    static void failDisk(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("failing disks");
        node.failDisk(new DiskFaults(
                trouble.random.nextInt(FAILED_PER_MILLE_MAX), trouble.random.nextInt(FAILED_PER_MILLE_MAX)));
        trouble.later(PAUSE_MILLIS_MAX, () -> {
            if (node.isFailing()) {
                if (trouble.random.chance(ONLY_PROCESS_PER_MILLE)) {
                    trouble.world.tally.count("processes started anew after their disk failed");
                    node.repairDisk();
                    node.kill();
                } else {
                    node.losePower();
                }
                node.start();
            }
        });
    }

    /** An operator gives up records, so that everything is served again. */
    static void electUncleanly(FaultWindow trouble, SimNode any) {
        trouble.cluster.electUncleanly();
    }

    /** Each node heeds it from its next start on. Not after {@link StoreFaults#restoreBackup}, for the reason that is told there. */
    static void changeDurability(FaultWindow trouble, SimNode any) {
        if (trouble.world.tally.of("stores put back") == 0) {
            trouble.world.tally.count("changes of the durability");
            trouble.world.setDurability(
                    List.of(Durability.values()).get(trouble.random.nextInt(Durability.values().length)));
        }
    }

    static void stop(FaultWindow trouble, SimNode node) {
        node.stop();
        trouble.laterUnlessOver(2 * FaultWindow.DOWN_MILLIS_MAX, node::start);
    }

    static void pause(FaultWindow trouble, SimNode node) {
        node.pause(Duration.ofMillis(1 + trouble.random.nextInt(PAUSE_MILLIS_MAX)));
    }
}
