package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.transaction.EndTransactionMarker;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A link's access to the leader's log of a partition. It also decides when that log is read-only for everybody else.
 *
 * <p>Any thread may call the public methods. Their results complete on the owner, and never exceptionally.
 */
public final class LinkedLog {

    private static final Duration BOUNDARY_TIMEOUT = Duration.ofSeconds(5);
    private static final short ACKS_LEADER = 1;

    /**
     * The leader's state after it has written all earlier appends.
     *
     * @param boundary the boundary of the topic's current copy, even if it is not committed yet
     */
    public record State(PartitionView view, @Nullable LinkBoundary boundary, boolean readOnly, boolean sealed) {}

    private final Partition partition;
    private final ReplicaLog log;
    private volatile long copiedUntilMillis = -1;

    LinkedLog(Partition partition, ReplicaLog log) {
        this.partition = partition;
        this.log = log;
    }

    /**
     * Whether the log still belongs to the source. The boundary decides, and not the metadata, which a restore may have rolled back.
     * A record of a local producer follows the boundary, so no replica has that record without it.
     */
    public boolean isReadOnly() {
        LinkedTopic link = partition.settings().link();
        return link != null
                && lacksLastBoundary(link)
                && link.needsBoundary(partition.key().index(), log.startOffset());
    }

    /** A log may end between the two boundaries that an uncleanly elected leader writes. */
    private boolean lacksLastBoundary(LinkedTopic link) {
        LinkBoundary last = boundary(link);
        return last == null || (last.offset() < storedBoundary(link) && last.offset() + 1 == log.endOffset());
    }

    /** The boundary's offset in the metadata, or -1. */
    private long storedBoundary(LinkedTopic link) {
        int index = partition.key().index();
        return index < link.boundaries().size() ? link.boundaries().get(index) : -1;
    }

    private @Nullable LinkBoundary boundary(@Nullable LinkedTopic link) {
        LinkBoundary last = log.boundary();
        return link != null && last != null && last.copyId().equals(link.copyId()) ? last : null;
    }

    /** Rejects an append that a link, a seal or a deletion forbids. Returns whether it did. */
    boolean reject(PartitionAppend append) {
        LinkedTopic link = partition.settings().link();
        String topic = partition.key().topic();
        if (link != null && append.origin() != AppendOrigin.LINK && isReadOnly()) {
            append.reject(
                    link.state() == LinkedTopic.State.COPYING
                            ? ErrorCode.POLICY_VIOLATION
                            : ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "topic " + topic + " is read-only, because the link " + link.link()
                            + " copies it. Produce to the source, or run rowlock link promote");
            return true;
        }
        if (partition.settings().remote().deleting() && append.origin() != AppendOrigin.COORDINATOR) {
            // A transaction must abort instead of retrying, because the last upload ends at an open one.
            append.reject(
                    append.transaction() != null ? ErrorCode.POLICY_VIOLATION : ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "topic " + topic + " is being deleted");
            return true;
        }
        if (partition.settings().sealed() && append.origin() == AppendOrigin.CLIENT) {
            append.reject(
                    ErrorCode.POLICY_VIOLATION,
                    "topic " + topic
                            + " is sealed for a move to another cluster. Produce there, or run rowlock link unseal");
            return true;
        }
        return false;
    }

    /** The time before which the copy has all records and trims of its source, or -1. */
    public long copiedUntilMillis() {
        return copiedUntilMillis;
    }

    public void onCopiedUntil(long millis) {
        copiedUntilMillis = millis;
    }

    /** Completes with null unless this replica is the leader. */
    public CompletionStage<@Nullable State> state() {
        CompletableFuture<@Nullable State> result = new CompletableFuture<>();
        asLeader(
                leader -> {
                    PartitionSettings settings = partition.settings();
                    result.complete(
                            new State(partition.view(), boundary(settings.link()), isReadOnly(), settings.sealed()));
                },
                () -> result.complete(null));
        return result;
    }

    /**
     * Appends batches of the source. Completes when this replica has confirmed them.
     *
     * @param logEnd the offset at which the log must end
     * @param batches validated, and stamped with {@code leaderEpoch}; this method takes over the reference
     */
    public CompletionStage<AppendOutcome> append(UUID copyId, int leaderEpoch, long logEnd, ByteBuf batches) {
        CompletableFuture<AppendOutcome> result = new CompletableFuture<>();
        PartitionAppend append = newAppend(batches, ACKS_LEADER, result);
        Runnable reject = () -> append.reject(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader or its log has changed");
        asLeader(
                leader -> {
                    if (isCopying(copyId) && leader.epoch() == leaderEpoch && log.endOffset() == logEnd) {
                        partition.stageNow(append);
                    } else {
                        reject.run();
                    }
                },
                reject);
        return result;
    }

    /**
     * Restarts an empty log at the base offset of the source's batch that contains its start, so that it can take that batch. Does
     * nothing if the leader or its log has changed.
     *
     * <p>The log start follows the source's, which may be inside a batch. A power loss or an unclean election can then leave the leader
     * with that start, but without that batch.
     */
    public CompletionStage<Void> restartAtBatch(UUID copyId, int leaderEpoch, long baseOffset) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        partition.maintenance().runExclusively(() -> {
            try {
                LeaderRole leader = partition.writableLeader();
                if (leader != null
                        && leader.epoch() == leaderEpoch
                        && isCopying(copyId)
                        && log.startOffset() == log.endOffset()) {
                    leader.restartAtBatch(baseOffset);
                }
            } finally {
                done.complete(null);
            }
        });
        return done;
    }

    private boolean isCopying(UUID copyId) {
        LinkedTopic link = partition.settings().link();
        return link != null
                && link.copyId().equals(copyId)
                && link.state() == LinkedTopic.State.COPYING
                && boundary(link) == null;
    }

    /**
     * Aborts the open transactions and appends the boundary, if the topic has left the copying state and the log lacks it. Call it again
     * until {@link #state} shows a boundary.
     *
     * @return the producers whose transactions it has aborted
     */
    public CompletionStage<List<ActiveProducer>> writeBoundary() {
        CompletableFuture<List<ActiveProducer>> aborted = new CompletableFuture<>();
        asLeader(
                leader -> {
                    LinkedTopic link = partition.settings().link();
                    boolean due = link != null && link.state() != LinkedTopic.State.COPYING && isReadOnly();
                    aborted.complete(link != null && due ? stageBoundary(link, leader.epoch()) : List.of());
                },
                () -> aborted.complete(List.of()));
        return aborted;
    }

    private List<ActiveProducer> stageBoundary(LinkedTopic link, int leaderEpoch) {
        List<ActiveProducer> open = log.openTransactions();
        long now = partition.owner().clock().wallMillis();
        long offset = log.endOffset();
        List<ByteBuf> batches = new ArrayList<>();
        for (ActiveProducer producer : open) {
            RecordBatch marker =
                    new RecordBatch(new EndTransactionMarker(false, Math.max(0, producer.coordinatorEpoch()))
                            .toBatch(producer.producerId(), producer.epoch(), now));
            marker.setBaseOffset(offset++);
            marker.setPartitionLeaderEpoch(leaderEpoch);
            batches.add(marker.buffer());
        }
        LinkBoundary earlier = boundary(link);
        long copiedEnd = earlier == null ? log.endOffset() : earlier.copiedEnd();
        batches.add(new LinkBoundary(link.copyId(), copiedEnd, offset).toBatch(leaderEpoch, now));
        long stored = storedBoundary(link);
        if (stored > offset) {
            // Without the second boundary, a replica that starts between the two offsets would write one behind local
            // records. Without the first, followers would start this epoch later than the leader.
            batches.add(new LinkBoundary(link.copyId(), copiedEnd, stored).toBatch(leaderEpoch, now));
        }
        ByteBuf all = Unpooled.copiedBuffer(batches.toArray(ByteBuf[]::new));
        return partition.stageNow(newAppend(all, PartitionAppend.ACKS_ALL, new CompletableFuture<>()))
                ? open
                : List.of();
    }

    private PartitionAppend newAppend(ByteBuf batches, short acks, CompletableFuture<AppendOutcome> result) {
        long deadline = partition.owner().nowNanos() + BOUNDARY_TIMEOUT.toNanos();
        PartitionAppend append = new PartitionAppend(partition, batches, acks, deadline, result::complete);
        append.setOrigin(AppendOrigin.LINK);
        return append;
    }

    /** Runs {@code task} with nothing staged. Runs {@code otherwise} if this replica is not a writable leader, or if the task fails. */
    private void asLeader(Consumer<LeaderRole> task, Runnable otherwise) {
        partition.owner().execute(() -> {
            try {
                partition.writeStaged();
                LeaderRole leader = partition.writableLeader();
                if (leader != null) {
                    task.accept(leader);
                    return;
                }
            } catch (RuntimeException | Error e) {
                partition.fail("internal error", e);
            }
            otherwise.run();
        });
    }
}
