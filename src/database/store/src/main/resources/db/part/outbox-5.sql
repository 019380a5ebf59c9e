-- As in outbox-2.sql, for the other tables that take their ids from the sequence.
DO $$
DECLARE
    highest bigint := greatest(
        (SELECT max(number) FROM rowlock.scheduled), (SELECT max(id) FROM rowlock.sink), (SELECT max(id) FROM rowlock.sink_parked));
BEGIN
    PERFORM setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
END
$$;
