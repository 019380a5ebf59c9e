-- Copies of an application's database.

CREATE OR REPLACE FUNCTION rowlock.clear_copy(force boolean DEFAULT false) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '5s' SET client_min_messages = warning AS $$
DECLARE
    lease_end timestamptz := (SELECT lease_until FROM rowlock.outbox_relay);
BEGIN
    -- A fresh copy has the original's lease, which nobody renews. Under a higher isolation level, the row lock fails after a renewal.
    PERFORM pg_sleep_until(least(lease_end, now() + interval '1 min')) WHERE lease_end IS NOT NULL;
    IF (SELECT lease_until FROM rowlock.outbox_relay FOR UPDATE) > lease_end THEN
        RAISE EXCEPTION 'A cluster serves database "%", so it may be the original', current_database()
            USING ERRCODE = 'object_in_use', HINT = 'Clear a copy before you attach it.';
    ELSIF force IS NOT TRUE AND EXISTS (SELECT FROM rowlock.outbox_origin JOIN pg_database ON oid = database_id
        WHERE datname = current_database() AND server_started_at = pg_postmaster_start_time()) THEN
        RAISE EXCEPTION 'A cluster has served database "%", so it may be the original', current_database()
            USING ERRCODE = 'object_in_use', HINT = 'If it is a copy that was attached too early, pass force => true.';
    END IF;
    TRUNCATE rowlock.outbox, rowlock.outbox_batch, rowlock.outbox_parked, rowlock.outbox_relay, rowlock.scheduled, rowlock.consumer_position,
        rowlock.outbox_origin, rowlock.outbox_identity, rowlock.group_owner, rowlock.position_move, rowlock.position_fence, rowlock.position_replay,
        rowlock.position_failure, rowlock.partition_start, rowlock.cancel_result, rowlock.intake_command, rowlock.intake_start,
        rowlock.inbox_record, rowlock.sink, rowlock.publication, rowlock.publication_skip CASCADE;
END
$$;
COMMENT ON FUNCTION rowlock.clear_copy IS 'Deletes all records, positions, sinks and inboxes that a copy has from its original';

CREATE OR REPLACE FUNCTION rowlock.adopt_copy() RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    DELETE FROM rowlock.outbox_identity
$$;
COMMENT ON FUNCTION rowlock.adopt_copy IS 'Lets the nodes relay the rows that this database has from the one that it replaces';

-- Whether a row was written after the transaction that created this copy. A restore keeps the column xact, but gives the row a new xmin.
CREATE OR REPLACE FUNCTION rowlock.is_written_since(xact xid8, row_xmin xid, copy_age integer) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT coalesce(pg_catalog.age($1::pg_catalog.xid) BETWEEN pg_catalog.age($2) AND $3, false)
$$;

-- Fails the relay's claim if the database is a copy with records that its original sends too. pg_upgrade can change the database's id, and an
-- operator its name, but a copy differs in both, or in the ids of its tables. A copy of the server's files shows only in another cluster,
-- where it cannot be told from a promoted standby. So the node says whether its cluster may have succeeded another one.
CREATE OR REPLACE FUNCTION rowlock.outbox_check_copy(cluster text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    here record;
    known record;
    has_copied_rows boolean;
BEGIN
    SELECT oid, datname::text AS name, age(xmin) AS age INTO here FROM pg_database WHERE datname = current_database();
    SELECT *, table_id = tableoid AND (database_id = here.oid OR database_name = here.name) AS is_same, least(age(xmin), here.age) AS age
    INTO known FROM rowlock.outbox_identity;
    IF NOT known.is_same THEN
        has_copied_rows := EXISTS (SELECT FROM rowlock.outbox_parked)
            OR EXISTS (SELECT FROM rowlock.outbox WHERE NOT rowlock.is_written_since(xact, xmin, known.age))
            OR EXISTS (SELECT FROM rowlock.scheduled WHERE NOT rowlock.is_written_since(xact, xmin, known.age));
    ELSIF known.cluster_id <> cluster AND current_setting('rowlock.has_no_predecessor', true) = 'true' THEN
        has_copied_rows := EXISTS (SELECT FROM rowlock.outbox_parked WHERE created_at < pg_postmaster_start_time())
            OR EXISTS (SELECT FROM rowlock.outbox WHERE created_at < pg_postmaster_start_time())
            OR EXISTS (SELECT FROM rowlock.scheduled WHERE created_at < pg_postmaster_start_time());
    END IF;
    IF has_copied_rows THEN
        RAISE EXCEPTION 'Database "%" is a copy, and has records that its original may send too. If it replaces the original, run '
            'SELECT rowlock.adopt_copy() in it. Otherwise run SELECT rowlock.clear_copy(), which deletes them', here.name
            USING ERRCODE = 'object_not_in_prerequisite_state';
    END IF;
    INSERT INTO rowlock.outbox_identity AS i VALUES (true, 'rowlock.outbox_identity'::regclass, here.oid, here.name, cluster)
    ON CONFLICT (singleton) DO UPDATE
    SET table_id = excluded.table_id, database_id = excluded.database_id, database_name = excluded.database_name, cluster_id = excluded.cluster_id;
END
$$;

-- A move by logical replication leaves the sequence behind. A TRUNCATE of the sinks leaves the records and fences of their inboxes.
DO $$
BEGIN
    PERFORM rowlock.advance_ids(greatest((SELECT pg_catalog.max(id) FROM rowlock.outbox), (SELECT pg_catalog.max(number) FROM rowlock.scheduled),
        (SELECT pg_catalog.max(number) FROM rowlock.cancel_result)));
    PERFORM rowlock.follow_roles();
    DELETE FROM rowlock.inbox_record WHERE sink_id NOT IN (SELECT id FROM rowlock.sink);
    DELETE FROM rowlock.position_fence AS f WHERE NOT EXISTS (SELECT FROM rowlock.inbox WHERE from_group = f.group_id AND topic = f.topic);
END
$$;
