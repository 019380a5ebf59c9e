-- The new function may give this server another origin, which must not look like a restored dump.
SELECT FROM rowlock.cluster FOR UPDATE;
UPDATE rowlock.roll_call SET origin = 'unchanged' WHERE origin = (rowlock.incarnation()).origin;

CREATE OR REPLACE FUNCTION rowlock.incarnation(
    OUT origin text, OUT wal_timeline text, OUT started_at timestamptz, OUT synchronous boolean, OUT was_standby boolean)
LANGUAGE plpgsql AS $$
BEGIN
    IF pg_is_in_recovery() THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby';
    END IF;
    started_at := pg_postmaster_start_time();
    synchronous := current_setting('synchronous_standby_names') <> '';
    SELECT d.oid || '/' || 'rowlock.cluster'::regclass::oid INTO origin FROM pg_database AS d WHERE d.datname = current_database();
    wal_timeline := '';
    BEGIN
        wal_timeline := left(pg_walfile_name(pg_current_wal_lsn()), 8);
        -- A point-in-time recovery also begins a WAL timeline, but it replays only commits from before its start.
        was_standby := coalesce(pg_last_xact_replay_timestamp() > started_at, false);
    EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state OR undefined_function THEN
        -- Some managed services lack these functions. Without a WAL timeline, nodes treat each restart as a promotion.
        was_standby := false;
    END;
    BEGIN
        -- Neon restores into a new branch, which keeps the WAL timeline and the system identifier.
        origin := concat_ws('/', origin, nullif(current_setting('neon.timeline_id', true), ''));
        -- Two restores of one dump into new servers can get the same OIDs.
        origin := origin || '/' || (pg_control_system()).system_identifier;
    EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state OR undefined_function THEN
        -- The OIDs alone identify the origin then.
        RETURN;
    END;
END
$$;

UPDATE rowlock.roll_call SET origin = (rowlock.incarnation()).origin WHERE origin = 'unchanged';
