-- The rules of rowlock.consume, which are the same in the cluster's database and in an application's.

CREATE OR REPLACE FUNCTION rowlock.position_check_key(group_id text, topic text, partition_index integer) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    -- Nodes store a group id with this prefix in another form.
    IF group_id IS NULL OR octet_length(group_id) NOT BETWEEN 1 AND 2000 OR starts_with(group_id, 'rowlock-escaped:') THEN
        RAISE EXCEPTION 'Group id % is invalid: use 1 to 2000 bytes that do not start with "rowlock-escaped:"',
            quote_nullable(left(group_id, 260)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF topic IS NULL OR octet_length(topic) > 249 OR topic COLLATE "C" !~ '^[a-zA-Z0-9._-]+$' OR topic IN ('.', '..') THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF partition_index IS NULL OR partition_index < 0 THEN
        RAISE EXCEPTION 'Partition % is invalid: pass 0 or more', partition_index USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$$;

-- Whether a record is still to be processed. An epoch is NULL if it is unknown, and so is the position of a new partition.
-- The record before the position has the epoch position_epoch, or at most max_epoch.
CREATE OR REPLACE FUNCTION rowlock.position_admits(
    label text, next_offset bigint, position_epoch integer, max_epoch integer, record_offset bigint, record_epoch integer, expected bigint)
RETURNS boolean LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF record_offset IS NULL OR record_offset NOT BETWEEN 0 AND 9223372036854775806 THEN
        RAISE EXCEPTION 'Offset % is invalid: pass the offset of the record', record_offset USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF expected NOT BETWEEN 0 AND record_offset THEN
        RAISE EXCEPTION 'Expected position % is invalid: pass a value from 0 to the offset %', expected, record_offset
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF record_offset < next_offset THEN
        -- Epochs grow along a log. A newer one below the position belongs to a record that replaced a truncated one.
        RETURN coalesce(record_epoch > max_epoch, false);
    END IF;
    -- A position between the expected one and the offset is in a gap of the log, so it skips nothing.
    IF coalesce(next_offset, 0) < expected THEN
        RAISE EXCEPTION 'The position of % is %, but % was expected', label, coalesce(next_offset::text, 'not set'), expected
            USING ERRCODE = 'RL001', HINT = 'An earlier record was rolled back, or the position was reset. Seek to the position.';
    END IF;
    IF record_epoch < position_epoch THEN
        RAISE EXCEPTION 'The position of % has leader epoch %, but offset % has the older epoch %', label, position_epoch, record_offset, record_epoch
            USING ERRCODE = 'RL003', HINT = 'An unclean election removed this record from the log. Seek to the position.';
    END IF;
    RETURN true;
END
$$;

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

-- A transaction that inserts a position shares this advisory lock. The inbox cannot see such a row, so it waits for the lock.
CREATE OR REPLACE FUNCTION rowlock.position_lock_key(group_id text, topic text) RETURNS bigint
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT hashtextextended('rowlock position ' || $2 || ' ' || $1, 0)
$$;

-- It checks the login, so that RESET ROLE cannot lift a restriction. The callers are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.position_check_group(group_id text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = on AS $$
BEGIN
    -- The cluster's database has no restrictions, and lacks rowlock.find_role.
    IF NOT EXISTS (SELECT FROM rowlock.role_group) THEN
        RETURN;
    ELSIF NOT (SELECT bool_or(EXISTS (
                SELECT FROM unnest(g.groups) AS allowed WHERE allowed = $1 OR right(allowed, 1) = '*' AND starts_with($1, left(allowed, -1))))
            FROM rowlock.role_group AS g WHERE pg_has_role(session_user, rowlock.find_role(g.role_name), 'MEMBER'))
        AND NOT pg_has_role(session_user, current_user, 'MEMBER') THEN
        RAISE EXCEPTION 'Role "%" may not use group %', session_user, quote_nullable(left($1, 260))
            USING ERRCODE = 'insufficient_privilege', HINT = 'The owner of the schema rowlock lists its groups with rowlock.restrict_groups.';
    END IF;
END
$$;
