-- Adds rowlock.produce_many, and makes the relay's deletes cheaper.

-- Whoever may call rowlock.produce gets the new function once. A later run of the script does not undo a REVOKE.
DO $install$
DECLARE
    is_new boolean := pg_catalog.to_regprocedure('rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[])') IS NULL;
    grantee text;
BEGIN
    -- One statement inserts the records that certainly pass the checks of rowlock.produce. That function decides all other calls.
    CREATE OR REPLACE FUNCTION rowlock.produce_many(
        topic text, record_keys bytea[], record_values bytea[], headers jsonb[] DEFAULT NULL, partitions integer[] DEFAULT NULL)
    RETURNS bigint[] LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
    DECLARE
        records integer := coalesce(cardinality(record_values), 0);
        row_ids bigint[] := '{}';
        next_record record;
        -- A batch adds at most 80 bytes to the key and value of a record without headers.
        bytes_max bigint := least(8388608, coalesce(
            nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint,
            coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) - 80));
    BEGIN
        IF greatest(array_ndims(record_keys), array_ndims(record_values), array_ndims(headers), array_ndims(partitions)) > 1 THEN
            RAISE EXCEPTION 'An array has several dimensions: pass one element for each record' USING ERRCODE = 'invalid_parameter_value';
        END IF;
        IF records <> ANY (ARRAY[cardinality(record_keys), cardinality(headers), cardinality(partitions)]) THEN
            RAISE EXCEPTION 'The call has % values, but % keys, % headers and % partitions: pass NULL or one element for each value',
                records, coalesce(cardinality(record_keys), 0), coalesce(cardinality(headers), 0), coalesce(cardinality(partitions), 0)
                USING ERRCODE = 'invalid_parameter_value';
        END IF;
        IF records > 100000 THEN
            RAISE EXCEPTION 'The call has % records, but the limit is 100000: split it', records USING ERRCODE = 'program_limit_exceeded';
        END IF;
        IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
            OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> ''
            OR 0 > ANY (partitions) OR cardinality(array_remove(headers, NULL)) > 0
            OR EXISTS (
                SELECT FROM (SELECT unnest(record_keys) AS key, unnest(record_values) AS value) AS r
                WHERE coalesce(octet_length(r.key), 0)::bigint + coalesce(octet_length(r.value), 0) > bytes_max)
        THEN
            FOR next_record IN SELECT * FROM unnest(record_keys, record_values, headers, partitions) AS r (k, v, h, p) LOOP
                row_ids := array_append(row_ids, rowlock.produce(topic, next_record.k, next_record.v, next_record.h, next_record.p));
            END LOOP;
            RETURN row_ids;
        END IF;
        row_ids := ARRAY(SELECT nextval('rowlock.outbox_id') FROM generate_series(1, records));
        -- In a select list, unnest streams its arrays side by side. In a FROM clause it would copy each one first.
        INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value)
        SELECT r.id, coalesce(octet_length(r.key), 0) + coalesce(octet_length(r.value), 0), r.partition, session_user, produce_many.topic,
            r.key, r.value
        FROM (
            SELECT unnest(row_ids) AS id, unnest(record_keys) AS key, unnest(record_values) AS value, unnest(partitions) AS partition) AS r;
        RETURN row_ids;
    END
    $$;
    IF is_new THEN
        REVOKE ALL ON FUNCTION rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[]) FROM PUBLIC;
        FOR grantee IN
            SELECT CASE acl.grantee WHEN 0::oid THEN 'PUBLIC' ELSE acl.grantee::regrole::text END
            FROM pg_catalog.pg_proc AS p, pg_catalog.aclexplode(p.proacl) AS acl
            WHERE p.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure::oid
        LOOP
            EXECUTE pg_catalog.format('GRANT EXECUTE ON FUNCTION rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[]) TO %s', grantee);
        END LOOP;
    END IF;
END
$install$;

-- Encodes each element for the text variants.
CREATE OR REPLACE FUNCTION rowlock.utf8_bytes(texts text[]) RETURNS bytea[]
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    IF array_ndims(texts) > 1 THEN
        RAISE EXCEPTION 'An array has several dimensions: pass one element for each record' USING ERRCODE = 'invalid_parameter_value';
    END IF;
    RETURN ARRAY(SELECT convert_to(unnest(texts), 'UTF8'));
END
$$;
GRANT EXECUTE ON FUNCTION rowlock.utf8_bytes TO PUBLIC;

-- PostgreSQL inlines the text variants. They run with the caller's rights, so exactly the roles that may call the bytea variant can use them.
DO $$
DECLARE
    types text[];
    signature text;
BEGIN
    FOREACH types SLICE 1 IN ARRAY '{{text,text},{text,bytea},{bytea,text}}'::text[] LOOP
        signature := pg_catalog.format(
            'rowlock.produce_many(topic text, record_keys pg_catalog.%s[], record_values pg_catalog.%s[], headers jsonb[]%%1$s, partitions integer[]%%1$s)',
            types[1], types[2]);
        EXECUTE pg_catalog.format(
            'CREATE OR REPLACE FUNCTION %s RETURNS bigint[] LANGUAGE sql AS ''SELECT rowlock.produce_many($1, %s, %s, $4, $5)''',
            pg_catalog.format(signature, ' DEFAULT NULL'),
            CASE types[1] WHEN 'bytea' THEN '$2' ELSE 'rowlock.utf8_bytes($2)' END,
            CASE types[2] WHEN 'bytea' THEN '$3' ELSE 'rowlock.utf8_bytes($3)' END);
        EXECUTE pg_catalog.format('GRANT EXECUTE ON FUNCTION %s TO PUBLIC', pg_catalog.format(signature, ''));
    END LOOP;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.grant_access(role_name name) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN ('produce', 'produce_many', 'consume', 'stored_position', 'reset_position')
    LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;

-- A batch lives for milliseconds, so compressing its row ids would only cost time.
ALTER TABLE rowlock.outbox_batch SET (toast_tuple_target = 8160);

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
        WITH parked AS (DELETE FROM rowlock.outbox WHERE lane IN ('', park_lanes[i]) AND id = park_ids[i] RETURNING *)
        INSERT INTO rowlock.outbox_parked
        SELECT id, created_at, size, partition, role_name, topic, key, value, header_keys, header_values, park_reasons[i], park_messages[i]
        FROM parked;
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
