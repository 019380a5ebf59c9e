-- Inboxes: sinks whose records workers take in their own transactions. This part has their tables, their lifecycle and their views.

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

-- Moves a group's positions to a new inbox, after the group's open transactions have ended. See position-3.sql.
CREATE OR REPLACE FUNCTION rowlock.inbox_take_over(box rowlock.inbox) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    in_cluster boolean := to_regclass('rowlock.cluster') IS NOT NULL;
    topic_ids uuid[];
BEGIN
    PERFORM rowlock.position_check_key(box.from_group, box.topic, 0);
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'An inbox needs the latest positions of group "%": open it under READ COMMITTED', box.from_group
            USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF in_cluster THEN
        IF NOT (rowlock.session_may_read('GROUP', box.from_group) AND rowlock.session_may_read('TOPIC', box.topic)) THEN
            RAISE EXCEPTION 'User:% needs the operation Read on group "%" and on topic "%"', session_user, box.from_group, box.topic
                USING ERRCODE = 'insufficient_privilege';
        END IF;
    END IF;
    PERFORM pg_advisory_xact_lock(rowlock.position_lock_key(box.from_group, box.topic));
    INSERT INTO rowlock.position_fence VALUES (box.from_group, box.topic) ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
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
        DELETE FROM rowlock.consumer_position WHERE group_id = box.from_group AND topic_id = topic_ids[1];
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
    mistake text := CASE
        WHEN name IS NULL OR octet_length(name) NOT BETWEEN 1 AND 500 THEN 'its name needs 1 to 500 bytes'
        WHEN (max_attempts > 0) IS NOT TRUE THEN format('max_attempts is %L, but must be 1 or more', max_attempts)
        WHEN (backoff BETWEEN '0' AND '1 day') IS NOT TRUE THEN format('backoff is %L, but must be from 0 to 1 day', backoff)
        WHEN dead_letter_topic = topic THEN 'dead_letter_topic must differ from its topic'
        WHEN 0 > ANY (start_offsets) OR array_ndims(start_offsets) > 1 OR cardinality(start_offsets) > 100000
            THEN 'start_offsets needs NULL or an offset from 0 for each partition, and at most 100000 of them' END;
BEGIN
    PERFORM rowlock.check_topic_name(topic), rowlock.check_topic_name(coalesce(dead_letter_topic, topic));
    IF mistake IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot open inbox %: %', quote_nullable(left(name, 100)), mistake USING ERRCODE = 'invalid_parameter_value';
    END IF;
    -- The views of sinks show target_topic. No topic has a space in its name.
    INSERT INTO rowlock.sink (mode, topic, role_name, target_topic, problem)
    VALUES ('inbox', topic, session_user, 'inbox ' || name, 'No node has read the topic yet. Nodes of release 1.0.0 do not serve inboxes')
    ON CONFLICT (target_topic) DO NOTHING RETURNING id INTO box.sink_id;
    IF FOUND THEN
        INSERT INTO rowlock.inbox VALUES (name, box.sink_id, topic, max_attempts, backoff, dead_letter_topic, from_group, session_user)
        RETURNING * INTO box;
        IF from_group IS NOT NULL THEN
            PERFORM rowlock.inbox_take_over(box);
            IF start_offsets IS NULL AND NOT EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = box.sink_id) THEN
                RAISE EXCEPTION 'Group "%" has no position in topic "%" in this database', from_group, topic USING ERRCODE = 'undefined_object',
                    HINT = 'Check both names. Or pass start_offsets: the group''s committed offsets, or ''{}'' for the beginning.';
            END IF;
        END IF;
        INSERT INTO rowlock.sink_position
        SELECT box.sink_id, n - 1, -1, o, -1 FROM unnest(start_offsets) WITH ORDINALITY AS s (o, n) WHERE o IS NOT NULL ON CONFLICT DO NOTHING;
    END IF;
    box := rowlock.inbox_find(name, false);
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

-- As in sink-1.sql, but it cannot close an inbox.
CREATE OR REPLACE FUNCTION rowlock.close_intake(topic text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    closed rowlock.sink;
BEGIN
    UPDATE rowlock.sink SET active = false, problem = NULL WHERE target_topic = $1 AND active AND mode = 'intake' RETURNING * INTO closed;
    PERFORM rowlock.check_creator(closed.role_name, format('The intake "%s"', closed.topic)) WHERE FOUND;
    RETURN FOUND;
END
$$;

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

CREATE OR REPLACE FUNCTION rowlock.grant_access(role_name name) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN (
            'produce', 'produce_many', 'consume', 'stored_position', 'reset_position', 'schedule', 'cancel', 'open_intake', 'close_intake',
            'table_register', 'table_unregister', 'open_inbox')
    LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;

-- An inbox gives a role the records of a topic, so only a new call of grant_access grants open_inbox. The others check the inbox's roles.
REVOKE ALL ON FUNCTION rowlock.open_inbox, rowlock.inbox_find, rowlock.inbox_take_over, rowlock.inbox_hand_back FROM PUBLIC;
GRANT EXECUTE ON FUNCTION rowlock.close_inbox, rowlock.drop_inbox, rowlock.grant_inbox, rowlock.revoke_inbox TO PUBLIC;
