-- The positions of consumer groups in an application's database, and rowlock.consume.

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

-- Under SERIALIZABLE, a sequential scan would make the transactions of different partitions conflict.
CREATE OR REPLACE FUNCTION rowlock.consume(
    "group" text, topic text, partition integer, "offset" bigint,
    expected bigint DEFAULT NULL, topic_id uuid DEFAULT NULL, leader_epoch integer DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    label text := format('group "%s" in %s-%s', "group", topic, partition);
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    stored rowlock.consumer_position;
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
    LOOP
        SELECT * INTO stored FROM rowlock.consumer_position AS p
        WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO rowlock.consumer_position VALUES ("group", topic, partition) ON CONFLICT DO NOTHING;
    END LOOP;
    IF stored.topic_id <> topic_id THEN
        RAISE EXCEPTION 'The position of % belongs to topic id %, but the record has %', label, stored.topic_id, topic_id
            USING ERRCODE = 'RL002', HINT = 'The topic was re-created. Stop the consumers and reset the group''s offsets.';
    END IF;
    IF NOT rowlock.position_admits(label, stored.next_offset, stored.leader_epoch, stored.leader_epoch, "offset", record_epoch, expected) THEN
        RETURN false;
    END IF;
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, topic_id = coalesce(consume.topic_id, p.topic_id), leader_epoch = record_epoch,
        version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition;
    RETURN true;
END
$$;
COMMENT ON FUNCTION rowlock.consume IS 'Advances a group''s position past a record. False if the record was already processed';

CREATE OR REPLACE FUNCTION rowlock.stored_position("group" text, topic text, partition integer)
RETURNS TABLE (next_offset bigint, leader_epoch integer, version bigint)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT p.next_offset, p.leader_epoch, p.version FROM rowlock.consumer_position AS p
    WHERE p.group_id = $1 AND p.topic = $2 AND p.partition_index = $3
$$;
COMMENT ON FUNCTION rowlock.stored_position IS 'The offset at which a consumer resumes. No row if the group has no position';

CREATE OR REPLACE FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.position_check_key("group", topic, partition);
    IF "offset" IS NULL OR "offset" < 0 THEN
        RAISE EXCEPTION 'Offset % is invalid: pass 0 or more', "offset" USING ERRCODE = 'invalid_parameter_value';
    END IF;
    INSERT INTO rowlock.consumer_position AS p VALUES ("group", topic, partition, "offset", NULL, NULL, 1)
    ON CONFLICT ON CONSTRAINT consumer_position_pkey DO UPDATE
    SET next_offset = "offset", topic_id = NULL, leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.version = coalesce(reset_position.version, p.version);
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.reset_position IS
    'Sets a position. False if a version is given and the position has another one; a missing position has version 0';

CREATE OR REPLACE VIEW rowlock.v_positions AS
SELECT group_id, topic, partition_index AS partition, next_offset, leader_epoch, updated_at, topic_id
FROM rowlock.consumer_position
ORDER BY group_id, topic, partition_index;
COMMENT ON VIEW rowlock.v_positions IS 'The positions that rowlock.consume has stored';

REVOKE ALL ON FUNCTION rowlock.consume, rowlock.stored_position, rowlock.reset_position FROM PUBLIC;
