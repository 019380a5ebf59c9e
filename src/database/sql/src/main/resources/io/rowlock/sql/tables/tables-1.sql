-- The tables and views of the outbox, positions, scheduled records and sinks.

-- With a larger cache, a session could use an id below that of a transaction that has already committed.
CREATE SEQUENCE IF NOT EXISTS rowlock.outbox_id CACHE 1;

-- New rows are in the lane ''. The relay moves the rows of a blocked partition to the lane '<topic id>:<partition>'.
-- Vacuum does not truncate the table, because that would lock out applications.
CREATE TABLE IF NOT EXISTS rowlock.outbox (
    id bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    lane text COLLATE "C" NOT NULL DEFAULT '',
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    PRIMARY KEY (lane, id)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

CREATE TABLE IF NOT EXISTS rowlock.outbox_parked (
    id bigint PRIMARY KEY,
    created_at timestamptz NOT NULL,
    size integer NOT NULL,
    partition integer,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    reason text NOT NULL,
    message text NOT NULL,
    parked_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

-- The unconfirmed batch of each partition. Its rows are in the lane '' or in the batch's lane.
CREATE TABLE IF NOT EXISTS rowlock.outbox_batch (
    lane text COLLATE "C" PRIMARY KEY,
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    leader_epoch integer NOT NULL,
    high_watermark bigint NOT NULL,
    row_ids bigint[] NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

-- The lease of the node that relays this outbox. Each write of the relay increments the token.
CREATE TABLE IF NOT EXISTS rowlock.outbox_relay (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    cluster_id text NOT NULL,
    node_id integer NOT NULL,
    token bigint NOT NULL,
    server_started_at timestamptz NOT NULL,
    lease_until timestamptz NOT NULL
) WITH (fillfactor = 30);

CREATE OR REPLACE VIEW rowlock.v_outbox_backlog AS
SELECT topic, count(*) AS records, sum(size) AS bytes, clock_timestamp() - min(created_at) AS age,
    coalesce(pg_catalog.array_agg(DISTINCT nullif(split_part(lane, ':', 2), '')::integer) FILTER (WHERE lane <> ''), '{}') AS blocked_partitions
FROM rowlock.outbox
GROUP BY topic
ORDER BY topic;

CREATE OR REPLACE VIEW rowlock.v_outbox_parked AS
SELECT id, topic, partition, key, value, header_keys, header_values, role_name, created_at, parked_at, reason, message
FROM rowlock.outbox_parked
ORDER BY id;

CREATE OR REPLACE VIEW rowlock.v_outbox_relay AS
SELECT cluster_id, node_id, lease_until > clock_timestamp() AS alive, lease_until
FROM rowlock.outbox_relay;

CREATE TABLE IF NOT EXISTS rowlock.consumer_position (
    group_id text NOT NULL,
    topic text NOT NULL,
    partition_index integer NOT NULL,
    next_offset bigint,
    topic_id uuid,
    leader_epoch integer,
    version bigint NOT NULL DEFAULT 0,
    updated_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (group_id, topic, partition_index)
) WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_truncate = false);

CREATE OR REPLACE VIEW rowlock.v_positions AS
SELECT group_id, topic, partition_index AS partition, next_offset, leader_epoch, updated_at, topic_id
FROM rowlock.consumer_position
ORDER BY group_id, topic, partition_index;

-- A batch lives for milliseconds, so compressing its row ids would only cost time.
ALTER TABLE rowlock.outbox_batch SET (toast_tuple_target = 8160);

-- A position without a topic id does not show whether it was moved, so each move is recorded.
CREATE TABLE IF NOT EXISTS rowlock.position_move (
    topic_id uuid NOT NULL,
    boundaries bigint[] NOT NULL,
    moved_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

-- The number orders the records that have the same due time.
CREATE TABLE IF NOT EXISTS rowlock.scheduled (
    due timestamptz NOT NULL,
    number bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    id text COLLATE "C" CONSTRAINT scheduled_pkey PRIMARY KEY,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[]
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, vacuum_index_cleanup = on, vacuum_truncate = false);

-- CREATE INDEX IF NOT EXISTS would wait for the applications' open transactions even if the index exists.
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.scheduled_due') IS NULL THEN
        CREATE INDEX scheduled_due ON rowlock.scheduled (due, number);
    END IF;
END
$$;

CREATE OR REPLACE VIEW rowlock.v_scheduled AS
SELECT id, due, topic, partition, key, value, header_keys, header_values, role_name, created_at
FROM rowlock.scheduled
ORDER BY due, number;

-- Each write of a node compares and replaces the token. It is random, so a database that lost writes never repeats one.
CREATE TABLE IF NOT EXISTS rowlock.sink (
    id bigint PRIMARY KEY DEFAULT nextval('rowlock.outbox_id'),
    token bigint NOT NULL DEFAULT 0,
    topic_id uuid,
    active boolean NOT NULL DEFAULT true,
    mode text NOT NULL,
    topic text NOT NULL,
    role_name text NOT NULL,
    target_topic text UNIQUE,
    target_table regclass UNIQUE,
    problem text
) WITH (fillfactor = 30, vacuum_truncate = false);

-- leader_epoch is that of the record before next_offset, or -1. end_offset is the last stable offset at the time of the write.
CREATE TABLE IF NOT EXISTS rowlock.sink_position (
    sink_id bigint NOT NULL REFERENCES rowlock.sink ON DELETE CASCADE,
    partition integer NOT NULL,
    leader_epoch integer NOT NULL,
    next_offset bigint NOT NULL,
    end_offset bigint NOT NULL,
    PRIMARY KEY (sink_id, partition)
) WITH (fillfactor = 50, vacuum_truncate = false);

CREATE TABLE IF NOT EXISTS rowlock.sink_parked (
    id bigint PRIMARY KEY DEFAULT nextval('rowlock.outbox_id'),
    sink_id bigint NOT NULL REFERENCES rowlock.sink ON DELETE CASCADE,
    record_offset bigint NOT NULL,
    parked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    partition integer NOT NULL,
    key bytea,
    value bytea,
    reason text NOT NULL,
    message text NOT NULL
);

CREATE OR REPLACE VIEW rowlock.v_sinks AS
SELECT s.topic, s.mode, coalesce(s.target_topic, s.target_table::text) AS target, s.role_name, s.problem,
    (SELECT pg_catalog.sum(greatest(p.end_offset - p.next_offset, 0))::bigint FROM rowlock.sink_position AS p WHERE p.sink_id = s.id) AS lag,
    (SELECT pg_catalog.count(*) FROM rowlock.sink_parked AS p WHERE p.sink_id = s.id) AS parked_records
FROM rowlock.sink AS s
WHERE s.active
ORDER BY s.topic, s.id;

CREATE OR REPLACE VIEW rowlock.v_sink_parked AS
SELECT p.id, s.topic, coalesce(s.target_topic, s.target_table::text) AS target, p.partition, p.record_offset, p.key, p.value,
    p.parked_at, p.reason, p.message
FROM rowlock.sink_parked AS p JOIN rowlock.sink AS s ON s.id = p.sink_id
ORDER BY p.id;
