-- The relay's move of due records into the outbox.

-- The relay's first call of each round. It moves due records into the outbox, up to the one that reaches rows_max or bytes_max.
-- next_due_ms is 0 if more are due, and null if none is pending. Any node may call it at any time, so it needs no token.
CREATE OR REPLACE FUNCTION rowlock.outbox_poll(
    rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT has_sinks boolean)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    polled_at timestamptz := clock_timestamp();
    next_due timestamptz := (SELECT due FROM rowlock.scheduled ORDER BY due LIMIT 1);
    more boolean;
BEGIN
    IF next_due <= polled_at THEN
        -- The relay must not read a row that a crash can put back. Behind a pooler, it would not notice that a backend has crashed.
        IF current_setting('synchronous_commit') = 'off' THEN
            SET LOCAL synchronous_commit = on;
        END IF;
        WITH locked AS MATERIALIZED (
            SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE due <= polled_at
            ORDER BY due, number LIMIT rows_max FOR UPDATE SKIP LOCKED
        ), moved AS (
            DELETE FROM rowlock.scheduled WHERE ctid = ANY (ARRAY(
                SELECT place FROM (SELECT place, sum(size) OVER (ORDER BY due, number) - size AS bytes_before FROM locked) AS l
                WHERE bytes_before < bytes_max))
            RETURNING *
        ), queued AS (
            INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
            SELECT size, partition, role_name, topic, key, value, header_keys, header_values
            FROM (SELECT * FROM moved ORDER BY due, number) AS m
        )
        SELECT count(*) >= rows_max OR sum(size) >= bytes_max INTO more FROM moved;
        -- A locked row does not count, or the relay would poll without a pause until its transaction ends.
        next_due := CASE WHEN more THEN polled_at ELSE (SELECT due FROM rowlock.scheduled WHERE due > polled_at ORDER BY due LIMIT 1) END;
    END IF;
    next_due_ms := CASE WHEN next_due IS NOT NULL
        THEN ceil(1000 * date_part('epoch', least(next_due, polled_at + interval '1 hour') - polled_at)) END;
    has_rows := (SELECT true FROM rowlock.outbox ORDER BY lane, id LIMIT 1) IS NOT NULL;
    has_sinks := EXISTS (SELECT FROM rowlock.sink WHERE active);
END
$$;

-- Brings a cursor to the current snapshot. If more than 1,000 scheduled records are behind it, it goes back to the first of them.
CREATE OR REPLACE FUNCTION rowlock.outbox_refresh_cursor(c rowlock.outbox_cursor) RETURNS rowlock.outbox_cursor
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    ended xid8[] := rowlock.outbox_ended_since(c.seen);
    lowest bigint := rowlock.outbox_first_id(c);
BEGIN
    c := rowlock.outbox_valid_cursor(c);
    SELECT array_agg(due), array_agg(number) INTO c.late_dues, c.late_numbers FROM (
        SELECT DISTINCT * FROM (
            SELECT due, number FROM rowlock.scheduled WHERE xact >= pg_snapshot_xmax(c.seen) AND xact < pg_snapshot_xmax(pg_current_snapshot())
            UNION ALL SELECT due, number FROM rowlock.scheduled WHERE xact = ANY (ended) AND xact IS NOT NULL
            UNION ALL SELECT * FROM unnest(c.late_dues, c.late_numbers) OFFSET 0) AS added
        WHERE (due, number) < (c.due, c.number) ORDER BY due, number LIMIT 1001) AS late;
    IF c.due IS NULL OR cardinality(c.late_dues) > 1000 THEN
        c := ROW(NULL, NULL, coalesce(c.late_dues[1], '-infinity'), coalesce(c.late_numbers[1], 0), NULL, NULL);
    END IF;
    c.seen := pg_current_snapshot();
    c.first_id := (SELECT id FROM rowlock.outbox WHERE lane = '' AND id >= lowest ORDER BY id LIMIT 1);
    RETURN c;
END
$$;

-- Whether a record is from an intake that has not been read up to its due time. It has no SET clause, so that PostgreSQL inlines it.
CREATE OR REPLACE FUNCTION rowlock.awaits_intake(id text, topic text, due timestamptz, targets text[], read_until timestamptz[]) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
    SELECT coalesce($3 > $5[pg_catalog.array_position($4, $2 COLLATE "default")]
        AND (pg_catalog.starts_with($1, $2 || '.scheduled/') OR pg_catalog.starts_with($1, $2 || '.scheduled@')), false)
$$;

-- Like outbox_poll. has_rows covers only the main queue, and next_due_ms only the next second. The first call passes a null cursor.
-- The node has stored each listed intake's records up to so many milliseconds ago. A record that became due more than 2 s after that waits,
-- because its cancellation may be unread. So do all records of an intake that is not listed, unless the list is null.
CREATE OR REPLACE FUNCTION rowlock.outbox_poll_read(
    previous rowlock.outbox_cursor, rows_max integer, bytes_max integer, intake_ids bigint[], lags_ms bigint[],
    OUT has_rows boolean, OUT next_due_ms bigint, OUT next_cursor text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    c rowlock.outbox_cursor := rowlock.outbox_refresh_cursor(previous);
    polled_at timestamptz := clock_timestamp();
    end_due timestamptz := polled_at;
    end_number bigint := 0;
    last_moved record;
    targets text[];
    read_until timestamptz[];
    more boolean;
BEGIN
    has_rows := c.first_id IS NOT NULL;
    c.first_id := coalesce(c.first_id, (SELECT last_value FROM rowlock.outbox_id));
    IF c.late_dues IS NOT NULL OR (SELECT true FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= polled_at ORDER BY due LIMIT 1) THEN
        -- The relay must not read a row that a crash can put back. Behind a pooler, it would not notice that a backend has crashed.
        IF current_setting('synchronous_commit') = 'off' THEN
            SET LOCAL synchronous_commit = on;
        END IF;
        SELECT array_agg(target_topic),
            array_agg(coalesce(polled_at + (2000 - lags_ms[array_position(intake_ids, id)]) * interval '1 ms', '-infinity'))
        INTO targets, read_until FROM rowlock.sink WHERE intake_ids IS NOT NULL AND active AND mode = 'intake';
        WITH late AS MATERIALIZED (
            SELECT s.* FROM unnest(c.late_dues, c.late_numbers) AS l (due, number), LATERAL (
                SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE due = l.due AND number = l.number
                    AND NOT rowlock.awaits_intake(id, topic, due, targets, read_until) FOR UPDATE SKIP LOCKED) AS s
            WHERE l.due <= polled_at
        ), ahead AS MATERIALIZED (
            SELECT ctid AS place, due, number, size FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= polled_at
                AND NOT rowlock.awaits_intake(id, topic, due, targets, read_until)
                -- A transaction that has committed since the refresh may have earlier records behind the cursor. All of its records wait.
                AND (pg_visible_in_snapshot(xact, c.seen) OR NOT pg_visible_in_snapshot(xact, pg_current_snapshot())) IS NOT FALSE
            ORDER BY due, number LIMIT rows_max FOR UPDATE SKIP LOCKED
        ), moved AS (
            DELETE FROM rowlock.scheduled WHERE ctid = ANY (ARRAY(
                SELECT place FROM (
                    SELECT place, sum(size) OVER (ORDER BY due, number) - size AS bytes_before
                    FROM (TABLE late UNION ALL TABLE ahead ORDER BY due, number LIMIT rows_max) AS locked) AS l
                WHERE bytes_before < bytes_max))
            RETURNING *
        ), queued AS (
            INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
            SELECT size, partition, role_name, topic, key, value, header_keys, header_values
            FROM (SELECT * FROM moved ORDER BY due, number) AS m
        )
        SELECT due, number, (SELECT count(*) >= rows_max OR sum(size) >= bytes_max FROM moved) AS is_full INTO last_moved
        FROM moved ORDER BY due DESC, number DESC LIMIT 1;
        has_rows := has_rows OR FOUND;
        more := last_moved.is_full;
        IF more THEN
            end_due := last_moved.due;
            end_number := last_moved.number;
        END IF;
        -- The cursor passes the locked rows, and lists them.
        SELECT array_agg(due), array_agg(number) INTO c.late_dues, c.late_numbers FROM (
            SELECT * FROM unnest(c.late_dues, c.late_numbers) AS l (due, number)
            WHERE (SELECT true FROM rowlock.scheduled WHERE due = l.due AND number = l.number LIMIT 1)
            UNION ALL SELECT * FROM (
                SELECT due, number FROM rowlock.scheduled WHERE (due, number) >= (c.due, c.number) AND due <= end_due
                ORDER BY due, number LIMIT 1001) AS remaining
            WHERE (due, number) < (end_due, end_number)) AS passed;
    END IF;
    IF (end_due, end_number) > (c.due, c.number) THEN
        c.due := end_due;
        c.number := end_number;
    END IF;
    next_cursor := c::text;
    -- A locked row does not count, or the relay would poll without a pause until its transaction ends.
    next_due_ms := CASE WHEN more THEN 0 ELSE (
        SELECT ceil(1000 * date_part('epoch', due - polled_at)) FROM rowlock.scheduled
        WHERE due > polled_at AND due <= polled_at + interval '1 s' ORDER BY due LIMIT 1) END;
END
$$;

-- Nodes of 1.2.0 call this one.
CREATE OR REPLACE FUNCTION rowlock.outbox_poll_from(
    previous rowlock.outbox_cursor, rows_max integer, bytes_max integer, OUT has_rows boolean, OUT next_due_ms bigint, OUT next_cursor text)
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    SELECT * FROM rowlock.outbox_poll_read($1, $2, $3, NULL, NULL)
$$;
