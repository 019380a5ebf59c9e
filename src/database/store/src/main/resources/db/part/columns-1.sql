-- The columns, indexes and types that the relay's cursor and the materialized tables need. Only the first run locks anything.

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

REVOKE ALL ON FUNCTION rowlock.install_lock FROM PUBLIC;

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

GRANT EXECUTE ON FUNCTION rowlock.table_problem TO PUBLIC;

DO $$
DECLARE
    callers_path text := pg_catalog.current_setting('search_path');
BEGIN
    IF pg_catalog.to_regclass('rowlock.table_mark') IS NOT NULL THEN
        RETURN;
    END IF;
    SET LOCAL search_path = pg_catalog, pg_temp;
    PERFORM rowlock.install_lock(
        'rowlock.v_sinks', 'rowlock.v_sink_parked', 'rowlock.sink', 'rowlock.scheduled', 'rowlock.outbox_batch', 'rowlock.outbox');

    -- xact is the transaction that wrote the row. With it, the relay finds a row that commits behind its cursor.
    ALTER TABLE rowlock.outbox ADD xact xid8, ALTER xact SET DEFAULT pg_current_xact_id();
    ALTER TABLE rowlock.scheduled ADD xact xid8, ALTER xact SET DEFAULT pg_current_xact_id();
    CREATE INDEX outbox_xact ON rowlock.outbox (xact) WHERE xact IS NOT NULL;
    CREATE INDEX scheduled_xact ON rowlock.scheduled (xact) WHERE xact IS NOT NULL;
    CREATE TRIGGER set_xact BEFORE UPDATE ON rowlock.scheduled FOR EACH ROW EXECUTE FUNCTION rowlock.set_xact();
    -- With the lane alone as its key, each new batch would be compared with all dead ones of its partition.
    ALTER TABLE rowlock.outbox_batch DROP CONSTRAINT outbox_batch_pkey, ADD PRIMARY KEY (lane, producer_id, producer_epoch);

    -- In the snapshot seen, the main queue had no row below first_id. The only scheduled records below (due, number) were the late ones.
    CREATE TYPE rowlock.outbox_cursor AS (
        seen pg_snapshot, first_id bigint, due timestamptz, number bigint, late_dues timestamptz[], late_numbers bigint[]);

    -- file_node is the table's file if the last write left rows in it. has_shared_keys means that a key was in two partitions.
    ALTER TABLE rowlock.sink ADD table_name text, ADD former_name text, ADD file_node oid, ADD as_owner boolean NOT NULL DEFAULT false,
        ADD has_shared_keys boolean NOT NULL DEFAULT false, ADD has_reused_offsets boolean NOT NULL DEFAULT false;
    UPDATE rowlock.sink
    SET table_name = CASE WHEN EXISTS (SELECT FROM pg_class WHERE oid = target_table) THEN target_table::text ELSE 'dropped.table_' || id END,
        file_node = (SELECT pg_relation_filenode(oid) FROM pg_class WHERE oid = target_table AND reltuples <> 0)
    WHERE target_table IS NOT NULL;
    -- current_at is when the sink began to read the partition, or last reached its end.
    ALTER TABLE rowlock.sink_position ADD current_at timestamptz NOT NULL DEFAULT now();
    -- Only a row with record_millis has a whole record, and can be retried. is_replaced means that a later record of its key is stored.
    ALTER TABLE rowlock.sink_parked ADD headers text, ADD record_millis bigint, ADD retry_at timestamptz, ADD is_replaced boolean NOT NULL DEFAULT false;
    CREATE INDEX sink_parked_offset ON rowlock.sink_parked (sink_id, partition, record_offset) WHERE record_millis IS NOT NULL;
    CREATE INDEX sink_parked_key ON rowlock.sink_parked (sha256(key)) WHERE record_millis IS NOT NULL;
    CREATE INDEX sink_parked_retry ON rowlock.sink_parked (sink_id, retry_at);

    -- A record or a notice in a write: partition, offset, key, value, headers, timestamp, and the JSON of a key or value with a schema.
    -- The other fields are set if it is parked.
    CREATE TYPE rowlock.sink_record AS (
        p integer, o bigint, k bytea, v bytea, h text, t bigint, kj text, vj text, reason text, message text, is_transient boolean);

    -- The partition that decides a key, where the key's row cannot show it: the key is deleted, or an earlier record had a later timestamp.
    CREATE TABLE rowlock.table_mark (
        sink_id bigint NOT NULL REFERENCES rowlock.sink ON DELETE CASCADE,
        record_offset bigint NOT NULL,
        newest_millis bigint NOT NULL,
        marked_at timestamptz NOT NULL,
        partition integer NOT NULL,
        key_hash bytea NOT NULL,
        PRIMARY KEY (key_hash, sink_id)
    );
    CREATE INDEX table_mark_age ON rowlock.table_mark (sink_id, marked_at);
    PERFORM set_config('search_path', callers_path, true);
END
$$;

-- The views have their own condition, because an older script replaces them.
DO $$
DECLARE
    callers_path text := pg_catalog.current_setting('search_path');
BEGIN
    IF pg_catalog.strpos(pg_catalog.pg_get_viewdef('rowlock.v_sinks'::regclass), 'table_problem') > 0 THEN
        RETURN;
    END IF;
    SET LOCAL search_path = pg_catalog, pg_temp;
    PERFORM rowlock.install_lock('rowlock.v_sinks', 'rowlock.v_sink_parked');
    CREATE OR REPLACE VIEW rowlock.v_sinks AS
    SELECT s.topic, s.mode, coalesce(s.target_topic, (SELECT oid::regclass::text FROM pg_class WHERE oid = s.target_table), s.table_name) AS target,
        s.role_name,
        coalesce(
            rowlock.table_problem(s.target_table, s.table_name, s.former_name),
            CASE WHEN NOT EXISTS (SELECT FROM rowlock.outbox_relay WHERE lease_until > clock_timestamp() - interval '5 s')
                THEN 'No node serves this database: attach it, or search the nodes'' logs for "Relaying outbox"' END,
            s.problem) AS problem,
        (SELECT sum(greatest(p.end_offset - p.next_offset, 0))::bigint FROM rowlock.sink_position AS p WHERE p.sink_id = s.id) AS lag,
        (SELECT count(*) FROM rowlock.sink_parked AS p WHERE p.sink_id = s.id) AS parked_records
    FROM rowlock.sink AS s
    WHERE s.active
    ORDER BY s.topic, s.id;

    CREATE OR REPLACE VIEW rowlock.v_sink_parked AS
    SELECT p.id, s.topic, coalesce(s.target_topic, s.target_table::text, s.table_name) AS target, p.partition, p.record_offset, p.key, p.value,
        p.parked_at, p.reason, p.message
    FROM rowlock.sink_parked AS p JOIN rowlock.sink AS s ON s.id = p.sink_id
    ORDER BY p.id;
    PERFORM set_config('search_path', callers_path, true);
END
$$;
