-- Sinks, which copy a topic into this database, and their first kind: the intake of scheduled records.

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

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.open_intake(topic text) RETURNS text
LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

CREATE OR REPLACE VIEW rowlock.v_sinks AS
SELECT s.topic, s.mode, coalesce(s.target_topic, s.target_table::text) AS target, s.role_name, s.problem,
    (SELECT pg_catalog.sum(greatest(p.end_offset - p.next_offset, 0))::bigint FROM rowlock.sink_position AS p WHERE p.sink_id = s.id) AS lag,
    (SELECT pg_catalog.count(*) FROM rowlock.sink_parked AS p WHERE p.sink_id = s.id) AS parked_records
FROM rowlock.sink AS s
WHERE s.active
ORDER BY s.topic, s.id;
COMMENT ON VIEW rowlock.v_sinks IS 'The topics that the nodes copy into this database';

CREATE OR REPLACE VIEW rowlock.v_sink_parked AS
SELECT p.id, s.topic, coalesce(s.target_topic, s.target_table::text) AS target, p.partition, p.record_offset, p.key, p.value,
    p.parked_at, p.reason, p.message
FROM rowlock.sink_parked AS p JOIN rowlock.sink AS s ON s.id = p.sink_id
ORDER BY p.id;
COMMENT ON VIEW rowlock.v_sink_parked IS 'The records that a sink cannot store';

DO $$
BEGIN
    PERFORM rowlock.grant_new_function('rowlock.open_intake(text)', 'Lets producers schedule records for a topic, and returns the topic that they write to');
    PERFORM rowlock.grant_new_function('rowlock.close_intake(text)', 'Stops reading the intake of a topic. False if it is not open');
END
$$;
