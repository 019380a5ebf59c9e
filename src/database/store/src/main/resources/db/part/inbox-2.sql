-- The way of a record through an inbox. The entry points force index scans, because a plan for an empty inbox must also suit a full one.

-- Locks the record that has been due for longest, among the first records of their keys. Returns null if there is none.
--
-- While any snapshot is open, each taken record stays at the start of the index. So a session remembers where it has found its last record.
-- A rollback or a late commit can leave a record before that place. The session therefore also searches from the start, less often the
-- longer that takes. Order and exactly-once do not depend on this hint, so a pooler may pass it on or drop it.
CREATE OR REPLACE FUNCTION rowlock.inbox_next(wanted_id bigint) RETURNS rowlock.inbox_record
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET DateStyle = ISO AS $$
DECLARE
    setting text := 'rowlock.inbox_' || wanted_id::text;
    -- The place, and the beginning and end of the last search from the start.
    hint timestamptz[] := nullif(current_setting(setting, true), '')::timestamptz[];
    began timestamptz := clock_timestamp();
    search_time interval := least(hint[3] - hint[2], '300 ms');
    place timestamptz := CASE WHEN began BETWEEN hint[3] AND hint[3] + interval '100 ms' + 200 * search_time THEN hint[1] ELSE '-infinity' END;
    head rowlock.inbox_record;
BEGIN
    LOOP
        SELECT * INTO head FROM rowlock.inbox_record AS r
        WHERE sink_id = wanted_id AND due BETWEEN place AND began
            AND (after_id IS NULL OR (SELECT true FROM rowlock.inbox_record WHERE id = r.after_id) IS NULL)
        ORDER BY due LIMIT 1 FOR UPDATE SKIP LOCKED;
        EXIT WHEN FOUND OR place = '-infinity' OR search_time > '20 ms' AND began < hint[3] + 50 * search_time;
        place := '-infinity';
    END LOOP;
    IF place = '-infinity' THEN
        hint := ARRAY[NULL, began, clock_timestamp()];
    END IF;
    hint[1] := least(head.due, began - interval '250 ms');
    setting := set_config(setting, hint::text, false);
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
        UPDATE rowlock.inbox_record SET due = clock_timestamp() WHERE id = successor;
    END IF;
    RETURN head_id IS NOT NULL;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.take(name text)
RETURNS TABLE (id bigint, key bytea, value bytea, headers jsonb, partition integer, record_offset bigint, record_millis bigint, attempts integer)
LANGUAGE plpgsql ROWS 1 SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_next((rowlock.inbox_find(name, false)).sink_id);
BEGIN
    IF rowlock.inbox_remove(head.id) THEN
        RETURN QUERY SELECT head.id, head.key, head.value, head.headers, head.partition, head.record_offset, head.record_millis, head.attempts;
    END IF;
END
$$;
COMMENT ON FUNCTION rowlock.take IS 'Deletes and returns a due record that is the first of its key. No row if there is none';

-- The libraries need a record before its transaction begins. A reservation only keeps other workers away for 10 s, so it need not be durable.
CREATE OR REPLACE FUNCTION rowlock.inbox_reserve(name text) RETURNS SETOF rowlock.inbox_record
LANGUAGE plpgsql ROWS 1 SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_next((rowlock.inbox_find(name, false)).sink_id);
    obstacle text;
BEGIN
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
    RETURN QUERY UPDATE rowlock.inbox_record SET due = clock_timestamp() + interval '10 s', is_reserved = true,
        last_error = CASE WHEN is_reserved THEN 'A worker neither committed the record nor reported a failure' ELSE last_error END
    WHERE id = head.id RETURNING *;
END
$$;

-- False if another worker has taken or tried the record since. A database that has lost commits can give its id to another record.
CREATE OR REPLACE FUNCTION rowlock.inbox_take_reserved(id bigint, partition integer, record_offset bigint, attempts integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, false);
BEGIN
    RETURN rowlock.inbox_remove(
        CASE WHEN head.is_reserved AND (head.partition, head.record_offset, head.attempts) = (partition, record_offset, attempts) THEN id END);
END
$$;

-- Returns false if the dead letter would exceed the limits of the outbox.
CREATE OR REPLACE FUNCTION rowlock.inbox_dead_letter(box rowlock.inbox, head rowlock.inbox_record, error text) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    added text[] := '{dead-letter-reason,dead-letter-topic,dead-letter-partition,dead-letter-offset}';
BEGIN
    INSERT INTO rowlock.outbox (size, role_name, topic, key, value, header_keys, header_values)
    SELECT bytes, box.creator, box.dead_letter_topic, head.key, head.value, names, contents FROM (
        SELECT array_agg(n) AS names, array_agg(c) AS contents, sum(2 + octet_length(n) + coalesce(octet_length(c), 0))
            + coalesce(octet_length(head.key), 0) + coalesce(octet_length(head.value), 0) AS bytes
        FROM (
            SELECT n, c FROM rowlock.outbox_headers(head.headers), unnest(header_keys, header_values) AS own (n, c) WHERE n <> ALL (added)
            UNION ALL SELECT * FROM unnest(added, rowlock.utf8_bytes(ARRAY[error, box.topic, head.partition::text, head.record_offset::text]))
        ) AS header) AS letter
    WHERE bytes <= 8388608 AND cardinality(names) <= 100000;
    RETURN FOUND;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.retry(id bigint, delay interval DEFAULT NULL, error text DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    head rowlock.inbox_record;
    box rowlock.inbox;
    is_last boolean;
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
    is_last := head.attempts + 1 >= box.max_attempts;
    IF is_last AND box.dead_letter_topic IS NOT NULL THEN
        IF rowlock.inbox_dead_letter(box, head, error) THEN
            PERFORM rowlock.inbox_remove(head.id);
            RETURN 'dead-letter';
        END IF;
        error := 'The record is too large for a dead letter. ' || error;
    END IF;
    delay := coalesce(delay, least(box.backoff * 2 ^ least(head.attempts, 20), greatest(box.backoff, '5 min')));
    UPDATE rowlock.inbox_record AS r
    SET attempts = attempts + 1, last_error = error, is_reserved = false, due = CASE WHEN is_last THEN 'infinity' ELSE clock_timestamp() + delay END
    WHERE r.id = head.id;
    RETURN CASE WHEN is_last THEN 'held' ELSE 'waiting' END;
END
$$;
COMMENT ON FUNCTION rowlock.retry IS 'Counts a failed attempt after its rollback. Returns waiting, held, dead-letter or gone';

CREATE OR REPLACE FUNCTION rowlock.retry_inbox_record(id bigint) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    head rowlock.inbox_record := rowlock.inbox_lock(id, true);
BEGIN
    UPDATE rowlock.inbox_record AS r SET attempts = 0, due = clock_timestamp(), is_reserved = false WHERE r.id = head.id;
    RETURN FOUND;
END
$$;
COMMENT ON FUNCTION rowlock.retry_inbox_record IS 'Makes the first record of a key due, with all its attempts. False for any other id';

CREATE OR REPLACE FUNCTION rowlock.discard_inbox_record(id bigint) RETURNS boolean
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT rowlock.inbox_remove((rowlock.inbox_lock($1, true)).id)
$$;
COMMENT ON FUNCTION rowlock.discard_inbox_record IS 'Deletes the first record of a key, which then continues. False for any other id';

-- The remaining functions are the nodes'.

-- Appends records to the lists of their keys. It never waits for a worker: if a key's last record is locked, the new one gets an after_id.
-- Returns 0, or null if sink_begin has rejected the write.
CREATE OR REPLACE FUNCTION rowlock.sink_store_inbox(advanced rowlock.sink, parked rowlock.sink_record[], records rowlock.sink_record[])
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET enable_seqscan = off
SET enable_bitmapscan = off SET jit = off SET plan_cache_mode = force_generic_plan SET work_mem = '64MB' AS $$
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    END IF;
    WITH numbered AS MATERIALIZED (
        SELECT nextval('rowlock.outbox_id') AS id, sha256(int8send(advanced.id) || k) AS hash, p, o, k, v, h, t FROM unnest(records)
    ), listed AS MATERIALIZED (
        SELECT *, CASE WHEN hash IS NOT NULL THEN lead(id) OVER same END AS next_id, hash IS NULL OR lag(id) OVER same IS NULL AS is_first,
            CASE WHEN lag(id) OVER same IS NULL THEN (
                SELECT max(id) FROM (SELECT id FROM rowlock.inbox_record WHERE key_hash = hash AND next_id IS NULL OFFSET 0) AS stored) END AS last_id
        FROM numbered WINDOW same AS (PARTITION BY hash ORDER BY id)
    ), linked AS MATERIALIZED (
        SELECT *, CASE WHEN last_id IS NOT NULL THEN rowlock.inbox_link(last_id, id) ELSE NOT is_first END AS is_linked FROM listed ORDER BY id
    )
    INSERT INTO rowlock.inbox_record (id, sink_id, due, next_id, after_id, record_offset, record_millis, partition, size, key_hash, key, value, headers)
    SELECT id, advanced.id, CASE WHEN NOT is_linked THEN clock_timestamp() END, next_id, CASE WHEN NOT is_linked THEN last_id END, o, t, p,
        coalesce(octet_length(k), 0) + coalesce(octet_length(v), 0) + coalesce(octet_length(h), 0), hash, k, v, h::jsonb
    FROM linked;
    PERFORM rowlock.sink_park(advanced.id, parked, '{}');
    RETURN 0;
END
$$;

-- False if the last record is locked or gone.
CREATE OR REPLACE FUNCTION rowlock.inbox_link(last_id bigint, new_id bigint) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    UPDATE rowlock.inbox_record SET next_id = new_id WHERE id = (SELECT id FROM rowlock.inbox_record WHERE id = last_id FOR UPDATE SKIP LOCKED);
    RETURN FOUND;
END
$$;

-- Describes the first few of some failed records.
CREATE OR REPLACE FUNCTION rowlock.inbox_describe(ids bigint[]) RETURNS text
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (
        SELECT string_agg(format('%s (id %s, attempt %s): %s', coalesce('key "' || encode(substr(key, 1, 60), 'escape') || '"', 'no key'),
            id, attempts, left(last_error, 200)), '; ' ORDER BY id)
        FROM rowlock.inbox_record WHERE id = ANY (ids[:3]));
END
$$;

CREATE OR REPLACE FUNCTION rowlock.inbox_status(
    wanted_id bigint, OUT records bigint, OUT bytes bigint, OUT overdue_ms bigint,
    OUT waiting bigint, OUT first_waiting text, OUT held bigint, OUT first_held text)
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
BEGIN
    SELECT count(*), sum(size),
        1000 * date_part('epoch', now() - min(due) FILTER (WHERE due < now() AND (after_id IS NULL OR rowlock.inbox_is_first(due, after_id)))),
        count(last_error) FILTER (WHERE due < 'infinity'),
        rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due < 'infinity' AND last_error IS NOT NULL)),
        count(*) FILTER (WHERE due = 'infinity'), rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due = 'infinity'))
    INTO records, bytes, overdue_ms, waiting, first_waiting, held, first_held
    FROM rowlock.inbox_record WHERE sink_id = wanted_id;
END
$$;

REVOKE ALL ON FUNCTION
    rowlock.inbox_next, rowlock.inbox_is_first, rowlock.inbox_lock, rowlock.inbox_remove, rowlock.inbox_dead_letter, rowlock.sink_store_inbox,
    rowlock.inbox_link, rowlock.inbox_describe, rowlock.inbox_status
FROM PUBLIC;
-- These check the inbox's roles.
GRANT EXECUTE ON FUNCTION
    rowlock.take, rowlock.retry, rowlock.inbox_reserve, rowlock.inbox_take_reserved, rowlock.retry_inbox_record, rowlock.discard_inbox_record
TO PUBLIC;
