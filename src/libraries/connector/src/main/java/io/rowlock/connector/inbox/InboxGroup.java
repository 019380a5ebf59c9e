package io.rowlock.connector.inbox;

import io.rowlock.connector.sql.RecordGroup;
import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.InboxRecord;
import io.rowlock.positions.InboxReservations;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** The reserved records that may join the transaction of an inbox's record, with {@code records-per-transaction}. Thread-safe. */
final class InboxGroup {

    private static final System.Logger LOG = System.getLogger(InboxGroup.class.getName());

    private final GroupLimit limit;
    private final InboxReservations reservations;
    private final List<InboxClaim> following;
    private final Function<InboxClaim, Message<?>> messages;
    private final RecordGroup group;

    /** The records that have left the reservations. */
    private final List<InboxRecord> begun = new CopyOnWriteArrayList<>();

    /** @param following the claims of the next reserved records */
    InboxGroup(
            GroupLimit limit,
            InboxReservations reservations,
            List<InboxClaim> following,
            Function<InboxClaim, Message<?>> messages) {
        this.limit = limit;
        this.reservations = reservations;
        this.following = following;
        this.messages = messages;
        this.group = new RecordGroup(limit, this::next);
    }

    /** The metadata of the first record's message. */
    RecordGroup metadata() {
        return group;
    }

    private @Nullable Message<?> next() {
        if (begun.size() == following.size() || reservations.next() == null) {
            return null;
        }
        InboxClaim claim = following.get(begun.size());
        begun.add(claim.record());
        try {
            return messages.apply(claim);
        } catch (RuntimeException e) {
            // Its attempt fails when it is delivered by itself.
            LOG.log(System.Logger.Level.DEBUG, () -> "Cannot read " + claim.incoming() + ", so it joins no group", e);
            return null;
        }
    }

    /** Puts the records back that have not committed, and returns the number of the others, without the first. */
    int end() {
        int committed = group.isCommitted() ? group.joined() : 0;
        reservations.putBack(List.copyOf(begun).subList(committed, begun.size()));
        return committed;
    }

    /** Whether the transaction has failed with several records, so that the first one may not be at fault. */
    boolean hasFailed() {
        return group.joined() > 0 && !group.isCommitted();
    }

    /** Puts the first record back too, and returns how many records its next transaction may have. */
    int repeat(InboxClaim first, @Nullable Throwable nacked) {
        reservations.putBack(List.of(first.record()));
        return group.onFailure(first.reason(nacked));
    }

    void onSuccess() {
        limit.onCommit(1 + group.joined());
    }
}
