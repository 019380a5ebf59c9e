-- The lifecycle of inboxes: sinks whose records workers take in their own transactions.

-- Returns an inbox that the session may work on, or manage. The callers are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.inbox_find(wanted text, to_manage boolean) RETURNS rowlock.inbox
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    box rowlock.inbox;
    allowed text[];
BEGIN
    SELECT * INTO box FROM rowlock.inbox WHERE name = wanted;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'Inbox % does not exist: call rowlock.open_inbox', quote_nullable(left(wanted, 500)) USING ERRCODE = 'undefined_object';
    END IF;
    allowed := ARRAY[box.creator, current_user::text] || CASE WHEN NOT to_manage THEN box.workers END;
    IF session_user::text = ANY (allowed) THEN
        RETURN box;
    ELSIF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = ANY (allowed::name[]) AND pg_has_role(session_user, oid, 'MEMBER')) THEN
        RAISE EXCEPTION 'Role "%" may not % inbox "%"', session_user, CASE WHEN to_manage THEN 'manage' ELSE 'take from' END, wanted
            USING ERRCODE = 'insufficient_privilege', HINT = 'The role that opened it manages it, and adds workers with rowlock.grant_inbox.';
    END IF;
    RETURN box;
END
$$;

-- Moves a group's positions to a new inbox, after the group's open transactions have ended. See position_check_fence.
CREATE OR REPLACE FUNCTION rowlock.inbox_take_over(box rowlock.inbox) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    in_cluster boolean := to_regclass('rowlock.cluster') IS NOT NULL;
    topic_ids uuid[];
BEGIN
    PERFORM rowlock.position_check_key(box.from_group, box.topic, 0), rowlock.position_check_group(box.from_group);
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'An inbox needs the latest positions of group "%": open it under READ COMMITTED', box.from_group
            USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF in_cluster THEN
        IF NOT (rowlock.session_may_read('GROUP', box.from_group) AND rowlock.session_may_read('TOPIC', box.topic)) THEN
            RAISE EXCEPTION 'User:% needs the operation Read on group "%" and on topic "%"', session_user, box.from_group, box.topic
                USING ERRCODE = 'insufficient_privilege';
        END IF;
    ELSE
        PERFORM rowlock.position_use_group(box.from_group);
    END IF;
    PERFORM pg_advisory_xact_lock(rowlock.position_lock_key(box.from_group, box.topic));
    INSERT INTO rowlock.position_fence VALUES (box.from_group, box.topic) ON CONFLICT DO NOTHING;
    IF EXISTS (SELECT FROM rowlock.inbox WHERE from_group = box.from_group AND topic = box.topic AND name <> box.name) THEN
        RAISE EXCEPTION 'Another inbox has taken over topic "%" from group "%": see rowlock.v_inboxes', box.topic, box.from_group
            USING ERRCODE = 'duplicate_object';
    END IF;
    IF in_cluster THEN
        topic_ids := ARRAY(SELECT topic_id FROM rowlock.topic WHERE name = box.topic);
        PERFORM FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic_id = topic_ids[1] ORDER BY partition_index FOR NO KEY UPDATE;
        IF EXISTS (SELECT FROM rowlock.current_position WHERE group_id = box.from_group AND topic_id = topic_ids[1] AND awaits_truncation) THEN
            RAISE EXCEPTION 'A position of group "%" is unknown until the leader of an unclean election reports its log end', box.from_group
                USING ERRCODE = 'serialization_failure', HINT = 'Retry the transaction.';
        END IF;
        -- The epoch of an ordinary commit need not be that of the record before it.
        INSERT INTO rowlock.sink_position
        SELECT box.sink_id, partition_index, CASE WHEN p.leader_epoch IS NULL THEN -1 ELSE o.leader_epoch END, o.committed_offset, -1
        FROM rowlock.group_offset AS o LEFT JOIN rowlock.current_position AS p USING (group_id, topic_id, partition_index)
        WHERE group_id = box.from_group AND topic_id = topic_ids[1] AND o.committed_offset >= 0;
        DELETE FROM rowlock.consumer_position WHERE group_id IN (box.from_group, 'inbox ' || box.name) AND topic_id = topic_ids[1];
    ELSE
        PERFORM FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic = box.topic ORDER BY partition_index FOR NO KEY UPDATE;
        WITH taken AS (DELETE FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic = box.topic RETURNING *),
        stored AS (
            INSERT INTO rowlock.sink_position
            SELECT box.sink_id, partition_index, coalesce(leader_epoch, -1), next_offset, -1 FROM taken WHERE next_offset IS NOT NULL)
        SELECT array_agg(DISTINCT topic_id) INTO topic_ids FROM taken WHERE topic_id IS NOT NULL;
        IF cardinality(topic_ids) > 1 THEN
            RAISE EXCEPTION 'The positions of group "%" belong to several topics with the name "%"', box.from_group, box.topic
                USING ERRCODE = 'RL002', HINT = 'Call rowlock.move_positions if the topic was restored or promoted, or else rowlock.reset_position.';
        END IF;
    END IF;
    UPDATE rowlock.sink SET topic_id = topic_ids[1] WHERE id = box.sink_id;
END
$$;

-- A backup stores the offsets of an inbox as positions of the group "inbox <name>" too, because a later open_inbox may omit the from_group.
-- This moves them to the new inbox.
CREATE OR REPLACE FUNCTION rowlock.inbox_resume(box rowlock.inbox) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    wanted_id uuid := (SELECT topic_id FROM rowlock.topic WHERE name = box.topic);
BEGIN
    INSERT INTO rowlock.sink_position
    SELECT box.sink_id, partition_index, -1, committed_offset, -1 FROM rowlock.current_position
    WHERE group_id = 'inbox ' || box.name AND topic_id = wanted_id AND committed_offset >= 0;
    IF FOUND THEN
        DELETE FROM rowlock.consumer_position WHERE group_id = 'inbox ' || box.name AND topic_id = wanted_id;
        UPDATE rowlock.sink SET topic_id = wanted_id WHERE id = box.sink_id;
    END IF;
END
$$;

-- Undoes inbox_take_over. The group's ordinary offsets are outdated, so it would repeat records without these positions.
CREATE OR REPLACE FUNCTION rowlock.inbox_hand_back(box rowlock.inbox) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' AS $$
BEGIN
    -- A fenced consumer that retries would insert its row, and then wait for this fence.
    LOCK rowlock.consumer_position IN SHARE ROW EXCLUSIVE MODE;
    DELETE FROM rowlock.position_fence WHERE group_id = box.from_group AND topic = box.topic;
    IF to_regclass('rowlock.cluster') IS NULL THEN
        INSERT INTO rowlock.consumer_position (group_id, topic, partition_index, next_offset, topic_id, version)
        SELECT box.from_group, box.topic, p.partition, p.next_offset, s.topic_id, 1
        FROM rowlock.sink_position AS p JOIN rowlock.sink AS s ON s.id = p.sink_id WHERE s.id = box.sink_id;
    ELSE
        INSERT INTO rowlock.consumer_position (group_id, topic_id, partition_index, next_offset, max_epoch, ordinary_reset_at, updated_at)
        SELECT box.from_group, s.topic_id, p.partition, p.next_offset, t.leader_epoch, now(), now()
        FROM rowlock.sink_position AS p JOIN rowlock.sink AS s ON s.id = p.sink_id
        JOIN rowlock.topic_partition AS t ON (t.topic_id, t.partition_index) = (s.topic_id, p.partition) WHERE s.id = box.sink_id;
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.open_inbox(
    name text, topic text, max_attempts integer DEFAULT 20, backoff interval DEFAULT '1 s', dead_letter_topic text DEFAULT NULL,
    from_group text DEFAULT NULL, start_offsets bigint[] DEFAULT NULL)
RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '5s' AS $$
#variable_conflict use_variable
DECLARE
    box rowlock.inbox;
    ignored text;
    mistake text := CASE
        WHEN name IS NULL OR octet_length(name) NOT BETWEEN 1 AND 500 THEN 'its name needs 1 to 500 bytes'
        WHEN (max_attempts > 0) IS NOT TRUE THEN format('max_attempts is %L, but must be 1 or more', max_attempts)
        WHEN (backoff BETWEEN '0' AND '1 day') IS NOT TRUE THEN format('backoff is %L, but must be from 0 to 1 day', backoff)
        WHEN dead_letter_topic = topic THEN 'dead_letter_topic must differ from its topic'
        WHEN 0 > ANY (start_offsets) OR array_ndims(start_offsets) > 1 OR cardinality(start_offsets) > 100000
            THEN 'start_offsets needs NULL or an offset from 0 for each partition, and at most 100000 of them' END;
BEGIN
    PERFORM rowlock.check_access();
    PERFORM rowlock.check_topic_name(topic), rowlock.check_topic_name(coalesce(dead_letter_topic, topic));
    IF mistake IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot open inbox %: %', quote_nullable(left(name, 100)), mistake USING ERRCODE = 'invalid_parameter_value';
    END IF;
    -- The views of sinks show target_topic. No topic has a space in its name.
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic, problem)
    VALUES ('inbox', topic, session_user, 'inbox ' || name, 'No node has read the topic yet')
    ON CONFLICT (target_topic) DO NOTHING RETURNING id INTO box.sink_id;
    IF FOUND THEN
        INSERT INTO rowlock.inbox VALUES (name, box.sink_id, topic, max_attempts, backoff, dead_letter_topic, from_group, rowlock.acting_role())
        RETURNING * INTO box;
        -- Taking another team's name would stop its application. The libraries use the name group/topic.
        PERFORM rowlock.position_check_group(coalesce(substring(name FROM '^(.*)/'), name));
        IF from_group IS NOT NULL THEN
            PERFORM rowlock.inbox_take_over(box);
            IF start_offsets IS NULL AND NOT EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = box.sink_id) THEN
                RAISE EXCEPTION 'Group "%" has no position in topic "%" in this database', from_group, topic USING ERRCODE = 'undefined_object',
                    HINT = 'Check both names. Or pass start_offsets: the group''s committed offsets, or ''{}'' for the beginning.';
            END IF;
        ELSIF to_regclass('rowlock.cluster') IS NOT NULL THEN
            PERFORM rowlock.inbox_resume(box);
        END IF;
        INSERT INTO rowlock.sink_position
        SELECT box.sink_id, n - 1, -1, o, -1 FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) WHERE o IS NOT NULL ON CONFLICT DO NOTHING;
    END IF;
    box := rowlock.inbox_find(name, false);
    IF box.creator = session_user::text AND box.creator <> rowlock.acting_role() THEN
        UPDATE rowlock.inbox SET creator = rowlock.acting_role() WHERE sink_id = box.sink_id;
    END IF;
    SELECT format('Partition %s continues at %s, and not at %s', n - 1, coalesce(p.next_offset::text, 'its start'), o) INTO ignored
    FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) LEFT JOIN rowlock.sink_position AS p ON p.sink_id = box.sink_id AND p.partition = n - 1
    WHERE o <> coalesce(p.next_offset, 0) ORDER BY n LIMIT 1;
    IF FOUND THEN
        RAISE WARNING 'start_offsets has no effect where inbox "%" or its group has a position. %', name, ignored
            USING HINT = 'To read records again, call rowlock.replay_inbox.';
    END IF;
    IF box.topic <> topic OR box.from_group IS DISTINCT FROM coalesce(from_group, box.from_group) THEN
        RAISE EXCEPTION 'Inbox "%" already exists, with topic "%" and from_group %', name, box.topic, quote_nullable(box.from_group)
            USING ERRCODE = 'duplicate_object', HINT = 'Choose another name, or call rowlock.drop_inbox.';
    ELSIF (box.max_attempts, box.backoff, box.dead_letter_topic) IS DISTINCT FROM (max_attempts, backoff, dead_letter_topic)
        OR NOT (SELECT active FROM rowlock.sink WHERE id = box.sink_id) THEN
        PERFORM rowlock.inbox_find(name, true);
        UPDATE rowlock.sink SET active = true WHERE id = box.sink_id AND NOT active;
        UPDATE rowlock.inbox SET max_attempts = max_attempts, backoff = backoff, dead_letter_topic = dead_letter_topic WHERE sink_id = box.sink_id;
    END IF;
    PERFORM rowlock.check_sink_count();
END
$$;
COMMENT ON FUNCTION rowlock.open_inbox IS 'Makes the nodes fill an inbox from a topic, or changes its settings';

CREATE OR REPLACE FUNCTION rowlock.close_inbox(name text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    UPDATE rowlock.sink SET active = false WHERE id = box.sink_id AND active;
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.close_inbox IS 'Stops filling an inbox, which keeps its records and positions. False if it is not open';

CREATE OR REPLACE FUNCTION rowlock.drop_inbox(name text, force boolean DEFAULT false) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    PERFORM FROM rowlock.sink WHERE id = box.sink_id FOR UPDATE;
    IF FOUND AND box.from_group IS NOT NULL THEN
        IF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id) THEN
            RAISE EXCEPTION 'Inbox "%" has records, which group "%" would skip', name, box.from_group
                USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Close it and let its workers finish, or pass force => true.';
        ELSIF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.inbox_replay WHERE sink_id = box.sink_id AND from_millis >= 0) THEN
            RAISE EXCEPTION 'Inbox "%" is in a replay, so group "%" would also repeat older records', name, box.from_group
                USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Keep it open until it has no lag, or pass force => true.';
        ELSIF force IS NOT TRUE AND to_regclass('rowlock.cluster') IS NOT NULL THEN
            IF EXISTS (SELECT FROM rowlock.sink AS s LEFT JOIN rowlock.topic AS t USING (topic_id)
                WHERE s.id = box.sink_id AND s.topic_id IS NOT NULL AND t.name IS NULL) THEN
                RAISE EXCEPTION 'The positions of inbox "%" belong to a deleted topic, so group "%" would not get them', name, box.from_group
                    USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Open the inbox, and wait until a node has read the restored topic. To discard the positions, pass force => true.';
            END IF;
        END IF;
        PERFORM rowlock.inbox_hand_back(box);
    END IF;
    DELETE FROM rowlock.sink WHERE id = box.sink_id;
    DELETE FROM rowlock.inbox_record WHERE sink_id = box.sink_id;
END
$$;
COMMENT ON FUNCTION rowlock.drop_inbox IS 'Deletes an inbox with its records, and returns its positions to its group';

CREATE OR REPLACE FUNCTION rowlock.replay_inbox(name text, start_offsets bigint[] DEFAULT NULL, start_time timestamptz DEFAULT NULL) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '5s' AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
    mistake text := CASE
        WHEN (start_offsets IS NULL) = (start_time IS NULL) THEN 'pass either start_offsets or start_time'
        WHEN start_time NOT BETWEEN 'epoch' AND clock_timestamp() THEN format('start_time is %L, but must be from 1970 to now', start_time)
        WHEN start_time IS NULL AND ((0 <= ANY (start_offsets)) IS NOT TRUE OR 0 > ANY (start_offsets) OR array_ndims(start_offsets) > 1
            OR cardinality(start_offsets) > 100000) THEN 'start_offsets needs 1 to 100000 offsets from 0, or NULL for a partition that stays' END;
    read_topic_id uuid;
BEGIN
    -- The new token rejects a write that a node has prepared from the former positions.
    UPDATE rowlock.sink SET active = true, token = (random() * 4e18)::bigint WHERE id = box.sink_id RETURNING topic_id INTO read_topic_id;
    mistake := coalesce(mistake, (
        SELECT format('it has not reached offset %s of partition %s', o, n - 1)
        FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) LEFT JOIN rowlock.sink_position AS p ON p.sink_id = box.sink_id AND p.partition = n - 1
        WHERE o > greatest(p.next_offset, -1, (SELECT end_offset FROM rowlock.inbox_replay WHERE sink_id = box.sink_id AND partition = n - 1)) LIMIT 1));
    IF mistake IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot replay inbox "%": %', name, mistake USING ERRCODE = 'invalid_parameter_value';
    ELSIF EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id) THEN
        RAISE EXCEPTION 'Inbox "%" has records, which a replay would deliver twice', name
            USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Call rowlock.close_inbox, retry or discard its held records, and let its workers finish. The replay opens it again.';
    END IF;
    -- Unlike a rewind, this replay sends the outgoing records again.
    UPDATE rowlock.position_replay SET is_running = false WHERE (group_id, topic) = (coalesce(box.from_group, box.name), box.topic);
    IF start_time IS NULL THEN
        WITH wanted AS (SELECT n - 1 AS partition, o FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) WHERE o IS NOT NULL),
        -- Without a time, the row leaves out no record. It only tells a second replay how far the inbox had read.
        noted AS (
            INSERT INTO rowlock.inbox_replay
            SELECT box.sink_id, partition, read_topic_id, coalesce(p.next_offset, 0), -9223372036854775808
            FROM wanted LEFT JOIN (SELECT * FROM rowlock.sink_position WHERE sink_id = box.sink_id) AS p USING (partition)
            ON CONFLICT (sink_id, partition) DO UPDATE SET from_millis = excluded.from_millis)
        INSERT INTO rowlock.sink_position SELECT box.sink_id, partition, -1, o, -1 FROM wanted
        ON CONFLICT (sink_id, partition) DO UPDATE SET next_offset = excluded.next_offset, leader_epoch = -1;
    ELSE
        WITH former AS (DELETE FROM rowlock.sink_position WHERE sink_id = box.sink_id RETURNING *)
        INSERT INTO rowlock.inbox_replay SELECT sink_id, partition, read_topic_id, next_offset, floor(1000 * extract(epoch FROM start_time)) FROM former
        ON CONFLICT DO NOTHING;
        -- This replay replaces a running one, whose end it keeps.
        UPDATE rowlock.inbox_replay SET from_millis = floor(1000 * extract(epoch FROM start_time)) WHERE sink_id = box.sink_id;
    END IF;
    PERFORM rowlock.check_sink_count();
END
$$;
COMMENT ON FUNCTION rowlock.replay_inbox IS 'Makes an empty inbox deliver its records again, from offsets or from a time';

CREATE OR REPLACE FUNCTION rowlock.grant_inbox(name text, role_name name) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = role_name) THEN
        RAISE EXCEPTION 'Role % does not exist', quote_nullable(role_name) USING ERRCODE = 'undefined_object';
    ELSIF NOT has_schema_privilege(role_name, 'rowlock', 'USAGE') THEN
        EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    END IF;
    UPDATE rowlock.inbox SET workers = array_remove(workers, role_name::text) || role_name::text WHERE sink_id = box.sink_id;
END
$$;
COMMENT ON FUNCTION rowlock.grant_inbox IS 'Lets a role and its members take from an inbox';

CREATE OR REPLACE FUNCTION rowlock.revoke_inbox(name text, role_name name) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, true);
BEGIN
    UPDATE rowlock.inbox SET workers = array_remove(workers, role_name::text) WHERE sink_id = box.sink_id AND role_name::text = ANY (workers);
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.revoke_inbox IS 'Undoes rowlock.grant_inbox. False if the role had no grant';
