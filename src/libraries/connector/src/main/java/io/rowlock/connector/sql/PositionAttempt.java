package io.rowlock.connector.sql;

import io.rowlock.connector.sql.RecordClaim.State;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.Positions;
import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.SqlSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Message;

/** The attempt of one transaction to advance the positions past a message. Unless it commits, the channel delivers the records again. */
final class PositionAttempt implements ClaimAttempt {

    private final List<RecordClaim> claims;
    private final Map<PositionKey, List<RecordClaim>> ranges = new TreeMap<>();

    PositionAttempt(List<RecordClaim> claims) {
        this.claims = claims;
        for (RecordClaim claim : claims) {
            claim.state = State.UNCOMMITTED;
            claim.problem = null;
            claim.failure = null;
            claim.wasNew = false;
            ranges.computeIfAbsent(claim.partition.key, key -> new ArrayList<>())
                    .add(claim);
        }
        ranges.replaceAll((key, own) -> own.get(0).partition.withFailed(own));
    }

    static List<RecordClaim> claims(Message<?> message) {
        return message.getMetadata(RecordClaim.Batch.class)
                .map(RecordClaim.Batch::claims)
                .or(() -> message.getMetadata(RecordClaim.class).map(List::of))
                .orElse(List.of());
    }

    @Override
    public boolean isCurrent() {
        return claims.stream().allMatch(claim -> claim.partition.isActive());
    }

    @Override
    public Database database() {
        return claims.get(0).partition.database;
    }

    @Override
    public CompletionStage<Boolean> advance(SqlSession session) {
        List<Boolean> areNew = new ArrayList<>();
        return SqlSession.forEach(
                        ranges.values(),
                        range -> RecordClaim.advance(session, range).thenAccept(areNew::add))
                .thenCompose(done ->
                        Positions.allOrNone(areNew) ? admit(session) : CompletableFuture.completedFuture(false));
    }

    /** A copy is always alone in its message. */
    private CompletionStage<Boolean> admit(SqlSession session) {
        RecordClaim first = claims.get(0);
        if (claims.stream().anyMatch(claim -> claim.hasSent() != first.hasSent())) {
            throw SqlFailures.raise("A rewind has replayed a part of the batch", "40001");
        }
        return first.admit(session);
    }

    @Override
    public void committed() {
        ranges.values().forEach(range -> range.forEach(claim -> claim.state = State.COMMITTED));
    }

    @Override
    public RecordGroup.Claims followers() {
        List<RecordClaim> all = new ArrayList<>(claims);
        return new RecordGroup.Claims() {
            /** Offsets go back after a truncation, and the position must then move by itself. */
            @Override
            public boolean add(Message<?> joining) {
                RecordClaim claim = claims(joining).get(0);
                return claim.partition.isActive() && claim.follows(all.get(all.size() - 1)) && all.add(claim);
            }

            @Override
            public CompletionStage<Boolean> advance(SqlSession session) {
                return all.get(0).advanceThrough(session, all.get(all.size() - 1));
            }

            @Override
            public void committed() {
                for (RecordClaim claim : all.subList(1, all.size())) {
                    claim.wasNew = true;
                    claim.state = State.COMMITTED;
                }
            }
        };
    }

    @Override
    public void failedEarly(Throwable problem) {
        claims.forEach(claim -> claim.problem = problem);
    }

    @Override
    public void failed(Throwable failure) {
        claims.forEach(claim -> claim.failure = failure);
    }
}
