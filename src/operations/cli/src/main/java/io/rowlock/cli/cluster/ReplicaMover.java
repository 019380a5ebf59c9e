package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.ClusterState;
import io.rowlock.admin.Reassignments;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import io.rowlock.planner.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Carries out plans until one is empty. All state is in the cluster, so the process may end at any time. */
final class ReplicaMover {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final AdminSession session;
    private final MoveNotes notes;
    private final Reassignments reassignments;
    private final long throttle;
    private final int movesMax;

    private long nextReportNanos = System.nanoTime();

    /** @param throttle in bytes per second, or {@link Long#MAX_VALUE} */
    ReplicaMover(AdminSession session, Terminal terminal, long throttle, int movesMax) {
        this.session = session;
        this.notes = new MoveNotes(terminal);
        this.reassignments = new Reassignments(session);
        this.throttle = throttle;
        this.movesMax = movesMax;
    }

    /**
     * Moves the partitions, removes the throttle and elects the preferred leaders. Returns the last plan.
     *
     * @param planner makes a further plan, which covers the topics that were created in the meantime
     */
    MovePlan run(MovePlan first, Supplier<MovePlan> planner) {
        MovePlan plan = first;
        do {
            carryOut(plan);
            plan = notes.patiently(planner);
        } while (!plan.remaining(plan.state(), plan.moves()).isEmpty());
        reassignments.electPreferredLeaders();
        return plan;
    }

    private void carryOut(MovePlan plan) {
        Set<Move<TopicPartition>> waiting = new LinkedHashSet<>(plan.moves());
        while (notes.patiently(() -> advance(plan, waiting))) {
            AdminSession.pause(POLL_INTERVAL);
        }
    }

    /** Starts further moves. Returns false if the plan is complete or outdated. */
    private boolean advance(MovePlan plan, Set<Move<TopicPartition>> waiting) {
        ClusterState state = ClusterState.read(session);
        if (waiting.stream()
                .anyMatch(move ->
                        !Collections.disjoint(move.added(), state.cordoned()) || isOutdated(plan, state, move))) {
            return false;
        }
        boolean complete =
                waiting.isEmpty() && plan.stranded().containsAll(state.ongoing().keySet());
        long rate = complete ? Long.MAX_VALUE : throttle;
        if (state.throttle() != rate) {
            reassignments.throttle(rate);
        }
        if (!complete) {
            report(plan, state, waiting);
            List<Move<TopicPartition>> next = select(plan, state, waiting);
            reassignments.start(next);
            next.forEach(waiting::remove);
        }
        return !complete;
    }

    /** Whether someone else, such as the balancer, has begun to move the partition. */
    private static boolean isOutdated(MovePlan plan, ClusterState state, Move<TopicPartition> move) {
        return state.ongoing().containsKey(move.partition())
                && !plan.state().ongoing().containsKey(move.partition());
    }

    /**
     * A move that copies nothing, or that replaces a running one, does not count. Neither does one that the balancer has started since the
     * plan, because it would take every free place. A move to a node that is down has to wait.
     */
    private List<Move<TopicPartition>> select(MovePlan plan, ClusterState state, Set<Move<TopicPartition>> waiting) {
        Set<TopicPartition> counted = new HashSet<>(plan.state().ongoing().keySet());
        plan.moves().forEach(move -> counted.add(move.partition()));
        counted.removeAll(plan.stranded());
        long free = movesMax
                - state.ongoing().keySet().stream().filter(counted::contains).count();
        List<Move<TopicPartition>> next = new ArrayList<>();
        for (Move<TopicPartition> move : waiting) {
            if (move.added().isEmpty() || state.ongoing().containsKey(move.partition())) {
                next.add(move);
            } else if (free > 0 && move.to().stream().allMatch(state::isUp)) {
                next.add(move);
                free--;
            }
        }
        return next;
    }

    private void report(MovePlan plan, ClusterState state, Set<Move<TopicPartition>> waiting) {
        if (System.nanoTime() - nextReportNanos < 0) {
            return;
        }
        if (!state.ongoing().isEmpty()) {
            plan.sizes().update(state.live(), state.ongoing().keySet());
        }
        Collection<Move<TopicPartition>> left = plan.remaining(state, waiting);
        Set<Integer> down = state.awaitedBy(left);
        notes.left(left.size(), left.stream().mapToLong(plan.sizes()::bytesLeft).sum(), down);
        nextReportNanos = System.nanoTime() + MoveNotes.INTERVAL.toNanos();
    }
}
