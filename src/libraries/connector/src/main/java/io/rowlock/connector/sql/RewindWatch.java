package io.rowlock.connector.sql;

import io.rowlock.client.Admin;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.support.Timers;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Rewinds;
import io.smallrye.mutiny.Uni;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Finds the partitions whose position was moved back while they had no record to process. Confined to the client's event loop. */
final class RewindWatch {

    private static final System.Logger LOG = System.getLogger(RewindWatch.class.getName());

    /** A partition without a leader must not hide the rewind of the others. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(1);

    private final Database database;
    private final Admin admin;
    private final Executor loop;
    private boolean isPolling;

    RewindWatch(Database database, Admin admin, Executor loop) {
        this.database = database;
        this.admin = admin;
        this.loop = loop;
    }

    /** Does nothing while the previous poll is running. */
    void poll(Collection<PartitionClaims> assigned, Consumer<List<PartitionClaims>> onRewound) {
        List<PartitionClaims> active =
                assigned.stream().filter(PartitionClaims::isActive).toList();
        if (isPolling || active.isEmpty()) {
            return;
        }
        isPolling = true;
        Map<PositionKey, Long> known = new HashMap<>();
        active.forEach(each -> known.put(each.key, each.knownPosition()));
        logStarts(active)
                .chain(starts -> database.inOwnTransaction(session -> Rewinds.poll(session, known, starts)))
                .emitOn(loop)
                .eventually(() -> {
                    isPolling = false;
                })
                .subscribe()
                .with(
                        keys -> onRewound.accept(active.stream()
                                .filter(each -> keys.contains(each.key) && each.isActive())
                                .toList()),
                        // The next record meets the same outage, and reports it.
                        failure -> LOG.log(Level.DEBUG, "Cannot check the positions for a rewind", failure));
    }

    private Uni<Map<PositionKey, Long>> logStarts(List<PartitionClaims> partitions) {
        return admin.earliestOffsets(PartitionClaims.ids(partitions))
                .ifNoItem()
                .after(LEADER_LIMIT)
                .on(Timers.SCHEDULER)
                .fail()
                .onFailure()
                .invoke(failure -> LOG.log(Level.DEBUG, "Cannot read the log start offsets", failure))
                .onFailure()
                .recoverWithItem(Map.<TopicPartition, Long>of())
                .map(offsets -> {
                    Map<PositionKey, Long> starts = new HashMap<>();
                    partitions.stream()
                            .filter(each -> offsets.containsKey(each.id))
                            .forEach(each -> starts.put(each.key, offsets.get(each.id)));
                    return starts;
                });
    }
}
