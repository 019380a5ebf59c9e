-- Turns the rows of a published table into records: each change in its trigger, and the existing rows in batches.
-- The functions run as the table's owner, because a cast to JSON can be that role's code.

-- The parts of the statements that read a table as r. They come from the catalog at each call, so tables and columns can be renamed.
-- The arrays have an element for each column of the primary key. In key_of, %1$s stands for a row.
CREATE OR REPLACE FUNCTION rowlock.publication_sql(
    target regclass, wanted text[], OUT source text, OUT key_of text, OUT value text,
    OUT numbers smallint[], OUT names text[], OUT types text[], OUT operators text[], OUT is_deferrable boolean)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    key_index record;
    key_column record;
BEGIN
    SELECT indkey, indclass, indnkeyatts, indimmediate INTO key_index FROM pg_index WHERE indrelid = target AND indisprimary;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'Table % has no primary key, which a published table needs for the keys of its records', target
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Add one with ALTER TABLE ... ADD PRIMARY KEY.';
    END IF;
    FOR i IN 0 .. key_index.indnkeyatts - 1 LOOP
        -- An extension's type, such as citext, has its operators outside the search path.
        SELECT quote_ident(attname) AS name, format_type(atttypid, atttypmod) AS type, opcnamespace::regnamespace::text AS operators INTO key_column
        FROM pg_attribute, pg_opclass AS o WHERE attrelid = target AND attnum = key_index.indkey[i] AND o.oid = key_index.indclass[i];
        numbers := numbers || key_index.indkey[i];
        names := names || key_column.name;
        types := types || key_column.type;
        operators := operators || key_column.operators;
        key_of := concat_ws(', ', key_of, '%1$s.' || replace(key_column.name, '%', '%%'));
    END LOOP;
    key_of := CASE key_index.indnkeyatts WHEN 1 THEN key_of ELSE 'json_build_array(' || key_of || ')' END || '::text COLLATE "C"';
    is_deferrable := NOT key_index.indimmediate;
    source := CASE WHEN pg_partition_root(target) IS NULL THEN 'ONLY ' ELSE '' END || target::text;
    value := 'to_json(r.*)::text';
    IF wanted IS NOT NULL THEN
        SELECT format('(SELECT to_json(v.*)::text FROM (SELECT %s) AS v)', string_agg(format('r.%I', attname), ', ' ORDER BY attnum)) INTO value
        FROM pg_attribute WHERE attrelid = target AND attnum > 0 AND (attname::text = ANY (wanted) OR attnum = ANY (numbers));
    END IF;
END
$$;

-- The condition that the first columns of r's key equal those of another row. It has no SET clause, because each change calls it.
CREATE OR REPLACE FUNCTION rowlock.publication_same_key(names text[], operators text[], other text) RETURNS text
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    condition text := 'true';
BEGIN
    FOR i IN 1 .. cardinality(names) LOOP
        condition := format('%s AND r.%2$s OPERATOR(%3$s.=) %4$s.%2$s', condition, names[i], operators[i], other);
    END LOOP;
    RETURN condition;
END
$$;

-- The trigger rowlock_publish_key never fires. Its columns are the published key, which PostgreSQL then protects and follows through renames.
CREATE OR REPLACE FUNCTION rowlock.publication_key_has_changed(target regclass) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM pg_trigger AS k JOIN pg_trigger AS t ON t.tgrelid = target AND t.tgname = 'rowlock_publish'
        WHERE k.tgrelid = target AND k.tgname = 'rowlock_publish_key' AND NOT EXISTS (
            SELECT FROM pg_index WHERE indrelid = target AND indisprimary AND indimmediate <> t.tgdeferrable
                AND indkey[0:indnkeyatts - 1] = k.tgattr[:]));
END
$$;

-- The present names of the listed columns, or null if all are published. The trigger rowlock_publish_columns follows them as the other follows
-- the key. By its old name, a renamed column would leave the records, and a private column that takes that name would enter them.
CREATE OR REPLACE FUNCTION rowlock.publication_columns(target regclass, listed text[]) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    IF cardinality(listed) = 0 THEN
        RETURN NULL;
    END IF;
    -- DROP COLUMN ... CASCADE drops that trigger.
    RETURN coalesce((
        SELECT array_agg(attname::text COLLATE "default" ORDER BY attname::text COLLATE "default")
        FROM pg_trigger JOIN pg_attribute ON attrelid = tgrelid AND attnum = ANY (tgattr)
        WHERE tgrelid = target AND tgname = 'rowlock_publish_columns'), listed);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_write(target regclass, topic text, record_keys text[], record_values text[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    keys bytea[];
    contents bytea[];
    sizes integer[];
BEGIN
    FOR i IN 1 .. cardinality(record_keys) LOOP
        keys[i] := convert_to(record_keys[i], 'UTF8');
        contents[i] := convert_to(record_values[i], 'UTF8');
        sizes[i] := octet_length(keys[i]) + coalesce(octet_length(contents[i]), 0);
        IF sizes[i] > 8388608 THEN
            RAISE EXCEPTION 'The row % of table % needs a record of % bytes in topic "%", but the limit is 8388608',
                quote_literal(left(record_keys[i], 200)), target, sizes[i], topic
                USING ERRCODE = 'program_limit_exceeded', HINT = 'Shorten the row, or publish the table with a list of columns that omits the large ones.';
        END IF;
    END LOOP;
    INSERT INTO rowlock.own_outbox (size, role_name, topic, key, value)
    SELECT unnest(sizes), current_user, publication_write.topic, unnest(keys), unnest(contents);
END
$$;

-- Publishes one change. The row may have changed again before its trigger fires: a statement swaps two keys, or another trigger updates it.
-- So a version is published only if it is still current, and a key gets a tombstone only if no row has it.
-- arguments has the topic, and then the columns, if they were listed.
CREATE OR REPLACE FUNCTION rowlock.publication_change(
    fired_on regclass, arguments text[], old_row anyelement, old_place tid, new_row anyelement, new_place tid) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    target regclass := coalesce(pg_partition_root(fired_on), fired_on);
    topic text := arguments[0];
    parts record;
    old_key text;
    new_key text;
    new_value text;
    needs_tombstone boolean := old_place IS NOT NULL;
BEGIN
    IF current_setting('session_replication_role') = 'replica' THEN
        -- A subscription that moves the whole database also brings the original's outbox rows.
        IF EXISTS (SELECT FROM pg_subscription_rel WHERE srrelid = 'rowlock.outbox'::regclass) THEN
            RETURN;
        END IF;
    END IF;
    IF EXISTS (SELECT FROM pg_class WHERE oid = target AND pg_get_userbyid(relowner) <> current_user) THEN
        RAISE EXCEPTION 'Table % has another owner than role "%", which has published it to topic "%"', target, current_user, topic
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Publish the table again as its new owner.';
    END IF;
    PERFORM rowlock.publication_check_key(target, topic);
    parts := rowlock.publication_sql(target, rowlock.publication_columns(target, arguments[1:]));
    IF new_place IS NOT NULL THEN
        EXECUTE format('SELECT %s, %s, %s FROM %s AS r WHERE r.ctid = $3 AND %s', format(parts.key_of, '($1)'), format(parts.key_of, 'r'), parts.value,
            parts.source, CASE WHEN target = fired_on THEN 'true' ELSE rowlock.publication_same_key(parts.names, parts.operators, '($2)') END)
        INTO old_key, new_key, new_value USING old_row, new_row, new_place;
    END IF;
    IF parts.is_deferrable THEN
        -- A transaction can give a row a key and take it away again, without ever waiting for the key's rightful holder. That holder may
        -- commit meanwhile, and a tombstone would then delete its record. So a version that was never published gets no tombstone.
        DELETE FROM rowlock.publication_skip WHERE xact = pg_current_xact_id() AND version = concat(fired_on::oid, old_place);
        needs_tombstone := needs_tombstone AND NOT FOUND;
        INSERT INTO rowlock.publication_skip (version) SELECT concat(fired_on::oid, new_place) WHERE new_place IS NOT NULL AND new_key IS NULL;
    END IF;
    IF needs_tombstone AND (old_key = new_key) IS NOT TRUE THEN
        -- Above READ COMMITTED, the snapshot can show a row with this key that another transaction has deleted. The lock then fails.
        EXECUTE format('SELECT %1$s WHERE NOT EXISTS (SELECT FROM %2$s AS r WHERE %3$s AND %4$s = %1$s FOR KEY SHARE)', format(parts.key_of, '($1)'),
            parts.source, rowlock.publication_same_key(parts.names, parts.operators, '($1)'), format(parts.key_of, 'r'))
        INTO old_key USING old_row;
        IF old_key IS NOT NULL THEN
            PERFORM rowlock.publication_write(target, topic, ARRAY[old_key], '{NULL}');
        END IF;
    END IF;
    IF new_key IS NOT NULL THEN
        PERFORM rowlock.publication_write(target, topic, ARRAY[new_key], ARRAY[new_value]);
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_check_key(target regclass, topic text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF rowlock.publication_key_has_changed(target) THEN
        RAISE EXCEPTION 'Table % no longer has the primary key with which it was published to topic "%"', target, topic
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Restore the key, or call rowlock.unpublish and publish the table to a new topic.';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_reject_truncate() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE EXCEPTION 'Cannot truncate a table that is published to topic "%", because the topic would keep its rows', TG_ARGV[0]
        USING ERRCODE = 'feature_not_supported', DETAIL = format('The TRUNCATE reaches table %s.', TG_RELID::regclass),
            HINT = 'Use DELETE, which writes a tombstone for each row, or first call rowlock.unpublish.';
END
$$;

-- Copies the next rows in the order of the key, and returns their number. It locks them until the commit, so a later change of a row
-- follows its copy in the outbox. It stops before a row that a writer holds, because waiting there with other rows' locks could deadlock.
-- With waits, it copies one row, and waits for it. The caller must then hold no other row.
CREATE OR REPLACE FUNCTION rowlock.publication_copy(target regclass, waits boolean) RETURNS integer
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    rows_max integer := CASE WHEN waits THEN 1 ELSE 5000 END;
    deadline timestamptz;
    progress record;
    parts record;
    key_list text;
    ranges text[];
    same text := 'true';
    next_row record;
    keys text[] := '{}';
    contents text[] := '{}';
    bytes bigint := 0;
BEGIN
    SELECT * INTO STRICT progress FROM rowlock.own_publication WHERE source = target FOR UPDATE;
    IF progress.copied_at IS NOT NULL THEN
        RETURN 0;
    END IF;
    PERFORM rowlock.publication_check_key(target, progress.topic);
    parts := rowlock.publication_sql(target, (SELECT columns FROM rowlock.publication_triggers() WHERE source = target));
    key_list := array_to_string(parts.names, ', ');
    -- A row comparison has one operator for all columns. So each column gets a range, in which the earlier columns equal those of the last key.
    FOR i IN 1 .. CASE WHEN progress.last_key IS NULL THEN 1 ELSE cardinality(parts.names) END LOOP
        ranges[i] := format('(SELECT %1$s FROM %2$s WHERE %3$s ORDER BY %1$s LIMIT %4$s)', key_list, parts.source, CASE
            WHEN progress.last_key IS NULL THEN 'true'
            ELSE format('%s AND %s OPERATOR(%s.>) $1[%s]::%s', same, parts.names[i], parts.operators[i], i, parts.types[i]) END, rows_max);
        same := format('%s AND %s OPERATOR(%s.=) $1[%s]::%s', same, parts.names[i], parts.operators[i], i, parts.types[i]);
    END LOOP;
    -- A subquery in the select list locks each row only when the loop fetches it.
    FOR next_row IN EXECUTE format(
        'SELECT ARRAY[%s] AS last_key, (SELECT ARRAY[%s, %s] FROM %s AS r WHERE %s FOR SHARE OF r %s) AS key_and_value'
        ' FROM (SELECT * FROM (%s) AS u ORDER BY %s LIMIT %s) AS c',
        (SELECT string_agg(format('c.%s::text COLLATE "C"', name), ', ') FROM unnest(parts.names) AS name),
        format(parts.key_of, 'r'), parts.value, parts.source, rowlock.publication_same_key(parts.names, parts.operators, 'c'),
        CASE WHEN NOT waits THEN 'SKIP LOCKED' END, array_to_string(ranges, ' UNION ALL '), key_list, rows_max) USING progress.last_key
    LOOP
        deadline := coalesce(deadline, clock_timestamp() + interval '40 ms');
        EXIT WHEN next_row.key_and_value IS NULL;
        progress.last_key := next_row.last_key;
        keys := array_append(keys, next_row.key_and_value[1] COLLATE "default");
        contents := array_append(contents, next_row.key_and_value[2] COLLATE "default");
        bytes := bytes + octet_length(next_row.key_and_value[2]);
        EXIT WHEN bytes >= 4194304 OR clock_timestamp() > deadline;
    END LOOP;
    PERFORM rowlock.publication_write(target, progress.topic, keys, contents);
    -- Without a deadline, the loop has found no further row.
    UPDATE rowlock.own_publication
    SET last_key = CASE WHEN deadline IS NOT NULL THEN progress.last_key END, copied_rows = copied_rows + cardinality(keys),
        copied_at = CASE WHEN deadline IS NULL THEN clock_timestamp() END
    WHERE source = target;
    RETURN cardinality(keys);
END
$$;

-- Returns those of the records' keys that no row has.
CREATE OR REPLACE FUNCTION rowlock.publication_missing_keys(target regclass, record_keys text[]) RETURNS text[]
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts record := rowlock.publication_sql(target, NULL);
    parsed text;
    missing text[];
BEGIN
    SELECT CASE cardinality(parts.names) WHEN 1 THEN format('(SELECT k.text::%s AS %s) AS c', parts.types[1], parts.names[1])
        ELSE format('json_to_record(json_build_object(%s)) AS c (%s)',
            string_agg(format('%L, k.text::json -> %s', (parse_ident(name))[1], n - 1), ', '), string_agg(name || ' ' || type, ', ')) END
    INTO parsed FROM unnest(parts.names, parts.types) WITH ORDINALITY AS each (name, type, n);
    BEGIN
        EXECUTE format('SELECT ARRAY(SELECT k.text FROM unnest($1) AS k (text) WHERE NOT EXISTS (SELECT FROM %s, %s AS r WHERE %s AND %s = k.text OFFSET 0))',
            parsed, parts.source, rowlock.publication_same_key(parts.names, parts.operators, 'c'), format(parts.key_of, 'r'))
        INTO missing USING record_keys;
    EXCEPTION WHEN data_exception OR integrity_constraint_violation THEN
        -- A key does not fit the columns, as after the table was replaced. Only a scan of the table can compare its text.
        EXECUTE format('SELECT ARRAY(SELECT unnest($1) COLLATE "C" EXCEPT SELECT %s FROM %s AS r)', format(parts.key_of, 'r'), parts.source)
        INTO missing USING record_keys;
    END;
    RETURN missing;
END
$$;

-- A row must have the same key and value in every session. Row security must fail a statement instead of hiding rows from it.
DO $$
DECLARE
    signature text;
BEGIN
    FOREACH signature IN ARRAY '{rowlock.publication_change,rowlock.publication_copy,rowlock.publication_missing_keys}'::text[] LOOP
        EXECUTE pg_catalog.format('ALTER FUNCTION %s SET TimeZone = ''UTC'' SET DateStyle = ''ISO, MDY'' SET IntervalStyle = iso_8601'
            ' SET extra_float_digits = 1 SET bytea_output = hex SET lc_monetary = ''C'' SET quote_all_identifiers = off SET row_security = off'
            ' SET enable_seqscan = off SET enable_bitmapscan = off SET enable_indexscan = on SET enable_tidscan = on SET jit = off', signature);
    END LOOP;
END
$$;
