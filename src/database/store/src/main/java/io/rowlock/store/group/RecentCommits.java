package io.rowlock.store.group;

import io.rowlock.broker.coordinator.store.group.GroupStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.ports.Clock;
import io.rowlock.store.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Commits offsets, and leaves out those that this node has just written with the same values. A Java consumer commits all its partitions
 * each time, although most have not moved. Thread-safe, if the writes of one group do not overlap.
 *
 * <p>The commit of a non-member also resets a position, which {@code rowlock.consume} may have created since the last write. So the
 * statement looks for positions of the groups, and all offsets are written if it finds one. A position whose first
 * transaction is still open stays unseen, and the repeated reset then counts as having come before that transaction.
 *
 * <p>Only the holder of a slot's epoch changes a group's offsets, and it {@linkplain #forget reports} its other writes.
 */
public final class RecentCommits {

    /** The most by which {@code committed_at} is too early. */
    private static final long PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int OFFSETS_MAX = 10_000;
    private static final int TEXT_LENGTH_MAX = 300;

    private record Written(OffsetCommit commit, @Nullable Long slotEpoch) {}

    private record Period(long startNanos, Map<OffsetKey, Written> written) {}

    private final Clock clock;

    // Guarded by this.
    private final Set<PGConnection> connections = Collections.newSetFromMap(new WeakHashMap<>());
    private @Nullable Period period;

    public RecentCommits(Clock clock) {
        this.clock = clock;
    }

    /** @param connection in auto-commit mode */
    public GroupStore.CommitResult write(Connection connection, Map<Integer, Long> held, List<OffsetCommit> commits)
            throws SQLException {
        Map<OffsetKey, Written> written =
                periodOf(connection.unwrap(PGConnection.class)).written();
        List<Written> changed = new ArrayList<>();
        boolean repeatsReset = false;
        for (OffsetCommit commit : commits) {
            Written next = new Written(
                    commit, held.get(CoordinatorSlots.of(commit.key().groupId(), held.keySet())));
            if (!next.equals(written.get(commit.key()))) {
                // The statement's outcome may stay unknown, and a later commit of this batch may return to the old
                // value.
                written.remove(commit.key());
                changed.add(next);
            } else {
                repeatsReset |= !commit.fromMember();
            }
        }
        // It runs without offsets too, because it shows that the slots are still held.
        List<OffsetCommit> needed = changed.stream().map(Written::commit).toList();
        List<OffsetCommit> withPositions = repeatsReset ? commits : needed;
        GroupStore.CommitResult result =
                Sql.on(connection, sql -> OffsetCommitRows.write(sql, held, needed, withPositions));
        result.positions().forEach(written::remove);
        if (!result.missingTopics().isEmpty()) {
            written.keySet().removeIf(key -> result.missingTopics().contains(key.topicId()));
        }
        for (Written each : changed) {
            if (written.size() < OFFSETS_MAX && isRepeatable(each.commit(), result)) {
                written.put(each.commit().key(), each);
            } else {
                written.remove(each.commit().key());
            }
        }
        return result;
    }

    private static boolean isRepeatable(OffsetCommit commit, GroupStore.CommitResult result) {
        return commit.retention() == null
                && commit.key().groupId().length() + commit.metadata().length() <= TEXT_LENGTH_MAX
                && result.lostSlots().isEmpty()
                && !result.missingTopics().contains(commit.key().topicId())
                && !result.positions().contains(commit.key());
    }

    /** A new connection may lead to a promoted standby that lacks the last commits. */
    private synchronized Period periodOf(PGConnection connection) {
        long now = clock.monotonicNanos();
        if (connections.add(connection) || period == null || now - period.startNanos() >= PERIOD_NANOS) {
            period = new Period(now, new ConcurrentHashMap<>());
        }
        return period;
    }

    /** Call it before any other write of these offsets, including a pending one. */
    public synchronized void forget(List<OffsetCommit> offsets) {
        if (period != null) {
            for (OffsetCommit offset : offsets) {
                period.written().remove(offset.key());
            }
        }
    }

    /** Call it before offsets are deleted. */
    public synchronized void forgetAll() {
        period = null;
    }
}
