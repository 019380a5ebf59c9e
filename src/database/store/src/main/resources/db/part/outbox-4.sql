DO $install$
DECLARE
    is_new boolean := pg_catalog.to_regprocedure('rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[])') IS NULL;
    grantee text;
BEGIN
    -- The body comes from InstallScript. This definition only carries the rights.
    CREATE OR REPLACE FUNCTION rowlock.produce_many(
        topic text, record_keys bytea[], record_values bytea[], headers jsonb[] DEFAULT NULL, partitions integer[] DEFAULT NULL)
    RETURNS bigint[] LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;
    IF is_new THEN
        REVOKE ALL ON FUNCTION rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[]) FROM PUBLIC;
        FOR grantee IN
            SELECT CASE acl.grantee WHEN 0::oid THEN 'PUBLIC' ELSE acl.grantee::regrole::text END
            FROM pg_catalog.pg_proc AS p, pg_catalog.aclexplode(p.proacl) AS acl
            WHERE p.oid = 'rowlock.produce(text, bytea, bytea, jsonb, integer)'::regprocedure::oid
        LOOP
            EXECUTE pg_catalog.format('GRANT EXECUTE ON FUNCTION rowlock.produce_many(text, bytea[], bytea[], jsonb[], integer[]) TO %s', grantee);
        END LOOP;
    END IF;
END
$install$;

-- A batch lives for milliseconds, so compressing its row ids would only cost time.
ALTER TABLE rowlock.outbox_batch SET (toast_tuple_target = 8160);
