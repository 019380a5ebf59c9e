-- The state of rowlock.rewind and of intakes. The cluster's database has these tables too. Creating them locks nothing.

-- The last rewind of a partition covers the offsets from start_offset to before end_offset. Both are 0 without a rewind.
-- log_start is the partition's first offset, as its consumer has last reported it.
CREATE TABLE IF NOT EXISTS rowlock.position_replay (
    group_id text,
    topic text,
    partition integer,
    log_start bigint NOT NULL DEFAULT 0,
    start_offset bigint NOT NULL DEFAULT 0,
    end_offset bigint NOT NULL DEFAULT 0,
    is_running boolean NOT NULL DEFAULT false,
    sends_again boolean NOT NULL DEFAULT false,
    cancel_result boolean,
    PRIMARY KEY (group_id, topic, partition)
);

-- The records that a group has passed without processing them, because they became retries or dead letters.
-- With awaits_replay, a replay delivers the record itself, so its copy is outdated. has_sent is true if it has failed only in a replay.
CREATE TABLE IF NOT EXISTS rowlock.position_failure (
    group_id text,
    topic text,
    partition integer,
    record_offset bigint,
    has_sent boolean NOT NULL,
    awaits_replay boolean NOT NULL,
    PRIMARY KEY (group_id, topic, partition, record_offset)
);

-- The first offsets of the partitions that positions or inboxes refer to, as the nodes have last reported them. A missing row means 0.
CREATE TABLE IF NOT EXISTS rowlock.partition_start (topic text, partition integer, log_start bigint NOT NULL, PRIMARY KEY (topic, partition));

-- What rowlock.cancel has returned to a consumer, for as long as the topic has the record. The record is the first of its transaction,
-- and with is_alone the only one. With awaits_replay, the running replay has not received this result yet.
CREATE TABLE IF NOT EXISTS rowlock.cancel_result (
    record_offset bigint,
    number bigint DEFAULT nextval('rowlock.outbox_id'),
    partition integer,
    result boolean NOT NULL,
    is_alone boolean NOT NULL,
    awaits_replay boolean NOT NULL DEFAULT false,
    topic text,
    group_id text NOT NULL,
    id text NOT NULL,
    role_name text NOT NULL,
    PRIMARY KEY (topic, partition, record_offset, number)
);
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.cancel_result_awaited') IS NULL THEN
        CREATE INDEX cancel_result_awaited ON rowlock.cancel_result (id, topic, number) WHERE awaits_replay;
    END IF;
END
$$;

-- The commands of an intake that a record in another partition may still precede. stored_millis is the time of the write, by the node's clock.
-- The kind is "cancel" for an id's last cancellation in a partition, "pending" for the record that has the id, or "duplicate" for a parked one.
CREATE TABLE IF NOT EXISTS rowlock.intake_command (
    sink_id bigint,
    stored_millis bigint,
    record_offset bigint,
    record_millis bigint NOT NULL,
    due_millis bigint,
    partition integer,
    target_partition integer,
    kind text NOT NULL,
    id text COLLATE "C" NOT NULL,
    PRIMARY KEY (sink_id, stored_millis, partition, record_offset)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, vacuum_index_cleanup = on, vacuum_truncate = false);
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.intake_command_id') IS NULL THEN
        CREATE INDEX intake_command_id ON rowlock.intake_command (id, kind);
    END IF;
END
$$;

-- An intake that rowlock.reopen_intake has opened skips the records from before due_from, until it has reached the end of their partition.
CREATE TABLE IF NOT EXISTS rowlock.intake_start (sink_id bigint PRIMARY KEY, due_from timestamptz NOT NULL, read_partitions integer[] NOT NULL);
