-- Who may call which function, and change which rows.

-- The functions that a role may call only after rowlock.grant_access. ExposedFunctions has the same list, for databases with older SQL.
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

-- Several applications share the cluster's database. There, a role may change only what it, or a role that it belongs to, has created.
-- The same holds for a restricted role. The callers are SECURITY DEFINER, so current_user is the schema's owner.
CREATE OR REPLACE FUNCTION rowlock.check_creator(creator text, subject text) RETURNS void
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF creator <> session_user AND NOT pg_has_role(session_user, current_user, 'MEMBER') AND (to_regclass('rowlock.cluster') IS NOT NULL
            OR EXISTS (SELECT FROM rowlock.role_group WHERE pg_has_role(session_user, to_regrole(quote_ident(role_name)), 'MEMBER')))
        AND NOT EXISTS (SELECT FROM pg_roles WHERE rolname = creator AND pg_has_role(session_user, oid, 'MEMBER')) THEN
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
