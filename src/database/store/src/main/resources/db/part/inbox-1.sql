-- Inboxes: sinks whose records workers take in their own transactions. This part has their tables and views.

-- Workers read this row and not the sink's, which changes with each write.
CREATE TABLE IF NOT EXISTS rowlock.inbox (
    name text PRIMARY KEY,
    sink_id bigint NOT NULL UNIQUE REFERENCES rowlock.sink ON DELETE CASCADE,
    topic text NOT NULL,
    max_attempts integer NOT NULL,
    backoff interval NOT NULL,
    dead_letter_topic text,
    from_group text,
    creator text NOT NULL,
    workers text[] NOT NULL DEFAULT '{}',
    created_at timestamptz NOT NULL DEFAULT pg_catalog.now()
);

-- The records of a key form a list, and only its first record is ever removed. Each later one waits in one of two ways:
-- it has no due time and is the next_id of its predecessor, or it names its predecessor in after_id.
-- A held record is due at infinity. key_hash includes the sink's id.
CREATE TABLE IF NOT EXISTS rowlock.inbox_record (
    id bigint PRIMARY KEY,
    sink_id bigint NOT NULL,
    due timestamptz,
    next_id bigint,
    after_id bigint,
    record_offset bigint NOT NULL,
    record_millis bigint NOT NULL,
    partition integer NOT NULL,
    size integer NOT NULL,
    attempts integer NOT NULL DEFAULT 0,
    is_reserved boolean NOT NULL DEFAULT false,
    last_error text,
    key_hash bytea,
    key bytea,
    value bytea,
    headers jsonb
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

DO $$
DECLARE
    highest bigint := (SELECT pg_catalog.max(id) FROM rowlock.inbox_record);
BEGIN
    IF pg_catalog.to_regclass('rowlock.inbox_record_due') IS NULL THEN
        CREATE INDEX inbox_record_due ON rowlock.inbox_record (sink_id, due);
        CREATE INDEX inbox_record_last ON rowlock.inbox_record (key_hash) WHERE next_id IS NULL AND key_hash IS NOT NULL;
    END IF;
    -- As in outbox-2.sql.
    PERFORM pg_catalog.setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
END
$$;

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.open_inbox(
    name text, topic text, max_attempts integer DEFAULT 20, backoff interval DEFAULT '1 s', dead_letter_topic text DEFAULT NULL,
    from_group text DEFAULT NULL, start_offsets bigint[] DEFAULT NULL)
RETURNS void LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

CREATE OR REPLACE VIEW rowlock.v_inbox_keys AS
SELECT i.name AS inbox, i.topic, r.id, r.key,
    CASE WHEN r.due = 'infinity' THEN 'held' WHEN r.last_error IS NULL THEN 'ready' ELSE 'waiting' END AS state,
    k.records, r.attempts, nullif(r.due, 'infinity') AS due, r.last_error, r.partition, r.record_offset, r.value
FROM rowlock.inbox AS i, LATERAL (
    SELECT pg_catalog.min(id) AS id, pg_catalog.count(*) AS records FROM rowlock.inbox_record WHERE sink_id = i.sink_id
    GROUP BY coalesce(key_hash, pg_catalog.int8send(id))) AS k,
    LATERAL (SELECT * FROM rowlock.inbox_record WHERE id = k.id LIMIT 1) AS r;
COMMENT ON VIEW rowlock.v_inbox_keys IS 'The first record of each key in an inbox, and each record without a key';

CREATE OR REPLACE VIEW rowlock.v_inboxes AS
SELECT i.name, i.topic, s.topic IS NOT NULL AS is_open, r.*, s.lag, s.problem, i.max_attempts, i.backoff, i.dead_letter_topic, i.from_group,
    i.creator, i.workers,
    (SELECT pg_catalog.jsonb_object_agg(partition, next_offset) FROM rowlock.sink_position WHERE sink_id = i.sink_id) AS next_offsets
FROM rowlock.inbox AS i LEFT JOIN rowlock.v_sinks AS s ON s.target = 'inbox ' || i.name, LATERAL (
    SELECT pg_catalog.count(*) AS records, coalesce(pg_catalog.sum(size), 0) AS bytes,
        pg_catalog.count(last_error) FILTER (WHERE due < 'infinity') AS waiting_keys, pg_catalog.count(*) FILTER (WHERE due = 'infinity') AS held_keys
    FROM rowlock.inbox_record WHERE sink_id = i.sink_id) AS r
ORDER BY i.name;
COMMENT ON VIEW rowlock.v_inboxes IS 'The inboxes of this database';

REVOKE ALL ON FUNCTION rowlock.open_inbox FROM PUBLIC;
