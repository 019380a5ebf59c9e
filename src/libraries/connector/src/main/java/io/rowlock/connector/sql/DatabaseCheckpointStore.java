package io.rowlock.connector.sql;

import io.rowlock.client.TopicPartition;
import io.rowlock.connector.CheckpointStore;
import io.rowlock.connector.commit.UnusableCheckpointException;
import io.rowlock.positions.PositionKey;
import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.SqlSession;
import io.rowlock.positions.SqlWork;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Implements {@code checkpoint.state-store=database}: one row for each partition, in a table of the application's own schema. */
public final class DatabaseCheckpointStore implements CheckpointStore {

    private static final System.Logger LOG = System.getLogger(DatabaseCheckpointStore.class.getName());

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    /** IF NOT EXISTS alone would need the right to create tables even if this one exists, and fails if two instances start together. */
    private static final String CREATE = """
            DO $$ BEGIN
                IF to_regclass('rowlock_checkpoint') IS NULL THEN
                    PERFORM pg_advisory_xact_lock(hashtext('rowlock_checkpoint'));
                    CREATE TABLE IF NOT EXISTS rowlock_checkpoint (
                        group_id text, topic text, partition integer, next_offset bigint NOT NULL, state bytea, topic_id uuid,
                        PRIMARY KEY (group_id, topic, partition));
                END IF;
            END $$
            """;

    private static final String LOAD =
            "SELECT next_offset, state, topic_id FROM rowlock_checkpoint WHERE group_id = ? AND topic = ? AND partition = ?";
    private static final String SAVE = """
            INSERT INTO rowlock_checkpoint (group_id, topic, partition, next_offset, state, topic_id) VALUES (?, ?, ?, ?, ?::bytea, ?::uuid)
            ON CONFLICT (group_id, topic, partition) DO UPDATE SET next_offset = excluded.next_offset, state = excluded.state, topic_id = excluded.topic_id
            """;

    private final Database database;
    private final String group;

    public DatabaseCheckpointStore(Database database, String group) {
        this.database = database;
        this.group = group;
    }

    /**
     * Checks the setup at the start. Blocks. A database that is down passes, because each load repeats the check.
     *
     * @throws UnusableCheckpointException if the setup is wrong
     */
    public void checkIfReachable(Collection<String> topics) {
        try {
            prepare(topics).await().atMost(START_TIMEOUT);
        } catch (UnusableCheckpointException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The checkpoints of group " + group + " are unreachable", e);
        }
    }

    /** The table commits first, so that an operator can fill it after the check has failed. */
    private Uni<?> prepare(Collection<String> topics) {
        return run(session -> session.query(CREATE))
                .chain(() -> run(session -> QuarkusCheckpoints.uncopied(session, group, topics)))
                .invoke(uncopied -> {
                    if (!uncopied.isEmpty()) {
                        throw new UnusableCheckpointException(
                                "Group " + group
                                        + " has newer states in Quarkus' state store than in rowlock_checkpoint: "
                                        + uncopied
                                        + ". Copy them as docs/develop/connector.md describes, or delete them",
                                null);
                    }
                });
    }

    @Override
    public Uni<Map<TopicPartition, Checkpoint>> load(Set<TopicPartition> partitions) {
        return prepare(partitions.stream().map(TopicPartition::topic).distinct().toList())
                .chain(() -> run(session -> read(session, partitions)));
    }

    private CompletionStage<Map<TopicPartition, Checkpoint>> read(SqlSession session, Set<TopicPartition> partitions) {
        Map<TopicPartition, Checkpoint> found = new HashMap<>();
        return SqlSession.forEach(
                        partitions,
                        id -> session.query(LOAD, group, id.topic(), id.partition())
                                .thenAccept(rows -> rows.forEach(row ->
                                        found.put(id, new Checkpoint((Long) row[0], (byte[]) row[1], (UUID) row[2])))))
                .thenApply(done -> found);
    }

    @Override
    public Uni<Void> save(Map<TopicPartition, Checkpoint> checkpoints) {
        Map<PositionKey, Checkpoint> inLockOrder = new TreeMap<>();
        checkpoints.forEach((id, checkpoint) -> inLockOrder.put(new PositionTypes(group).key(id), checkpoint));
        return run(session -> SqlSession.forEach(
                        inLockOrder.entrySet(), each -> write(session, each.getKey(), each.getValue())))
                .replaceWithVoid();
    }

    private static CompletionStage<?> write(SqlSession session, PositionKey key, Checkpoint checkpoint) {
        return session.query(
                SAVE,
                key.group(),
                key.topic(),
                key.partition(),
                checkpoint.offset(),
                checkpoint.state(),
                checkpoint.topicId());
    }

    private <T> Uni<T> run(SqlWork<T> work) {
        return database.inOwnTransaction(work)
                .onFailure(SqlFailures::isPermanent)
                .transform(failure -> new UnusableCheckpointException(
                        "Group " + group
                                + " cannot use the table rowlock_checkpoint. Create it in PostgreSQL and grant access,"
                                + " as docs/develop/connector.md describes: "
                                + SqlFailures.of(failure).getMessage(),
                        failure));
    }
}
