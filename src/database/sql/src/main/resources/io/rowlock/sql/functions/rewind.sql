-- rowlock.rewind, and the functions with which consumers follow it. A transaction with the setting rowlock.replaying=on sends no records.

-- The callers need the rights of rowlock.consume, however the role has received them.
CREATE OR REPLACE FUNCTION rowlock.replay_check_rights(wanted_group text, wanted_topic text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.check_access();
    PERFORM rowlock.position_check_key(wanted_group, wanted_topic, 0);
    IF NOT has_function_privilege(rowlock.acting_role(), 'rowlock.consume'::regproc, 'EXECUTE') THEN
        RAISE EXCEPTION 'Role "%" may not change the positions of group "%"', rowlock.acting_role(), wanted_group
            USING ERRCODE = 'insufficient_privilege', HINT = 'The owner of the schema rowlock allows that with rowlock.grant_access.';
    ELSIF to_regclass('rowlock.cluster') IS NULL THEN
        PERFORM rowlock.position_use_group(wanted_group);
    ELSIF NOT (rowlock.session_may_read('GROUP', wanted_group) AND rowlock.session_may_read('TOPIC', wanted_topic)) THEN
        RAISE EXCEPTION 'User:% needs the operation Read on group "%" and on topic "%"', session_user, wanted_group, wanted_topic
            USING ERRCODE = 'insufficient_privilege';
    END IF;
END
$$;

-- Whether a record's outgoing records were sent before the running replay.
CREATE OR REPLACE FUNCTION rowlock.replay_has_sent(wanted_group text, wanted_topic text, wanted_partition integer, wanted_offset bigint)
RETURNS boolean LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM rowlock.position_replay AS r
        WHERE (r.group_id, r.topic, r.partition) = ($1, $2, $3) AND r.is_running AND NOT r.sends_again AND $4 < r.end_offset AND NOT EXISTS (
            SELECT FROM rowlock.position_failure AS f
            WHERE (f.group_id, f.topic, f.partition, f.record_offset) = ($1, $2, $3, $4) AND NOT f.has_sent));
END
$$;

CREATE OR REPLACE FUNCTION rowlock.replay_store_failure(wanted_group text, wanted_topic text, wanted_partition integer, wanted_offset bigint)
RETURNS void LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO rowlock.position_failure VALUES ($1, $2, $3, $4, rowlock.replay_has_sent($1, $2, $3, $4), false)
    ON CONFLICT ON CONSTRAINT position_failure_pkey DO UPDATE SET has_sent = excluded.has_sent, awaits_replay = false;
END
$$;

-- A consumer calls it in the transaction that passes a record as a retry or a dead letter.
CREATE OR REPLACE FUNCTION rowlock.replay_note_failure("group" text, topic text, partition integer, "offset" bigint) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.replay_check_rights($1, $2);
    PERFORM rowlock.replay_store_failure($1, $2, $3, $4);
END
$$;

-- A consumer calls it before it processes a retry or a redriven copy of this record. False if a replay delivers the record itself, or has done so.
-- The copy has a position in another topic, so a rewind waits for this transaction by the advisory lock.
CREATE OR REPLACE FUNCTION rowlock.replay_admits_copy("group" text, topic text, partition integer, "offset" bigint) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    failure rowlock.position_failure;
BEGIN
    PERFORM pg_advisory_xact_lock_shared(rowlock.position_lock_key($1, $2));
    -- A replay delivers the original, so the results of rowlock.cancel belong to that.
    PERFORM set_config('rowlock.record', '', true);
    PERFORM rowlock.replay_note_record($1, $2, $3, $4);
    -- A copy's headers can name any topic, and a missing right on that one must not stop the consumer.
    IF NOT EXISTS (SELECT FROM rowlock.position_replay AS r WHERE (r.group_id, r.topic) = ($1, $2))
        AND NOT EXISTS (SELECT FROM rowlock.position_failure AS f WHERE (f.group_id, f.topic) = ($1, $2)) THEN
        RETURN true;
    END IF;
    PERFORM rowlock.replay_check_rights($1, $2);
    DELETE FROM rowlock.position_failure AS f
    WHERE (f.group_id, f.topic, f.partition, f.record_offset) = ($1, $2, $3, $4) AND NOT f.awaits_replay RETURNING * INTO failure;
    IF NOT FOUND THEN
        RETURN NOT EXISTS (
            SELECT FROM rowlock.position_replay AS r
            WHERE (r.group_id, r.topic, r.partition) = ($1, $2, $3) AND $4 >= r.start_offset AND $4 < r.end_offset);
    ELSIF failure.has_sent THEN
        PERFORM set_config('rowlock.replaying', 'on', true);
    END IF;
    RETURN true;
END
$$;

-- For each partition whose replay sends no records: its end, and one row for each record before it that has never been processed.
CREATE OR REPLACE FUNCTION rowlock.replay_offsets("group" text, topic text)
RETURNS TABLE (partition integer, end_offset bigint, unsent_offset bigint)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.replay_check_rights($1, $2);
    RETURN QUERY SELECT r.partition, r.end_offset, f.record_offset
    FROM rowlock.position_replay AS r
    LEFT JOIN rowlock.position_failure AS f ON (f.group_id, f.topic, f.partition) = (r.group_id, r.topic, r.partition) AND f.awaits_replay AND NOT f.has_sent
    WHERE (r.group_id, r.topic) = ($1, $2) AND r.is_running AND NOT r.sends_again;
END
$$;

-- A consumer calls it every few seconds, to notice a rewind of an idle partition. It reports the first offsets of its partitions, which it
-- learns sooner than the nodes store them. It waits for no rewind, and writes only what has changed.
CREATE OR REPLACE FUNCTION rowlock.replay_poll("group" text, topic text, partitions integer[], log_starts bigint[])
RETURNS TABLE (partition integer, next_offset bigint)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
#variable_conflict use_column
BEGIN
    PERFORM rowlock.replay_check_rights($1, $2);
    IF pg_try_advisory_xact_lock_shared(rowlock.position_lock_key($1, $2)) THEN
        INSERT INTO rowlock.position_replay (group_id, topic, partition, log_start)
        SELECT $1, $2, s.index, s.first FROM unnest($3, $4) AS s (index, first)
        WHERE s.first <> coalesce((SELECT r.log_start FROM rowlock.position_replay AS r WHERE (r.group_id, r.topic, r.partition) = ($1, $2, s.index)), 0)
        ON CONFLICT ON CONSTRAINT position_replay_pkey DO UPDATE SET log_start = excluded.log_start;
        UPDATE rowlock.position_replay AS r SET is_running = false FROM rowlock.position_list($1, $2) AS p
        WHERE (r.group_id, r.topic, r.partition) = ($1, $2, p.partition) AND r.partition = ANY ($3) AND r.is_running AND p.next_offset >= r.end_offset;
    END IF;
    RETURN QUERY SELECT p.partition, p.next_offset FROM rowlock.position_list($1, $2) AS p WHERE p.partition = ANY ($3);
END
$$;

-- The nodes call it after each survey of the consumers, so that a rewind knows of deleted records even if no consumer runs.
CREATE OR REPLACE FUNCTION rowlock.replay_store_starts(topics text[], partitions integer[], log_starts bigint[], cluster text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
BEGIN
    -- A second cluster that has attached the database can have other topics of the same names.
    IF EXISTS (SELECT FROM rowlock.outbox_relay WHERE singleton AND cluster_id <> cluster AND lease_until > clock_timestamp()) THEN
        RETURN;
    END IF;
    INSERT INTO rowlock.partition_start
    SELECT s.* FROM unnest($1, $2, $3) AS s (topic, partition, log_start) LEFT JOIN rowlock.partition_start AS known USING (topic, partition)
    WHERE s.log_start <> coalesce(known.log_start, 0) ORDER BY 1, 2
    ON CONFLICT (topic, partition) DO UPDATE SET log_start = excluded.log_start;
    -- No replay can need these results.
    DELETE FROM rowlock.cancel_result WHERE ctid = ANY (ARRAY(
        SELECT c.ctid FROM unnest($1, $2, $3) AS s (topic, partition, log_start), LATERAL (
            SELECT ctid FROM rowlock.cancel_result WHERE (topic, partition) = (s.topic, s.partition) AND record_offset < s.log_start
            FOR UPDATE SKIP LOCKED) AS c
        LIMIT 100000));
END
$$;

-- A worker calls it before it takes a record. A rewind waits for its transaction by the advisory lock.
CREATE OR REPLACE FUNCTION rowlock.inbox_begin_work(record_id bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    work record;
BEGIN
    SELECT coalesce(i.from_group, i.name) AS group_id, i.topic, r.partition, r.record_offset,
        pg_advisory_xact_lock_shared(rowlock.position_lock_key(coalesce(i.from_group, i.name), i.topic))
    INTO work FROM rowlock.inbox_record AS r JOIN rowlock.inbox AS i USING (sink_id) WHERE r.id = record_id;
    IF FOUND THEN
        PERFORM set_config('rowlock.replaying',
            CASE WHEN rowlock.replay_has_sent(work.group_id, work.topic, work.partition, work.record_offset) THEN 'on' ELSE '' END, true),
            rowlock.replay_note_record(work.group_id, work.topic, work.partition, work.record_offset);
    END IF;
END
$$;

-- Locks out the transactions of a group's consumers in these topics, and waits for the open ones. It takes the positions in the order of the
-- libraries. A deadlock is still possible with a batch that stores a partition's first position, and its victim tries again.
CREATE OR REPLACE FUNCTION rowlock.rewind_lock(wanted_group text, topics text[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text;
BEGIN
    FOR attempt IN 1 .. 10 LOOP
        BEGIN
            PERFORM pg_advisory_xact_lock(rowlock.position_lock_key(wanted_group, each)) FROM unnest(topics) AS each;
            FOREACH name IN ARRAY topics LOOP
                PERFORM rowlock.position_lock(wanted_group, name);
            END LOOP;
            RETURN;
        EXCEPTION WHEN deadlock_detected THEN
            IF attempt = 10 THEN
                RAISE;
            END IF;
        END;
    END LOOP;
END
$$;

-- Notes the replay of one partition, and returns its first offset.
CREATE OR REPLACE FUNCTION rowlock.rewind_partition(
    wanted_group text, wanted_topic text, wanted_partition integer, former_offset bigint, send_again boolean, allow_partial boolean)
RETURNS bigint LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    first_offset bigint := greatest(0, (SELECT log_start FROM rowlock.position_replay WHERE (group_id, topic, partition) = ($1, $2, $3)),
        (SELECT log_start FROM rowlock.partition_start WHERE (topic, partition) = ($2, $3)));
BEGIN
    IF to_regclass('rowlock.cluster') IS NOT NULL THEN
        first_offset := greatest(first_offset, (
            SELECT p.log_start_offset FROM rowlock.partition_progress AS p JOIN rowlock.topic AS t USING (topic_id) WHERE (t.name, p.partition_index) = ($2, $3)));
    END IF;
    IF first_offset > 0 AND NOT allow_partial THEN
        RAISE EXCEPTION 'Cannot rewind group "%": the records of %-% before offset % are deleted, so the replay would lack them', $1, $2, $3, first_offset
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'To replay the remaining records, pass allow_partial => true.';
    END IF;
    INSERT INTO rowlock.position_replay AS r VALUES ($1, $2, $3, first_offset, first_offset, former_offset, true, send_again)
    ON CONFLICT ON CONSTRAINT position_replay_pkey DO UPDATE
    SET start_offset = first_offset, end_offset = greatest(former_offset, CASE WHEN r.is_running THEN r.end_offset END), is_running = true, sends_again = send_again;
    -- An earlier replay has processed these.
    DELETE FROM rowlock.position_failure WHERE (group_id, topic, partition) = ($1, $2, $3) AND awaits_replay AND record_offset < former_offset;
    UPDATE rowlock.position_failure SET awaits_replay = true WHERE (group_id, topic, partition) = ($1, $2, $3) AND record_offset >= first_offset;
    -- A replay that sends again also cancels again, and stores new results.
    DELETE FROM rowlock.cancel_result WHERE (group_id, topic, partition) = ($1, $2, $3) AND (send_again OR record_offset < first_offset);
    UPDATE rowlock.cancel_result SET awaits_replay = true WHERE (group_id, topic, partition) = ($1, $2, $3) AND NOT awaits_replay;
    RETURN first_offset;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.rewind_inbox(box rowlock.inbox, send_again boolean, allow_partial boolean) RETURNS integer
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    group_id text := coalesce(box.from_group, box.name);
    rewound integer;
BEGIN
    -- The new token rejects a write that a node has prepared from the former positions.
    UPDATE rowlock.sink SET token = (random() * 4e18)::bigint WHERE id = box.sink_id;
    -- No worker has processed these, so their replay sends its records.
    PERFORM rowlock.replay_store_failure(group_id, box.topic, partition, record_offset) FROM rowlock.inbox_record WHERE sink_id = box.sink_id;
    DELETE FROM rowlock.inbox_record WHERE sink_id = box.sink_id;
    DELETE FROM rowlock.inbox_aside WHERE sink_id = box.sink_id;
    DELETE FROM rowlock.inbox_replay WHERE sink_id = box.sink_id;
    UPDATE rowlock.sink_position
    SET next_offset = rowlock.rewind_partition(group_id, box.topic, partition, next_offset, send_again, allow_partial), leader_epoch = -1
    WHERE sink_id = box.sink_id;
    GET DIAGNOSTICS rewound = ROW_COUNT;
    RETURN rewound;
END
$$;

-- A consumer locks its position before it writes, so the caller must do the same. After a DELETE, a consumer could still commit a row, which
-- the replay would apply twice. After a TRUNCATE, it could hold its position while it waits for the table, which is a deadlock.
CREATE OR REPLACE FUNCTION rowlock.rewind(
    "group" text, topics text[], send_again boolean DEFAULT false, allow_partial boolean DEFAULT false, cancel_result boolean DEFAULT NULL)
RETURNS integer LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sorted text[] := ARRAY(SELECT DISTINCT each COLLATE "C" FROM unnest(topics) AS each ORDER BY 1);
    written regclass := (
        SELECT c.oid FROM pg_locks AS l JOIN pg_class AS c ON c.oid = l.relation
        WHERE l.pid = pg_backend_pid() AND l.mode NOT IN ('AccessShareLock', 'RowShareLock') AND c.relkind IN ('r', 'p') AND c.relpersistence <> 't'
            AND c.relnamespace NOT IN ('rowlock'::regnamespace, 'pg_catalog'::regnamespace) LIMIT 1);
    wanted text;
    box rowlock.inbox;
    rewound integer := 0;
BEGIN
    IF cardinality(sorted) NOT BETWEEN 1 AND 1000 OR send_again IS NULL OR allow_partial IS NULL THEN
        RAISE EXCEPTION 'Cannot rewind group %: pass 1 to 1000 topics, and true or false for the options', quote_nullable(left("group", 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    PERFORM rowlock.replay_check_rights("group", each) FROM unnest(sorted) AS each;
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'Cannot rewind group "%" under %, which would hide the last writes of its consumers', "group", upper(current_setting('transaction_isolation'))
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Start with BEGIN ISOLATION LEVEL READ COMMITTED.';
    ELSIF written IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot rewind group "%": this transaction has already changed or locked the table %', "group", written
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Call rowlock.rewind first, which holds the consumers back, and then empty your tables.';
    END IF;
    PERFORM rowlock.rewind_lock("group", sorted);
    FOREACH wanted IN ARRAY sorted LOOP
        FOR box IN SELECT * FROM rowlock.inbox AS i WHERE coalesce(i.from_group, i.name) = "group" AND i.topic = wanted LOOP
            rewound := rewound + rowlock.rewind_inbox(rowlock.inbox_find(box.name, true), send_again, allow_partial);
        END LOOP;
        IF NOT FOUND THEN
            rewound := rewound + rowlock.position_rewind("group", wanted, send_again, allow_partial);
        END IF;
    END LOOP;
    UPDATE rowlock.position_replay AS r SET cancel_result = $5 WHERE r.group_id = "group" AND r.topic = ANY (topics);
    RETURN rewound;
END
$$;
COMMENT ON FUNCTION rowlock.rewind(text, text[], boolean, boolean, boolean) IS
    'Makes a running exactly-once consumer process these topics again from their start. Returns the number of partitions';

CREATE OR REPLACE FUNCTION rowlock.rewind(
    "group" text, topic text, send_again boolean DEFAULT false, allow_partial boolean DEFAULT false, cancel_result boolean DEFAULT NULL)
RETURNS integer LANGUAGE sql AS $$
    SELECT rowlock.rewind($1, ARRAY[$2], $3, $4, $5)
$$;

CREATE OR REPLACE FUNCTION rowlock.rewind_reject_group(wanted_group text, wanted_topic text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE EXCEPTION 'Group "%" has no position and no inbox for topic "%" in this database', wanted_group, wanted_topic
        USING ERRCODE = 'undefined_object',
            HINT = 'See rowlock.v_positions and rowlock.v_inboxes. For a consumer that is not exactly-once, stop it and reset the group''s offsets.';
END
$$;
