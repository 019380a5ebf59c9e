package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.ports.async.OutageLogger;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Decides when rejected rows are parked. The node's metadata may lag behind a new topic, partition, ACL or setting. A row is
 * therefore parked only if it is rejected again after a refresh of the metadata. Confined to the relay's thread.
 *
 * <p>Later rows of the same topic wait for that refresh. While the cluster's database is down, such rows can fill a
 * read, and so stop their source.
 */
final class ParkingCheck {
    private static final System.Logger LOG = System.getLogger(ParkingCheck.class.getName());

    /**
     * The result of the refreshes so far.
     *
     * @param rowIds the waiting rows that were rejected before a refresh
     * @param creationErrors why topics could not be auto-created, by name
     */
    record Checked(Set<Long> rowIds, Map<String, String> creationErrors) {}

    /** Bounds the memory. Further rows wait until these have left the outbox. */
    private static final int CHECKED_ROWS_MAX = 200_000;

    private final MissingTopics missing;
    private final RelayEnvironment environment;
    private final Executor thread;
    private final OutageLogger outage;
    private Checked checked = new Checked(Set.of(), Map.of());
    private boolean refreshing;
    private boolean failing;

    ParkingCheck(MissingTopics missing, RelayEnvironment environment, Executor thread) {
        this.missing = missing;
        this.environment = environment;
        this.thread = thread;
        this.outage = new OutageLogger(environment.clock(), LOG, "Refreshing the metadata for rejected outbox rows");
    }

    /** Valid for images that are read after this call. */
    Checked checked() {
        return checked;
    }

    /**
     * Starts a refresh, unless one is running, and auto-creates topics.
     *
     * @return whether the rows will probably be decided soon
     */
    boolean check(Set<Long> rowIds, Set<String> topicsToCreate) {
        // After a restore of PostgreSQL, the restore lock denies every principal but the super users until an operator
        // confirms the
        // rights. A check during that time would find the rows unauthorized, and park them although their ACLs allow
        // them.
        if (rowIds.isEmpty()
                || refreshing
                || checked.rowIds().size() > CHECKED_ROWS_MAX
                || RestoreLock.isLocked(environment.image().get())) {
            return false;
        }
        refreshing = true;
        environment
                .refresh()
                .get()
                .thenComposeAsync(any -> create(topicsToCreate), thread)
                .whenCompleteAsync(
                        (errors, failure) -> {
                            refreshing = false;
                            failing = failure != null;
                            if (failure != null) {
                                outage.failed(failure);
                            } else if (!RestoreLock.isLocked(environment.image().get())) {
                                outage.succeeded();
                                Set<Long> all = new HashSet<>(checked.rowIds());
                                all.addAll(rowIds);
                                checked = new Checked(all, errors);
                            }
                        },
                        thread);
        return !failing;
    }

    /** Forgets the rows that {@code changes} parks, sends or moves to a waiting lane. */
    void forget(OutboxChanges changes) {
        if (!checked.rowIds().isEmpty() && !changes.isEmpty()) {
            Set<Long> rest = new HashSet<>(checked.rowIds());
            changes.parked().forEach(parked -> rest.remove(parked.rowId()));
            changes.moved().forEach(moved -> rest.remove(moved.rowId()));
            changes.held().stream()
                    .filter(held -> RowOrder.isWaitingLane(held.lane()))
                    .forEach(held -> rest.remove(held.rowId()));
            changes.batches().forEach(batch -> batch.rows().forEach(row -> rest.remove(row.id())));
            checked = new Checked(rest, checked.creationErrors());
        }
    }

    private CompletionStage<Map<String, String>> create(Set<String> topics) {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        // The second refresh finds topics that another node created first.
        return missing.create(topics, environment.image().get())
                .thenCompose(errors -> environment.refresh().get().thenApply(any -> errors));
    }
}
