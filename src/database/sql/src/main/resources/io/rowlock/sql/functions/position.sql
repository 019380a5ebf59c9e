-- The positions of consumer groups in an application's database.

-- Under SERIALIZABLE, a sequential scan would make the transactions of different partitions conflict.
CREATE OR REPLACE FUNCTION rowlock.consume(
    "group" text, topic text, partition integer, "offset" bigint,
    expected bigint DEFAULT NULL, topic_id uuid DEFAULT NULL, leader_epoch integer DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    label text;
    record_epoch integer := CASE WHEN leader_epoch >= 0 THEN leader_epoch END;
    stored rowlock.consumer_position;
BEGIN
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        PERFORM rowlock.check_access();
    END IF;
    -- One statement passes a new record that certainly passes all checks. The rest of the function decides the other calls.
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, leader_epoch = record_epoch, version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        AND p.next_offset = "offset" AND "offset" < 9223372036854775807 AND coalesce(expected, 0) BETWEEN 0 AND "offset"
        AND coalesce(p.topic_id = consume.topic_id, consume.topic_id IS NULL) AND (record_epoch < p.leader_epoch) IS NOT TRUE
        AND NOT EXISTS (SELECT FROM rowlock.role_group) AND (session_user = current_user OR EXISTS (
            SELECT FROM rowlock.group_owner AS o WHERE o.group_id = "group" AND o.role_name IN (session_user::text COLLATE "default", current_setting('role'))));
    IF FOUND THEN
        RETURN rowlock.replay_note_record("group", topic, partition, "offset");
    END IF;
    label := format('group "%s" in %s-%s', "group", topic, partition);
    PERFORM rowlock.position_check_key("group", topic, partition), rowlock.position_use_group("group");
    LOOP
        SELECT * INTO stored FROM rowlock.consumer_position AS p
        WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition
        FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO rowlock.consumer_position VALUES ("group", topic, partition) ON CONFLICT DO NOTHING;
    END LOOP;
    IF stored.topic_id <> topic_id THEN
        RAISE EXCEPTION 'The position of % belongs to topic id %, but the record has %', label, stored.topic_id, topic_id
            USING ERRCODE = 'RL002', HINT = 'Stop the consumers. If the topic was restored or promoted, call rowlock.move_positions. '
                'If it was re-created, or the group has read a re-created topic before the restore, reset the group''s offsets.';
    END IF;
    IF NOT rowlock.position_admits(label, stored.next_offset, stored.leader_epoch, stored.leader_epoch, "offset", record_epoch, expected) THEN
        RETURN false;
    END IF;
    UPDATE rowlock.consumer_position AS p
    SET next_offset = "offset" + 1, topic_id = coalesce(consume.topic_id, p.topic_id), leader_epoch = record_epoch,
        version = p.version + 1, updated_at = clock_timestamp()
    WHERE p.group_id = "group" AND p.topic = consume.topic AND p.partition_index = partition;
    RETURN rowlock.replay_note_record("group", topic, partition, "offset");
END
$$;
COMMENT ON FUNCTION rowlock.consume IS 'Advances a group''s position past a record. False if the record was already processed';

CREATE OR REPLACE FUNCTION rowlock.stored_position("group" text, topic text, partition integer)
RETURNS TABLE (next_offset bigint, leader_epoch integer, version bigint)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT rowlock.check_access(), rowlock.position_check_group($1);
    SELECT p.next_offset, p.leader_epoch, p.version FROM rowlock.consumer_position AS p
    WHERE p.group_id = $1 AND p.topic = $2 AND p.partition_index = $3
    UNION ALL
    -- After a rewind of the topic, a partition without a position starts at its beginning too.
    SELECT 0, NULL, 0 WHERE NOT EXISTS (SELECT FROM rowlock.consumer_position AS p WHERE (p.group_id, p.topic, p.partition_index) = ($1, $2, $3))
        AND EXISTS (SELECT FROM rowlock.position_replay AS r WHERE (r.group_id, r.topic) = ($1, $2) AND (r.is_running OR r.end_offset > 0))
$$;
COMMENT ON FUNCTION rowlock.stored_position IS 'The offset at which a consumer resumes. No row if the group has no position';

CREATE OR REPLACE FUNCTION rowlock.reset_position("group" text, topic text, partition integer, "offset" bigint, version bigint DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.check_access();
    PERFORM rowlock.position_check_key("group", topic, partition), rowlock.position_use_group("group");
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

-- It warns of each lowered position that may already belong to the new topic. Such a position has no topic id, or has it from an earlier move.
CREATE OR REPLACE FUNCTION rowlock.move_positions(topic text, topic_id uuid, boundaries bigint[])
RETURNS TABLE (group_id text, partition integer, old_offset bigint, next_offset bigint)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    last_partition integer;
    is_doubtful boolean;
BEGIN
    PERFORM rowlock.position_check_key('any', topic, 0);
    IF topic_id IS NULL OR (array_ndims(boundaries) = 1 AND array_lower(boundaries, 1) = 1 AND 0 <= ALL (boundaries)) IS NOT TRUE THEN
        RAISE EXCEPTION 'The topic id or the boundaries of topic "%" are invalid', topic
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Copy the call that the restore has printed. After a promotion, copy both from rowlock.v_link_topics.';
    END IF;
    LOCK rowlock.position_move IN EXCLUSIVE MODE;
    IF EXISTS (SELECT FROM rowlock.position_move AS m WHERE m.topic_id = move_positions.topic_id AND m.boundaries = move_positions.boundaries) THEN
        RETURN;
    END IF;
    SELECT max(p.partition_index) INTO last_partition FROM rowlock.consumer_position AS p
    WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id;
    IF last_partition >= cardinality(boundaries) THEN
        RAISE EXCEPTION 'Partition %-% has a position, but there are only % boundaries', topic, last_partition, cardinality(boundaries)
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Append 0 for each partition that was not copied or restored.';
    END IF;
    INSERT INTO rowlock.position_move VALUES (move_positions.topic_id, move_positions.boundaries);
    -- The leader epochs of the two clusters are unrelated.
    FOR group_id, partition, old_offset, next_offset, is_doubtful IN
    WITH old AS MATERIALIZED (
        SELECT p.group_id, p.partition_index, p.next_offset, p.topic_id FROM rowlock.consumer_position AS p
        WHERE p.topic = move_positions.topic AND p.topic_id IS DISTINCT FROM move_positions.topic_id AND p.next_offset IS NOT NULL
        ORDER BY p.group_id, p.partition_index
        FOR NO KEY UPDATE
    ), moved AS (
        UPDATE rowlock.consumer_position AS p
        SET next_offset = least(p.next_offset, move_positions.boundaries[p.partition_index + 1]), topic_id = move_positions.topic_id,
            leader_epoch = NULL, version = p.version + 1, updated_at = clock_timestamp()
        FROM old AS o
        WHERE p.group_id = o.group_id AND p.topic = move_positions.topic AND p.partition_index = o.partition_index
        RETURNING p.group_id, p.partition_index, o.next_offset AS before, p.next_offset,
            o.topic_id IS NULL OR o.topic_id IN (SELECT m.topic_id FROM rowlock.position_move AS m)
    )
    SELECT * FROM moved ORDER BY 1, 2
    LOOP
        IF is_doubtful AND next_offset < old_offset THEN
            RAISE WARNING 'The position of group "%" in %-% is lowered from % to %. If the group has already read the new topic, it will repeat records',
                group_id, topic, partition, old_offset, next_offset
                USING HINT = format('Only in that case, run this before its consumers start: SELECT rowlock.reset_position(%L, %L, %s, %s);',
                    group_id, topic, partition, old_offset);
        END IF;
        RETURN NEXT;
    END LOOP;
END
$$;
COMMENT ON FUNCTION rowlock.move_positions IS
    'Moves the positions of a topic to its promoted copy, and lowers them to the boundaries. A repeated call changes nothing';

CREATE OR REPLACE FUNCTION rowlock.restrict_groups(role_name name, groups text[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.follow_roles();
    DELETE FROM rowlock.role_group AS g WHERE g.role_name = $1::text;
    IF groups IS NULL THEN
        RETURN;
    ELSIF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = $1) THEN
        RAISE EXCEPTION 'Role % does not exist', quote_nullable($1) USING ERRCODE = 'undefined_object';
    ELSIF pg_has_role($1, (SELECT proowner FROM pg_proc WHERE oid = 'rowlock.restrict_groups'::regproc), 'MEMBER') THEN
        RAISE EXCEPTION 'Role "%" cannot be restricted, because it owns Rowlock''s functions', $1 USING ERRCODE = 'invalid_parameter_value';
    ELSIF cardinality(groups) > 1000 THEN
        RAISE EXCEPTION 'The list has % groups, but the limit is 1000: use prefixes such as billing-*', cardinality(groups)
            USING ERRCODE = 'program_limit_exceeded';
    END IF;
    PERFORM rowlock.position_check_key(each, 'any', 0) FROM unnest(groups) AS each;
    INSERT INTO rowlock.role_group VALUES ($1, groups);
    PERFORM rowlock.follow_roles();
END
$$;
COMMENT ON FUNCTION rowlock.restrict_groups IS 'Limits a role and its members to these groups. A final * makes a prefix, and NULL lifts the limit';

-- These three serve rowlock.rewind. The cluster's database has its own versions.
CREATE OR REPLACE FUNCTION rowlock.position_list(wanted_group text, wanted_topic text) RETURNS TABLE (partition integer, next_offset bigint)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT p.partition_index, p.next_offset FROM rowlock.consumer_position AS p WHERE (p.group_id, p.topic) = ($1, $2) AND p.next_offset IS NOT NULL
$$;

CREATE OR REPLACE FUNCTION rowlock.position_lock(wanted_group text, wanted_topic text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM FROM rowlock.consumer_position WHERE (group_id, topic) = ($1, $2) ORDER BY partition_index FOR NO KEY UPDATE;
END
$$;

-- This database does not know the partitions that have no position. See stored_position for those.
CREATE OR REPLACE FUNCTION rowlock.position_rewind(wanted_group text, wanted_topic text, send_again boolean, allow_partial boolean) RETURNS integer
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    rewound integer;
BEGIN
    UPDATE rowlock.consumer_position
    SET next_offset = rowlock.rewind_partition($1, $2, partition_index, coalesce(next_offset, 0), $3, $4), topic_id = NULL, leader_epoch = NULL,
        version = version + 1, updated_at = clock_timestamp()
    WHERE (group_id, topic) = ($1, $2);
    GET DIAGNOSTICS rewound = ROW_COUNT;
    IF rewound = 0 THEN
        PERFORM rowlock.rewind_reject_group($1, $2);
    END IF;
    RETURN rewound;
END
$$;
