-- Scheduled records.

-- The number orders the records that have the same due time.
CREATE TABLE IF NOT EXISTS rowlock.scheduled (
    due timestamptz NOT NULL,
    number bigint NOT NULL DEFAULT nextval('rowlock.outbox_id'),
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    size integer NOT NULL,
    partition integer,
    id text COLLATE "C" CONSTRAINT scheduled_pkey PRIMARY KEY,
    role_name text NOT NULL,
    topic text NOT NULL,
    key bytea,
    value bytea,
    header_keys text[],
    header_values bytea[]
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, vacuum_index_cleanup = on, vacuum_truncate = false);

-- CREATE INDEX IF NOT EXISTS would wait for the applications' open transactions even if the index exists.
DO $$
BEGIN
    IF pg_catalog.to_regclass('rowlock.scheduled_due') IS NULL THEN
        CREATE INDEX scheduled_due ON rowlock.scheduled (due, number);
    END IF;
END
$$;

-- Gives a new function to the roles that may call rowlock.produce. Its comment marks it as done, so a later run does not undo a REVOKE.
CREATE OR REPLACE FUNCTION rowlock.grant_new_function(signature regprocedure, description text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    grantee text;
BEGIN
    IF obj_description(signature, 'pg_proc') IS NULL THEN
        EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', signature);
        FOR grantee IN
            SELECT CASE acl.grantee WHEN 0 THEN 'PUBLIC' ELSE acl.grantee::regrole::text END
            FROM pg_proc AS p, aclexplode(p.proacl) AS acl
            WHERE p.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure
        LOOP
            EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %s', signature, grantee);
        END LOOP;
    END IF;
    EXECUTE format('COMMENT ON FUNCTION %s IS %L', signature, description);
END
$$;

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.schedule(
    id text, due timestamptz, topic text, key bytea, value bytea, headers jsonb DEFAULT NULL, partition integer DEFAULT NULL)
RETURNS void LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.cancel(id text) RETURNS boolean
LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

CREATE OR REPLACE VIEW rowlock.v_scheduled AS
SELECT id, due, topic, partition, key, value, header_keys, header_values, role_name, created_at
FROM rowlock.scheduled
ORDER BY due, number;
COMMENT ON VIEW rowlock.v_scheduled IS 'The scheduled records that can still be cancelled';

REVOKE ALL ON FUNCTION rowlock.grant_new_function FROM PUBLIC;

DO $$
BEGIN
    PERFORM rowlock.grant_new_function('rowlock.schedule(text, timestamptz, text, bytea, bytea, jsonb, integer)',
        'Adds a record that reaches its topic at its due time');
    PERFORM rowlock.grant_new_function('rowlock.cancel(text)', 'Removes a scheduled record. False if none with this id is pending');
END
$$;
