-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.table_register(topic text, target regclass, mode text) RETURNS boolean
LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

-- The body comes from InstallScript. This definition only carries the rights.
CREATE OR REPLACE FUNCTION rowlock.table_unregister(target regclass) RETURNS boolean
LANGUAGE plpgsql AS $$ BEGIN RAISE 'No node has installed this function yet'; END $$;

REVOKE ALL ON FUNCTION rowlock.table_register, rowlock.table_unregister FROM PUBLIC;
