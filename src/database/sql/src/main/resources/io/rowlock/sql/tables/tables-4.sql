-- The tables that only an application's database has, so no migration inserts this file. Creating them locks nothing.

-- The id of a role that role_group or group_owner names, which outlasts a new name. A restored dump has other roles under these ids, so a
-- row counts only in the table that it was written to. A column of the type regrole would make a restore fail where the role is missing.
CREATE TABLE IF NOT EXISTS rowlock.role_identity (role_name text PRIMARY KEY, role_id oid NOT NULL, table_id oid NOT NULL);

-- The roles that have used a group first. With a unique key, the first transactions of all partitions would wait for each other.
CREATE TABLE IF NOT EXISTS rowlock.group_owner (group_id text NOT NULL, role_name text NOT NULL);
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.group_owner_group') IS NULL THEN
        CREATE INDEX group_owner_group ON rowlock.group_owner (group_id);
    END IF;
END
$$;

-- Where and for which cluster a relay has last claimed the outbox. A copy has the row of its original.
CREATE TABLE IF NOT EXISTS rowlock.outbox_identity (
    singleton boolean PRIMARY KEY CHECK (singleton),
    table_id oid NOT NULL,
    database_id oid NOT NULL,
    database_name text NOT NULL,
    cluster_id text NOT NULL
);
