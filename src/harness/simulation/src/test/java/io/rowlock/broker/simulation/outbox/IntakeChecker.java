package io.rowlock.broker.simulation.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimOutbox;
import io.rowlock.broker.simulation.SimSinks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntToLongFunction;

/** Reads the simulated topic as an intake, and checks invariant 16: each of its records is scheduled once, with its due time. */
final class IntakeChecker {
    private final SimCluster cluster;
    private final SimSinks.Entry intake;
    private final List<SinkChanges.Command> commands = new ArrayList<>();

    /** Offsets that the intake may skip, because a client had deleted them when it started or reported them. */
    private record Deleted(int partition, long from, long until) {}

    private record Offset(int partition, long offset) {}

    private final Set<Offset> replaced = new HashSet<>();
    private final List<Deleted> deleted = new ArrayList<>();
    private final Set<Integer> started = new HashSet<>();

    /** @param deletedBefore returns the highest offset that a client has tried to trim a partition to */
    IntakeChecker(SimCluster cluster, SimOutbox database, IntToLongFunction deletedBefore) {
        this.cluster = cluster;
        this.intake = database.sinks.add(cluster.topic.name(), Sink.Mode.INTAKE, changes -> {
            commands.addAll(changes.commands());
            changes.parked().stream()
                    .filter(each -> each.message().contains("may have skipped"))
                    .forEach(this::onPossibleSkip);
            changes.positions().forEach((partition, position) -> {
                long resumed = changes.commands().stream()
                        .filter(each -> each.record().partition() == partition)
                        .mapToLong(each -> each.record().offset())
                        .min()
                        .orElse(position.nextOffset());
                long until = Math.min(resumed, deletedBefore.applyAsLong(partition));
                if (started.add(partition)) {
                    deleted.add(new Deleted(partition, 0, until));
                }
                changes.parked().stream()
                        .filter(each -> each.partition() == partition)
                        .forEach(each -> deleted.add(new Deleted(
                                partition, each.reason() == SinkChanges.Reason.TRUNCATED ? 0 : each.offset(), until)));
            });
        });
    }

    /** The headers of a record. Its due time is its value. */
    static List<OutboxRow.Header> due(long millis) {
        return List.of(new OutboxRow.Header(
                "rowlock-due", Instant.ofEpochMilli(millis).toString().getBytes(UTF_8)));
    }

    boolean isAtEnd(int partition, PartitionView leader) {
        return intake.isAtEnd(partition, leader);
    }

    /**
     * @param deletedBefore no replica has deleted a record of the final log from this offset on
     * @param log the values by offset, including the records that a client has deleted
     */
    void check(int partition, long deletedBefore, SortedMap<Long, Long> log) {
        // After an unclean election, an offset may have had several records.
        boolean diverged = cluster.wasGivenUp(partition);
        Set<Long> scheduled = new HashSet<>();
        for (SinkChanges.Command command : commands) {
            long offset = command.record().offset();
            if (command.record().partition() == partition) {
                require(scheduled.add(command.dueMillis()) || diverged, partition, offset, "was scheduled twice");
                require(
                        Objects.equals(log.get(offset), command.dueMillis()) || diverged,
                        partition,
                        offset,
                        "is not in the log");
            }
        }
        cluster.world.events.count("records scheduled by an intake", scheduled.size());
        for (SinkChanges.Parked parked : intake.parked) {
            if (parked.partition() == partition && !(diverged && parked.reason() == SinkChanges.Reason.TRUNCATED)) {
                require(
                        parked.reason() == SinkChanges.Reason.RECORDS_DELETED,
                        partition,
                        parked.offset(),
                        "is " + parked.reason());
                cluster.world.events.count("deleted ranges that a sink reported");
            }
        }
        log.forEach((offset, value) -> require(
                scheduled.contains(value)
                        || (offset < deletedBefore && isDeleted(partition, offset))
                        || isReplaced(partition, offset),
                partition,
                offset,
                "was skipped"));
    }

    /** Whether the intake has read a lost record at this offset, and has reported that it may skip the one that replaces it. */
    private boolean isReplaced(int partition, long offset) {
        return replaced.contains(new Offset(partition, offset));
    }

    private void onPossibleSkip(SinkChanges.Parked notice) {
        commands.stream()
                .map(SinkChanges.Command::record)
                .filter(each -> each.partition() == notice.partition() && each.offset() < notice.offset())
                .forEach(each -> replaced.add(new Offset(each.partition(), each.offset())));
    }

    private boolean isDeleted(int partition, long offset) {
        return deleted.stream()
                .anyMatch(each -> each.partition() == partition && each.from() <= offset && offset < each.until());
    }

    private static void require(boolean condition, int partition, long offset, String problem) {
        if (!condition) {
            throw new ClientHistory.Violation(
                    16, "offset " + offset + " of the intake's partition " + partition + " " + problem);
        }
    }
}
