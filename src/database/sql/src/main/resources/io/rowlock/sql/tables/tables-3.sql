-- The columns and tables for an inbox's crashes, stuck keys and replays, and for roles. Only the first run locks anything.
DO $$
DECLARE
    callers_path text := pg_catalog.current_setting('search_path');
    callers_timeout text := pg_catalog.current_setting('lock_timeout');
BEGIN
    IF pg_catalog.to_regclass('rowlock.role_group') IS NOT NULL THEN
        RETURN;
    END IF;
    SET LOCAL search_path = pg_catalog, pg_temp;
    BEGIN
        -- Some worker always has a record, so this waits longer than install_lock.
        SET LOCAL lock_timeout = '5s';
        LOCK rowlock.inbox_record;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
        PERFORM rowlock.install_lock('rowlock.inbox_record');
    END;
    PERFORM rowlock.install_lock('rowlock.sink', 'rowlock.scheduled');

    -- role_name is the login, which gives the principal. owner_role is the role that it had set, and outlives a rotation of logins.
    ALTER TABLE rowlock.sink ADD owner_role text, ALTER owner_role SET DEFAULT nullif(current_setting('role'), 'none');
    ALTER TABLE rowlock.scheduled ADD owner_role text, ALTER owner_role SET DEFAULT nullif(current_setting('role'), 'none');

    -- crashes counts the attempts whose reservation has expired. is_abandoned means that the last one has, and its worker may still report.
    -- reserved_on is the start time of the server. aside_bytes is the size of a record that was set aside behind a failing one.
    ALTER TABLE rowlock.inbox_record ADD crashes integer NOT NULL DEFAULT 0, ADD is_abandoned boolean NOT NULL DEFAULT false,
        ADD reserved_on timestamptz, ADD aside_bytes integer;
    DROP INDEX rowlock.inbox_record_due;
    CREATE INDEX inbox_record_due ON rowlock.inbox_record (sink_id, due, aside_bytes);
    CREATE INDEX inbox_record_suspect ON rowlock.inbox_record (sink_id, due) WHERE is_reserved AND crashes > 0;

    -- At most so much is set aside. Only a recount subtracts what workers have taken.
    CREATE TABLE rowlock.inbox_aside (
        sink_id bigint PRIMARY KEY REFERENCES rowlock.sink ON DELETE CASCADE,
        records bigint NOT NULL DEFAULT 0,
        bytes bigint NOT NULL DEFAULT 0,
        recount_at timestamptz NOT NULL DEFAULT '-infinity'
    );

    -- During a replay from a time, the inbox leaves out the older records that it had read before.
    CREATE TABLE rowlock.inbox_replay (
        sink_id bigint REFERENCES rowlock.sink ON DELETE CASCADE,
        partition integer,
        topic_id uuid,
        end_offset bigint NOT NULL,
        from_millis bigint NOT NULL,
        PRIMARY KEY (sink_id, partition)
    );

    -- Where a relay has last claimed the outbox. A copy has the row of its original.
    CREATE TABLE rowlock.outbox_origin (singleton boolean PRIMARY KEY CHECK (singleton), database_id oid NOT NULL, server_started_at timestamptz NOT NULL);

    CREATE TABLE rowlock.role_group (role_name text PRIMARY KEY, groups text[] NOT NULL);
    PERFORM set_config('search_path', callers_path, true), set_config('lock_timeout', callers_timeout, true);
END
$$;
