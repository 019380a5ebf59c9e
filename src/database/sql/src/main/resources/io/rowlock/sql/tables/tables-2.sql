-- The tables of inboxes, and the columns of the relay's cursor and of retries. Only the first run locks anything.

CREATE TABLE IF NOT EXISTS rowlock.position_fence (group_id text, topic text, PRIMARY KEY (group_id, topic));

-- Like install_lock. If the next block is still to run, this also takes its locks: a transaction that has produced would otherwise
-- wait here for its position, while that block waits for its outbox. The last attempt leaves them to it, which names the blockers.
DO $$
DECLARE
    callers_timeout text := pg_catalog.current_setting('lock_timeout');
BEGIN
    IF EXISTS (SELECT FROM pg_catalog.pg_trigger WHERE tgrelid = 'rowlock.consumer_position'::regclass::oid AND tgname = 'check_fence') THEN
        RETURN;
    END IF;
    FOR attempt IN 1 .. 6 LOOP
        BEGIN
            PERFORM pg_catalog.set_config('lock_timeout', (attempt * 100)::text, true);
            CREATE TRIGGER check_fence AFTER INSERT ON rowlock.consumer_position FOR EACH ROW EXECUTE FUNCTION rowlock.position_check_fence();
            IF pg_catalog.to_regclass('rowlock.table_mark') IS NULL AND attempt < 6 THEN
                LOCK rowlock.v_sinks, rowlock.v_sink_parked, rowlock.sink, rowlock.scheduled, rowlock.outbox_batch, rowlock.outbox;
            END IF;
            PERFORM pg_catalog.set_config('lock_timeout', callers_timeout, true);
            RETURN;
        EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
            PERFORM pg_catalog.pg_sleep(0.3);
        END;
    END LOOP;
    RAISE EXCEPTION 'The upgrade must lock rowlock.consumer_position, but a transaction that has called rowlock.consume is still open'
        USING ERRCODE = 'lock_not_available', HINT = 'Run it again when that transaction has ended.';
END
$$;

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

-- A sink's last write that stored retried records, and its positions at that time. Those records are below the end of an older copy.
CREATE TABLE IF NOT EXISTS rowlock.table_retry (
    sink_id bigint PRIMARY KEY REFERENCES rowlock.sink ON DELETE CASCADE,
    stored_partitions integer[] NOT NULL,
    stored_offsets bigint[] NOT NULL,
    partitions integer[] NOT NULL,
    next_offsets bigint[] NOT NULL
);

-- Workers read this row and not the sink's, which changes with each write.
CREATE TABLE IF NOT EXISTS rowlock.inbox (
    name text PRIMARY KEY,
    sink_id bigint NOT NULL UNIQUE REFERENCES rowlock.sink ON DELETE CASCADE,
    topic text NOT NULL,
    max_attempts integer NOT NULL,
    backoff interval NOT NULL,
    dead_letter_topic text,
    from_group text,
    creator text NOT NULL,
    workers text[] NOT NULL DEFAULT '{}',
    created_at timestamptz NOT NULL DEFAULT pg_catalog.now()
);

-- The records of a key form a list, and only its first record is ever removed. Each later one waits in one of two ways:
-- it has no due time and is the next_id of its predecessor, or it names its predecessor in after_id.
-- A held record is due at infinity. key_hash includes the sink's id.
CREATE TABLE IF NOT EXISTS rowlock.inbox_record (
    id bigint PRIMARY KEY,
    sink_id bigint NOT NULL,
    due timestamptz,
    next_id bigint,
    after_id bigint,
    record_offset bigint NOT NULL,
    record_millis bigint NOT NULL,
    partition integer NOT NULL,
    size integer NOT NULL,
    attempts integer NOT NULL DEFAULT 0,
    is_reserved boolean NOT NULL DEFAULT false,
    last_error text,
    key_hash bytea,
    key bytea,
    value bytea,
    headers jsonb
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0,
    vacuum_index_cleanup = on, vacuum_truncate = false);

DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.inbox_record_due') IS NULL THEN
        CREATE INDEX inbox_record_due ON rowlock.inbox_record (sink_id, due);
        CREATE INDEX inbox_record_last ON rowlock.inbox_record (key_hash) WHERE next_id IS NULL AND key_hash IS NOT NULL;
    END IF;
END
$$;

CREATE OR REPLACE VIEW rowlock.v_inbox_keys AS
SELECT i.name AS inbox, i.topic, r.id, r.key,
    CASE WHEN r.due = 'infinity' THEN 'held' WHEN r.last_error IS NULL THEN 'ready' ELSE 'waiting' END AS state,
    k.records, r.attempts, nullif(r.due, 'infinity') AS due, r.last_error, r.partition, r.record_offset, r.value
FROM rowlock.inbox AS i, LATERAL (
    SELECT pg_catalog.min(id) AS id, pg_catalog.count(*) AS records FROM rowlock.inbox_record WHERE sink_id = i.sink_id
    GROUP BY coalesce(key_hash, pg_catalog.int8send(id))) AS k,
    LATERAL (SELECT * FROM rowlock.inbox_record WHERE id = k.id LIMIT 1) AS r;

CREATE OR REPLACE VIEW rowlock.v_inboxes AS
SELECT i.name, i.topic, s.topic IS NOT NULL AS is_open, r.*, s.lag, s.problem, i.max_attempts, i.backoff, i.dead_letter_topic, i.from_group,
    i.creator, i.workers,
    (SELECT pg_catalog.jsonb_object_agg(partition, next_offset) FROM rowlock.sink_position WHERE sink_id = i.sink_id) AS next_offsets
FROM rowlock.inbox AS i LEFT JOIN rowlock.v_sinks AS s ON s.target = 'inbox ' || i.name, LATERAL (
    SELECT pg_catalog.count(*) AS records, coalesce(pg_catalog.sum(size), 0) AS bytes,
        pg_catalog.count(last_error) FILTER (WHERE due < 'infinity') AS waiting_keys, pg_catalog.count(*) FILTER (WHERE due = 'infinity') AS held_keys
    FROM rowlock.inbox_record WHERE sink_id = i.sink_id) AS r
ORDER BY i.name;

-- The file of each partition that has had rows. A partitioned table has no file of its own.
CREATE TABLE IF NOT EXISTS rowlock.table_file (
    sink_id bigint REFERENCES rowlock.sink ON DELETE CASCADE,
    relation oid,
    file_node oid NOT NULL,
    table_space oid NOT NULL,
    PRIMARY KEY (sink_id, relation)
);
