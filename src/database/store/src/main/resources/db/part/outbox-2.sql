-- Makes rowlock.produce measure a record as a topic does, and limits the number of its headers.

-- The size of a length in Kafka's record format. It has no SET clause, so that PostgreSQL inlines it.
CREATE OR REPLACE FUNCTION rowlock.outbox_varint_bytes(length bigint) RETURNS integer
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN $1 >= 134217728 THEN 5 WHEN $1 >= 1048576 THEN 4 WHEN $1 >= 8192 THEN 3 WHEN $1 >= 64 THEN 2 ELSE 1 END
$$;
REVOKE ALL ON FUNCTION rowlock.outbox_varint_bytes FROM PUBLIC;

-- It only inserts, so it causes no serialization failures. It sends no NOTIFY, which would serialize all commits.
CREATE OR REPLACE FUNCTION rowlock.produce(topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    row_id bigint;
    names text[];
    contents bytea[];
    bytes bigint := coalesce(octet_length(key), 0)::bigint + coalesce(octet_length(value), 0);
    header_count bigint := 0;
    header_bytes bigint;
    encoded_headers bigint;
    encoded bigint;
    bytes_max bigint := nullif(current_setting('rowlock.max_record_bytes', true), '')::bigint;
    -- The default is that of max.message.bytes. A limit on the content replaces this one.
    encoded_max bigint := CASE WHEN bytes_max IS NULL
        THEN coalesce(nullif(current_setting('rowlock.max_batch_bytes', true), '')::bigint, 1048588) END;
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
    -- A record starts with 3 bytes of attributes and deltas. Its batch adds the record's length and a header of 61 bytes.
    encoded := 3 + bytes + rowlock.outbox_varint_bytes(octet_length(key)) + rowlock.outbox_varint_bytes(octet_length(value))
        + rowlock.outbox_varint_bytes(header_count) + coalesce(encoded_headers, 0);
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
    -- This is cheaper than RETURNING.
    row_id := nextval('rowlock.outbox_id');
    INSERT INTO rowlock.outbox (id, size, partition, role_name, topic, key, value, header_keys, header_values)
    VALUES (row_id, bytes, partition, session_user, topic, key, value, names, contents);
    RETURN row_id;
END
$$;

-- Logical replication copies rows, but not sequences. In such a copy, new rows would get the ids of waiting and parked ones.
DO $$
DECLARE
    highest bigint := greatest((SELECT max(id) FROM rowlock.outbox), (SELECT max(id) FROM rowlock.outbox_parked));
BEGIN
    PERFORM setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
END
$$;
