-- rowlock.materialize: the lifecycle of a table that holds a topic.

-- Returns false if the table already has this sink.
CREATE OR REPLACE FUNCTION rowlock.table_register(topic text, target regclass, mode text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    existing rowlock.sink;
BEGIN
    PERFORM rowlock.check_access();
    IF to_regclass('rowlock.cluster') IS NOT NULL THEN
        RAISE EXCEPTION 'Database "%" belongs to a Rowlock cluster, where a locked table would delay offset commits', current_database()
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Attach an application''s database, and call rowlock.materialize there.';
    END IF;
    PERFORM rowlock.check_topic_name(topic);
    IF (mode IN ('latest', 'all')) IS NOT TRUE THEN
        RAISE EXCEPTION 'Mode % is invalid: pass ''latest'' or ''all''', quote_nullable(left(mode, 100)) USING ERRCODE = 'invalid_parameter_value';
    END IF;
    PERFORM rowlock.table_check_owner(target, session_user);
    INSERT INTO rowlock.sink (mode, topic, role_name, target_table, table_name)
    VALUES (table_register.mode, table_register.topic, session_user, target, target::text)
    ON CONFLICT (target_table) DO NOTHING;
    IF FOUND THEN
        -- At the limit, the oldest sink without a table makes room.
        DELETE FROM rowlock.sink WHERE (SELECT count(*) FROM rowlock.sink WHERE active) > 100 AND id = (
            SELECT min(id) FROM rowlock.sink WHERE table_name IS NOT NULL AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target_table));
        PERFORM rowlock.check_sink_count();
        RETURN true;
    END IF;
    SELECT * INTO existing FROM rowlock.sink WHERE target_table = target;
    IF (existing.topic, existing.mode) <> (topic, mode) THEN
        RAISE EXCEPTION 'Table % already holds topic "%" in mode "%"', target, existing.topic, existing.mode
            USING ERRCODE = 'duplicate_object', HINT = 'Call rowlock.dematerialize, and empty the table.';
    END IF;
    RETURN false;
END
$$;
COMMENT ON FUNCTION rowlock.table_register IS 'The part of rowlock.materialize that needs a grant';

CREATE OR REPLACE FUNCTION rowlock.table_unregister(target regclass) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.check_access();
    DELETE FROM rowlock.sink WHERE target_table = target;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    IF NOT pg_has_role(session_user, current_user, 'MEMBER') THEN
        PERFORM rowlock.table_check_owner(target, session_user);
    END IF;
    RETURN true;
END
$$;
COMMENT ON FUNCTION rowlock.table_unregister IS 'The part of rowlock.dematerialize that needs a grant';

-- Accepts the table's current name. Sets the login with which the nodes write it, and returns whether that has changed.
CREATE OR REPLACE FUNCTION rowlock.table_confirm(target regclass, as_owner boolean) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    UPDATE rowlock.sink SET table_name = target::text, former_name = NULL
    WHERE target_table = target AND (table_name <> target::text OR former_name IS NOT NULL);
    -- A node may have read records with the rights of the previous role. The new token rejects that write.
    UPDATE rowlock.sink SET owner_role = DEFAULT
    WHERE target_table = target AND owner_role IS NULL AND role_name = session_user AND role_name <> rowlock.acting_role()
        AND pg_has_role(rowlock.acting_role(), (SELECT relowner FROM pg_class WHERE oid = target), 'MEMBER');
    UPDATE rowlock.sink AS s SET as_owner = table_confirm.as_owner, role_name = session_user, owner_role = DEFAULT, token = (random() * 4e18)::bigint
    WHERE s.target_table = target AND (s.as_owner <> table_confirm.as_owner OR s.as_owner AND s.role_name <> session_user
        -- A restore may have dropped the table's grants, or changed its owner.
        OR NOT s.as_owner AND (has_table_privilege(target, 'INSERT') AND pg_has_role(
            to_regrole(quote_ident(coalesce(s.owner_role, s.role_name))), (SELECT relowner FROM pg_class WHERE oid = target), 'MEMBER')) IS NOT TRUE);
    RETURN FOUND;
END
$$;

-- Replaces the table's new sink by the one whose table had this name before. Returns false if there is none.
-- The original may have taken records after it was copied, so the sink goes back to the offsets at which the copy ends.
CREATE OR REPLACE FUNCTION rowlock.table_continue(target regclass, partitions integer[], ends bigint[]) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    added rowlock.sink;
    kept bigint;
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    SELECT * INTO added FROM rowlock.sink WHERE target_table = target;
    SELECT s.id INTO kept FROM rowlock.sink AS s
    WHERE s.id <> added.id AND target::text IN (s.table_name, s.former_name) AND (s.topic, s.mode) = (added.topic, added.mode)
        AND rowlock.table_may_change(coalesce(s.owner_role, s.role_name))
    ORDER BY s.id DESC LIMIT 1 FOR UPDATE;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    DELETE FROM rowlock.sink WHERE id = added.id;
    UPDATE rowlock.sink SET target_table = target, table_name = target::text, former_name = NULL, file_node = pg_relation_filenode(target), problem = NULL,
        role_name = added.role_name, owner_role = added.owner_role, as_owner = added.as_owner, token = (random() * 4e18)::bigint
    WHERE id = kept;
    UPDATE rowlock.sink_position SET next_offset = coalesce(ends[array_position(partitions, partition)], 0), leader_epoch = -1
    WHERE sink_id = kept AND next_offset > coalesce(ends[array_position(partitions, partition)], 0);
    RETURN true;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_last_retry(target regclass) RETURNS SETOF rowlock.table_retry
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    RETURN QUERY SELECT * FROM rowlock.table_retry WHERE sink_id = (SELECT id FROM rowlock.sink WHERE target_table = target);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_report_outdated(target regclass) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    notice text := format('Table %s may lack parked records that were retried after it was copied. If the original was locked meanwhile, '
        'discard this notice. Otherwise call rowlock.dematerialize, empty it, and call rowlock.materialize again', target);
BEGIN
    PERFORM rowlock.table_check_owner(target, session_user);
    INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
    SELECT id, -1, -1, 'COPY_OUTDATED', notice FROM rowlock.sink AS s
    WHERE target_table = target AND NOT EXISTS (SELECT FROM rowlock.sink_parked WHERE sink_id = s.id AND reason = 'COPY_OUTDATED');
    RAISE WARNING '%', notice;
END
$$;

-- A copy has all retried records if it has a row of the last retry, or a later one.
CREATE OR REPLACE FUNCTION rowlock.table_check_copy(target regclass) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    retry record;
    is_current boolean;
BEGIN
    FOR retry IN SELECT * FROM rowlock.table_last_retry(target) LOOP
        EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE (record_partition, record_offset) IN (SELECT * FROM unnest($1, $2))'
            ' OR record_offset >= coalesce($4[array_position($3, record_partition)], 0))', target)
        INTO is_current USING retry.stored_partitions, retry.stored_offsets, retry.partitions, retry.next_offsets;
        IF NOT is_current THEN
            PERFORM rowlock.table_report_outdated(target);
        END IF;
    END LOOP;
END
$$;

-- Whether the caller may change a sink of this role. The calling functions are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.table_may_change(creator text) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT EXISTS (SELECT FROM pg_roles WHERE rolname IN ($1, current_user) AND pg_has_role(session_user, oid, 'MEMBER'))
$$;

-- Removes the caller's sinks whose dropped tables had this name, and returns whether there was one. A renamed table gives the name up.
CREATE OR REPLACE FUNCTION rowlock.table_release_name(released text, schemas name[]) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts text[] := parse_ident(released);
    names text[] := CASE cardinality(parts) WHEN 2 THEN ARRAY[format('%I.%I', parts[1], parts[2])]
        ELSE ARRAY(SELECT format('%I.%I', unnest(schemas), parts[1])) END;
BEGIN
    UPDATE rowlock.sink SET table_name = target_table::text, former_name = NULL
    WHERE array_remove(ARRAY[table_name, former_name], target_table::text) && names AND rowlock.table_may_change(coalesce(owner_role, role_name))
        AND EXISTS (SELECT FROM pg_class WHERE oid = target_table);
    DELETE FROM rowlock.sink
    WHERE ARRAY[table_name, former_name] && names AND rowlock.table_may_change(coalesce(owner_role, role_name)) AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target_table);
    RETURN FOUND;
END
$$;

-- Adds the index by which the nodes find a row, unless the table has it.
CREATE OR REPLACE FUNCTION rowlock.table_add_index(target regclass, mode text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    identity text := CASE mode WHEN 'all' THEN 'record_partition, record_offset' ELSE 'key' END;
    -- Null without such an index.
    is_unique boolean := (
        SELECT bool_or(indisunique AND indimmediate) FROM pg_index AS i WHERE indrelid = target AND indisvalid AND indpred IS NULL
            AND identity = array_to_string(ARRAY(SELECT pg_get_indexdef(i.indexrelid, n, true) FROM generate_series(1, i.indnkeyatts) AS n), ', '));
BEGIN
    IF is_unique IS NOT TRUE THEN
        EXECUTE format('ALTER TABLE %s ADD %s (%s)', target,
            CASE WHEN EXISTS (SELECT FROM pg_index WHERE indrelid = target AND indisprimary) THEN 'UNIQUE' ELSE 'PRIMARY KEY' END, identity);
    END IF;
EXCEPTION WHEN feature_not_supported THEN
    -- A unique index must include the partition key. In the mode all, the positions alone prevent repeats.
    IF mode <> 'all' THEN
        RAISE EXCEPTION 'Table % cannot have a unique index on "key": partition it by that column, or use the mode ''all''', target
            USING ERRCODE = 'feature_not_supported', DETAIL = SQLERRM;
    ELSIF is_unique IS NULL THEN
        EXECUTE format('CREATE INDEX ON %s (%s)', target, identity);
    END IF;
END
$$;

-- It creates and changes the table with the caller's rights.
CREATE OR REPLACE FUNCTION rowlock.table_open(topic text, table_name text, mode text, schemas name[], as_owner boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET client_min_messages = warning AS $$
DECLARE
    writer regrole := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    target regclass;
    new_name text;
    is_new boolean;
    has_new_login boolean;
    partitions integer[];
    ends bigint[];
    is_copy boolean;
BEGIN
    SELECT * INTO target, new_name FROM rowlock.table_resolve(table_name, schemas);
    IF target IS NULL THEN
        EXECUTE format('CREATE TABLE %s (key text, value jsonb)', new_name);
        target := new_name::regclass;
    END IF;
    is_new := rowlock.table_register(topic, target, mode);
    has_new_login := rowlock.table_confirm(target, as_owner);
    IF is_new OR has_new_login THEN
        EXECUTE format('ALTER TABLE %s ADD IF NOT EXISTS headers jsonb, ADD IF NOT EXISTS record_partition integer,'
            ' ADD IF NOT EXISTS record_offset bigint, ADD IF NOT EXISTS record_time timestamptz', target);
        IF as_owner THEN
            PERFORM rowlock.table_lock_as_owner(target);
        ELSE
            PERFORM rowlock.table_lock(target, session_user);
            EXECUTE format('GRANT SELECT, INSERT, UPDATE, DELETE ON %s TO %s', target, writer);
            IF NOT has_schema_privilege(writer, (SELECT relnamespace FROM pg_class WHERE oid = target), 'USAGE') THEN
                RAISE EXCEPTION 'Role %, with which the nodes write, cannot use the schema of table %: grant it USAGE', writer, target
                    USING ERRCODE = 'insufficient_privilege';
            END IF;
        END IF;
    END IF;
    IF is_new THEN
        EXECUTE format('SELECT array_agg(p), array_agg(e), bool_and(p + e IS NOT NULL)'
            ' FROM (SELECT record_partition, max(record_offset) + 1 FROM %s GROUP BY 1) AS each (p, e)', target) INTO partitions, ends, is_copy;
        IF (CASE WHEN is_copy THEN NOT rowlock.table_continue(target, partitions, ends) ELSE partitions IS NOT NULL END) THEN
            RAISE EXCEPTION 'Table % has rows, so it would not equal topic "%"', target, topic USING ERRCODE = 'object_not_in_prerequisite_state',
                HINT = 'Empty the table, or name a new one. A copy of a materialized table needs the name, the mode and all columns of the original.';
        END IF;
        PERFORM rowlock.table_check_copy(target);
        PERFORM rowlock.table_add_index(target, mode);
    END IF;
    PERFORM rowlock.table_add_guard(target), rowlock.table_release_name(target::text, NULL);
END
$$;

-- These have no SET clause, because they need the caller's search path.
CREATE OR REPLACE FUNCTION rowlock.materialize(topic text, table_name text, mode text DEFAULT 'latest') RETURNS void
LANGUAGE sql AS $$
    SELECT rowlock.table_open($1, $2, $3, pg_catalog.current_schemas(false), false)
$$;
COMMENT ON FUNCTION rowlock.materialize IS 'Keeps a table equal to a topic: the latest value of each key, or all records';

CREATE OR REPLACE FUNCTION rowlock.materialize_as_owner(topic text, table_name text, mode text DEFAULT 'latest') RETURNS void
LANGUAGE sql AS $$
    SELECT rowlock.table_open($1, $2, $3, pg_catalog.current_schemas(false), true)
$$;
COMMENT ON FUNCTION rowlock.materialize_as_owner IS 'Like materialize, for any table. The nodes write it with the login of the caller';

CREATE OR REPLACE FUNCTION rowlock.dematerialize(table_name text) RETURNS boolean
LANGUAGE sql AS $$
    SELECT CASE WHEN rowlock.table_unregister(found_table) THEN true ELSE rowlock.table_release_name($1, pg_catalog.current_schemas(false)) END
    FROM rowlock.table_resolve($1, pg_catalog.current_schemas(false))
$$;
COMMENT ON FUNCTION rowlock.dematerialize IS 'Stops the writes to a table, which keeps its rows. False if it holds no topic';
