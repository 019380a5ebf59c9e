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

CREATE OR REPLACE FUNCTION rowlock.check_sink_count() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (SELECT count(*) FROM rowlock.sink WHERE active) > 100 THEN
        RAISE EXCEPTION 'This database already has 100 sinks, which is the limit: remove one that rowlock.v_sinks lists'
            USING ERRCODE = 'program_limit_exceeded';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.open_intake(topic text) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    intake text := topic || '.scheduled';
BEGIN
    PERFORM rowlock.check_topic_name(topic);
    PERFORM rowlock.check_topic_name(intake);
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic) VALUES ('intake', intake, session_user, open_intake.topic)
    ON CONFLICT (target_topic) DO NOTHING;
    PERFORM rowlock.check_creator(s.role_name, format('The intake "%s"', intake))
    FROM rowlock.sink AS s WHERE s.target_topic = open_intake.topic AND s.active;
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink AS s SET active = true, role_name = session_user, problem = NULL, token = (random() * 4e18)::bigint
    WHERE s.target_topic = open_intake.topic AND NOT s.active;
    PERFORM rowlock.check_sink_count();
    RETURN intake;
END
$$;

-- The positions stay. Without them, opening the intake again would schedule its records a second time.
CREATE OR REPLACE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    closed rowlock.sink;
BEGIN
    UPDATE rowlock.sink AS s SET active = false, problem = NULL WHERE s.target_topic = close_intake.topic AND s.active RETURNING * INTO closed;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    PERFORM rowlock.check_creator(closed.role_name, format('The intake "%s"', closed.topic));
    RETURN true;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.discard_sink_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.sink_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.discard_sink_parked IS 'Deletes a record that a sink has parked';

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

-- The remaining functions are the nodes'.

-- The first step of each write: advances the positions and parks records. Returns null and changes nothing if the token differs.
CREATE OR REPLACE FUNCTION rowlock.sink_advance(
    wanted_id bigint, expected_token bigint, next_token bigint, read_topic_id uuid,
    partitions integer[], leader_epochs integer[], next_offsets bigint[], end_offsets bigint[],
    park_partitions integer[], park_offsets bigint[], park_keys bytea[], park_values bytea[], park_reasons text[], park_messages text[])
RETURNS rowlock.sink LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' AS $$
DECLARE
    advanced rowlock.sink;
BEGIN
    SELECT * INTO advanced FROM rowlock.sink WHERE id = wanted_id AND token = expected_token AND active FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    IF advanced.topic_id <> read_topic_id THEN
        DELETE FROM rowlock.sink_position WHERE sink_id = wanted_id;
    END IF;
    UPDATE rowlock.sink SET token = next_token, topic_id = read_topic_id WHERE id = wanted_id;
    INSERT INTO rowlock.sink_position SELECT wanted_id, * FROM unnest(partitions, leader_epochs, next_offsets, end_offsets)
    ON CONFLICT (sink_id, partition) DO UPDATE
    SET leader_epoch = excluded.leader_epoch, next_offset = excluded.next_offset, end_offset = excluded.end_offset;
    INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
    SELECT wanted_id, * FROM unnest(park_partitions, park_offsets, park_keys, park_values, park_reasons, park_messages);
    RETURN advanced;
END
$$;

-- Schedules and cancels records in their order. A record without a due time is a cancel.
-- Returns the number of records that it parked, or null if sink_advance has rejected the write.
CREATE OR REPLACE FUNCTION rowlock.sink_write_intake(
    intake rowlock.sink, partitions integer[], offsets bigint[], record_keys bytea[], record_values bytea[], headers text[],
    ids text[], due_millis bigint[])
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET enable_seqscan = off SET jit = off AS $$
DECLARE
    r record;
    names text[];
    contents bytea[];
    bytes bigint;
    parked integer := 0;
BEGIN
    IF intake.id IS NULL THEN
        RETURN NULL;
    END IF;
    FOR r IN
        SELECT u.*, intake.topic || coalesce('/' || u.own_id, '@' || gen_random_uuid()) AS id
        FROM unnest(partitions, offsets, record_keys, record_values, headers, ids, due_millis)
            AS u (partition, record_offset, key, value, header_json, own_id, millis)
    LOOP
        IF r.millis IS NULL THEN
            DELETE FROM rowlock.scheduled WHERE id = r.id COLLATE "C" AND topic = intake.target_topic;
            CONTINUE;
        END IF;
        names := NULL;
        contents := NULL;
        bytes := coalesce(octet_length(r.key), 0) + coalesce(octet_length(r.value), 0);
        IF r.header_json IS NOT NULL THEN
            SELECT * INTO names, contents FROM rowlock.outbox_headers(r.header_json::jsonb);
            bytes := bytes + (SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c));
        END IF;
        INSERT INTO rowlock.scheduled (id, due, size, role_name, topic, key, value, header_keys, header_values)
        VALUES (r.id, to_timestamp(r.millis / 1000) + r.millis % 1000 * interval '1 ms', bytes, intake.role_name, intake.target_topic,
            r.key, r.value, names, contents)
        ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
        IF NOT FOUND THEN
            parked := parked + 1;
            INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
            VALUES (intake.id, r.partition, r.record_offset, r.key, r.value, 'DUPLICATE_ID',
                format('A record with the id "%s" is already scheduled', r.id));
        END IF;
    END LOOP;
    RETURN parked;
END
$$;

-- It skips a row that an application has locked. The node reports again after its next read of the sinks.
CREATE OR REPLACE FUNCTION rowlock.sink_report(wanted_id bigint, new_problem text) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    UPDATE rowlock.sink SET problem = $2 WHERE id = (SELECT id FROM rowlock.sink WHERE id = $1 AND active FOR NO KEY UPDATE SKIP LOCKED)
$$;

CREATE OR REPLACE FUNCTION rowlock.grant_access(role_name name) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN (
            'produce', 'produce_many', 'consume', 'stored_position', 'reset_position', 'schedule', 'cancel', 'open_intake', 'close_intake')
    LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;

REVOKE ALL ON FUNCTION
    rowlock.check_sink_count, rowlock.discard_sink_parked, rowlock.sink_advance, rowlock.sink_write_intake, rowlock.sink_report
FROM PUBLIC;

DO $$
BEGIN
    PERFORM rowlock.grant_new_function('rowlock.open_intake(text)', 'Lets producers schedule records for a topic, and returns the topic that they write to');
    PERFORM rowlock.grant_new_function('rowlock.close_intake(text)', 'Stops reading the intake of a topic. False if it is not open');
END
$$;
