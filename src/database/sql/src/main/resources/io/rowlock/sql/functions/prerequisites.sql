-- The functions that the tables, triggers and views need.

CREATE OR REPLACE FUNCTION rowlock.position_check_fence() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    topic_name text := to_jsonb(NEW) ->> 'topic';
BEGIN
    IF topic_name IS NULL AND NEW.next_offset IS NOT NULL THEN
        -- A node restores the cluster's positions. It could need more locks than PostgreSQL has.
        RETURN NULL;
    ELSIF topic_name IS NULL THEN
        topic_name := coalesce((SELECT name FROM rowlock.topic WHERE topic_id = NEW.topic_id), '');
    END IF;
    PERFORM pg_advisory_xact_lock_shared(rowlock.position_lock_key(NEW.group_id, topic_name));
    -- Under REPEATABLE READ, a query would miss a fence that is newer than the snapshot. An insertion conflicts with it, and is undone otherwise.
    BEGIN
        INSERT INTO rowlock.position_fence VALUES (NEW.group_id, topic_name);
        RAISE SQLSTATE 'RL999';
    EXCEPTION
        WHEN SQLSTATE 'RL999' THEN
            RETURN NULL;
        WHEN unique_violation THEN
            RAISE EXCEPTION 'An inbox has taken over topic "%" from group "%"', topic_name, NEW.group_id
                USING ERRCODE = 'RL005', HINT = 'Stop this consumer. rowlock.v_inboxes names the inbox.';
    END;
END
$$;

-- A waiting request for an exclusive lock blocks all later users of its table. So each attempt is short, and a failed one releases all locks.
CREATE OR REPLACE FUNCTION rowlock.install_lock(VARIADIC relations regclass[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '100ms' AS $$
BEGIN
    FOR attempt IN 1 .. 8 LOOP
        BEGIN
            PERFORM set_config('lock_timeout', attempt * 100 || 'ms', true);
            EXECUTE 'LOCK ' || array_to_string(relations, ', ');
            RETURN;
        EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
            PERFORM pg_sleep(0.2);
        END;
    END LOOP;
    RAISE EXCEPTION 'The upgrade must lock Rowlock''s tables, but other transactions use them: %', coalesce((
        SELECT string_agg(DISTINCT format('pid %s (%s)', pid, a.application_name), ', ') FROM pg_locks AS l JOIN pg_stat_activity AS a USING (pid)
        WHERE l.relation = ANY (relations) AND a.datname = current_database() AND pid <> pg_backend_pid()), 'see pg_prepared_xacts')
        USING ERRCODE = 'lock_not_available', HINT = 'Run it again when they have ended.';
END
$$;

CREATE OR REPLACE FUNCTION rowlock.set_xact() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    NEW.xact := pg_current_xact_id();
    RETURN NEW;
END
$$;

-- Why the table that applications read may no longer be the sink's, or null.
CREATE OR REPLACE FUNCTION rowlock.table_problem(target regclass, table_name text, former_name text) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF table_name IS NOT NULL AND NOT EXISTS (SELECT FROM pg_class WHERE oid = target) THEN
        RETURN format('Table %s was dropped or replaced: call rowlock.materialize to continue in a copy with that name, '
            'or rowlock.dematerialize to remove the sink', table_name);
    END IF;
    RETURN (
        SELECT format('The table was renamed to %s, and %s is now another table: call rowlock.materialize for the one that should hold the topic',
            target, known)
        FROM unnest(array_remove(ARRAY[table_name, former_name], NULL)) AS known, rowlock.table_resolve(known, '{}')
        WHERE found_table <> target AND (SELECT relkind IN ('r', 'p') FROM pg_class WHERE oid = found_table) LIMIT 1);
END
$$;

CREATE OR REPLACE FUNCTION rowlock.sql_revision() RETURNS integer LANGUAGE sql STABLE AS 'SELECT {revision}';

-- grants.sql gives these functions to the roles that may produce, but only if they are new. So a later run does not undo a REVOKE.
DO $$
BEGIN
    PERFORM pg_catalog.set_config('rowlock.new_functions', ARRAY(
        SELECT pg_catalog.unnest('{produce_many,schedule,cancel,open_intake,close_intake}'::name[])
        EXCEPT SELECT proname FROM pg_catalog.pg_proc WHERE pronamespace = 'rowlock'::regnamespace::oid)::text, false);
END
$$;
