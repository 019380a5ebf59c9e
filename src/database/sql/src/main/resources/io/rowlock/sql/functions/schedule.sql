-- rowlock.schedule and rowlock.cancel.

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
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        PERFORM rowlock.check_access();
    END IF;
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
    IF rowlock.is_replaying() THEN
        RETURN;
    END IF;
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
COMMENT ON FUNCTION rowlock.schedule(text, timestamptz, text, bytea, bytea, jsonb, integer) IS 'Adds a record that reaches its topic at its due time';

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
                'rowlock.schedule(id text, due timestamptz, topic text, key pg_catalog.%s, value pg_catalog.%s, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)',
                key_type, value_type);
            EXECUTE pg_catalog.format(
                'CREATE OR REPLACE FUNCTION %s RETURNS void LANGUAGE sql AS $body$SELECT rowlock.schedule($1, $2, $3, %s, %s, $6, $7)$body$',
                signature,
                CASE key_type WHEN 'bytea' THEN '$4' ELSE 'pg_catalog.convert_to($4::pg_catalog.text, ''UTF8'')' END,
                CASE value_type WHEN 'bytea' THEN '$5' ELSE 'pg_catalog.convert_to($5::pg_catalog.text, ''UTF8'')' END);
        END LOOP;
    END LOOP;
END
$$;

-- Another transaction cancels the record and schedules it again. The DELETE waits for it, but cannot see the new row. The INSERT
-- conflicts with that row, so the loop finds it. If there is none, the inserted row locks the id until this transaction ends, although it is deleted.
CREATE OR REPLACE FUNCTION rowlock.cancel(id text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    creator text;
    placeholder tid;
BEGIN
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        PERFORM rowlock.check_access();
    END IF;
    IF id IS NULL OR octet_length(id) > 500 THEN
        RETURN false;
    ELSIF rowlock.is_replaying() THEN
        -- The id may belong to a later record by now.
        RETURN rowlock.replay_repeat_cancel(id);
    END IF;
    WHILE placeholder IS NULL LOOP
        DELETE FROM rowlock.scheduled AS s WHERE s.id = cancel.id COLLATE "C" RETURNING coalesce(s.owner_role, s.role_name) INTO creator;
        IF FOUND THEN
            PERFORM rowlock.check_creator(creator, format('The scheduled record "%s"', id));
            RETURN rowlock.replay_store_cancel(id, true);
        END IF;
        INSERT INTO rowlock.scheduled (id, due, number, size, role_name, topic) VALUES (id, 'infinity', 0, 0, '', '')
        ON CONFLICT ON CONSTRAINT scheduled_pkey DO NOTHING RETURNING ctid INTO placeholder;
    END LOOP;
    DELETE FROM rowlock.scheduled WHERE ctid = placeholder;
    RETURN rowlock.replay_store_cancel(id, false);
END
$$;
COMMENT ON FUNCTION rowlock.cancel IS 'Removes a scheduled record. False if none with this id is pending';
