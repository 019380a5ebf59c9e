-- The nodes' writes to materialized tables. Their result does not depend on the order in which the nodes read partitions and topics.

-- Notes that a table was renamed, dropped or truncated. A dropped table's id must go, because it can name another table in a restored dump.
CREATE OR REPLACE FUNCTION rowlock.table_observe(s rowlock.sink) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' AS $$
BEGIN
    PERFORM rowlock.table_observe_partitions(s, false);
    IF s.target_table IS NULL OR s.table_name = s.target_table::text AND (s.file_node = pg_relation_filenode(s.target_table)) IS NOT FALSE THEN
        RETURN;
    END IF;
    SELECT * INTO s FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED;
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = s.target_table) THEN
        UPDATE rowlock.sink SET target_table = NULL WHERE id = s.id;
        RETURN;
    END IF;
    UPDATE rowlock.sink SET table_name = target_table::text,
        former_name = CASE WHEN rowlock.table_problem(target_table, NULL, former_name) IS NULL THEN table_name ELSE former_name END
    WHERE id = s.id AND table_name IS DISTINCT FROM target_table::text;
    IF s.file_node <> pg_relation_filenode(s.target_table) THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        SELECT s.id, -1, -1, 'TABLE_EMPTIED', 'TRUNCATE has removed the table''s rows: call rowlock.dematerialize, empty it, and call rowlock.materialize again'
        WHERE pg_relation_size(s.target_table) = 0;
        UPDATE rowlock.sink SET file_node = CASE WHEN NOT FOUND THEN pg_relation_filenode(target_table) END WHERE id = s.id;
    END IF;
EXCEPTION WHEN lock_not_available THEN
    -- The next load checks the table again, and so does each write once it has the table's lock.
    RETURN;
END
$$;

-- Precedes the changes to a locked table.
CREATE OR REPLACE FUNCTION rowlock.table_begin(
    wanted_id bigint, parked rowlock.sink_record[], cleared_partitions integer[], cleared_offsets bigint[])
RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    lost record;
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    PERFORM rowlock.table_observe(s) FROM rowlock.sink AS s WHERE id = wanted_id;
    FOR lost IN SELECT p, o FROM unnest(parked) WHERE reason = 'TRUNCATED' LOOP
        UPDATE rowlock.sink_parked SET record_millis = NULL, retry_at = NULL WHERE sink_id = wanted_id AND partition = lost.p AND record_offset >= lost.o;
        IF lost.p <> ALL (cleared_partitions) THEN
            UPDATE rowlock.sink SET has_reused_offsets = true WHERE id = wanted_id;
        ELSE
            -- A lost record may have replaced a value from another partition. The new token makes the node load these positions.
            UPDATE rowlock.sink SET token = (random() * 4e18)::bigint WHERE id = wanted_id AND has_shared_keys;
            UPDATE rowlock.sink_position SET next_offset = -1, leader_epoch = -1 WHERE sink_id = wanted_id AND FOUND;
        END IF;
    END LOOP;
    FOR i IN 1 .. cardinality(cleared_partitions) LOOP
        DELETE FROM rowlock.table_mark WHERE sink_id = wanted_id AND partition = cleared_partitions[i] AND record_offset >= cleared_offsets[i];
    END LOOP;
END
$$;

-- Parks the failed records of a write, and updates the rows of earlier ones. A table can read a record again, after a truncation or in a copy.
CREATE OR REPLACE FUNCTION rowlock.table_park(wanted_id bigint, records rowlock.sink_record[], failed rowlock.sink_record[], retried bigint[])
RETURNS void LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off AS $$
DECLARE
    has_parked boolean := EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = wanted_id AND record_millis IS NOT NULL);
    replaced bigint[];
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    IF cardinality(retried) > 0 THEN
        INSERT INTO rowlock.table_retry
        SELECT wanted_id, stored.*, positions.*
        FROM (SELECT array_agg(p), array_agg(o) FROM unnest(records) WHERE (p, o) NOT IN (SELECT p, o FROM unnest(failed)) HAVING count(*) > 0) AS stored,
            (SELECT array_agg(partition), array_agg(next_offset) FROM rowlock.sink_position WHERE sink_id = wanted_id HAVING count(*) > 0) AS positions
        ON CONFLICT (sink_id) DO UPDATE SET stored_partitions = excluded.stored_partitions, stored_offsets = excluded.stored_offsets,
            partitions = excluded.partitions, next_offsets = excluded.next_offsets;
    END IF;
    IF has_parked THEN
        retried := retried || ARRAY(
            SELECT id FROM unnest(records || failed) AS r
            JOIN rowlock.sink_parked ON sink_id = wanted_id AND partition = r.p AND record_offset = r.o AND record_millis = r.t);
    END IF;
    PERFORM rowlock.sink_park(wanted_id, failed, retried);
    IF (has_parked OR cardinality(failed) > 0) AND EXISTS (SELECT FROM rowlock.sink WHERE id = wanted_id AND mode = 'latest') THEN
        replaced := ARRAY(
            SELECT id FROM (SELECT p, k, max(o) AS o FROM unnest(records) WHERE (p, o) NOT IN (SELECT p, o FROM unnest(failed) WHERE t IS NOT NULL) GROUP BY p, k) AS stored,
                LATERAL (SELECT * FROM rowlock.sink_parked WHERE sha256(key) = sha256(stored.k) AND record_millis IS NOT NULL OFFSET 0) AS same_key
            WHERE sink_id = wanted_id AND partition = stored.p AND record_offset < stored.o AND NOT is_replaced);
        UPDATE rowlock.sink_parked SET is_replaced = true WHERE id = ANY (replaced);
        DELETE FROM rowlock.sink_parked WHERE id = ANY (replaced) AND retry_at IS NOT NULL;
    END IF;
END
$$;

-- Follows the changes. is_current means that the sink has read every partition to its end.
-- A mark must outlast each unread or parked record that it could overrule.
CREATE OR REPLACE FUNCTION rowlock.table_end(wanted_id bigint, new_file_node oid, is_current boolean) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    PERFORM rowlock.table_observe_partitions(s, true) FROM rowlock.sink AS s WHERE id = wanted_id AND new_file_node IS NULL;
    UPDATE rowlock.sink SET file_node = new_file_node WHERE id = wanted_id AND file_node IS DISTINCT FROM new_file_node;
    IF is_current AND NOT EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = wanted_id AND record_millis IS NOT NULL) THEN
        DELETE FROM rowlock.table_mark WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM rowlock.table_mark WHERE sink_id = wanted_id AND marked_at < now() - interval '7 days' ORDER BY marked_at LIMIT 5000));
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_marks(wanted_id bigint, key_hashes bytea[]) RETURNS SETOF rowlock.table_mark
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    -- OFFSET 0 keeps the planner from reading all marks of the sink.
    RETURN QUERY SELECT * FROM (SELECT * FROM rowlock.table_mark WHERE key_hash = ANY (key_hashes) OFFSET 0) AS m WHERE sink_id = wanted_id;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_set_marks(wanted_id bigint, removed bytea[], added rowlock.table_mark[], shares_keys boolean) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    PERFORM rowlock.sink_check_writer(wanted_id);
    DELETE FROM rowlock.table_mark WHERE key_hash = ANY (removed) AND (sink_id = wanted_id) IS TRUE;
    INSERT INTO rowlock.table_mark SELECT * FROM unnest(added) WHERE sink_id = wanted_id;
    UPDATE rowlock.sink SET has_shared_keys = true WHERE id = wanted_id AND shares_keys AND NOT has_shared_keys;
END
$$;

-- The statement that stores the records in $1 for the sink $2.
-- In the mode latest, the partition with a key's newest timestamp decides, and its last record of that key counts.
CREATE OR REPLACE FUNCTION rowlock.table_statement(s rowlock.sink, qualified text, own_rows text, key_type regtype, is_retry boolean) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    -- Without the COLLATE, a comparison would take the collation of the encoding's name, and could not use the table's index.
    records text := format('SELECT %s AS key, p, o, v, h, vj, CASE WHEN t BETWEEN 0 AND 253402300799999 THEN t ELSE -1 END AS t FROM unnest($1)',
        CASE key_type WHEN 'bytea'::regtype THEN 'k'
            ELSE format($key$(coalesce(kj::jsonb #>> '{}', convert_from(k, 'UTF8')) COLLATE "default")::%s$key$, key_type) END);
    insertion text := format($insert$
        INSERT INTO %s (key, value, headers, record_partition, record_offset, record_time)
        SELECT key, coalesce(vj, convert_from(v, 'UTF8'))::jsonb, h::jsonb, p, o,
            CASE WHEN t >= 0 THEN to_timestamp(t / 1000) + t %% 1000 * interval '1 ms' END
        FROM r$insert$, qualified);
BEGIN
    IF s.mode = 'all' THEN
        RETURN format('WITH r AS (%s) %s', records, insertion);
    END IF;
    RETURN format($latest$
        WITH last AS MATERIALIZED (
            SELECT *, sha256(%4$s) AS hash FROM (
                SELECT *, max(t) OVER same AS own_newest, max(o) OVER same AS last_offset FROM (%1$s) AS each WINDOW same AS (PARTITION BY key, p)) AS ranked
            WHERE o = last_offset
        ), compared AS MATERIALIZED (
            SELECT last.*, m.key_hash IS NOT NULL AS is_marked, coalesce(m.partition, stored.record_partition) AS stored_p,
                coalesce(m.record_offset, stored.record_offset) AS stored_o,
                coalesce(m.newest_millis, round(1000 * date_part('epoch', stored.record_time))::bigint, -1) AS stored_newest
            FROM last LEFT JOIN rowlock.table_marks($2, ARRAY(SELECT hash FROM last)) AS m ON m.key_hash = last.hash
            LEFT JOIN LATERAL (
                SELECT own.record_partition, own.record_offset, own.record_time FROM %2$s AS own WHERE own.key = last.key LIMIT 1) AS stored ON true
        ), r AS MATERIALIZED (
            SELECT DISTINCT ON (key) *, greatest(own_newest, stored_newest) AS newest FROM compared
            WHERE CASE WHEN stored_p IS NULL THEN true WHEN p = stored_p THEN %5$s ELSE (own_newest, p) > (stored_newest, stored_p) END
            ORDER BY key, newest DESC, p DESC
        ), upserted AS (
            %3$s WHERE v IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, headers = excluded.headers, record_partition = excluded.record_partition,
                record_offset = excluded.record_offset, record_time = excluded.record_time
        ), deleted AS (DELETE FROM %2$s AS own WHERE own.key = ANY (ARRAY(SELECT key FROM r WHERE v IS NULL)))
        SELECT rowlock.table_set_marks($2, ARRAY(SELECT hash FROM r WHERE is_marked),
            ARRAY(SELECT ROW($2, o, newest, now(), p, hash)::rowlock.table_mark FROM r WHERE (v IS NULL OR newest > t) AND hash IS NOT NULL),
            EXISTS (SELECT FROM compared GROUP BY hash HAVING count(*) > 1 OR bool_or(p <> stored_p)))$latest$,
        records, own_rows, insertion, CASE key_type WHEN 'bytea'::regtype THEN 'key' ELSE 'convert_to(key::text, ''UTF8'')' END,
        -- table_park compares the bytes of keys, but two encodings can give one key. After a restore, a higher offset can be the older one.
        CASE WHEN is_retry AND NOT s.has_reused_offsets THEN 'o > stored_o' ELSE 'true' END);
END
$$;

-- Runs the statement for the records. If the table rejects them, it tries each half. Returns the single records that it rejects.
CREATE OR REPLACE FUNCTION rowlock.table_execute(wanted_id bigint, statement text, records rowlock.sink_record[]) RETURNS rowlock.sink_record[]
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    half integer := cardinality(records) / 2;
    rejected rowlock.sink_record := records[1];
    detail text;
    violated text;
BEGIN
    BEGIN
        EXECUTE statement USING records, wanted_id;
        RETURN '{}';
    EXCEPTION WHEN data_exception OR integrity_constraint_violation OR program_limit_exceeded OR cardinality_violation OR raise_exception THEN
        GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL, violated = CONSTRAINT_NAME;
        rejected.reason := 'REJECTED';
        rejected.message := left(concat_ws(': ', SQLERRM, nullif(detail, '')), 1000);
        -- Foreign keys, unique and exclusion constraints depend on rows that may not have been read yet. A check without a name is a missing partition.
        rejected.is_transient := SQLSTATE IN ('23001', '23503', '23505', '23P01') OR SQLSTATE = '23514' AND violated = '';
    END;
    IF half = 0 THEN
        RETURN ARRAY[rejected];
    END IF;
    RETURN rowlock.table_execute(wanted_id, statement, records[:half]) || rowlock.table_execute(wanted_id, statement, records[half + 1:]);
END
$$;

-- Deletes the rows of the cleared partitions from their offsets on, and then stores the records. It runs with the rights of the login.
-- Returns the number of records that the table rejects, or null if sink_begin has rejected the write.
CREATE OR REPLACE FUNCTION rowlock.sink_store_rows(
    advanced rowlock.sink, parked rowlock.sink_record[], retried bigint[],
    records rowlock.sink_record[], cleared_partitions integer[], cleared_offsets bigint[], is_current boolean)
RETURNS integer LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET jit = off SET work_mem = '64MB' AS $$
DECLARE
    kind "char" := (SELECT relkind FROM pg_class WHERE oid = advanced.target_table);
    qualified text;
    key_type regtype;
    own_rows text;
    rejected rowlock.sink_record[] := '{}';
    has_rows boolean;
BEGIN
    IF advanced.id IS NULL THEN
        RETURN NULL;
    ELSIF kind IS NULL THEN
        RAISE EXCEPTION '%', rowlock.table_problem(NULL, advanced.table_name, NULL) USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF advanced.as_owner AND advanced.role_name = session_user THEN
        SELECT * INTO qualified, key_type FROM rowlock.table_lock_as_owner(advanced.target_table);
    ELSE
        SELECT * INTO qualified, key_type FROM rowlock.table_lock(advanced.target_table, coalesce(advanced.owner_role, advanced.role_name));
    END IF;
    own_rows := CASE kind WHEN 'r' THEN 'ONLY ' ELSE '' END || qualified;
    PERFORM rowlock.table_add_guard(advanced.target_table), set_config('rowlock.writes_table', 'on', true);
    -- A deferred constraint would fail the commit, where no record can be parked.
    SET CONSTRAINTS ALL IMMEDIATE;
    PERFORM rowlock.table_begin(advanced.id, parked, cleared_partitions, cleared_offsets);
    FOR i IN 1 .. cardinality(cleared_partitions) LOOP
        EXECUTE format('DELETE FROM %s WHERE record_partition = $1 AND record_offset >= $2', own_rows) USING cleared_partitions[i], cleared_offsets[i];
    END LOOP;
    IF cardinality(records) > 0 THEN
        rejected := rowlock.table_execute(advanced.id, rowlock.table_statement(advanced, qualified, own_rows, key_type, cardinality(retried) > 0), records);
    END IF;
    PERFORM rowlock.table_park(advanced.id, records, parked || rejected, retried);
    -- The query may pass many dead rows, so it runs only if the table may be empty.
    has_rows := advanced.file_node = pg_relation_filenode(advanced.target_table) AND cardinality(cleared_partitions) = 0
        AND NOT EXISTS (SELECT FROM unnest(records) WHERE v IS NULL);
    IF kind = 'r' AND has_rows IS NOT TRUE THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %s)', own_rows) INTO has_rows;
    END IF;
    PERFORM rowlock.table_end(advanced.id, CASE WHEN has_rows THEN pg_relation_filenode(advanced.target_table) END, is_current);
    RETURN cardinality(rejected);
END
$$;

-- A write does not lock the partitions beforehand. So after_write means that a truncated one may have rows again.
CREATE OR REPLACE FUNCTION rowlock.table_observe_partitions(s rowlock.sink, after_write boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET jit = off AS $$
DECLARE
    changed record;
    emptied regclass[];
    has_lost_partition boolean := false;
    -- A restored dump has the ids of another database's tables. The row of the partitioned table itself shows that they are still valid.
    has_valid_ids boolean := EXISTS (SELECT FROM rowlock.table_file WHERE sink_id = s.id AND relation = s.target_table);
BEGIN
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = s.target_table AND relkind = 'p') THEN
        RETURN;
    END IF;
    FOR changed IN
        -- pg_partition_tree would lock every partition.
        WITH RECURSIVE tree (relation) AS (
            SELECT s.target_table::oid UNION ALL SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = relation)
        SELECT relation, known.file_node, c.relfilenode, c.reltablespace, pg_relation_size(c.oid) > 0 AS has_pages,
            -- A rewrite also gives an empty file if tombstones have deleted all rows. But VACUUM FULL counts the rows, and ALTER TABLE changes a column
            -- or the tablespace.
            c.reltuples < 0 AND c.reltablespace = known.table_space
                AND NOT EXISTS (SELECT FROM pg_attribute AS a WHERE a.attrelid = c.oid AND a.xmin = c.xmin) AS is_reset
        FROM tree JOIN pg_class AS c ON c.oid = relation AND c.relkind = 'r'
        FULL JOIN (SELECT * FROM rowlock.table_file WHERE sink_id = s.id AND relation <> s.target_table) AS known USING (relation)
        WHERE known.file_node IS DISTINCT FROM c.relfilenode
    LOOP
        CONTINUE WHEN changed.file_node IS NULL AND changed.has_pages IS NOT TRUE;
        PERFORM FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED;
        EXIT WHEN NOT FOUND;
        DELETE FROM rowlock.table_file WHERE sink_id = s.id AND relation = changed.relation AND file_node = changed.file_node;
        IF FOUND AND changed.is_reset AND (after_write OR NOT changed.has_pages) THEN
            emptied := emptied || changed.relation::regclass;
        ELSIF FOUND AND changed.relfilenode IS NULL AND has_valid_ids AND s.mode = 'latest' THEN
            -- In the mode all, dropping a partition is the usual way to delete an old history.
            has_lost_partition := true;
        END IF;
        INSERT INTO rowlock.table_file SELECT s.id, changed.relation, changed.relfilenode, changed.reltablespace
        WHERE changed.has_pages ON CONFLICT DO NOTHING;
    END LOOP;
    IF NOT has_valid_ids THEN
        INSERT INTO rowlock.table_file SELECT id, target_table, 0, 0 FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED ON CONFLICT DO NOTHING;
    END IF;
    IF has_lost_partition THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        VALUES (s.id, -1, -1, 'TABLE_EMPTIED',
            'A partition was dropped or detached with its rows: call rowlock.dematerialize, empty the whole table, and call rowlock.materialize again');
    END IF;
    IF emptied IS NOT NULL THEN
        INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
        VALUES (s.id, -1, -1, 'TABLE_EMPTIED', format(
            'TRUNCATE has removed the rows of %s: call rowlock.dematerialize, empty the whole table, and call rowlock.materialize again',
            left(array_to_string(emptied, ', '), 800)));
    END IF;
EXCEPTION WHEN lock_not_available THEN
    -- The next load or write checks the partitions again.
    RETURN;
END
$$;
