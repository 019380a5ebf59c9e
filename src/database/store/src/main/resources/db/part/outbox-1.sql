-- The outbox: rowlock.produce, its tables, and the views and functions for operators.

-- With a larger cache, a session could use an id below that of a transaction that has already committed.
CREATE SEQUENCE IF NOT EXISTS rowlock.outbox_id CACHE 1;

-- New rows are in the lane ''. The relay moves the rows of a blocked partition to the lane '<topic id>:<partition>'.
-- Vacuum does not truncate the table, because that would lock out applications.
CREATE TABLE IF NOT EXISTS rowlock.outbox (
    id bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    lane text COLLATE "C" NOT NULL DEFAULT '',
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    PRIMARY KEY (lane, id)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

CREATE TABLE IF NOT EXISTS rowlock.outbox_parked (
    id bigint PRIMARY KEY,
    created_at timestamptz NOT NULL,
    size integer NOT NULL,
    partition integer,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[],
    reason text NOT NULL,
    message text NOT NULL,
    parked_at timestamptz NOT NULL DEFAULT clock_timestamp()
);

-- The unconfirmed batch of each partition. Its rows are in the lane '' or in the batch's lane.
CREATE TABLE IF NOT EXISTS rowlock.outbox_batch (
    lane text COLLATE "C" PRIMARY KEY,
    producer_id bigint NOT NULL,
    producer_epoch smallint NOT NULL,
    leader_epoch integer NOT NULL,
    high_watermark bigint NOT NULL,
    row_ids bigint[] NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

-- The lease of the node that relays this outbox. Each write of the relay increments the token.
CREATE TABLE IF NOT EXISTS rowlock.outbox_relay (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    cluster_id text NOT NULL,
    node_id integer NOT NULL,
    token bigint NOT NULL,
    server_started_at timestamptz NOT NULL,
    lease_until timestamptz NOT NULL
) WITH (fillfactor = 30);

CREATE OR REPLACE FUNCTION rowlock.outbox_headers(headers jsonb, OUT header_keys text[], OUT header_values bytea[])
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    header jsonb;
    header_key text;
BEGIN
    IF jsonb_typeof(headers) = 'object' THEN
        FOR header_key, header IN SELECT * FROM jsonb_each(headers) LOOP
            IF jsonb_typeof(header) NOT IN ('string', 'null') THEN
                RAISE EXCEPTION 'Header "%" is a JSON %: write a string or null', header_key, jsonb_typeof(header)
                    USING ERRCODE = 'invalid_parameter_value';
            END IF;
            header_keys := array_append(header_keys, header_key);
            header_values := array_append(header_values, convert_to(header #>> '{}', 'UTF8'));
        END LOOP;
    ELSIF jsonb_typeof(headers) = 'array' THEN
        FOR header IN SELECT * FROM jsonb_array_elements(headers) LOOP
            IF (CASE WHEN jsonb_typeof(header -> 'key') = 'string' THEN
                    header - 'key' - 'value' = '{}' AND jsonb_typeof(header -> 'value') IN ('string', 'null')
                    OR header - 'key' - 'base64' = '{}' AND jsonb_typeof(header -> 'base64') = 'string'
                END) IS NOT TRUE THEN
                RAISE EXCEPTION 'Header number % is malformed: write {"key": string, "value": string or null} or {"key": string, "base64": string}',
                    coalesce(cardinality(header_keys), 0) + 1 USING ERRCODE = 'invalid_parameter_value';
            END IF;
            header_keys := array_append(header_keys, header ->> 'key');
            header_values := array_append(
                header_values, coalesce(decode(header ->> 'base64', 'base64'), convert_to(header ->> 'value', 'UTF8')));
        END LOOP;
    ELSIF jsonb_typeof(headers) <> 'null' THEN
        RAISE EXCEPTION 'The headers are a JSON %: write an object or an array', jsonb_typeof(headers)
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$$;

-- It only inserts, so it causes no serialization failures. It sends no NOTIFY, which would serialize all commits.
CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    row_id bigint;
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    bytes_max bigint := least(coalesce(nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint, 1048576), 8388608);
BEGIN
    -- Trimming the valid bytes is cheaper than a regular expression.
    IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
        OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> '' THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF partition < 0 THEN
        RAISE EXCEPTION 'Partition % is negative: pass 0 or more, or NULL to partition by key', partition
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF headers IS NOT NULL THEN
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        -- The 2 bytes are the smallest encoding of a header's lengths.
        bytes := bytes + coalesce((SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c)), 0);
    END IF;
    IF bytes > bytes_max THEN
        RAISE EXCEPTION 'The record for topic "%" has % bytes, but the limit is %', topic, bytes, bytes_max
            USING ERRCODE = 'program_limit_exceeded',
                HINT = 'SET rowlock.max_record_bytes raises the limit up to 8388608. Raise the topic''s max.message.bytes too.';
    END IF;
    -- This is cheaper than RETURNING.
    row_id := nextval('rowlock.outbox_id');
    INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (row_id, bytes, partition, session_user, topic, key, value, names, contents);
    RETURN row_id;
END
$$;

-- PostgreSQL inlines the text variants. They run with the caller's rights, and use only qualified names.
CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key text, value text, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE sql AS $$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$$;

CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key text, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE sql AS $$
    SELECT rowlock.produce($1, pg_catalog.convert_to($2, 'UTF8'), $3, $4, $5)
$$;

CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key bytea, value text, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE sql AS $$
    SELECT rowlock.produce($1, $2, pg_catalog.convert_to($3, 'UTF8'), $4, $5)
$$;

CREATE OR REPLACE FUNCTION rowlock.grant_access(role_name name) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace AND proname IN ('produce', 'consume', 'stored_position', 'reset_position')
    LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;
COMMENT ON FUNCTION rowlock.grant_access IS 'Lets a role call rowlock.produce and rowlock.consume';

CREATE OR REPLACE FUNCTION rowlock.retry_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING p.*),
    queued AS (
        INSERT INTO rowlock.outbox (size, partition, role_name, topic, key, value, header_keys, header_values)
        SELECT size, partition, role_name, topic, key, value, header_keys, header_values FROM parked)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.retry_parked IS 'Moves a parked row to the end of the outbox';

CREATE OR REPLACE FUNCTION rowlock.discard_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.discard_parked IS 'Deletes a parked row';

CREATE OR REPLACE VIEW rowlock.v_outbox_backlog AS
SELECT topic, count(*) AS records, sum(size) AS bytes, clock_timestamp() - min(created_at) AS age,
    coalesce(pg_catalog.array_agg(DISTINCT nullif(split_part(lane, ':', 2), '')::integer) FILTER (WHERE lane <> ''), '{}') AS blocked_partitions
FROM rowlock.outbox
GROUP BY topic
ORDER BY topic;
COMMENT ON VIEW rowlock.v_outbox_backlog IS 'The committed outbox rows that are not confirmed yet, one row for each topic';

CREATE OR REPLACE VIEW rowlock.v_outbox_parked AS
SELECT id, topic, partition, key, value, header_keys, header_values, role_name, created_at, parked_at, reason, message
FROM rowlock.outbox_parked
ORDER BY id;
COMMENT ON VIEW rowlock.v_outbox_parked IS 'The outbox rows that the relay cannot write';

CREATE OR REPLACE VIEW rowlock.v_outbox_relay AS
SELECT cluster_id, node_id, lease_until > clock_timestamp() AS alive, lease_until
FROM rowlock.outbox_relay;
COMMENT ON VIEW rowlock.v_outbox_relay IS 'The node that relays this outbox, or did so last';

-- The remaining functions are the relay's. Each call is one transaction, so a paused node holds no lock.
-- They force index scans, because a plan that was cached for an empty outbox must also suit a large one.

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
    -- Each row is found by its whole key. For id = ANY (...), a plan for an empty outbox would scan the whole lane.
    FOR finished IN DELETE FROM rowlock.outbox_batch WHERE lane = ANY (finished_lanes) RETURNING lane, row_ids LOOP
        DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
            SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = '' AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
        GET DIAGNOSTICS deleted = ROW_COUNT;
        IF deleted < cardinality(finished.row_ids) THEN
            DELETE FROM rowlock.outbox WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM rowlock.outbox WHERE lane = finished.lane AND id = wanted) FROM unnest(finished.row_ids) AS wanted));
        END IF;
    END LOOP;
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

DO $$
DECLARE
    signature regprocedure;
BEGIN
    FOR signature IN
        SELECT oid FROM pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace::oid
            AND (proname IN ('produce', 'grant_access', 'retry_parked', 'discard_parked') OR pg_catalog.starts_with(proname, 'outbox_'))
    LOOP
        EXECUTE pg_catalog.format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', signature);
    END LOOP;
END
$$;
