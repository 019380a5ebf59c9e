-- The tables and views of published tables. The views need functions, so both kinds of database get this file after them, and from no migration.

-- The progress of each copy. The triggers never read it, because a writer's snapshot may be older than its row.
-- shape has the columns and partitions at the start of the copy, and last_key the text of each key column in the last copied row.
-- has_stale_keys means that rows may have left the table without a tombstone.
CREATE TABLE IF NOT EXISTS rowlock.publication (
    source regclass PRIMARY KEY,
    table_name text NOT NULL,
    role_name text NOT NULL DEFAULT current_user,
    topic text NOT NULL,
    topic_id text,
    shape text[] NOT NULL,
    last_key text[],
    copied_rows bigint NOT NULL DEFAULT 0,
    copied_at timestamptz,
    has_stale_keys boolean NOT NULL DEFAULT false
);

-- The row versions that an open transaction has replaced before their deferred trigger fired. See rowlock.publication_change.
CREATE TABLE IF NOT EXISTS rowlock.publication_skip (
    xact xid8 DEFAULT pg_catalog.pg_current_xact_id(),
    version text,
    PRIMARY KEY (xact, version)
) WITH (vacuum_truncate = false);

-- Unlike a SECURITY DEFINER function, a view knows the role that uses it. So a table's owner reaches its own rows through these two.
CREATE OR REPLACE VIEW rowlock.own_publication WITH (security_barrier) AS
SELECT * FROM rowlock.publication WHERE rowlock.publication_is_own(source, role_name) WITH CHECK OPTION;

CREATE OR REPLACE VIEW rowlock.own_outbox AS
SELECT size, role_name, topic, key, value FROM rowlock.outbox
WHERE role_name = current_user::text
    AND pg_catalog.has_function_privilege('rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure::oid, 'EXECUTE'::text)
WITH CHECK OPTION;

CREATE OR REPLACE VIEW rowlock.v_publications AS
SELECT table_name, topic, columns, role_name, state, copied_rows, coalesce(problem, (
    SELECT 'Its topic may have keys that the table lacks: run the command rowlock publish'::text FROM rowlock.own_publication AS p
    WHERE p.source::oid = listed.source::oid AND has_stale_keys)) AS problem
FROM rowlock.publication_list() AS listed ORDER BY table_name;

DO $$
BEGIN
    IF NOT pg_catalog.has_table_privilege('public', 'rowlock.own_outbox'::text, 'INSERT'::text) THEN
        GRANT SELECT, INSERT, UPDATE, DELETE ON rowlock.own_publication TO PUBLIC;
        GRANT SELECT, INSERT (version), DELETE ON rowlock.publication_skip TO PUBLIC;
        GRANT SELECT ON rowlock.v_publications TO PUBLIC;
        GRANT INSERT ON rowlock.own_outbox TO PUBLIC;
        GRANT USAGE ON SEQUENCE rowlock.outbox_id TO PUBLIC;
    END IF;
END
$$;
