-- Fences a group whose positions an inbox has taken over. The inbox deletes them, so only the insertion of a position needs a check.

CREATE TABLE IF NOT EXISTS rowlock.position_fence (group_id text, topic text, PRIMARY KEY (group_id, topic));

-- A transaction that inserts a position shares this advisory lock. The inbox cannot see such a row, so it waits for the lock.
CREATE OR REPLACE FUNCTION rowlock.position_lock_key(group_id text, topic text) RETURNS bigint
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT hashtextextended('rowlock position ' || $2 || ' ' || $1, 0)
$$;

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

REVOKE ALL ON FUNCTION rowlock.position_lock_key, rowlock.position_check_fence FROM PUBLIC;

-- Like install_lock of columns-1.sql. If that part is still to run, this also takes its locks: a transaction that has produced
-- would otherwise wait here for its position, while that part waits for its outbox. The last attempt leaves them to it, which names the blockers.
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
            IF pg_catalog.to_regproc('rowlock.install_lock') IS NULL AND attempt < 6 THEN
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
