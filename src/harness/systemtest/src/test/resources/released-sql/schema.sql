-- Installs Rowlock's functions in an application's database. It can run any number of times.
-- Statements without a fixed search_path use qualified names or exact argument types. Otherwise an overload in the schema public could win.
DO $$
DECLARE
    schema_owner name := (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'rowlock');
BEGIN
    -- CREATE SCHEMA IF NOT EXISTS would need the right to create schemas even if this one exists.
    IF schema_owner IS NULL THEN
        CREATE SCHEMA rowlock;
    ELSIF to_regclass('rowlock.cluster') IS NOT NULL THEN
        RAISE EXCEPTION 'Database "%" belongs to a Rowlock cluster, whose nodes install these functions themselves', current_database()
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Run this script only in an application''s database.';
    ELSIF NOT pg_has_role(schema_owner, current_user, 'MEMBER') THEN
        -- The schema's owner can replace what the functions call, and would then run code with the installer's rights.
        RAISE EXCEPTION 'Schema rowlock belongs to role "%", which lacks the rights of role "%"', schema_owner, current_user
            USING ERRCODE = 'insufficient_privilege', HINT = 'Run this script as the owner of the schema, for example after SET ROLE.';
    END IF;
END
$$;
