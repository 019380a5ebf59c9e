-- Reports a TRUNCATE of a partitioned table, or of one of its partitions.

-- The file of each partition that has had rows. A partitioned table has no file of its own.
CREATE TABLE IF NOT EXISTS rowlock.table_file (
    sink_id bigint REFERENCES rowlock.sink ON DELETE CASCADE,
    relation oid,
    file_node oid NOT NULL,
    table_space oid NOT NULL,
    PRIMARY KEY (sink_id, relation)
);

-- A write does not lock the partitions beforehand. So after_write means that a truncated one may have rows again.
CREATE OR REPLACE FUNCTION rowlock.table_observe_partitions(s rowlock.sink, after_write boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '200ms' SET jit = off AS $$
DECLARE
    changed record;
    emptied regclass[];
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
        FULL JOIN (SELECT * FROM rowlock.table_file WHERE sink_id = s.id) AS known USING (relation)
        WHERE known.file_node IS DISTINCT FROM c.relfilenode
    LOOP
        CONTINUE WHEN changed.file_node IS NULL AND changed.has_pages IS NOT TRUE;
        PERFORM FROM rowlock.sink WHERE id = s.id FOR UPDATE SKIP LOCKED;
        EXIT WHEN NOT FOUND;
        DELETE FROM rowlock.table_file WHERE sink_id = s.id AND relation = changed.relation AND file_node = changed.file_node;
        IF FOUND AND changed.is_reset AND (after_write OR NOT changed.has_pages) THEN
            emptied := emptied || changed.relation::regclass;
        END IF;
        INSERT INTO rowlock.table_file SELECT s.id, changed.relation, changed.relfilenode, changed.reltablespace
        WHERE changed.has_pages ON CONFLICT DO NOTHING;
    END LOOP;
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
REVOKE ALL ON FUNCTION rowlock.table_observe_partitions FROM PUBLIC;

-- These two are as in table-3.sql, with a call of that function.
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
