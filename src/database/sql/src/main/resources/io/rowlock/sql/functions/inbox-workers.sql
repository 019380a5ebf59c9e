-- The way of a record out of an inbox. The entry points force index scans, because a plan for an empty inbox must also suit a full one.

-- Locks the record that has been due for longest, among the first records of their keys. Returns null if there is none.
--
-- While any snapshot is open, each taken record stays at the start of the index. So a session remembers where it has found its last record.
-- A rollback or a late commit can leave a record before that place. The session therefore also searches from the start, less often the
-- longer that takes. Order and exactly-once do not depend on this hint, so a pooler may pass it on or drop it.
--
-- A record that kills its worker in rowlock.take leaves no trace but the xmax of the rolled-back deletion. Such records come last, or every
-- 5 s, and in random order. A new worker therefore gets on with the other keys.
CREATE OR REPLACE FUNCTION rowlock.inbox_next(wanted_id bigint) RETURNS rowlock.inbox_record
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET DateStyle = ISO AS $$
DECLARE
    setting text := 'rowlock.inbox_' || wanted_id::text;
    -- The place, the beginning and end of the last search from the start, and the time from which rolled-back records come first.
    hint timestamptz[] := nullif(current_setting(setting, true), '')::timestamptz[];
    began timestamptz := clock_timestamp();
    search_time interval := least(hint[3] - hint[2], '300 ms');
    place timestamptz := CASE WHEN began BETWEEN hint[3] AND hint[3] + interval '100 ms' + 200 * search_time THEN hint[1] ELSE '-infinity' END;
    head rowlock.inbox_record;
    tried_due timestamptz := coalesce(hint[4], began + interval '5 s');
BEGIN
    -- A session that takes a single record never gets old enough. One that keeps rolling a record back must also get others.
    IF began >= tried_due AND random() < 0.5 OR hint IS NULL AND random() < 0.01 THEN
        head := rowlock.inbox_next_tried(wanted_id, began);
        IF head.id IS NOT NULL THEN
            RETURN head;
        END IF;
        tried_due := began + least(interval '5 s' + 200 * (clock_timestamp() - began), '1 min');
    END IF;
    LOOP
        SELECT * INTO head FROM rowlock.inbox_record AS r
        WHERE sink_id = wanted_id AND due BETWEEN place AND began AND (xmax = '0' OR xmax = xmin)
            AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
        ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED;
        EXIT WHEN FOUND OR place = '-infinity' OR search_time > '20 ms' AND began < hint[3] + 50 * search_time;
        place := '-infinity';
    END LOOP;
    IF place = '-infinity' THEN
        IF head.id IS NULL THEN
            head := rowlock.inbox_next_tried(wanted_id, began);
        END IF;
        hint := ARRAY[NULL, began, clock_timestamp()];
    END IF;
    hint[4] := tried_due;
    hint[1] := least(head.due, began - interval '250 ms');
    setting := set_config(setting, hint::text, false);
    RETURN head;
END
$$;

-- Locks a random due record that another transaction has locked before. Returns null if there is none.
CREATE OR REPLACE FUNCTION rowlock.inbox_next_tried(wanted_id bigint, due_by timestamptz) RETURNS rowlock.inbox_record
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    head rowlock.inbox_record;
BEGIN
    SELECT * INTO head FROM rowlock.inbox_record AS r
    WHERE sink_id = wanted_id AND due <= due_by AND xmax <> '0' AND xmax <> xmin
        AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
    ORDER BY random() LIMIT 1 FOR UPDATE SKIP LOCKED;
    RETURN head;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.inbox_is_first(due timestamptz, after_id bigint) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN $1 IS NOT NULL AND NOT EXISTS (SELECT FROM rowlock.inbox_record WHERE id = $2);
END
$$;

-- Checks the session's rights, and locks a record. Returns null unless it is the first of its key.
CREATE OR REPLACE FUNCTION rowlock.inbox_lock(wanted_id bigint, to_manage boolean) RETURNS rowlock.inbox_record
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    head rowlock.inbox_record;
BEGIN
    PERFORM rowlock.inbox_find(name, to_manage) FROM rowlock.inbox WHERE sink_id = (SELECT sink_id FROM rowlock.inbox_record WHERE id = wanted_id);
    IF FOUND THEN
        SELECT * INTO head FROM rowlock.inbox_record WHERE id = wanted_id AND rowlock.inbox_is_first(due, after_id) FOR UPDATE;
    END IF;
    RETURN head;
END
$$;

-- Deletes the locked first record of a key. Other transactions see that the next one is due when this one commits.
CREATE OR REPLACE FUNCTION rowlock.inbox_remove(head_id bigint) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    successor bigint;
BEGIN
    DELETE FROM rowlock.inbox_record WHERE id = head_id RETURNING next_id INTO successor;
    IF successor IS NOT NULL THEN
        -- Only a placeholder has an error before it is the first of its key.
        UPDATE rowlock.inbox_record SET due = CASE WHEN last_error IS NULL THEN clock_timestamp() ELSE 'infinity' END WHERE id = successor;
    END IF;
    RETURN head_id IS NOT NULL;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.take(name text)
RETURNS TABLE (id bigint, key bytea, value bytea, headers jsonb, partition integer, record_offset bigint, record_millis bigint, attempts integer)
LANGUAGE plpgsql ROWS 1 SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, false);
    head rowlock.inbox_record;
BEGIN
    -- A rewind holds this lock while it deletes the records, so it precedes the record's lock.
    PERFORM pg_advisory_xact_lock_shared(rowlock.position_lock_key(coalesce(box.from_group, box.name), box.topic));
    head := rowlock.inbox_next(box.sink_id);
    PERFORM rowlock.inbox_begin_work(head.id);
    IF rowlock.inbox_remove(head.id) THEN
        RETURN QUERY SELECT head.id, head.key, head.value, head.headers, head.partition, head.record_offset, head.record_millis, head.attempts;
    END IF;
END
$$;
COMMENT ON FUNCTION rowlock.take IS 'Deletes and returns a due record that is the first of its key. No row if there is none';

-- Counts the attempt of a locked record whose reservation has expired, unless the server has restarted or changed since. A crash takes
-- all records of its process with it, so they return at different times, and only the third crash can be a last attempt.
CREATE OR REPLACE FUNCTION rowlock.inbox_abandon(box rowlock.inbox, head rowlock.inbox_record) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF head.reserved_on IS DISTINCT FROM pg_postmaster_start_time() THEN
        UPDATE rowlock.inbox_record SET is_reserved = false, due = clock_timestamp() WHERE id = head.id;
        RETURN;
    END IF;
    head.attempts := head.attempts + 1;
    head.crashes := head.crashes + 1;
    head.is_abandoned := true;
    PERFORM rowlock.inbox_fail(box, head, head.attempts >= box.max_attempts AND head.crashes >= 3,
        (0.5 + 2 * random()) * interval '1 s' + CASE WHEN head.crashes > 1 THEN rowlock.inbox_backoff(box, head.attempts) ELSE '0' END,
        'A worker neither committed the record nor reported a failure, as after a crash');
END
$$;

-- Begins an attempt. A reservation only keeps other workers away for 10 s, so it need not be durable.
CREATE OR REPLACE FUNCTION rowlock.inbox_reserve(name text) RETURNS SETOF rowlock.inbox_record
LANGUAGE plpgsql ROWS 1 SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, false);
    head rowlock.inbox_record;
    obstacle text;
BEGIN
    FOR step IN 1 .. 100 LOOP
        head := rowlock.inbox_next(box.sink_id);
        IF head.is_reserved THEN
            PERFORM rowlock.inbox_abandon(box, head);
        ELSE
            EXIT WHEN head.id IS NULL OR head.crashes = 0;
            -- The records of a crash are tried one at a time, so that the next crash blames only one of them.
            IF pg_try_advisory_xact_lock(hashtextextended('rowlock inbox', box.sink_id)) THEN
                EXIT WHEN NOT EXISTS (SELECT FROM rowlock.inbox_record WHERE sink_id = box.sink_id AND is_reserved AND crashes > 0);
            END IF;
            UPDATE rowlock.inbox_record SET due = clock_timestamp() + (0.1 + random()) * interval '1 s' WHERE id = head.id;
        END IF;
        head := NULL;
    END LOOP;
    IF head.id IS NULL THEN
        -- An inbox that no node can fill looks idle. A missing topic is no fault, because the application may create it later.
        SELECT s.problem INTO obstacle FROM rowlock.inbox AS i JOIN rowlock.sink AS s ON s.id = i.sink_id
        WHERE i.name = $1 AND i.created_at < now() - interval '30 s' AND s.problem NOT LIKE '%does not exist'
            AND NOT EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = s.id AND end_offset >= 0);
        IF FOUND THEN
            RAISE EXCEPTION 'No node fills inbox "%": %', name, obstacle USING HINT = 'Is this database attached to the cluster?';
        END IF;
    END IF;
    SET LOCAL synchronous_commit = off;
    RETURN QUERY UPDATE rowlock.inbox_record SET due = clock_timestamp() + interval '10 s', is_reserved = true, is_abandoned = false,
        -- At a higher level, the caller may let the reservation expire after a conflict, which is no crash.
        reserved_on = CASE WHEN current_setting('transaction_isolation') = 'read committed' THEN pg_postmaster_start_time() END
    WHERE id = head.id RETURNING *;
END
$$;

-- The text for a worker's health data, or null: why the nodes do not fill the inbox, or else a record that is held or has failed six times.
-- It names no key, because health data needs no login. Each worker polls it, so it skips the records that are due.
CREATE OR REPLACE FUNCTION rowlock.inbox_problem(wanted text) RETURNS text
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    box rowlock.inbox;
BEGIN
    IF NOT EXISTS (SELECT FROM rowlock.inbox WHERE name = wanted) THEN
        RETURN NULL;
    END IF;
    box := rowlock.inbox_find(wanted, false);
    RETURN coalesce(
        -- As in inbox_reserve, a new inbox may wait for a node and for its topic.
        (SELECT format('No node fills inbox %s: %s', wanted, s.problem) FROM rowlock.sink AS s
        WHERE s.id = box.sink_id AND s.active AND s.problem IS NOT NULL AND (
            box.created_at < now() - interval '30 s' AND s.problem NOT LIKE '%does not exist'
            OR s.problem <> 'No node has read the topic yet' AND EXISTS (SELECT FROM rowlock.sink_position WHERE sink_id = s.id AND end_offset >= 0))),
        (SELECT format('Inbox %s %s %s-%s at offset %s after %s failed attempts: %s', wanted,
            CASE WHEN due = 'infinity' THEN 'holds the key of' ELSE 'retries' END, box.topic, partition, record_offset, attempts, left(last_error, 500))
        FROM rowlock.inbox_record WHERE sink_id = box.sink_id AND due > now() AND (due = 'infinity' OR attempts >= 6) ORDER BY due DESC LIMIT 1));
END
$$;

-- Like inbox_reserve, followed by further small records that no worker has reserved before. The worker may never reach those, so their
-- expiry counts no attempt. If one of them has caused a crash, it comes first in a later call.
CREATE OR REPLACE FUNCTION rowlock.inbox_reserve_many(name text, records_max integer) RETURNS SETOF rowlock.inbox_record
LANGUAGE plpgsql ROWS 10 SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan SET DateStyle = ISO AS $$
DECLARE
    head rowlock.inbox_record;
    place timestamptz;
    began timestamptz := clock_timestamp();
BEGIN
    SELECT * INTO head FROM rowlock.inbox_reserve(name);
    IF NOT FOUND THEN
        RETURN;
    END IF;
    RETURN NEXT head;
    IF records_max > 1 AND head.attempts = 0 AND head.size <= 32768 THEN
        -- See inbox_next.
        place := (nullif(current_setting('rowlock.inbox_' || head.sink_id::text, true), '')::timestamptz[])[1];
        RETURN QUERY UPDATE rowlock.inbox_record SET due = began + interval '10 s', is_reserved = true, reserved_on = '-infinity'
        WHERE id = ANY (ARRAY(
            SELECT id FROM rowlock.inbox_record AS r
            WHERE sink_id = head.sink_id AND due BETWEEN place AND began AND (xmax = '0' OR xmax = xmin)
                AND reserved_on IS NULL AND NOT is_reserved AND attempts = 0 AND size <= 32768
                AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
            ORDER BY due LIMIT least(records_max, 1000) - 1 FOR UPDATE SKIP LOCKED))
        RETURNING *;
    END IF;
END
$$;

-- Like inbox_take_reserved, for records without an attempt. After false, the caller must roll back. It may wait for a node's write,
-- which the short lock timeout of a transaction with several records must not end.
CREATE OR REPLACE FUNCTION rowlock.inbox_take_many(name text, ids bigint[], partitions integer[], record_offsets bigint[]) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET enable_hashjoin = off SET enable_mergejoin = off SET plan_cache_mode = force_generic_plan SET lock_timeout = '10s' AS $$
DECLARE
    box rowlock.inbox := rowlock.inbox_find(name, false);
    wanted_id bigint := box.sink_id;
    successors bigint[];
BEGIN
    -- A transaction sends the outgoing records of all its records, or of none.
    IF EXISTS (SELECT FROM rowlock.position_replay WHERE (group_id, topic) = (coalesce(box.from_group, box.name), box.topic) AND is_running) THEN
        IF EXISTS (SELECT FROM unnest(partitions, record_offsets) AS r (p, o)
            WHERE rowlock.replay_has_sent(coalesce(box.from_group, box.name), box.topic, r.p, r.o) <> rowlock.is_replaying()) THEN
            RETURN false;
        END IF;
    END IF;
    PERFORM rowlock.replay_note_further_record();
    WITH taken AS (
        DELETE FROM rowlock.inbox_record AS r
        WHERE r.id = ANY (ids) AND (r.sink_id = wanted_id AND r.is_reserved AND r.attempts = 0
            AND (r.partition, r.record_offset) = (partitions[array_position(ids, r.id)], record_offsets[array_position(ids, r.id)])) IS TRUE
        RETURNING r.next_id)
    SELECT array_agg(next_id) INTO successors FROM taken;
    -- A statement of its own also sees a successor that a node has committed while the deletion waited.
    UPDATE rowlock.inbox_record SET due = CASE WHEN last_error IS NULL THEN clock_timestamp() ELSE 'infinity' END WHERE id = ANY (successors);
    RETURN coalesce(cardinality(successors), 0) = cardinality(ids);
END
$$;

-- False if another worker has taken the record, or has reported a failure. A database that has lost commits can give its id to another record.
CREATE OR REPLACE FUNCTION rowlock.inbox_take_reserved(id bigint, partition integer, record_offset bigint, attempts integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head rowlock.inbox_record;
    successor bigint;
BEGIN
    PERFORM rowlock.inbox_begin_work($1);
    -- One statement takes a record that certainly passes all checks. The rest of the function decides the other calls.
    DELETE FROM rowlock.inbox_record AS r
    WHERE r.id = $1 AND (r.is_reserved AND (r.partition, r.record_offset, r.attempts) = ($2, $3, $4) AND (
        SELECT session_user::text COLLATE "default" = ANY (i.creator || i.workers) FROM rowlock.inbox AS i WHERE i.sink_id = r.sink_id)) IS TRUE
    RETURNING r.next_id INTO successor;
    IF FOUND THEN
        IF successor IS NOT NULL THEN
            UPDATE rowlock.inbox_record AS r SET due = CASE WHEN r.last_error IS NULL THEN clock_timestamp() ELSE 'infinity' END WHERE r.id = successor;
        END IF;
        RETURN true;
    END IF;
    head := rowlock.inbox_lock(id, false);
    RETURN rowlock.inbox_remove(CASE WHEN (head.is_reserved OR head.is_abandoned)
        AND (head.partition, head.record_offset) = (partition, record_offset) AND attempts BETWEEN head.attempts - head.crashes AND head.attempts THEN id END);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.inbox_release(id bigint) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, false);
BEGIN
    -- The random delay separates transactions that have conflicted.
    UPDATE rowlock.inbox_record AS r
    SET attempts = attempts - is_abandoned::integer, crashes = crashes - is_abandoned::integer, is_reserved = false, is_abandoned = false,
        last_error = CASE WHEN attempts > is_abandoned::integer THEN last_error END, due = clock_timestamp() + random() * interval '100 ms'
    WHERE r.id = head.id AND (is_reserved OR is_abandoned);
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.inbox_release IS 'Ends a reservation without a counted attempt. False if the record has none';

-- Returns false if the dead letter would exceed the limits of the outbox.
CREATE OR REPLACE FUNCTION rowlock.inbox_dead_letter(box rowlock.inbox, head rowlock.inbox_record, error text) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    added text[] := '{dead-letter-reason,dead-letter-topic,dead-letter-partition,dead-letter-offset,dead-letter-group}';
BEGIN
    INSERT INTO rowlock.outbox (size, role_name, topic, key, value, header_keys, header_values)
    SELECT bytes, (SELECT role_name FROM rowlock.sink WHERE id = box.sink_id), box.dead_letter_topic, head.key, head.value, names, contents FROM (
        SELECT array_agg(n) AS names, array_agg(c) AS contents, sum(2 + octet_length(n) + coalesce(octet_length(c), 0))
            + coalesce(octet_length(head.key), 0) + coalesce(octet_length(head.value), 0) AS bytes
        FROM (
            SELECT n, c FROM rowlock.outbox_headers(head.headers), unnest(header_keys, header_values) AS own (n, c) WHERE n <> ALL (added)
            UNION ALL SELECT * FROM unnest(added, rowlock.utf8_bytes(
                ARRAY[error, box.topic, head.partition::text, head.record_offset::text, coalesce(box.from_group, box.name)]))
        ) AS header) AS letter
    WHERE bytes <= 8388608 AND cardinality(names) <= 100000;
    IF NOT FOUND THEN
        RETURN false;
    ELSIF NOT starts_with(box.topic, 'redrive.') THEN
        PERFORM rowlock.replay_store_failure(coalesce(box.from_group, box.name), box.topic, head.partition, head.record_offset);
    END IF;
    RETURN true;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.inbox_backoff(box rowlock.inbox, attempts integer) RETURNS interval
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT least(box.backoff * 2 ^ least(attempts - 1, 20), greatest(box.backoff, '5 min'))
$$;

-- Stores a failure of a locked record, with the counters in head. Returns waiting, held or dead-letter.
CREATE OR REPLACE FUNCTION rowlock.inbox_fail(box rowlock.inbox, head rowlock.inbox_record, is_last boolean, delay interval, error text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF is_last AND box.dead_letter_topic IS NOT NULL THEN
        IF rowlock.inbox_dead_letter(box, head, error) THEN
            PERFORM rowlock.inbox_remove(head.id);
            RETURN 'dead-letter';
        END IF;
        error := 'The record is too large for a dead letter. ' || error;
    END IF;
    UPDATE rowlock.inbox_record
    SET attempts = head.attempts, crashes = head.crashes, is_abandoned = head.is_abandoned, last_error = error, is_reserved = false,
        due = CASE WHEN is_last THEN 'infinity' ELSE clock_timestamp() + delay END
    WHERE id = head.id;
    RETURN CASE WHEN is_last THEN 'held' ELSE 'waiting' END;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.retry(id bigint, delay interval DEFAULT NULL, error text DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    head rowlock.inbox_record;
    box rowlock.inbox;
BEGIN
    IF delay NOT BETWEEN '0' AND '30 days' THEN
        RAISE EXCEPTION 'The delay % is invalid: pass 0 to 30 days, or NULL for the backoff of the inbox', delay USING ERRCODE = 'invalid_parameter_value';
    END IF;
    head := rowlock.inbox_lock(id, false);
    IF head.id IS NULL THEN
        RETURN 'gone';
    ELSIF head.due = 'infinity' THEN
        RETURN 'held';
    END IF;
    SELECT * INTO box FROM rowlock.inbox WHERE sink_id = head.sink_id;
    error := coalesce(left(error, 1000), 'The worker passed no error to rowlock.retry');
    IF error ~ '^([^ ]+: +){0,3}(could not serialize access|deadlock detected|canceling statement due to lock timeout)' THEN
        -- A worker that does not call inbox_release passes PostgreSQL's message. The record is not at fault.
        PERFORM rowlock.inbox_release(id);
        RETURN rowlock.inbox_fail(box, rowlock.inbox_lock(id, false), false, random() * interval '1 s', error);
    ELSIF head.is_abandoned THEN
        -- The worker was only slow, and its attempt is already counted.
        head.crashes := head.crashes - 1;
        head.is_abandoned := false;
    ELSIF head.is_reserved OR head.last_error IS NULL OR head.due <= clock_timestamp() THEN
        head.attempts := head.attempts + 1;
    END IF;
    -- Otherwise the record already waits: this worker took it between another one's rollback and its call.
    RETURN rowlock.inbox_fail(box, head, head.attempts >= box.max_attempts, coalesce(delay, rowlock.inbox_backoff(box, head.attempts)), error);
END
$$;
COMMENT ON FUNCTION rowlock.retry IS 'Counts a failed attempt after its rollback. Returns waiting, held, dead-letter or gone';

CREATE OR REPLACE FUNCTION rowlock.retry_inbox_record(id bigint) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, true);
BEGIN
    UPDATE rowlock.inbox_record AS r SET attempts = 0, crashes = 0, due = clock_timestamp(), is_reserved = false, is_abandoned = false
    -- A placeholder has no value, so a worker would take it for a tombstone.
    WHERE r.id = head.id AND NOT (due = 'infinity' AND attempts = 0);
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.retry_inbox_record IS 'Makes the first record of a key due, with all its attempts. False for any other id, and if it was too large';

CREATE OR REPLACE FUNCTION rowlock.discard_inbox_record(id bigint) RETURNS boolean
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT rowlock.inbox_remove((rowlock.inbox_lock($1, true)).id)
$$;
COMMENT ON FUNCTION rowlock.discard_inbox_record IS 'Deletes the first record of a key, which then continues. False for any other id';
