-- Logical replication copies rows, but not sequences. In such a copy, new rows would get the ids of waiting and parked ones.
DO $$
DECLARE
    highest bigint := greatest((SELECT max(id) FROM rowlock.outbox), (SELECT max(id) FROM rowlock.outbox_parked));
BEGIN
    PERFORM setval('rowlock.outbox_id', highest) FROM rowlock.outbox_id WHERE last_value < highest OR last_value = highest AND NOT is_called;
END
$$;
