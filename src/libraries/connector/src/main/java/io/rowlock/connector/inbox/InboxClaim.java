package io.rowlock.connector.inbox;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.sql.ClaimAttempt;
import io.rowlock.connector.sql.Database;
import io.rowlock.connector.sql.RecordGroup;
import io.rowlock.connector.sql.Rollbacks;
import io.rowlock.positions.Inbox;
import io.rowlock.positions.InboxRecord;
import io.rowlock.positions.Original;
import io.rowlock.positions.Rewinds;
import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.SqlSession;
import io.smallrye.mutiny.Uni;
import java.lang.System.Logger.Level;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** A reserved record, until the application has acknowledged its message. With {@code @Retry}, it serves several transactions in turn. */
final class InboxClaim implements ClaimAttempt {
    private static final System.Logger LOG = System.getLogger(InboxClaim.class.getName());

    private final Inbox inbox;
    private final Database database;
    private final InboxRecord record;

    /** Whether the record is processed, or belongs to another worker. */
    private volatile boolean isDone;

    private volatile boolean owesRelease;

    private volatile @Nullable Throwable problem;
    private volatile @Nullable Throwable failure;

    InboxClaim(Inbox inbox, Database database, InboxRecord record) {
        this.inbox = inbox;
        this.database = database;
        this.record = record;
    }

    IncomingRecord incoming() {
        return IncomingRecord.of(
                new TopicPartition(inbox.topic(), record.partition()),
                record.offset(),
                record.timestamp(),
                copy(record.key()),
                copy(record.value()),
                record.headers().stream()
                        .map(each -> new RecordHeader(each.name(), copy(each.value())))
                        .toList(),
                record.attempts() + 1);
    }

    /** A method may change its arrays, and a failed group delivers its records again. */
    private static byte @Nullable [] copy(byte @Nullable [] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    InboxRecord record() {
        return record;
    }

    /** Returns why the attempt has not committed. */
    Throwable reason(@Nullable Throwable nacked) {
        return nacked == null ? Objects.requireNonNullElseGet(failure, () -> Rollbacks.marked(null)) : nacked;
    }

    /** Returns why an acknowledged record is not processed, or null. */
    @Nullable
    Throwable hiddenFailure() {
        return isDone ? null : reason(problem);
    }

    @Override
    public RecordGroup.Claims followers() {
        List<InboxRecord> joined = new ArrayList<>();
        return new RecordGroup.Claims() {
            @Override
            public boolean add(Message<?> joining) {
                return joined.add(joining.getMetadata(InboxClaim.class).orElseThrow().record);
            }

            @Override
            public CompletionStage<Boolean> advance(SqlSession session) {
                return InboxRecord.takeAll(session, inbox, joined);
            }
        };
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public CompletionStage<Boolean> advance(SqlSession session) {
        return record.take(session).thenCompose(isTaken -> {
            isDone = !isTaken;
            Original original = record.original(inbox);
            return isTaken && original != null
                    ? Rewinds.admitsCopy(session, inbox.group(), original)
                    : CompletableFuture.completedFuture(isTaken);
        });
    }

    @Override
    public void committed() {
        isDone = true;
    }

    /** Deletes a record that is not for this channel. If the database fails, the attempt does not count. */
    Uni<Void> skip() {
        return database.inOwnTransaction(record::take)
                .replaceWithVoid()
                .onFailure()
                .recoverWithUni(cause -> release(cause, SqlFailures.isConflict(cause)));
    }

    /** Returns the attempt if the record was not at fault, and that has not succeeded yet. An expired reservation would count as a crash. */
    Uni<Void> releaseIfOwed() {
        return owesRelease
                ? database.inOwnTransaction(record::release)
                        .invoke(() -> owesRelease = false)
                        .replaceWithVoid()
                : Uni.createFrom().voidItem();
    }

    private Uni<Void> release(Throwable cause, boolean isRoutine) {
        owesRelease = true;
        LOG.log(Level.DEBUG, () -> "The attempt for " + incoming() + " does not count", cause);
        return releaseIfOwed()
                .chain(() -> isRoutine
                        ? Uni.createFrom().voidItem()
                        : Uni.createFrom().<Void>failure(cause));
    }

    @Override
    public void failed(Throwable cause) {
        failure = cause;
    }

    @Override
    public void failedEarly(Throwable cause) {
        problem = cause;
    }

    /**
     * Counts the attempt unless it has committed, or the application is stopping. Fails if the database was at fault.
     *
     * @param nacked null after an ack
     */
    Uni<Void> settle(@Nullable Throwable nacked, boolean isStopping) {
        Throwable early = problem;
        if (isDone) {
            if (nacked != null) {
                LOG.log(
                        Level.WARNING,
                        "Inbox " + inbox.name() + " does not retry " + incoming() + ", whose transaction has committed",
                        nacked);
            }
            return Uni.createFrom().voidItem();
        } else if (early != null) {
            return release(early, SqlFailures.isConflict(early));
        }
        Throwable reason = reason(nacked);
        if (isStopping || SqlFailures.isTransient(reason)) {
            return release(
                    new SQLTransientException(
                            "The attempt for " + incoming() + " does not count: " + SqlFailures.of(reason), reason),
                    isStopping || SqlFailures.isConflict(reason));
        }
        LOG.log(
                Level.WARNING,
                "Attempt " + (record.attempts() + 1) + " for " + incoming() + " in inbox " + inbox.name() + " failed",
                reason);
        return database.inOwnTransaction(session -> record.retry(session, reason))
                .replaceWithVoid();
    }
}
