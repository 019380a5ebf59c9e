-- Nothing calls these any more. They stay because releases had them.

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

CREATE OR REPLACE FUNCTION rowlock.table_prepare(topic text, table_name text, mode text, schemas name[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET client_min_messages = warning AS $$
DECLARE
    writer regrole := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    identity text[] := CASE mode WHEN 'all' THEN '{record_partition,record_offset}' ELSE '{key}' END;
    target regclass;
    new_name text;
    is_new boolean;
    has_rows boolean;
BEGIN
    SELECT * INTO target, new_name FROM rowlock.table_resolve(table_name, schemas);
    is_new := target IS NULL;
    IF is_new THEN
        EXECUTE format('CREATE TABLE %s (key text, value jsonb)', new_name);
        target := new_name::regclass;
    END IF;
    IF NOT rowlock.table_register(topic, target, mode) THEN
        RETURN;
    END IF;
    EXECUTE format('ALTER TABLE %s ADD IF NOT EXISTS headers jsonb, ADD IF NOT EXISTS record_partition integer,'
        ' ADD IF NOT EXISTS record_offset bigint, ADD IF NOT EXISTS record_time timestamptz', target);
    PERFORM rowlock.table_lock(target, session_user);
    EXECUTE format('SELECT EXISTS (SELECT FROM %s)', target) INTO has_rows;
    IF has_rows THEN
        RAISE EXCEPTION 'Table % has rows, so it would not equal topic "%"', target, topic
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Empty the table, or name a new one.';
    END IF;
    IF NOT EXISTS (
        SELECT FROM pg_index AS i WHERE indrelid = target AND indisunique AND indimmediate AND indisvalid AND indpred IS NULL
            AND identity = ARRAY(SELECT pg_get_indexdef(i.indexrelid, n, true) FROM generate_series(1, i.indnkeyatts) AS n))
    THEN
        EXECUTE format('ALTER TABLE %s ADD %s (%s)', target,
            CASE WHEN EXISTS (SELECT FROM pg_index WHERE indrelid = target AND indisprimary) THEN 'UNIQUE' ELSE 'PRIMARY KEY' END,
            array_to_string(identity, ', '));
    END IF;
    EXECUTE format('GRANT SELECT, INSERT, UPDATE, DELETE ON %s TO %s', target, writer);
    IF NOT has_schema_privilege(writer, (SELECT relnamespace FROM pg_class WHERE oid = target), 'USAGE') THEN
        RAISE EXCEPTION 'Role %, with which the nodes write, cannot use the schema of table %: grant it USAGE', writer, target
            USING ERRCODE = 'insufficient_privilege';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_store(
    sink_id bigint, statement text, p integer[], o bigint[], k bytea[], v bytea[], h text[], t bigint[], kj text[], vj text[])
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    half integer := cardinality(p) / 2;
    cause text;
    detail text;
BEGIN
    BEGIN
        EXECUTE statement USING p, o, k, v, h, t, kj, vj;
        RETURN 0;
    EXCEPTION WHEN data_exception OR integrity_constraint_violation OR program_limit_exceeded OR cardinality_violation OR raise_exception THEN
        GET STACKED DIAGNOSTICS cause = MESSAGE_TEXT, detail = PG_EXCEPTION_DETAIL;
    END;
    IF half = 0 THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, key, value, reason, message)
        VALUES (sink_id, p[1], o[1], k[1], v[1], 'REJECTED', left(concat_ws(': ', cause, nullif(detail, '')), 1000));
        RETURN 1;
    END IF;
    RETURN rowlock.table_store(sink_id, statement, p[:half], o[:half], k[:half], v[:half], h[:half], t[:half], kj[:half], vj[:half])
        + rowlock.table_store(sink_id, statement,
            p[half + 1:], o[half + 1:], k[half + 1:], v[half + 1:], h[half + 1:], t[half + 1:], kj[half + 1:], vj[half + 1:]);
END
$$;
