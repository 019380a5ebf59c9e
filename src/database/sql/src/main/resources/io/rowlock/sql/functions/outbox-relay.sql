-- The relay's functions. Each call is one transaction, so a paused node holds no lock.
-- They force index scans, because a plan that was cached for an empty outbox must also suit a large one.
-- Those with a cursor do not visit the dead rows that an old snapshot keeps. Only nodes of release 1.2.0 use outbox_read, outbox_write
-- and outbox_poll. They find no sinks in a database without outbox_poll.

-- Moves the sequence past an id, and past all that an index shows. It is behind in a database that was copied without it.
CREATE OR REPLACE FUNCTION rowlock.advance_ids(used bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    highest bigint := greatest(used, (SELECT max(id) FROM rowlock.outbox_parked), (SELECT max(id) FROM rowlock.sink),
        (SELECT max(id) FROM rowlock.sink_parked), (SELECT max(id) FROM rowlock.inbox_record));
BEGIN
    PERFORM setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
END
$$;

-- A row that was written while the sequence was behind may have the id of a parked one, and then gets a new id.
CREATE OR REPLACE FUNCTION rowlock.outbox_park(row_id bigint, row_lane text, why text, explanation text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parked_id bigint := row_id;
BEGIN
    IF EXISTS (SELECT FROM rowlock.outbox_parked WHERE id = row_id) THEN
        PERFORM rowlock.advance_ids(row_id);
        parked_id := nextval('rowlock.outbox_id');
    END IF;
    WITH parked AS (DELETE FROM rowlock.outbox WHERE lane IN ('', row_lane) AND id = row_id RETURNING *)
    INSERT INTO rowlock.outbox_parked
    SELECT parked_id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values, why, explanation FROM parked;
END
$$;

-- Takes the lease unless another node holds it.
CREATE OR REPLACE FUNCTION rowlock.outbox_claim(cluster text, node integer, new_token bigint, lease_ms bigint) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    -- This check locks nothing, so waiting nodes cause no writes.
    IF EXISTS (SELECT FROM rowlock.outbox_relay WHERE lease_until > clock_timestamp() AND (cluster_id, node_id) <> (cluster, node)) THEN
        RETURN false;
    END IF;
    IF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    IF to_regclass('rowlock.cluster') IS NULL THEN
        PERFORM rowlock.outbox_check_copy(cluster);
    END IF;
    PERFORM rowlock.advance_ids((SELECT max(id) FROM rowlock.outbox WHERE lane = ''));
    INSERT INTO rowlock.outbox_origin SELECT true, oid, pg_postmaster_start_time() FROM pg_database WHERE datname = current_database()
    ON CONFLICT (singleton) DO UPDATE SET database_id = excluded.database_id, server_started_at = excluded.server_started_at;
    INSERT INTO rowlock.outbox_relay AS r
    VALUES (true, cluster, node, new_token, pg_postmaster_start_time(), clock_timestamp() + lease_ms * interval '1 ms')
    ON CONFLICT (singleton) DO UPDATE
    SET cluster_id = cluster, node_id = node, token = new_token, server_started_at = excluded.server_started_at, lease_until = excluded.lease_until
    WHERE r.lease_until <= clock_timestamp() OR (r.cluster_id, r.node_id) = (cluster, node);
    RETURN FOUND;
END
$$;

-- The oldest row of each lane.
CREATE OR REPLACE FUNCTION rowlock.outbox_lanes() RETURNS TABLE (lane text, created_at timestamptz)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
    WITH RECURSIVE head AS (
        (SELECT o.lane, o.created_at FROM rowlock.outbox AS o ORDER BY o.lane, o.id LIMIT 1)
        UNION ALL
        SELECT n.* FROM head, LATERAL (SELECT o.lane, o.created_at FROM rowlock.outbox AS o WHERE o.lane > head.lane ORDER BY o.lane, o.id LIMIT 1) AS n)
    SELECT * FROM head
$$;

-- The first rows of each lane. A lane's result ends with the row that reaches rows_max or bytes_max.
CREATE OR REPLACE FUNCTION rowlock.outbox_read(lanes text[], rows_max integer, bytes_max integer) RETURNS SETOF rowlock.outbox
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    wanted text;
    next_row rowlock.outbox;
    bytes bigint;
BEGIN
    FOREACH wanted IN ARRAY lanes LOOP
        bytes := 0;
        FOR next_row IN SELECT * FROM rowlock.outbox WHERE lane = wanted ORDER BY id LIMIT rows_max LOOP
            RETURN NEXT next_row;
            bytes := bytes + next_row.size;
            EXIT WHEN bytes >= bytes_max;
        END LOOP;
    END LOOP;
END
$$;

-- Applies the relay's changes and renews its lease. Returns false and changes nothing if the relay's memory may be stale:
-- another relay has taken the lease, a write was lost, or the server has restarted or failed over.
CREATE OR REPLACE FUNCTION rowlock.outbox_write(
    expected_token bigint, lease_ms bigint,
    park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[],
    finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[],
    batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[])
RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET enable_hashjoin = off SET enable_mergejoin = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    finished record;
    finished_ids bigint[];
    first_id bigint;
    last_id bigint;
    deleted bigint;
BEGIN
    UPDATE rowlock.outbox_relay SET token = token + 1, lease_until = clock_timestamp() + lease_ms * interval '1 ms'
    WHERE singleton AND token = expected_token AND server_started_at = pg_postmaster_start_time();
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    -- A batch must be durable before it is sent. Any other lost change is simply made again.
    IF cardinality(batch_lanes) = 0 THEN
        SET LOCAL synchronous_commit = off;
    ELSIF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    FOR i IN 1 .. cardinality(park_ids) LOOP
        PERFORM rowlock.outbox_park(park_ids[i], park_lanes[i], park_reasons[i], park_messages[i]);
    END LOOP;
    IF cardinality(finished_lanes) > 0 THEN
        SELECT array_agg(r.id), min(r.id), max(r.id) INTO finished_ids, first_id, last_id
        FROM (SELECT unnest(row_ids) AS id FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes)) AS r;
        -- The batches of a round come from one read, so one scan of their range is cheaper than a lookup for each row.
        -- IS TRUE makes PostgreSQL hash the ids instead of joining them.
        DELETE FROM rowlock.outbox
        WHERE lane = '' AND id BETWEEN first_id AND last_id AND (id IN (SELECT unnest(finished_ids))) IS TRUE;
        GET DIAGNOSTICS deleted = ROW_COUNT;
        -- Each held row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
        IF deleted < cardinality(finished_ids) THEN
            FOR finished IN SELECT lane, row_ids FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes) LOOP
                DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                    SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = finished.lane AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
            END LOOP;
        END IF;
        DELETE FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes);
    END IF;
    IF cardinality(cancelled_lanes) > 0 THEN
        DELETE FROM rowlock.outbox_batch WHERE lane = ANY (cancelled_lanes);
    END IF;
    IF cardinality(released_lanes) > 0 THEN
        UPDATE rowlock.outbox SET lane = '' WHERE lane = ANY (released_lanes);
    END IF;
    FOR i IN 1 .. cardinality(hold_ids) LOOP
        UPDATE rowlock.outbox SET lane = hold_lanes[i] WHERE lane = '' AND id = hold_ids[i];
    END LOOP;
    INSERT INTO rowlock.outbox_batch
    SELECT b.lane, b.producer_id, b.producer_epoch, b.leader_epoch, b.high_watermark, b.row_ids::bigint[]
    FROM unnest(batch_lanes, producer_ids, producer_epochs, leader_epochs, high_watermarks, batch_rows)
        AS b (lane, producer_id, producer_epoch, leader_epoch, high_watermark, row_ids);
    RETURN true;
END
$$;

-- Null unless the cursor is from this server's history.
CREATE OR REPLACE FUNCTION rowlock.outbox_valid_cursor(c rowlock.outbox_cursor) RETURNS rowlock.outbox_cursor
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN CASE WHEN pg_snapshot_xmax(c.seen) <= pg_snapshot_xmax(pg_current_snapshot()) THEN c END;
END
$$;

-- The transactions that were open in the snapshot, and have ended since.
CREATE OR REPLACE FUNCTION rowlock.outbox_ended_since(seen pg_snapshot) RETURNS xid8[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN ARRAY(SELECT xact FROM pg_snapshot_xip(seen) AS xact WHERE pg_visible_in_snapshot(xact, (SELECT pg_current_snapshot())));
END
$$;

-- An id below which the caller's snapshot has no row in the main queue. OFFSET 0 keeps the planner from using the primary key.
CREATE OR REPLACE FUNCTION rowlock.outbox_first_id(c rowlock.outbox_cursor) RETURNS bigint
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    ended xid8[] := rowlock.outbox_ended_since(c.seen);
BEGIN
    IF (rowlock.outbox_valid_cursor(c)).first_id IS NULL THEN
        RETURN -9223372036854775808;
    END IF;
    RETURN (
        SELECT least(c.first_id, min(id)) FROM (
            SELECT lane, id FROM rowlock.outbox WHERE xact >= pg_snapshot_xmax(c.seen) AND xact < pg_snapshot_xmax(pg_current_snapshot())
            UNION ALL SELECT lane, id FROM rowlock.outbox WHERE xact = ANY (ended) AND xact IS NOT NULL OFFSET 0) AS added
        WHERE lane = '');
END
$$;

-- Like outbox_read, from an id in each lane on. The id for the main queue must come from the same statement. Otherwise a transaction
-- could commit in between, and its later rows would overtake its earlier ones.
CREATE OR REPLACE FUNCTION rowlock.outbox_read_from(lanes text[], first_ids bigint[], rows_max integer, bytes_max integer)
RETURNS SETOF rowlock.outbox
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    next_row rowlock.outbox;
    bytes bigint;
BEGIN
    FOR i IN 1 .. cardinality(lanes) LOOP
        bytes := 0;
        FOR next_row IN SELECT * FROM rowlock.outbox WHERE lane = lanes[i] AND id >= first_ids[i] ORDER BY id LIMIT rows_max LOOP
            RETURN NEXT next_row;
            bytes := bytes + next_row.size;
            EXIT WHEN bytes >= bytes_max;
        END LOOP;
    END LOOP;
END
$$;

-- Like outbox_read_from for the lanes, followed by the first rows of the main queue below end_id that have none of these topics.
-- The cursor's snapshot has no such row below first_id.
CREATE OR REPLACE FUNCTION rowlock.outbox_read_others(
    lanes text[], first_ids bigint[], topics text[], c rowlock.outbox_cursor, first_id bigint, end_id bigint, rows_max integer, bytes_max integer)
RETURNS SETOF rowlock.outbox
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    next_row rowlock.outbox;
    bytes bigint := 0;
BEGIN
    RETURN QUERY SELECT * FROM rowlock.outbox_read_from(lanes, first_ids, rows_max, bytes_max);
    c.first_id := greatest(c.first_id, first_id);
    first_id := rowlock.outbox_first_id(c);
    FOR next_row IN
        SELECT * FROM rowlock.outbox WHERE lane = '' AND id >= first_id AND id < end_id AND topic <> ALL (topics) ORDER BY id LIMIT rows_max
    LOOP
        RETURN NEXT next_row;
        bytes := bytes + next_row.size;
        EXIT WHEN bytes >= bytes_max;
    END LOOP;
END
$$;

-- Counts up to rows_max rows of the lanes, and finds the time of the oldest.
CREATE OR REPLACE FUNCTION rowlock.outbox_count_from(lanes text[], first_ids bigint[], rows_max integer, OUT waiting bigint, OUT oldest timestamptz)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    waiting := 0;
    FOR i IN 1 .. cardinality(lanes) LOOP
        SELECT least(rows_max, waiting + count(*)), least(oldest, min(created_at)) INTO waiting, oldest FROM (
            SELECT created_at FROM rowlock.outbox WHERE lane = lanes[i] AND id >= first_ids[i] ORDER BY id LIMIT greatest(1, rows_max - waiting)) AS o;
    END LOOP;
END
$$;

-- Like outbox_write. It takes the producers of the finished and then of the cancelled batches, and the place of the lease's row as a hint.
-- Returns the new place, or null if it rejects the write.
CREATE OR REPLACE FUNCTION rowlock.outbox_apply(
    expected_token bigint, lease_ms bigint,
    park_ids bigint[], park_lanes text[], park_reasons text[], park_messages text[],
    finished_lanes text[], cancelled_lanes text[], released_lanes text[], hold_ids bigint[], hold_lanes text[],
    batch_lanes text[], producer_ids bigint[], producer_epochs integer[], leader_epochs integer[], high_watermarks bigint[], batch_rows text[],
    ended_producer_ids bigint[], ended_producer_epochs integer[], lease_place tid)
RETURNS tid
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET enable_hashjoin = off SET enable_mergejoin = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    ended tid[];
    finished tid[];
    finished_ids bigint[];
    first_id bigint;
    last_id bigint;
    deleted bigint := 0;
BEGIN
    lease_place := coalesce((SELECT ctid FROM rowlock.outbox_relay WHERE ctid = lease_place), (SELECT ctid FROM rowlock.outbox_relay WHERE singleton));
    UPDATE rowlock.outbox_relay SET token = token + 1, lease_until = clock_timestamp() + lease_ms * interval '1 ms'
    WHERE ctid = lease_place AND token = expected_token AND server_started_at = pg_postmaster_start_time()
    RETURNING ctid INTO lease_place;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    -- A batch must be durable before it is sent. Any other lost change is simply made again.
    IF cardinality(batch_lanes) = 0 THEN
        SET LOCAL synchronous_commit = off;
    ELSIF current_setting('synchronous_commit') = 'off' THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    FOR i IN 1 .. cardinality(park_ids) LOOP
        PERFORM rowlock.outbox_park(park_ids[i], park_lanes[i], park_reasons[i], park_messages[i]);
    END LOOP;
    IF cardinality(ended_producer_ids) > 0 THEN
        ended := ARRAY(
            SELECT (SELECT ctid FROM rowlock.outbox_batch WHERE lane = e.lane COLLATE "C" AND producer_id = e.id AND producer_epoch = e.epoch)
            FROM unnest(finished_lanes || cancelled_lanes, ended_producer_ids, ended_producer_epochs) AS e (lane, id, epoch));
        finished := ended[:cardinality(finished_lanes)];
        SELECT array_agg(r.id), min(r.id), max(r.id) INTO finished_ids, first_id, last_id
        FROM (SELECT unnest(row_ids) AS id FROM rowlock.outbox_batch WHERE ctid = ANY (finished)) AS r;
        -- One scan of a dense range is cheaper than a lookup for each row. IS TRUE makes PostgreSQL hash the ids instead of joining them.
        IF last_id - first_id < 8 * cardinality(finished_ids) THEN
            DELETE FROM rowlock.outbox WHERE lane = '' AND id BETWEEN first_id AND last_id AND (id IN (SELECT unnest(finished_ids))) IS TRUE;
            GET DIAGNOSTICS deleted = ROW_COUNT;
        END IF;
        -- Each other row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
        IF deleted < cardinality(finished_ids) THEN
            DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                SELECT coalesce(
                    (SELECT ctid FROM rowlock.outbox WHERE lane = b.lane AND id = wanted), (SELECT ctid FROM rowlock.outbox WHERE lane = '' AND id = wanted))
                FROM rowlock.outbox_batch AS b, unnest(b.row_ids) AS wanted WHERE b.ctid = ANY (finished)));
        END IF;
        DELETE FROM rowlock.outbox_batch WHERE ctid = ANY (ended);
    END IF;
    IF cardinality(released_lanes) > 0 THEN
        UPDATE rowlock.outbox SET lane = '', xact = DEFAULT WHERE lane = ANY (released_lanes);
    END IF;
    FOR i IN 1 .. cardinality(hold_ids) LOOP
        UPDATE rowlock.outbox SET lane = hold_lanes[i], xact = NULL WHERE lane = '' AND id = hold_ids[i];
    END LOOP;
    INSERT INTO rowlock.outbox_batch
    SELECT b.lane, b.producer_id, b.producer_epoch, b.leader_epoch, b.high_watermark, b.row_ids::bigint[]
    FROM unnest(batch_lanes, producer_ids, producer_epochs, leader_epochs, high_watermarks, batch_rows)
        AS b (lane, producer_id, producer_epoch, leader_epoch, high_watermark, row_ids);
    RETURN lease_place;
END
$$;
