package io.rowlock.deployment;

import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Counts the replicas that the balancer copies during one change of the number of nodes. */
final class ReplicaMoves {
    /** More than two checks of the balancer. */
    private static final Duration IDLE = Duration.ofSeconds(12);

    private final Installation rowlock;
    private final int nodes;
    private final int fewest;
    private final String lastMove;

    /** Call it before the change to {@code nodes}. */
    ReplicaMoves(Installation rowlock, int nodes) {
        this.rowlock = rowlock;
        this.nodes = nodes;
        this.fewest = fewestMoves(counts(), nodes);
        this.lastMove = rowlock.sql("SELECT coalesce(max(move), -1) FROM rowlock.v_balancer");
    }

    /** With counts that end within one of each other, the fullest nodes keep the extra replicas. */
    private static int fewestMoves(List<Integer> counts, int nodes) {
        int total = counts.stream().mapToInt(count -> count).sum();
        List<Integer> staying =
                counts.stream().limit(nodes).sorted(Comparator.reverseOrder()).toList();
        int kept = 0;
        for (int i = 0; i < staying.size(); i++) {
            kept += Math.min(staying.get(i), total / nodes + (i < total % nodes ? 1 : 0));
        }
        return total - kept;
    }

    private List<Integer> counts() {
        return rowlock.sql("SELECT replicas FROM rowlock.v_leaders ORDER BY node_id")
                .lines()
                .map(Integer::valueOf)
                .toList();
    }

    /** Waits until exactly the wanted nodes are registered, each has a replica, and the balancer starts no further move. */
    void awaitIdle() {
        String idle = "SELECT count(*) = " + nodes + " AND min(replicas) > 0"
                + " AND NOT EXISTS (SELECT FROM rowlock.v_reassignments), (SELECT max(move) FROM rowlock.v_balancer)"
                + " FROM rowlock.v_leaders";
        AtomicReference<String> previous = new AtomicReference<>("");
        Wait.await("the balancer is idle with " + nodes + " nodes")
                .atMost(Machine.PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .during(IDLE)
                .until(() -> {
                    String state = rowlock.sql(idle);
                    return state.equals(previous.getAndSet(state)) && state.startsWith("t");
                });
    }

    String describe() {
        String copied = rowlock.sql("SELECT count(*) FROM rowlock.v_balancer, unnest(to_replicas) AS node"
                + " WHERE node <> ALL (from_replicas) AND move > " + lastMove);
        return "replicas per node %s, %s moves, fewest possible %d".formatted(counts(), copied, fewest);
    }
}
