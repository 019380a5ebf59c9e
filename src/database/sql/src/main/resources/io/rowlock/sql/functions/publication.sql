-- rowlock.publish: the lifecycle of a table whose rows are published to a topic. Its triggers say where to, and with which columns.

CREATE OR REPLACE FUNCTION rowlock.publication_triggers()
RETURNS TABLE (source regclass, topic text, columns text[], publisher oid, is_enabled boolean)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    -- Each argument ends with a zero byte. A trigger that was disabled and enabled again no longer fires always.
    SELECT tgrelid, arguments[1], rowlock.publication_columns(tgrelid, arguments[2:]), proowner,
        tgenabled = 'A' AND NOT EXISTS (SELECT FROM pg_trigger AS each WHERE each.tgfoid = t.tgfoid AND each.tgenabled IN ('D', 'R'))
    FROM pg_trigger AS t JOIN pg_proc AS p ON p.oid = tgfoid, LATERAL (
        SELECT array_agg(convert_from(substring(tgargs FROM start + 1 FOR stop - start), getdatabaseencoding()) ORDER BY stop) AS arguments
        FROM (SELECT lag(n, 1, -1) OVER (ORDER BY n) + 1 AS start, n AS stop FROM generate_series(0, length(tgargs) - 1) AS n
            WHERE get_byte(tgargs, n) = 0) AS bounds) AS parsed
    WHERE tgname = 'rowlock_publish' AND tgparentid = 0
$$;

-- The published columns with their types, and the partitions. No trigger fires when one of them changes the table's rows.
CREATE OR REPLACE FUNCTION rowlock.publication_shape(target regclass, wanted text[]) RETURNS text[]
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET quote_all_identifiers = off AS $$
    SELECT ARRAY(
        SELECT format('column %I %s', attname, format_type(atttypid, atttypmod)) FROM pg_attribute
        WHERE attrelid = $1 AND attnum > 0 AND NOT attisdropped AND ($2 IS NULL OR attname::text = ANY ($2))
        UNION ALL SELECT 'partition ' || relid::text FROM pg_partition_tree($1) WHERE isleaf ORDER BY 1)
$$;

-- Whether the caller has the rights of the table's owner, or of this schema's. A dropped table belongs to the role that published it.
CREATE OR REPLACE FUNCTION rowlock.publication_is_own(target regclass, role_name text) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT pg_has_role(nspowner, 'MEMBER')
        OR pg_has_role(coalesce((SELECT relowner FROM pg_class WHERE oid = $1), to_regrole(quote_ident($2))), 'MEMBER') IS TRUE
    FROM pg_namespace WHERE nspname = 'rowlock'
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_list()
RETURNS TABLE (source regclass, table_name text, topic text, columns text[], role_name text, state text, copied_rows bigint, problem text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN QUERY
    SELECT id, coalesce(c.oid::regclass::text, p.table_name), coalesce(t.topic, p.topic), t.columns,
        coalesce(pg_get_userbyid(t.publisher)::text, p.role_name),
        CASE WHEN t.source IS NULL THEN 'stopped' WHEN p.copied_at IS NULL THEN 'copying' ELSE 'copied' END, coalesce(p.copied_rows, 0),
        CASE
            WHEN c.oid IS NULL THEN 'The table was dropped or replaced: publish its successor, or unpublish it'
            WHEN t.is_enabled IS NOT TRUE THEN 'Its trigger was dropped or disabled: publish it again'
            WHEN rowlock.publication_key_has_changed(id) THEN 'Its primary key has changed, so writes fail: restore the key, or unpublish it'
            WHEN t.publisher <> c.relowner THEN 'It has a new owner, so writes fail: publish it again'
            WHEN p.shape <> rowlock.publication_shape(id, t.columns) THEN 'Its columns or partitions have changed since the copy: publish it again'
        END
    FROM rowlock.publication_triggers() AS t FULL JOIN rowlock.own_publication AS p ON p.source = t.source
    CROSS JOIN coalesce(t.source, p.source) AS id LEFT JOIN pg_class AS c ON c.oid = id
    WHERE rowlock.publication_is_own(id, p.role_name);
END
$$;

-- Finds a table that the caller owns.
CREATE OR REPLACE FUNCTION rowlock.publication_table(table_name text, schemas name[], OUT target regclass, OUT owner name)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    target := (rowlock.table_resolve(table_name, schemas)).found_table;
    owner := (SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = target);
    IF target IS NULL THEN
        RAISE EXCEPTION 'Database "%" has no table %', current_database(), table_name
            USING ERRCODE = 'undefined_table', HINT = 'Write its name as in SQL, such as customer, crm.customer or "Customer".';
    ELSIF NOT pg_has_role(owner, 'MEMBER') THEN
        RAISE EXCEPTION 'Role "%" does not own table %', current_user, target USING ERRCODE = 'insufficient_privilege', HINT = format('Log in as role "%s".', owner);
    END IF;
END
$$;

-- Sets the role until the next call or the end of the transaction, and returns the value that restores the previous one.
CREATE OR REPLACE FUNCTION rowlock.publication_set_role(wanted text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    previous text := current_setting('role');
BEGIN
    IF wanted NOT IN (previous, current_user) THEN
        PERFORM set_config('role', wanted, true);
    END IF;
    RETURN previous;
END
$$;

-- An older snapshot would lack the rows that were written just before the trigger existed.
CREATE OR REPLACE FUNCTION rowlock.publication_check_isolation() RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF current_setting('transaction_isolation') IN ('repeatable read', 'serializable') THEN
        RAISE EXCEPTION 'Publishing a table needs the isolation level READ COMMITTED, but this transaction has %', upper(current_setting('transaction_isolation'))
            USING ERRCODE = 'invalid_transaction_state', HINT = 'Begin it with SET TRANSACTION ISOLATION LEVEL READ COMMITTED.';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_is_loop(target regclass, topic text) RETURNS boolean
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT EXISTS (
        SELECT FROM rowlock.sink AS s JOIN pg_class AS c ON c.oid = target_table
        WHERE target_table = $1 AND s.topic = $2 AND pg_has_role(session_user, relowner, 'MEMBER'))
$$;

-- Fails unless the table can be published to the topic. It changes nothing, so the command calls it before it creates the topic.
CREATE OR REPLACE FUNCTION rowlock.publication_check(target regclass, topic text, wanted text[]) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    t pg_class := (SELECT c FROM pg_class AS c WHERE c.oid = target);
    parts record;
    other record;
    obstacle text;
BEGIN
    PERFORM rowlock.check_topic_name(topic);
    IF NOT has_function_privilege(t.relowner, 'rowlock.produce(text, bytea, bytea, jsonb, integer)', 'EXECUTE')
        OR NOT has_schema_privilege(t.relowner, 'rowlock', 'USAGE') THEN
        RAISE EXCEPTION 'Role %, which owns table %, may not produce records', t.relowner::regrole, target USING ERRCODE = 'insufficient_privilege',
            HINT = format('As the owner of the schema rowlock, call rowlock.grant_access(%L).', pg_get_userbyid(t.relowner));
    END IF;
    obstacle := CASE
        WHEN t.relkind NOT IN ('r', 'p') OR t.relnamespace IN ('rowlock'::regnamespace, 'pg_catalog'::regnamespace) THEN 'it is not a table of an application'
        WHEN t.relispartition THEN format('it is a partition. Publish %s instead', pg_partition_root(target))
        WHEN t.relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = target) THEN 'other tables inherit from it, and its key does not cover them'
        WHEN EXISTS (SELECT FROM pg_class WHERE relpersistence <> 'p' AND (oid = target OR oid IN (SELECT relid FROM pg_partition_tree(target))))
            THEN 'it is unlogged or temporary, so a crash would empty it without tombstones'
        WHEN t.relrowsecurity AND t.relforcerowsecurity AND NOT (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE oid = t.relowner)
            THEN 'row-level security hides rows from its owner. Give that role BYPASSRLS, or use NO FORCE ROW LEVEL SECURITY'
        WHEN t.relkind = 'p' AND EXISTS (SELECT FROM pg_index WHERE indrelid = target AND indisprimary AND NOT indimmediate)
            THEN 'it is partitioned and has a deferrable primary key, so nothing could protect its partitions from TRUNCATE'
    END;
    IF obstacle IS NOT NULL THEN
        RAISE EXCEPTION 'Cannot publish %, because %', target, obstacle USING ERRCODE = 'wrong_object_type';
    END IF;
    SELECT * INTO other FROM rowlock.publication_triggers() AS p WHERE (p.source = target) <> (p.topic = publication_check.topic) LIMIT 1;
    IF FOUND THEN
        RAISE EXCEPTION 'Table % is already published to topic "%"', other.source, other.topic
            USING ERRCODE = 'duplicate_object', HINT = 'A table has one topic, and a topic has one table. Unpublish that table first.';
    END IF;
    IF rowlock.publication_is_loop(target, topic) THEN
        RAISE EXCEPTION 'Table % holds topic "%", so each record would come back to it', target, topic
            USING ERRCODE = 'duplicate_object', HINT = 'Publish it to another topic.';
    END IF;
    PERFORM rowlock.publication_check_key(target, topic);
    parts := rowlock.publication_sql(target, NULL);
    SELECT name INTO obstacle FROM unnest(wanted) AS name
    WHERE NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = target AND attnum > 0 AND NOT attisdropped AND attname::text = name);
    IF FOUND THEN
        RAISE EXCEPTION 'Table % has no column %', target, quote_nullable(left(obstacle, 200))
            USING ERRCODE = 'undefined_column', HINT = 'List the columns to publish by their present names, in their exact case and without quotes.';
    END IF;
    SELECT attname INTO obstacle FROM pg_attribute WHERE attrelid = target AND attnum = ANY (parts.numbers) AND attname::text <> ALL (wanted);
    IF FOUND THEN
        RAISE EXCEPTION 'Column "%" of table % cannot stay private, because it is part of each record''s key', obstacle, target
            USING ERRCODE = 'invalid_parameter_value', HINT = 'Add it to the list of columns.';
    END IF;
END
$$;

-- A waiting request for a table's lock blocks all later writers. So each attempt is short, and the next one begins only when the
-- transactions that failed it have ended. It gives up after the caller's lock_timeout, or after a minute.
CREATE OR REPLACE FUNCTION rowlock.publication_lock(target regclass, mode text, patience interval) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = 0 AS $$
DECLARE
    deadline timestamptz := clock_timestamp() + coalesce(nullif(patience, '0'), '1 min');
    wait_ms integer := 0;
    holders text[];
    pids text;
BEGIN
    LOOP
        IF pids IS NULL THEN
            BEGIN
                -- This lock blocks no writer. After deadlock_timeout, waiting for it cancels an autovacuum.
                PERFORM set_config('lock_timeout', (extract(epoch FROM current_setting('deadlock_timeout')::interval) * 1000 + 1000)::bigint::text, true);
                EXECUTE format('LOCK %s IN SHARE UPDATE EXCLUSIVE MODE', target);
                wait_ms := least(wait_ms + 100, 800);
                PERFORM set_config('lock_timeout', wait_ms::text, true);
                EXECUTE format('LOCK %s IN %s MODE', target, mode);
                RETURN;
            EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
                holders := NULL;
            END;
        END IF;
        SELECT array_agg(virtualtransaction), string_agg(DISTINCT coalesce('pid ' || pid, 'a prepared transaction'), ', ') INTO holders, pids
        FROM pg_locks AS l
        WHERE granted AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND pid IS DISTINCT FROM pg_backend_pid()
            AND (relation = target OR relation IN (SELECT relid FROM pg_partition_tree(target)))
            AND (publication_lock.mode = 'ACCESS EXCLUSIVE' OR l.mode NOT IN ('AccessShareLock', 'RowShareLock'))
            AND (holders IS NULL OR virtualtransaction = ANY (holders));
        IF clock_timestamp() > deadline THEN
            RAISE EXCEPTION 'Cannot lock table % while other transactions use it%', target, coalesce(': ' || pids, '')
                USING ERRCODE = 'lock_not_available';
        END IF;
        PERFORM pg_sleep(0.1);
    END LOOP;
END
$$;

-- Drops what publication_add has created. A former owner's function stays, and is harmless.
CREATE OR REPLACE FUNCTION rowlock.publication_remove(target regclass, topic text, patience interval) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    change text;
BEGIN
    IF EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND starts_with(tgname, 'rowlock_publish')) THEN
        PERFORM rowlock.publication_lock(target, 'ACCESS EXCLUSIVE', patience);
    END IF;
    FOR change IN
        SELECT format('DROP TRIGGER %I ON %s', tgname, target) FROM pg_trigger WHERE tgrelid = target AND starts_with(tgname, 'rowlock_publish')
        UNION ALL SELECT format('DROP TABLE %s', oid::regclass) FROM pg_class
        WHERE starts_with(relname, rowlock.publication_prefix(topic)) AND relkind = 'r' AND pg_has_role(relowner, 'USAGE')
        UNION ALL SELECT format('DROP FUNCTION %s', oid::regprocedure) FROM pg_proc AS p
        WHERE starts_with(proname, rowlock.publication_prefix(topic)) AND pg_has_role(proowner, 'USAGE')
    LOOP
        EXECUTE change;
    END LOOP;
    -- A former owner's table would still forbid TRUNCATE.
    FOR change IN SELECT conrelid::regclass::text FROM pg_constraint WHERE confrelid = target AND conname = 'rowlock_publish' LOOP
        RAISE WARNING 'Table % belongs to a former owner of table %, who should drop it', change, target;
    END LOOP;
END
$$;

-- The start of the names that a publication has in its table's schema.
CREATE OR REPLACE FUNCTION rowlock.publication_prefix(topic text) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT 'rowlock_publish_' || left(encode(sha256(convert_to($1, 'UTF8')), 'hex'), 12) || '_'
$$;

-- The table's owner calls it. The trigger's function belongs to that role, so writers need no right in Rowlock.
CREATE OR REPLACE FUNCTION rowlock.publication_add(target regclass, topic text, wanted text[], patience interval) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts record := rowlock.publication_sql(target, wanted);
    key_list text := array_to_string(parts.names, ', ');
    t pg_class := (SELECT c FROM pg_class AS c WHERE c.oid = target);
    prefix text := format('%s.%s', t.relnamespace::regnamespace, rowlock.publication_prefix(topic));
    routine text := prefix || t.relowner::text;
    guarded text := target;
BEGIN
    PERFORM rowlock.publication_lock(target, 'SHARE ROW EXCLUSIVE', patience);
    EXECUTE format($create$CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
        BEGIN
            PERFORM rowlock.publication_change(TG_RELID, TG_ARGV, OLD, OLD.ctid, NEW, NEW.ctid);
            RETURN NULL;
        END $body$ $create$, routine);
    EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', routine);
    -- With a deferrable key, a transaction holds a key only after PostgreSQL's check. That check is a trigger too, whose name sorts first.
    EXECUTE format('CREATE %s TRIGGER rowlock_publish AFTER INSERT OR UPDATE OR DELETE ON %s %s FOR EACH ROW EXECUTE FUNCTION %s(%s)',
        CASE WHEN parts.is_deferrable THEN 'CONSTRAINT' END, target, CASE WHEN parts.is_deferrable THEN 'DEFERRABLE INITIALLY DEFERRED' END,
        routine, (SELECT string_agg(quote_literal(argument), ', ') FROM unnest(topic || wanted) AS argument));
    EXECUTE format('CREATE TRIGGER rowlock_publish_key AFTER UPDATE OF %s ON %s WHEN (false) EXECUTE FUNCTION %s()', key_list, target, routine);
    IF wanted IS NOT NULL THEN
        EXECUTE format('CREATE TRIGGER rowlock_publish_columns AFTER UPDATE OF %s ON %s WHEN (false) EXECUTE FUNCTION %s()',
            (SELECT string_agg(quote_ident(name), ', ') FROM unnest(wanted) AS name), target, routine);
    END IF;
    IF t.relkind = 'p' THEN
        -- Partitions do not inherit a trigger on TRUNCATE. A foreign key protects them all, also later ones, and CASCADE reaches its table's trigger.
        guarded := prefix || 'forbids_truncate';
        EXECUTE format('CREATE TABLE %1$s AS SELECT %2$s FROM %3$s WITH NO DATA;'
            ' ALTER TABLE %1$s REPLICA IDENTITY FULL, ADD CONSTRAINT rowlock_publish FOREIGN KEY (%2$s) REFERENCES %3$s', guarded, key_list, target);
    END IF;
    -- Bulk changes often set session_replication_role, which turns ordinary triggers off.
    EXECUTE format('CREATE TRIGGER rowlock_publish_truncate BEFORE TRUNCATE ON %1$s EXECUTE FUNCTION rowlock.publication_reject_truncate(%2$L);'
        ' ALTER TABLE %1$s ENABLE ALWAYS TRIGGER rowlock_publish_truncate; ALTER TABLE %3$s ENABLE ALWAYS TRIGGER rowlock_publish', guarded, topic, target);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_open(table_name text, schemas name[], topic text, wanted text[], copy_later boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    patience interval := current_setting('lock_timeout');
    target regclass;
    owner name;
    callers_role text;
    known record;
    is_stale boolean := false;
    is_large boolean;
BEGIN
    PERFORM rowlock.publication_check_isolation();
    SELECT * INTO target, owner FROM rowlock.publication_table(table_name, schemas);
    PERFORM pg_advisory_xact_lock(hashtextextended('rowlock.publish ' || topic, 0));
    SELECT * INTO known FROM rowlock.publication_list() AS p WHERE p.source = target;
    -- A repeated call without the list must not publish the private columns.
    wanted := CASE WHEN wanted IS NULL THEN known.columns ELSE ARRAY(SELECT DISTINCT unnest(wanted) ORDER BY 1) END;
    PERFORM rowlock.publication_check(target, topic, wanted);
    IF known.source IS NULL OR known.problem IS NOT NULL OR known.columns IS DISTINCT FROM wanted THEN
        -- Rows leave without a tombstone with their table or their partition, and while the trigger does not fire.
        is_stale := EXISTS (
            SELECT FROM rowlock.own_publication AS p WHERE p.topic = publication_open.topic AND (
                p.has_stale_keys OR NOT EXISTS (SELECT FROM rowlock.publication_triggers() AS t WHERE t.source = p.source AND t.is_enabled)
                OR EXISTS (SELECT FROM unnest(p.shape) AS part
                    WHERE starts_with(part, 'partition ') AND part <> ALL (rowlock.publication_shape(target, wanted)))));
        DELETE FROM rowlock.own_publication AS p WHERE p.source = target OR p.topic = publication_open.topic;
        PERFORM rowlock.publication_remove(target, topic, patience);
    END IF;
    callers_role := rowlock.publication_set_role(owner);
    IF NOT EXISTS (SELECT FROM rowlock.publication_triggers() AS p WHERE p.source = target) THEN
        PERFORM rowlock.publication_add(target, topic, wanted, patience);
        -- A key whose type lacks an operator must fail this call, and not a writer.
        EXECUTE format('SELECT FROM %1$s AS r, %1$s AS c WHERE %2$s LIMIT 0', target,
            (SELECT rowlock.publication_same_key(names, operators, 'c') FROM rowlock.publication_sql(target, wanted)));
    END IF;
    INSERT INTO rowlock.own_publication (source, table_name, topic, shape, has_stale_keys)
    SELECT target, target::text, topic, rowlock.publication_shape(target, wanted), is_stale
    WHERE NOT EXISTS (SELECT FROM rowlock.own_publication AS p WHERE p.source = target);
    IF copy_later IS NOT TRUE AND EXISTS (SELECT FROM rowlock.own_publication AS p WHERE p.source = target AND copied_at IS NULL) THEN
        EXECUTE format('SELECT EXISTS (SELECT FROM %s OFFSET 10000)', target) INTO is_large;
        IF is_large THEN
            RAISE EXCEPTION 'Table % has more than 10000 rows, and copying them in this transaction would block its writers', target
                USING ERRCODE = 'program_limit_exceeded', HINT = 'Run the command rowlock publish. To install only the trigger now, pass copy_later => true.';
        END IF;
        WHILE EXISTS (SELECT FROM rowlock.own_publication AS p WHERE p.source = target AND copied_at IS NULL) LOOP
            PERFORM rowlock.publication_copy(target, true), rowlock.publication_copy(target, false);
        END LOOP;
    END IF;
    PERFORM rowlock.publication_set_role(callers_role);
END
$$;

-- The command calls it. The copy begins again if that is requested, or if the topic was re-created.
CREATE OR REPLACE FUNCTION rowlock.publication_bind(target regclass, new_topic_id text, again boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    UPDATE rowlock.own_publication SET last_key = NULL, copied_rows = 0, copied_at = NULL WHERE source = target AND (again OR topic_id <> new_topic_id);
    UPDATE rowlock.own_publication SET topic_id = new_topic_id WHERE source = target;
END
$$;

-- The command calls it with the keys of the topic's records. It writes a tombstone for each one that no row has, and returns their number.
-- A writer may have inserted such a key without having committed, and its record would then precede the tombstone. The lock waits for it.
CREATE OR REPLACE FUNCTION rowlock.publication_prune(target regclass, record_keys text[]) RETURNS integer
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    callers_role text := rowlock.publication_set_role((SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = target));
    published_to text;
    stale text[];
BEGIN
    PERFORM rowlock.publication_check_isolation();
    SELECT topic INTO STRICT published_to FROM rowlock.own_publication WHERE source = target;
    stale := rowlock.publication_missing_keys(target, record_keys);
    IF cardinality(stale) > 0 THEN
        PERFORM rowlock.publication_lock(target, 'SHARE', current_setting('lock_timeout')::interval);
        PERFORM rowlock.publication_check_key(target, published_to);
        stale := rowlock.publication_missing_keys(target, stale);
        PERFORM rowlock.publication_write(target, published_to, stale, '{}');
    END IF;
    PERFORM rowlock.publication_set_role(callers_role);
    RETURN cardinality(stale);
END
$$;

-- The records that wait in the outbox and are no newer than the copy, counted up to 20,000, and the cause of a parked one.
CREATE OR REPLACE FUNCTION rowlock.publication_backlog(
    target regclass, OUT records bigint, OUT is_full boolean, OUT parked text, OUT cluster_id text, OUT is_relayed boolean)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    p record;
BEGIN
    SELECT topic, pg_get_userbyid(relowner)::text AS owner, coalesce(copied_at, 'infinity') AS until INTO p
    FROM rowlock.publication JOIN pg_class ON oid = source WHERE source = target AND pg_has_role(session_user, relowner, 'MEMBER');
    SELECT count(*), count(*) = 20000 INTO records, is_full FROM (
        SELECT FROM rowlock.outbox WHERE topic = p.topic AND role_name = p.owner AND created_at <= p.until ORDER BY lane DESC, id DESC LIMIT 20000) AS o;
    SELECT format('%s: %s', reason, message) INTO parked FROM rowlock.outbox_parked WHERE topic = p.topic AND role_name = p.owner ORDER BY id LIMIT 1;
    SELECT r.cluster_id, r.alive INTO cluster_id, is_relayed FROM rowlock.v_outbox_relay AS r;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_continue(table_name text, schemas name[]) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '500ms' AS $$
DECLARE
    target regclass;
    owner name;
    callers_role text;
    known record;
BEGIN
    PERFORM rowlock.publication_check_isolation();
    SELECT * INTO target, owner FROM rowlock.publication_table(table_name, schemas);
    SELECT * INTO known FROM rowlock.publication_list() AS p WHERE p.source = target;
    IF known.problem IS NOT NULL OR NOT EXISTS (SELECT FROM rowlock.own_publication WHERE source = target) THEN
        RAISE EXCEPTION 'Cannot copy the rows of table %. %', target, coalesce(known.problem, 'It is not published: call rowlock.publish first')
            USING ERRCODE = 'object_not_in_prerequisite_state';
    ELSIF known.state = 'copied' THEN
        RETURN false;
    ELSIF (rowlock.publication_backlog(target)).is_full THEN
        -- The table's changes wait behind the copied rows, so the copy stays only a little ahead of the relay.
        PERFORM pg_sleep(0.05);
        RETURN true;
    END IF;
    callers_role := rowlock.publication_set_role(owner);
    PERFORM rowlock.publication_copy(target, true), rowlock.publication_copy(target, false);
    PERFORM rowlock.publication_set_role(callers_role);
    RETURN EXISTS (SELECT FROM rowlock.own_publication WHERE source = target AND copied_at IS NULL);
EXCEPTION
    -- The timeout is below deadlock_timeout, so a writer that goes on to alter the table is not chosen as a deadlock's victim.
    WHEN lock_not_available OR deadlock_detected THEN
        RAISE NOTICE 'The copy waits for a transaction that has locked table %, or its next row', target;
        RETURN true;
    -- The next row has moved to another partition.
    WHEN serialization_failure THEN
        RETURN true;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.publication_close(table_name text, schemas name[]) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    resolved record := rowlock.table_resolve(table_name, schemas);
    known record;
    was_published boolean := false;
BEGIN
    IF resolved.found_table IS NOT NULL THEN
        PERFORM rowlock.publication_table(table_name, schemas);
    END IF;
    FOR known IN SELECT * FROM rowlock.publication_list() AS p WHERE p.table_name = coalesce(resolved.found_table::text, resolved.new_name) LOOP
        -- A batch of the copy locks the row first, and then the table.
        DELETE FROM rowlock.own_publication WHERE source = known.source;
        PERFORM rowlock.publication_remove(known.source, known.topic, current_setting('lock_timeout')::interval);
        was_published := true;
    END LOOP;
    RETURN was_published;
END
$$;

-- These have no SET clause, because they need the caller's search path.
CREATE OR REPLACE FUNCTION rowlock.publish(table_name text, topic text, columns text[] DEFAULT NULL, copy_later boolean DEFAULT false) RETURNS void
LANGUAGE sql AS $$
    SELECT rowlock.publication_open($1, pg_catalog.current_schemas(false), $2, $3, $4)
$$;
COMMENT ON FUNCTION rowlock.publish IS 'Keeps a topic equal to a table: one record for each row, and a tombstone for each deleted one';

CREATE OR REPLACE FUNCTION rowlock.publish_rows(table_name text) RETURNS boolean
LANGUAGE sql AS $$
    SELECT rowlock.publication_continue($1, pg_catalog.current_schemas(false))
$$;
COMMENT ON FUNCTION rowlock.publish_rows IS 'Copies the next rows of a published table. Commit, and call it again until it returns false';

CREATE OR REPLACE FUNCTION rowlock.unpublish(table_name text) RETURNS boolean
LANGUAGE sql AS $$
    SELECT rowlock.publication_close($1, pg_catalog.current_schemas(false))
$$;
COMMENT ON FUNCTION rowlock.unpublish IS 'Stops publishing a table, whose topic keeps its records. False if it is not published';
