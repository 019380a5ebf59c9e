-- Scheduled records: rowlock.schedule, rowlock.cancel, and the relay's move of due records into the outbox.

-- The number orders the records that have the same due time.
CREATE TABLE IF NOT EXISTS rowlock.scheduled (
    due timestamptz NOT NULL,
    number bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    id text COLLATE "C" CONSTRAINT scheduled_pkey PRIMARY KEY,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[]
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, vacuum_index_cleanup = on, vacuum_truncate = false);

-- CREATE INDEX IF NOT EXISTS would wait for the applications' open transactions even if the index exists.
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.scheduled_due') IS NULL THEN
        CREATE INDEX scheduled_due ON rowlock.scheduled (due, number);
    END IF;
END
$$;

-- Gives a new function to the roles that may call rowlock.produce. Its comment marks it as done, so a later run does not undo a REVOKE.
CREATE OR REPLACE FUNCTION rowlock.grant_new_function(signature regprocedure, description text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    grantee text;
BEGIN
    IF obj_description(signature, 'pg_proc') IS NULL THEN
        EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', signature);
        FOR grantee IN
            SELECT CASE acl.grantee WHEN 0 THEN 'PUBLIC' ELSE acl.grantee::regrole::text END
            FROM pg_proc AS p, aclexplode(p.proacl) AS acl
            WHERE p.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure
        LOOP
            EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %s', signature, grantee);
        END LOOP;
    END IF;
    EXECUTE format('COMMENT ON FUNCTION %s IS %L', signature, description);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.check_topic_name(topic text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF topic IS NULL OR octet_length(topic) > 249 OR topic IN ('', '.', '..')
        OR btrim(convert_to(topic, 'UTF8'), 'abcdefghijklmnopqrstuvwxyz._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ') <> '' THEN
        RAISE EXCEPTION 'Topic name % is invalid: use 1 to 249 ASCII letters, digits, ".", "_" and "-"', quote_nullable(left(topic, 260))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
END
$$;

-- Several applications share the cluster's database. There, a role may change only what it, or a role that it belongs to, has created.
-- The callers are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.check_creator(creator text, subject text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF creator <> session_user AND to_regclass('rowlock.cluster') IS NOT NULL AND NOT pg_has_role(session_user, current_user, 'MEMBER')
        AND NOT EXISTS (SELECT FROM pg_roles WHERE rolname = creator AND pg_has_role(session_user, oid, 'MEMBER')) THEN
        RAISE EXCEPTION '% belongs to another role than "%"', subject, session_user
            USING ERRCODE = 'insufficient_privilege', HINT = 'Log in as the role that created it, or as a member of that role.';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.schedule(
    id text, due timestamptz, topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    -- A header's JSON is longer than its encoding in a batch, and a character grows to at most 4 bytes in UTF-8.
    header_bytes_max bigint := 4 * coalesce(octet_length(headers::text), 0)::bigint;
    bytes_max bigint := least(8388608, coalesce(
        nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint,
        coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) - 80));
    row_id bigint;
BEGIN
    IF id IS NULL OR octet_length(id) NOT BETWEEN 1 AND 500 THEN
        RAISE EXCEPTION 'The id % is invalid: use 1 to 500 bytes', quote_nullable(left(id, 100)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF strpos(id, '.scheduled/') > 0 THEN
        RAISE EXCEPTION 'The id "%" is invalid: ".scheduled/" is reserved for the records of intakes', id USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF (due BETWEEN '0001-01-01Z' AND '9999-12-31 23:59:59.999Z') IS NOT TRUE THEN
        RAISE EXCEPTION 'The due time % of record "%" is invalid: pass a time in the years 1 to 9999', quote_nullable(due), id
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    PERFORM rowlock.check_topic_name(topic);
    -- rowlock.produce decides about each record that may exceed one of its limits. No other transaction ever sees that row.
    IF partition < 0 OR bytes + header_bytes_max > bytes_max OR header_bytes_max > 1000000 THEN
        row_id := rowlock.produce(topic, key, value, headers, partition);
        DELETE FROM rowlock.outbox AS o WHERE o.lane = '' AND o.id = row_id;
    END IF;
    IF headers IS NOT NULL THEN
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        bytes := bytes + coalesce((SELECT sum(2 + octet_length(n) + coalesce(octet_length(c), 0)) FROM unnest(names, contents) AS h (n, c)), 0);
    END IF;
    INSERT INTO rowlock.scheduled (id, due, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (id, due, bytes, partition, session_user, topic, key, value, names, contents)
    ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'A record with the id "%" is already scheduled', id
            USING ERRCODE = 'unique_violation', HINT = 'Choose another id, or call rowlock.cancel first.';
    END IF;
END
$$;

-- PostgreSQL inlines the other variants. They run with the caller's rights, so exactly the roles that may call the bytea variant can use them.
DO $$
DECLARE
    key_type text;
    value_type text;
    signature text;
BEGIN
    FOREACH key_type IN ARRAY '{text,bytea,int8,uuid}'::text[] LOOP
        FOREACH value_type IN ARRAY '{text,bytea,json,jsonb}'::text[] LOOP
            CONTINUE WHEN key_type = 'bytea' AND value_type = 'bytea';
            signature := pg_catalog.format(
                'rowlock.schedule(id text, due timestamptz, topic text, key pg_catalog.%s, value pg_catalog.%s, headers jsonb%%1$s, partition integer%%1$s)',
                key_type, value_type);
            EXECUTE pg_catalog.format(
                'CREATE OR REPLACE FUNCTION %s RETURNS void LANGUAGE sql AS $body$SELECT rowlock.schedule($1, $2, $3, %s, %s, $6, $7)$body$',
                pg_catalog.format(signature, ' DEFAULT NULL'),
                CASE key_type WHEN 'bytea' THEN '$4' ELSE 'pg_catalog.convert_to($4::pg_catalog.text, ''UTF8'')' END,
                CASE value_type WHEN 'bytea' THEN '$5' ELSE 'pg_catalog.convert_to($5::pg_catalog.text, ''UTF8'')' END);
            EXECUTE pg_catalog.format('GRANT EXECUTE ON FUNCTION %s TO PUBLIC', pg_catalog.format(signature, ''));
        END LOOP;
    END LOOP;
END
$$;

-- The row lock decides between this call and the move. The relay skips a locked row, and this call finds no row after a move.
CREATE OR REPLACE FUNCTION rowlock.cancel(id text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    creator text;
BEGIN
    DELETE FROM rowlock.scheduled AS s WHERE s.id = cancel.id COLLATE "C" RETURNING s.role_name INTO creator;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    PERFORM rowlock.check_creator(creator, format('The scheduled record "%s"', id));
    RETURN true;
END
$$;

CREATE OR REPLACE VIEW rowlock.v_scheduled AS
SELECT id, due, topic, partition, key, value, header_keys, header_values, role_name, created_at
FROM rowlock.scheduled
ORDER BY due, number;
COMMENT ON VIEW rowlock.v_scheduled IS 'The scheduled records that can still be cancelled';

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

REVOKE ALL ON FUNCTION rowlock.grant_new_function, rowlock.check_creator, rowlock.outbox_poll FROM PUBLIC;
GRANT EXECUTE ON FUNCTION rowlock.check_topic_name TO PUBLIC;

DO $$
BEGIN
    PERFORM rowlock.grant_new_function('rowlock.schedule(text, timestamptz, text, bytea, bytea, jsonb, integer)',
        'Adds a record that reaches its topic at its due time');
    PERFORM rowlock.grant_new_function('rowlock.cancel(text)', 'Removes a scheduled record. False if none with this id is pending');
END
$$;
