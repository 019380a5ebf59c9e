package io.rowlock.broker.simulation;

/** Faults of the links between nodes. */
final class NetworkFaults {
    private static final int CUT_MILLIS_MAX = 6_000;

    private NetworkFaults() {}

    static void cutBothWays(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("links cut");
        String one = node.machine();
        String other = trouble.other(node).machine();
        trouble.world.network.cut(one, other);
        trouble.world.network.cut(other, one);
        trouble.later(CUT_MILLIS_MAX, () -> {
            trouble.world.network.heal(one, other);
            trouble.world.network.heal(other, one);
        });
    }

    /** What {@code node} sends does not arrive, while it hears the other one. */
    static void cutOneWay(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("links cut one way");
        String one = node.machine();
        String other = trouble.other(node).machine();
        trouble.world.network.cut(one, other);
        trouble.later(CUT_MILLIS_MAX, () -> trouble.world.network.heal(one, other));
    }

    /** Some of what goes between it and all others does not arrive, while both sides reach the store. */
    static void isolate(FaultWindow trouble, SimNode node) {
        trouble.world.tally.count("isolated nodes");
        int ways = 1 + trouble.random.nextInt(3);
        for (SimNode other : trouble.cluster.nodes) {
            if (other != node && (ways & 1) != 0) {
                cutForLong(trouble, node, other);
            }
            if (other != node && (ways & 2) != 0) {
                cutForLong(trouble, other, node);
            }
        }
    }

    private static void cutForLong(FaultWindow trouble, SimNode from, SimNode to) {
        trouble.world.network.cut(from.machine(), to.machine());
        trouble.later(2 * CUT_MILLIS_MAX, () -> trouble.world.network.heal(from.machine(), to.machine()));
    }

    static void breakConnection(FaultWindow trouble, SimNode node) {
        if (trouble.world.network.breakOne(node.machine(), trouble.other(node).machine())) {
            trouble.world.tally.count("broken connections");
        }
    }
}
