package io.rowlock.broker.simulation;

import io.rowlock.broker.outbox.source.InboxStatus;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An inbox in a simulated database, with workers that fail, freeze and crash. {@code InboxContract} compares the order of its records with that of the SQL functions. */
public final class SimInbox {
    /** A violation of the rules, which is planted in the model. */
    public enum Bug {
        NONE,
        TAKES_A_LOCKED_RECORD,
        IGNORES_THE_PREDECESSOR,
        LINKS_TO_A_LOCKED_RECORD
    }

    private static final int WORKERS = 4;
    private static final int CRASHES_MAX = 3;
    private static final long NOT_DUE = Long.MAX_VALUE;

    private static final class Row {
        final SinkRecord record;
        long dueMillis;
        boolean isLocked;
        /** It kills all workers, until an operator has fixed them. */
        boolean isFatal;

        int crashes;

        @Nullable
        Row next;

        @Nullable
        Row after;

        Row(SinkRecord record) {
            this.record = record;
        }
    }

    public final SimSinks.Entry entry;

    /** The values of the processed records, in commit order. */
    public final List<Long> effects = new ArrayList<>();

    private final SimWorld world;
    private final SimRandom random;
    private final int room;
    private final int workers;
    private final Bug bug;
    private final List<Row> rows = new ArrayList<>();
    /** The records in process, each with the successor that its transaction has locked. */
    private final Map<Row, @Nullable Row> taken = new LinkedHashMap<>();

    private int busyWorkers;
    private int incarnation;
    private boolean hasOverflowed;

    /** @param room the rest of the inbox counts as filled by a stuck key */
    public SimInbox(SimWorld world, SimOutbox database, String topic, int room, Bug bug) {
        this(world, database, topic, room, bug, WORKERS);
    }

    /** An inbox whose records only {@link #takeFirst} takes. */
    public static SimInbox withoutWorkers(SimWorld world, SimOutbox database, String topic) {
        return new SimInbox(world, database, topic, InboxStatus.RECORDS_MAX, Bug.NONE, 0);
    }

    private SimInbox(SimWorld world, SimOutbox database, String topic, int room, Bug bug, int workers) {
        this.workers = workers;
        this.world = world;
        this.random = world.chanceOf("inbox");
        this.room = room;
        this.bug = bug;
        this.entry = database.sinks.add(topic, Sink.Mode.INBOX, changes -> {
            changes.rows().forEach(row -> append(new Row(row.record())));
            take();
        });
        entry.inbox = () -> new InboxStatus(
                (long) InboxStatus.RECORDS_MAX - room + rows.size(),
                0,
                Duration.ZERO,
                InboxStatus.EMPTY.waiting(),
                InboxStatus.EMPTY.held());
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    public boolean hasOverflowed() {
        return hasOverflowed;
    }

    private void append(Row row) {
        Row last = rows.stream()
                .filter(each -> Arrays.equals(each.record.key(), row.record.key()))
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (last != null && (!last.isLocked || bug == Bug.LINKS_TO_A_LOCKED_RECORD)) {
            last.next = row;
            row.dueMillis = NOT_DUE;
        } else if (last != null) {
            world.events.count("inbox records behind a locked one");
            row.after = last;
        }
        row.isFatal = random.chance(10);
        rows.add(row);
        world.events.count("full inboxes", rows.size() == room ? 1 : 0);
        hasOverflowed |= rows.size() > room;
    }

    private boolean isAvailable(Row row) {
        return row.dueMillis <= world.nowMillis()
                && (row.crashes == 0 || taken.keySet().stream().allMatch(each -> each.crashes == 0))
                && (!row.isLocked || bug == Bug.TAKES_A_LOCKED_RECORD)
                && (!rows.contains(row.after) || bug == Bug.IGNORES_THE_PREDECESSOR);
    }

    /** A record in process. {@code end} receives whether its transaction commits. */
    public record Taken(SinkRecord record, Consumer<Boolean> end) {}

    /** Calls {@code rowlock.take}. */
    public Optional<Taken> takeFirst() {
        return rows.stream().filter(this::isAvailable).findFirst().map(row -> {
            Row successor = row.next;
            setLocked(row, successor, true);
            return new Taken(row.record, commits -> {
                setLocked(row, successor, false);
                if (commits) {
                    remove(row, successor);
                }
            });
        });
    }

    private void take() {
        for (Row row : rows) {
            if (busyWorkers < workers && isAvailable(row)) {
                Row successor = row.next;
                busyWorkers++;
                setLocked(row, successor, true);
                taken.put(row, successor);
                int process = incarnation;
                later(random.nextInt(random.chance(30) ? 2_000 : 40), () -> {
                    if (process == incarnation && row.isFatal) {
                        crash();
                    } else if (process == incarnation) {
                        end(row, successor);
                    }
                });
            }
        }
    }

    /** Rolls back all transactions. Their records return at different times, and a held one after the operator's retry. */
    private void crash() {
        world.events.count("inbox workers killed by a record");
        incarnation++;
        busyWorkers = 0;
        taken.forEach((row, successor) -> {
            setLocked(row, successor, false);
            if (++row.crashes == CRASHES_MAX) {
                row.isFatal = false;
                row.crashes = 0;
            }
            int delay = random.nextInt(200);
            row.dueMillis = world.nowMillis() + delay;
            later(delay + 1, this::take);
        });
        taken.clear();
    }

    private void end(Row row, @Nullable Row successor) {
        taken.remove(row);
        busyWorkers--;
        setLocked(row, successor, false);
        if (random.chance(100)) {
            world.events.count("inbox retries");
            int backoff = random.nextInt(500);
            row.dueMillis = world.nowMillis() + backoff;
            later(backoff + 1, this::take);
        } else {
            remove(row, successor);
            effects.add(SimTable.value(row.record));
        }
        take();
    }

    private void remove(Row row, @Nullable Row successor) {
        rows.remove(row);
        if (successor != null) {
            successor.dueMillis = 0;
        }
    }

    private static void setLocked(Row row, @Nullable Row successor, boolean isLocked) {
        row.isLocked = isLocked;
        if (successor != null) {
            successor.isLocked = isLocked;
        }
    }

    private void later(int millis, Runnable task) {
        world.scheduler.schedule(Duration.ofMillis(millis), task);
    }
}
