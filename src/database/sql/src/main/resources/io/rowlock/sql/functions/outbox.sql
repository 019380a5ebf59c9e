-- rowlock.produce, and the functions for parked rows.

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

-- Whether the transaction processes a record whose outgoing records were sent before a rewind. A trigger still publishes its table's changes.
-- It has no SET clause, so that PostgreSQL inlines it.
CREATE OR REPLACE FUNCTION rowlock.is_replaying() RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT coalesce(pg_catalog.current_setting('rowlock.replaying', true) = 'on' AND pg_catalog.pg_trigger_depth() = 0, false)
$$;

-- It only inserts, so it causes no serialization failures. It sends no NOTIFY, which would serialize all commits.
CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    row_id bigint;
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    header_count bigint;
    header_bytes bigint;
    encoded_headers bigint;
    encoded bigint;
    bytes_max bigint := nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint;
    -- The default is that of max.message.bytes. A limit on the content replaces this one.
    encoded_max bigint := CASE WHEN bytes_max IS NULL
        THEN coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) END;
BEGIN
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        PERFORM rowlock.check_access();
    END IF;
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
        IF jsonb_typeof(headers) = 'array' THEN
            header_count := jsonb_array_length(headers);
        ELSIF jsonb_typeof(headers) = 'object' THEN
            header_count := (SELECT count(*) FROM jsonb_object_keys(headers));
        END IF;
        IF header_count > 100000 THEN
            RAISE EXCEPTION 'The record for topic "%" has % headers, but the limit is 100000', topic, header_count
                USING ERRCODE = 'program_limit_exceeded';
        END IF;
        SELECT * INTO names, contents FROM rowlock.outbox_headers(headers);
        -- The 2 bytes are the smallest encoding of a header's lengths.
        SELECT sum(2 + n + c), sum(rowlock.outbox_varint_bytes(n) + n + rowlock.outbox_varint_bytes(c) + c)
        INTO header_bytes, encoded_headers
        FROM unnest(names, contents) AS h (header_key, header_value),
            LATERAL (SELECT octet_length(convert_to(header_key, 'UTF8')) AS n, coalesce(octet_length(header_value), 0) AS c) AS lengths;
    END IF;
    -- PostgreSQL prepares each expression that runs once in every transaction, so a small record skips the exact size.
    IF headers IS NOT NULL OR bytes > least(bytes_max, encoded_max - 80, 8388608) THEN
        -- A record starts with 3 bytes of attributes and deltas. Its batch adds the record's length and a header of 61 bytes.
        encoded := 3 + bytes + rowlock.outbox_varint_bytes(octet_length(key)) + rowlock.outbox_varint_bytes(octet_length(value))
            + rowlock.outbox_varint_bytes(coalesce(header_count, 0)) + coalesce(encoded_headers, 0);
        encoded := 61 + rowlock.outbox_varint_bytes(encoded) + encoded;
        bytes := bytes + coalesce(header_bytes, 0);
        IF bytes > least(bytes_max, 8388608) THEN
            RAISE EXCEPTION 'The record for topic "%" has % bytes, but the limit is %', topic, bytes, least(bytes_max, 8388608)
                USING ERRCODE = 'program_limit_exceeded';
        ELSIF encoded > encoded_max THEN
            RAISE EXCEPTION 'The record for topic "%" needs a batch of % bytes, but the limit is %', topic, encoded, encoded_max
                USING ERRCODE = 'program_limit_exceeded',
                    HINT = 'Raise the topic''s max.message.bytes, and SET rowlock.max_batch_bytes to the same value.';
        END IF;
    END IF;
    -- This is cheaper than RETURNING.
    row_id := nextval('rowlock.outbox_id');
    IF rowlock.is_replaying() THEN
        RETURN row_id;
    END IF;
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

-- The row keeps its id, unless a sequence that was behind has given it to another row. The relay has replaced its size by a mark.
CREATE OR REPLACE FUNCTION rowlock.retry_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING p.*),
    queued AS (
        INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value, header_keys, header_values)
        SELECT CASE WHEN EXISTS (SELECT FROM rowlock.outbox AS o WHERE o.lane = '' AND o.id = $1) THEN nextval('rowlock.outbox_id') ELSE $1 END,
            greatest(size, coalesce(octet_length(key), 0) + coalesce(octet_length(value), 0)),
            partition, role_name, topic, key, value, header_keys, header_values
        FROM parked)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.retry_parked IS 'Returns a parked row to its place in the outbox';

CREATE OR REPLACE FUNCTION rowlock.discard_parked(id bigint) RETURNS boolean
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    WITH parked AS (DELETE FROM rowlock.outbox_parked AS p WHERE p.id = $1 RETURNING 1)
    SELECT EXISTS (SELECT FROM parked)
$$;
COMMENT ON FUNCTION rowlock.discard_parked IS 'Deletes a parked row';

-- The size of a length in Kafka's record format. It has no SET clause, so that PostgreSQL inlines it.
CREATE OR REPLACE FUNCTION rowlock.outbox_varint_bytes(length bigint) RETURNS integer
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN $1 >= 134217728 THEN 5 WHEN $1 >= 1048576 THEN 4 WHEN $1 >= 8192 THEN 3 WHEN $1 >= 64 THEN 2 ELSE 1 END
$$;

-- An untyped argument still resolves to text, which PostgreSQL prefers to every other type.
-- The new variants run with the caller's rights, so exactly the roles that may call the text and bytea variants can use them.
DO $$
DECLARE
    key_type text;
    value_type text;
    signature text;
BEGIN
    FOREACH key_type IN ARRAY '{text,bytea,int8,uuid}'::text[] LOOP
        FOREACH value_type IN ARRAY '{text,bytea,json,jsonb}'::text[] LOOP
            CONTINUE WHEN key_type IN ('text', 'bytea') AND value_type IN ('text', 'bytea');
            signature := pg_catalog.format(
                'rowlock.produce(topic text, key pg_catalog.%s, value pg_catalog.%s, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)', key_type, value_type);
            EXECUTE pg_catalog.format(
                'CREATE OR REPLACE FUNCTION %s RETURNS bigint LANGUAGE sql AS ''SELECT rowlock.produce($1, %s, %s, $4, $5)''',
                signature,
                CASE key_type WHEN 'bytea' THEN '$2' ELSE '$2::pg_catalog.text' END,
                CASE value_type WHEN 'bytea' THEN '$3' ELSE '$3::pg_catalog.text' END);
        END LOOP;
    END LOOP;
END
$$;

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
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') THEN
        PERFORM rowlock.check_access();
    END IF;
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
    IF rowlock.is_replaying() THEN
        RETURN row_ids;
    END IF;
    -- In a select list, unnest streams its arrays side by side. In a FROM clause it would copy each one first.
    INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value)
    SELECT r.id, coalesce(octet_length(r.key), 0) + coalesce(octet_length(r.value), 0), r.partition, session_user, produce_many.topic,
        r.key, r.value
    FROM (
        SELECT unnest(row_ids) AS id, unnest(record_keys) AS key, unnest(record_values) AS value, unnest(partitions) AS partition) AS r;
    RETURN row_ids;
END
$$;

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

-- PostgreSQL inlines the text variants. They run with the caller's rights, so exactly the roles that may call the bytea variant can use them.
DO $$
DECLARE
    types text[];
    signature text;
BEGIN
    FOREACH types SLICE 1 IN ARRAY '{{text,text},{text,bytea},{bytea,text}}'::text[] LOOP
        signature := pg_catalog.format(
            'rowlock.produce_many(topic text, record_keys pg_catalog.%s[], record_values pg_catalog.%s[], headers jsonb[] DEFAULT NULL, partitions integer[] DEFAULT NULL)',
            types[1], types[2]);
        EXECUTE pg_catalog.format(
            'CREATE OR REPLACE FUNCTION %s RETURNS bigint[] LANGUAGE sql AS ''SELECT rowlock.produce_many($1, %s, %s, $4, $5)''',
            signature,
            CASE types[1] WHEN 'bytea' THEN '$2' ELSE 'rowlock.utf8_bytes($2)' END,
            CASE types[2] WHEN 'bytea' THEN '$3' ELSE 'rowlock.utf8_bytes($3)' END);
    END LOOP;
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
