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
        rowlock.outbox_origin, rowlock.position_move, rowlock.position_fence, rowlock.inbox_record, rowlock.sink CASCADE;
END
$$;
COMMENT ON FUNCTION rowlock.clear_copy IS 'Deletes all records, positions, sinks and inboxes that a copy has from its original';

-- A move by logical replication leaves the sequence behind. A TRUNCATE of the sinks leaves the records and fences of their inboxes.
DO $$
BEGIN
    PERFORM rowlock.advance_ids(greatest((SELECT pg_catalog.max(id) FROM rowlock.outbox), (SELECT pg_catalog.max(number) FROM rowlock.scheduled)));
    DELETE FROM rowlock.inbox_record WHERE sink_id NOT IN (SELECT id FROM rowlock.sink);
    DELETE FROM rowlock.position_fence AS f WHERE NOT EXISTS (SELECT FROM rowlock.inbox WHERE from_group = f.group_id AND topic = f.topic);
END
$$;
