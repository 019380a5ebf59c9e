-- Who may call which function, and change which rows.

-- The functions that a role may call only after rowlock.grant_access.
CREATE OR REPLACE FUNCTION rowlock.access_functions() RETURNS name[]
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT '{produce, produce_many, consume, stored_position, reset_position, schedule, cancel, open_intake, close_intake,
        table_register, table_unregister, open_inbox}'::name[]
$$;

CREATE OR REPLACE FUNCTION rowlock.grant_access(role_name name) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    signature regprocedure;
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA rowlock TO %I', role_name);
    FOR signature IN SELECT oid FROM pg_proc WHERE pronamespace = 'rowlock'::regnamespace AND proname = ANY (rowlock.access_functions()) LOOP
        EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO %I', signature, role_name);
    END LOOP;
END
$$;
COMMENT ON FUNCTION rowlock.grant_access IS 'Lets a role call rowlock.produce and rowlock.consume';

CREATE OR REPLACE FUNCTION rowlock.roles_with_access() RETURNS SETOF oid
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT grantee FROM pg_proc, aclexplode(proacl) WHERE oid = to_regprocedure('rowlock.produce(text, bytea, bytea, jsonb, integer)') AND grantee <> 0
$$;

-- After a restore without privileges, PUBLIC may execute every function. Those that need grant_access then check their caller themselves.
-- The most frequent ones repeat the first condition, which saves them this call.
CREATE OR REPLACE FUNCTION rowlock.check_access() RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF has_function_privilege('public', 'rowlock.outbox_claim'::regproc, 'EXECUTE') AND NOT pg_has_role(session_user, current_user, 'MEMBER')
        AND NOT EXISTS (SELECT FROM rowlock.roles_with_access() AS each WHERE pg_has_role(session_user, each, 'MEMBER')) THEN
        RAISE EXCEPTION 'Role "%" has no access to Rowlock''s functions, whose grants this database has lost', session_user
            USING ERRCODE = 'insufficient_privilege', HINT = 'Run the command install-sql, and repeat the calls of rowlock.grant_access.';
    END IF;
END
$$;

-- Whether rowlock.restrict_groups limits the login. Only an application's database has such roles, and rowlock.find_role.
CREATE OR REPLACE FUNCTION rowlock.is_restricted() RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = on AS $$
BEGIN
    RETURN EXISTS (SELECT FROM rowlock.role_group WHERE pg_has_role(session_user, rowlock.find_role(role_name), 'MEMBER'));
END
$$;

-- A role may change only what it, or a role that it belongs to, has created. In an application's database, an unrestricted role may also
-- change what its own application has. The callers are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.acts_for(creator text) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (creator <> session_user) IS NOT TRUE OR pg_has_role(session_user, current_user, 'MEMBER')
        OR EXISTS (SELECT FROM pg_roles WHERE rolname = creator AND pg_has_role(session_user, oid, 'MEMBER')) THEN
        RETURN true;
    ELSIF to_regclass('rowlock.cluster') IS NOT NULL THEN
        RETURN false;
    END IF;
    RETURN (NOT rowlock.is_restricted() AND rowlock.is_same_application(to_regrole(quote_ident(creator)))) IS TRUE;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.check_creator(creator text, subject text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT rowlock.acts_for(creator) THEN
        RAISE EXCEPTION '% belongs to another role than "%"', subject, session_user
            USING ERRCODE = 'insufficient_privilege', HINT = 'Log in as the role that created it, or as a member of that role.';
    END IF;
END
$$;

-- The role that the login has set, or else the login. Unlike current_user, it is the same inside a SECURITY DEFINER function.
CREATE OR REPLACE FUNCTION rowlock.acting_role() RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT coalesce(nullif(current_setting('role'), 'none'), session_user::text)
$$;
