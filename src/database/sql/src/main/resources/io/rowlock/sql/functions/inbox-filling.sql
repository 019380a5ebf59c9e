-- The nodes' functions for inboxes.

-- Appends records to the lists of their keys. It never waits for a worker: if a key's last record is locked, the new one gets an after_id.
-- A record that is too large leaves a placeholder, which holds its key: a row with a last_error, but without a value or an attempt.
-- Returns 0, or null if sink_begin has rejected the write.
CREATE OR REPLACE FUNCTION rowlock.sink_store_inbox(advanced rowlock.sink, parked rowlock.sink_record[], records rowlock.sink_record[])
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET enable_seqscan = off
SET enable_bitmapscan = off SET jit = off SET plan_cache_mode = force_generic_plan SET work_mem = '64MB' AS $$
DECLARE
    missing rowlock.sink_record[];
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    END IF;
    IF cardinality(parked) > 0 THEN
        -- An operator has already discarded the placeholders among the records that a replay reads again.
        missing := ARRAY(SELECT r FROM unnest(parked) AS r WHERE r.reason = 'TOO_LARGE' AND r.k IS NOT NULL
            AND NOT EXISTS (SELECT FROM rowlock.inbox_replay WHERE sink_id = advanced.id AND partition = r.p AND r.o < end_offset AND from_millis >= 0));
        IF cardinality(missing) > 0 THEN
            parked := ARRAY(SELECT r FROM unnest(parked) AS r WHERE (r.p, r.o) NOT IN (SELECT m.p, m.o FROM unnest(missing) AS m));
            records := ARRAY(SELECT r FROM unnest(records || missing) AS r ORDER BY r.p, r.o);
        END IF;
    END IF;
    IF EXISTS (SELECT FROM rowlock.inbox_replay WHERE sink_id = advanced.id) THEN
        records := rowlock.inbox_replayed(advanced.id, records, parked);
    END IF;
    WITH numbered AS MATERIALIZED (
        SELECT nextval('rowlock.outbox_id') AS id, sha256(int8send(advanced.id) || k) AS hash, p, o, k, v, h, t, message FROM unnest(records)
    ), listed AS MATERIALIZED (
        SELECT *, CASE WHEN hash IS NOT NULL THEN lead(id) OVER same END AS next_id, hash IS NULL OR lag(id) OVER same IS NULL AS is_first,
            CASE WHEN lag(id) OVER same IS NULL THEN (
                SELECT max(id) FROM (SELECT id FROM rowlock.inbox_record WHERE key_hash = hash AND next_id IS NULL OFFSET 0) AS stored) END AS last_id
        FROM numbered WINDOW same AS (PARTITION BY hash ORDER BY id)
    ), linked AS MATERIALIZED (
        SELECT *, CASE WHEN last_id IS NOT NULL THEN rowlock.inbox_link(last_id, id) ELSE NOT is_first END AS is_linked FROM listed ORDER BY id
    )
    INSERT INTO rowlock.inbox_record (id, sink_id, due, next_id, after_id, record_offset, record_millis, partition, size, key_hash, key, value, headers, last_error)
    SELECT id, advanced.id, CASE WHEN is_linked THEN NULL WHEN message IS NULL THEN clock_timestamp() ELSE 'infinity' END, next_id,
        CASE WHEN NOT is_linked THEN last_id END, o, coalesce(t, -1), p,
        coalesce(octet_length(k), 0) + coalesce(octet_length(v), 0) + coalesce(octet_length(h), 0), hash, k, v, h::jsonb,
        message || '. Apply it from the topic yourself, and then discard it'
    FROM linked;
    IF FOUND THEN
        -- Any role may listen, so the payload does not spell the name out.
        PERFORM pg_notify('rowlock_inbox', encode(sha256(convert_to(name, 'UTF8')), 'hex')) FROM rowlock.inbox WHERE sink_id = advanced.id;
    END IF;
    PERFORM rowlock.sink_park(advanced.id, parked, '{}');
    RETURN 0;
END
$$;

-- Leaves out the records before the time of a replay, and ends the replay where the inbox has caught up or reads another topic.
CREATE OR REPLACE FUNCTION rowlock.inbox_replayed(wanted_id bigint, records rowlock.sink_record[], parked rowlock.sink_record[])
RETURNS rowlock.sink_record[]
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    read_topic_id uuid := (SELECT topic_id FROM rowlock.sink WHERE id = wanted_id);
BEGIN
    -- A restored or promoted topic has the same records under a new id. A re-created one comes with this notice.
    DELETE FROM rowlock.inbox_replay
    WHERE sink_id = wanted_id AND topic_id <> read_topic_id AND EXISTS (SELECT FROM unnest(parked) WHERE reason = 'RECORDS_DELETED');
    UPDATE rowlock.inbox_replay SET topic_id = read_topic_id WHERE sink_id = wanted_id AND topic_id <> read_topic_id;
    records := ARRAY(SELECT r FROM unnest(records) AS r WHERE (
        SELECT r.o >= end_offset OR r.t >= from_millis FROM rowlock.inbox_replay WHERE sink_id = wanted_id AND partition = r.p) IS NOT FALSE);
    DELETE FROM rowlock.inbox_replay AS r USING rowlock.sink_position AS p
    WHERE r.sink_id = wanted_id AND (p.sink_id, p.partition) = (r.sink_id, r.partition) AND p.next_offset >= least(r.end_offset, nullif(p.end_offset, -1));
    RETURN records;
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
            id, attempts, coalesce(left(last_error, 200),
                'A worker crashed or rolled back after rowlock.take or an uncommitted rowlock.inbox_reserve, which counts no attempt. '
                'Commit rowlock.inbox_reserve before the work, or discard the record')), '; ' ORDER BY id)
        FROM rowlock.inbox_record WHERE id = ANY (ids[:3]));
END
$$;

-- Whether a due record was taken in vain, without a reported failure. The id of a multixact can give a wrong result, which does no harm.
CREATE OR REPLACE FUNCTION rowlock.inbox_was_rolled_back(deleter xid) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    SELECT pg_xact_status(greatest(newest - ((newest - $1::text::bigint) & 4294967295), 3)::text::xid8) = 'aborted'
    FROM (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1 AS newest) AS now
$$;

-- Sets the waiting records of these keys aside, so that they leave the inbox's room to other keys. Returns how much that has freed.
CREATE OR REPLACE FUNCTION rowlock.inbox_set_aside(wanted_id bigint, hashes bytea[], OUT freed bigint, OUT freed_bytes bigint)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' AS $$
DECLARE
    began timestamptz := clock_timestamp();
    aside rowlock.inbox_aside;
BEGIN
    PERFORM FROM rowlock.sink WHERE id = wanted_id FOR KEY SHARE SKIP LOCKED;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    INSERT INTO rowlock.inbox_aside VALUES (wanted_id) ON CONFLICT DO NOTHING;
    SELECT * INTO aside FROM rowlock.inbox_aside WHERE sink_id = wanted_id FOR UPDATE;
    IF (aside.records >= 1000000 OR aside.bytes >= 1 << 30) AND began >= aside.recount_at THEN
        SELECT count(*), coalesce(sum(aside_bytes), 0) INTO aside.records, aside.bytes
        FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NOT NULL;
        aside.recount_at := began + 100 * (clock_timestamp() - began);
    END IF;
    WITH marked AS (
        UPDATE rowlock.inbox_record SET aside_bytes = size WHERE aside.records < 1000000 AND aside.bytes < 1 << 30 AND ctid = ANY (ARRAY(
            SELECT ctid FROM rowlock.inbox_record
            WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NULL AND (key_hash IN (SELECT unnest(hashes))) IS TRUE FOR UPDATE SKIP LOCKED))
        RETURNING size)
    SELECT count(*), coalesce(sum(size), 0) INTO freed, freed_bytes FROM marked;
    UPDATE rowlock.inbox_aside SET records = aside.records + freed, bytes = aside.bytes + freed_bytes, recount_at = aside.recount_at WHERE sink_id = wanted_id;
END
$$;

-- A node calls it at least every second, and fills the room that records and bytes leave. Neither counts what is set aside. A key stays
-- aside until it has worked those records off, or its new ones would fill the inbox meanwhile.
CREATE OR REPLACE FUNCTION rowlock.inbox_status(
    wanted_id bigint, OUT records bigint, OUT bytes bigint, OUT overdue_ms bigint,
    OUT waiting bigint, OUT first_waiting text, OUT held bigint, OUT first_held text)
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    stuck bytea[];
BEGIN
    SELECT count(*), coalesce(sum(size), 0),
        1000 * date_part('epoch', now() - min(due) FILTER (WHERE due < now() AND (after_id IS NULL OR rowlock.inbox_is_first(due, after_id)))),
        count(*) FILTER (WHERE due < 'infinity' AND has_failed),
        rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due < 'infinity' AND has_failed)),
        count(*) FILTER (WHERE due = 'infinity'), rowlock.inbox_describe(array_agg(id ORDER BY id) FILTER (WHERE due = 'infinity')),
        array_agg(key_hash) FILTER (WHERE has_failed OR aside_bytes IS NOT NULL)
    INTO records, bytes, overdue_ms, waiting, first_waiting, held, first_held, stuck
    FROM (
        SELECT id, due, after_id, size, key_hash, aside_bytes,
            last_error IS NOT NULL OR due < now() - interval '30 s' AND xmax <> '0' AND rowlock.inbox_was_rolled_back(xmax) AS has_failed
        FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NOT NULL) AS heads;
    SELECT records + count(*), bytes + coalesce(sum(size), 0) INTO records, bytes
    FROM rowlock.inbox_record WHERE sink_id = wanted_id AND due IS NULL AND aside_bytes IS NULL;
    IF stuck IS NOT NULL AND (records >= 1000 OR bytes >= 8 << 20) THEN
        SELECT records - coalesce(freed, 0), bytes - coalesce(freed_bytes, 0) INTO records, bytes FROM rowlock.inbox_set_aside(wanted_id, stuck);
    END IF;
END
$$;
