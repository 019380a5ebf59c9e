-- Installs Rowlock's functions in an application's database. It can run any number of times.
DO $$
BEGIN
    -- CREATE SCHEMA IF NOT EXISTS would need the right to create schemas even if this one exists.
    IF to_regnamespace('rowlock') IS NULL THEN
        CREATE SCHEMA rowlock;
    ELSIF to_regclass('rowlock.cluster') IS NOT NULL THEN
        RAISE EXCEPTION 'Database "%" belongs to a Rowlock cluster, whose nodes install these functions themselves', current_database()
            USING ERRCODE = 'object_not_in_prerequisite_state', HINT = 'Run this script only in an application''s database.';
    END IF;
END
$$;
