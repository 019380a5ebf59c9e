-- A form of rowlock.consume for callers that cannot branch on a result, such as a plain SQL script.

-- It runs with the caller's rights, so exactly the roles that may call rowlock.consume can use it.
CREATE OR REPLACE FUNCTION rowlock.consume_or_raise(
    "group" text, topic text, partition integer, "offset" bigint,
    expected bigint DEFAULT NULL, topic_id uuid DEFAULT NULL, leader_epoch integer DEFAULT NULL)
RETURNS void LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT rowlock.consume("group", topic, partition, "offset", expected, topic_id, leader_epoch) THEN
        RAISE EXCEPTION 'Group "%" has already processed offset % of %-%', "group", "offset", topic, partition
            USING ERRCODE = 'RL004', HINT = 'Roll back, and continue with the next record.';
    END IF;
END
$$;
COMMENT ON FUNCTION rowlock.consume_or_raise IS 'Advances a group''s position past a record. Raises RL004 if the record was already processed';

GRANT EXECUTE ON FUNCTION rowlock.consume_or_raise TO PUBLIC;
