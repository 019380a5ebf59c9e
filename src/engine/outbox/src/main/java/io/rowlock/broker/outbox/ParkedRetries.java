package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.security.RestoreLock;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.ParkReason;
import io.rowlock.broker.outbox.source.ParkedRow;
import io.rowlock.broker.outbox.source.ParkedStore;
import io.rowlock.broker.partition.PartitionSettings;
import io.rowlock.ports.async.OutageLogger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Returns rows to the main queue under their own ids: a parked row once its cause is gone, and then the rows that have waited for it.
 * A round returns at most half of what it reads, so other topics keep their share. Confined to the relay's thread.
 */
final class ParkedRetries {
    private static final System.Logger LOG = System.getLogger(ParkedRetries.class.getName());

    /** How soon the relay notices an operator's retry or discard, and a change of the metadata. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Schemas and the time can make a row valid without a change of the metadata. */
    private static final Duration UNCHANGED_INTERVAL = Duration.ofSeconds(5);

    /** With many parked rows, a pause is this many times as long as the work before it. */
    private static final int PAUSE_FACTOR = 10;

    private static final int LANES_MAX = 500;
    private static final long BEFORE_ALL = Long.MIN_VALUE;

    private final ParkedStore store;
    private final RowOrder order;
    private final MissingTopics missing;
    private final RelayEnvironment environment;
    private final Executor thread;
    private final OutageLogger creationOutage;

    private volatile List<ParkedRow> listed = List.of();
    private final Set<Long> knownIds = new HashSet<>();
    private boolean keepsOrder;
    private boolean isListStale = true;
    private long listDueNanos;
    private boolean mayHaveMisplaced = true;

    /** A pass checks all parked rows, one page in each round. */
    private boolean isPassing;

    private long passedId = BEFORE_ALL;
    private long passWorkNanos;
    private long passDueNanos;
    private @Nullable MetadataImage passedImage;
    private boolean isCreating;

    /** The highest id among the rows that were returned last. */
    private long returnedId = BEFORE_ALL;

    private boolean areReturnedStalled;

    ParkedRetries(
            ParkedStore store, RowOrder order, MissingTopics missing, RelayEnvironment environment, Executor thread) {
        this.missing = missing;
        this.store = store;
        this.order = order;
        this.environment = environment;
        this.thread = thread;
        this.creationOutage = new OutageLogger(environment.clock(), LOG, "Creating the topics of parked outbox rows");
        this.passDueNanos = now();
    }

    /** The parked rows, as of the last second. Any thread. */
    List<ParkedRow> listed() {
        return listed;
    }

    /** Whether the next round has more parked rows to check. */
    boolean isPassing() {
        return isPassing;
    }

    /** Precedes each write of a round. A relay of release 1.2.0 would send the waiting rows, and leave the parked ones behind. */
    void onRoundBegan(MetadataImage image) {
        if (!keepsOrder && FeatureLevels.finalizedIn(image).isEnabled(Feature.SAFE_DEFAULTS)) {
            keepsOrder = true;
            store.keepOrder();
        }
    }

    void onWritten(OutboxChanges changes) {
        if (keepsOrder) {
            changes.parked().forEach(parked -> knownIds.add(parked.rowId()));
            isListStale |= !changes.parked().isEmpty();
        }
    }

    /** While returned rows wait for a refresh of the metadata, further ones would pile up before the rows of other topics. */
    void onUndecided(Set<Long> rowIds) {
        areReturnedStalled = rowIds.stream().anyMatch(id -> id <= returnedId);
    }

    /** Returns the changes that the caller must write before its next read. Completes on the relay's thread. */
    CompletionStage<OutboxChanges> next(MetadataImage image, int rowsMax, int bytesMax) {
        OutboxChanges changes = new OutboxChanges();
        CompletionStage<Void> step = keepsOrder && (isListStale || (!listed.isEmpty() && now() - listDueNanos >= 0))
                ? list(changes)
                : done();
        return step.thenCompose(any ->
                        changes.isEmpty() && isPassDue(image) ? checkPage(image, rowsMax, bytesMax, changes) : done())
                .thenCompose(any -> changes.isEmpty() ? release(rowsMax, bytesMax, changes) : done())
                .thenApply(any -> changes);
    }

    /** A row that has left the list may be at the end of the outbox, so it gets its place back before any lane is released. */
    private CompletionStage<Void> list(OutboxChanges changes) {
        long began = now();
        return store.list()
                .thenComposeAsync(
                        rows -> {
                            Set<Long> ids = rows.stream().map(ParkedRow::id).collect(Collectors.toSet());
                            mayHaveMisplaced |= !ids.containsAll(knownIds);
                            knownIds.clear();
                            knownIds.addAll(ids);
                            listed = rows;
                            order.setParked(rows);
                            isListStale = false;
                            listDueNanos = dueAfter(now() - began);
                            return mayHaveMisplaced
                                    ? store.misplaced().thenAcceptAsync(moves -> onMisplaced(moves, changes), thread)
                                    : done();
                        },
                        thread);
    }

    private void onMisplaced(List<OutboxChanges.Moved> moves, OutboxChanges changes) {
        changes.moved().addAll(moves);
        mayHaveMisplaced = !moves.isEmpty();
        isListStale = !moves.isEmpty();
    }

    /** The lock after a restore denies nearly everyone, which says nothing about a row's cause. */
    @SuppressWarnings("ReferenceEquality") // Each change of the metadata creates a new image.
    private boolean isPassDue(MetadataImage image) {
        long delay = image == passedImage ? UNCHANGED_INTERVAL.minus(INTERVAL).toNanos() : 0;
        isPassing = !listed.isEmpty() && (isPassing || now() - passDueNanos >= delay) && !RestoreLock.isLocked(image);
        return isPassing;
    }

    private CompletionStage<Void> checkPage(MetadataImage image, int rowsMax, int bytesMax, OutboxChanges changes) {
        long began = now();
        if (passedId == BEFORE_ALL) {
            passedImage = image;
            passWorkNanos = 0;
        }
        return store.loadAfter(passedId, rowsMax, bytesMax)
                .thenAcceptAsync(
                        page -> {
                            TopicRights rights = new TopicRights(environment.authorizer());
                            Set<String> missing = new TreeSet<>();
                            page.forEach(loaded -> check(loaded, image, rights, missing, changes));
                            create(missing, image);
                            isListStale |= !changes.isEmpty();
                            passWorkNanos += now() - began;
                            isPassing = !page.isEmpty();
                            passedId =
                                    isPassing ? page.get(page.size() - 1).row().id() : BEFORE_ALL;
                            passDueNanos = dueAfter(passWorkNanos);
                        },
                        thread);
    }

    private void check(
            ParkedStore.Loaded loaded,
            MetadataImage image,
            TopicRights rights,
            Set<String> missingTopics,
            OutboxChanges changes) {
        OutboxRow row = loaded.row();
        String before = loaded.parked().reason();
        ParkReason reason = reasonOf(row, before, image, rights);
        boolean persists = reason != null && reason.name().equals(before);
        if (!loaded.parked().isOrdered()) {
            // While such a cause lasts, it has stopped the later rows of the key too.
            boolean isInOrder = persists && (ParkedRow.concernsTopic(before) || reason == ParkReason.UNKNOWN_PARTITION);
            (isInOrder ? changes.adopted() : changes.overtaken()).add(row.id());
        } else if (reason == null || (!persists && ParkedRow.concernsTopic(before))) {
            changes.retried().add(row.id());
        } else if (persists && needsCreation(row, reason, image, rights)) {
            missingTopics.add(row.topic());
        }
    }

    private static boolean needsCreation(OutboxRow row, ParkReason reason, MetadataImage image, TopicRights rights) {
        TopicInfo topic = image.topic(row.topic());
        return topic == null
                ? reason == ParkReason.UNKNOWN_TOPIC && rights.mayCreate(row.principal(), row.topic())
                : reason == ParkReason.TOPIC_EXPIRES && MissingTopics.mayAdopt(topic, row.principal(), rights);
    }

    private @Nullable ParkReason reasonOf(OutboxRow row, String before, MetadataImage image, TopicRights rights) {
        TopicInfo topic = image.topic(row.topic());
        OutboxRow.Defect defect =
                RowRules.check(row, row.topic(), topic, () -> rights.mayWrite(row.principal(), row.topic()));
        if (defect == null && topic != null) {
            PartitionSettings settings = environment.settings().apply(topic);
            if (before.equals(ParkReason.TOPIC_EXPIRES.name()) && ExpiringPublications.expires(settings)) {
                return ParkReason.TOPIC_EXPIRES;
            }
            defect =
                    new BatchEncoder(settings, 0, (short) 0, environment.clock().wallMillis()).check(row);
        }
        return defect == null ? null : defect.reason();
    }

    /** A later pass finds the topics. If one cannot be created, its row keeps the message that says why. */
    private void create(Set<String> topics, MetadataImage image) {
        if (topics.isEmpty() || isCreating || !environment.autoCreation().enabled()) {
            return;
        }
        isCreating = true;
        missing.create(topics, image)
                .whenCompleteAsync(
                        (errors, failure) -> {
                            isCreating = false;
                            if (failure == null) {
                                creationOutage.succeeded();
                            } else {
                                creationOutage.failed(failure);
                            }
                        },
                        thread);
    }

    private CompletionStage<Void> release(int rowsMax, int bytesMax, OutboxChanges changes) {
        Map<PartitionId, Long> lanes = areReturnedStalled ? Map.of() : order.freeLanes(Math.min(rowsMax, LANES_MAX));
        if (lanes.isEmpty()) {
            return done();
        }
        int share = rowsMax / lanes.size();
        return store.firstRows(lanes, share + 1)
                .thenAcceptAsync(
                        found -> {
                            returnedId = BEFORE_ALL;
                            long room = bytesMax;
                            for (PartitionId lane : lanes.keySet()) {
                                if (room > 0) {
                                    room -= release(lane, found.getOrDefault(lane, List.of()), share, room, changes);
                                }
                            }
                        },
                        thread);
    }

    /** Returns the size of the released rows. */
    private long release(
            PartitionId lane, List<ParkedStore.Waiting> rows, int rowsMax, long bytesMax, OutboxChanges changes) {
        int count = 0;
        long bytes = 0;
        for (; count < Math.min(rowsMax, rows.size()) && bytes < bytesMax; count++) {
            bytes += Math.max(0, rows.get(count).size());
            returnedId = Math.max(returnedId, rows.get(count).id());
        }
        if (count == rows.size()) {
            changes.released().add(lane);
            order.onEmptied(lane);
        } else {
            rows.subList(0, count)
                    .forEach(row -> changes.moved().add(new OutboxChanges.Moved(row.id(), lane, null, row.id())));
            order.setFirstId(lane, rows.get(count).id());
        }
        return bytes;
    }

    private long dueAfter(long workNanos) {
        return now() + Math.max(INTERVAL.toNanos(), PAUSE_FACTOR * workNanos);
    }

    private long now() {
        return environment.clock().monotonicNanos();
    }

    private static CompletionStage<Void> done() {
        return CompletableFuture.completedFuture(null);
    }
}
