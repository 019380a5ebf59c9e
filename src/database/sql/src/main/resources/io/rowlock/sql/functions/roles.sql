-- The roles of an application's database: their identity across a change of name, and their groups.

-- The role that has this name, or had it when it was noted. Null if there is none.
CREATE OR REPLACE FUNCTION rowlock.find_role(noted text) RETURNS oid
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN coalesce(
        (SELECT r.oid FROM rowlock.role_identity AS i JOIN pg_roles AS r ON r.oid = i.role_id WHERE i.role_name = noted AND i.table_id = i.tableoid),
        to_regrole(quote_ident(noted)));
END
$$;

-- Stores the current names and ids of the noted roles. The relay calls it every 10 s, so that a dump has the current names.
CREATE OR REPLACE FUNCTION rowlock.follow_roles() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    noted text[];
    ids oid[];
    names text[];
BEGIN
    SELECT array_agg(role_name), array_agg(r.oid), array_agg(r.rolname::text) INTO noted, ids, names
    FROM (SELECT role_name FROM rowlock.role_group UNION SELECT role_name FROM rowlock.group_owner) AS n
    JOIN pg_roles AS r ON r.oid = rowlock.find_role(role_name)
    WHERE r.rolname <> role_name OR NOT EXISTS (
        SELECT FROM rowlock.role_identity AS i WHERE i.role_name = n.role_name AND i.role_id = r.oid AND i.table_id = i.tableoid);
    IF noted IS NULL THEN
        RETURN;
    END IF;
    -- Two roles may have swapped their names, so all rows are removed before any is added.
    DECLARE
        restrictions rowlock.role_group[];
    BEGIN
        WITH removed AS (DELETE FROM rowlock.role_group WHERE role_name = ANY (noted) RETURNING *)
        SELECT array_agg(ROW(names[array_position(noted, role_name)], groups)::rowlock.role_group) INTO restrictions FROM removed;
        INSERT INTO rowlock.role_group SELECT DISTINCT ON (role_name) * FROM unnest(restrictions)
        ON CONFLICT (role_name) DO UPDATE SET groups = excluded.groups;
    END;
    UPDATE rowlock.group_owner SET role_name = names[array_position(noted, role_name)]
    WHERE role_name = ANY (noted) AND role_name <> names[array_position(noted, role_name)];
    DELETE FROM rowlock.role_identity WHERE role_name = ANY (noted || names);
    INSERT INTO rowlock.role_identity SELECT DISTINCT *, 'rowlock.role_identity'::regclass::oid FROM unnest(names, ids) ON CONFLICT DO NOTHING;
END
$$;

-- Whether the login is the role, a member of it, or has its access from the same role as it does, like the next of rotating logins.
-- What a dropped role has left belongs to everyone.
CREATE OR REPLACE FUNCTION rowlock.is_same_application(other oid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN other IS NULL OR pg_has_role(session_user, other, 'MEMBER') OR EXISTS (
        SELECT FROM rowlock.roles_with_access() AS shared WHERE pg_has_role(session_user, shared, 'MEMBER') AND pg_has_role(other, shared, 'MEMBER'));
END
$$;

-- A group belongs to the application that has used it first. A restricted role has the groups of its list instead, and the schema's owner has all.
CREATE OR REPLACE FUNCTION rowlock.position_use_group(wanted text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    owners oid[];
BEGIN
    PERFORM rowlock.position_check_group(wanted);
    IF pg_has_role(session_user, current_user, 'MEMBER') THEN
        RETURN;
    END IF;
    owners := array_remove(ARRAY(SELECT DISTINCT rowlock.find_role(role_name) FROM rowlock.group_owner WHERE group_id = wanted), NULL);
    IF cardinality(owners) = 0 THEN
        INSERT INTO rowlock.group_owner VALUES (wanted, rowlock.acting_role());
    ELSIF NOT EXISTS (SELECT FROM unnest(owners) AS each WHERE rowlock.is_same_application(each)) AND NOT rowlock.is_restricted() THEN
        RAISE EXCEPTION 'Group % belongs to another role than "%"', quote_literal(left(wanted, 260)), session_user
            USING ERRCODE = 'insufficient_privilege',
                HINT = 'Choose another group id. To use this one, let the owner of the schema rowlock list it with rowlock.restrict_groups.';
    END IF;
END
$$;
