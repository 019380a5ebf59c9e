-- Which tables may hold a topic, and for which roles.

-- Finds a table as PostgreSQL would with this search path. If there is none, found_table is null and new_name is the name to create.
CREATE OR REPLACE FUNCTION rowlock.table_resolve(table_name text, schemas name[], OUT found_table regclass, OUT new_name text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts text[] := parse_ident(table_name);
BEGIN
    IF parts IS NULL OR cardinality(parts) > 2 OR EXISTS (SELECT FROM unnest(parts) AS part WHERE octet_length(part) > 63) THEN
        RAISE EXCEPTION 'Table name % is invalid: write table or schema.table, with up to 63 bytes each', quote_nullable(left(table_name, 200))
            USING ERRCODE = 'invalid_parameter_value';
    END IF;
    IF cardinality(parts) = 2 THEN
        schemas := ARRAY[parts[1]];
    ELSIF cardinality(array_remove(schemas, 'rowlock')) = 0 THEN
        RAISE EXCEPTION 'The search path has no schema for table %: write schema.table', table_name USING ERRCODE = 'invalid_schema_name';
    END IF;
    -- For a role with the name rowlock, as in the Dev Service, the default search path starts with this schema.
    new_name := format('%I.%I', coalesce((array_remove(schemas, 'rowlock'))[1], schemas[1]), parts[cardinality(parts)]);
    SELECT c.oid INTO found_table
    FROM unnest(schemas) WITH ORDINALITY AS s (name, place)
    JOIN pg_namespace AS n ON n.nspname = s.name
    JOIN pg_class AS c ON c.relnamespace = n.oid AND c.relname = parts[cardinality(parts)]
    ORDER BY s.place LIMIT 1;
END
$$;

CREATE OR REPLACE FUNCTION rowlock.table_check_owner(target regclass, role_name text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_class AS c, pg_roles AS r WHERE c.oid = target AND r.rolname = role_name AND pg_has_role(r.oid, c.relowner, 'MEMBER')) THEN
        RAISE EXCEPTION 'Role "%" does not own table %', role_name, target USING ERRCODE = 'insufficient_privilege';
    END IF;
    -- A crash empties an unlogged table, and would leave the positions.
    IF NOT EXISTS (
        SELECT FROM pg_class WHERE oid = target AND relkind IN ('r', 'p') AND relpersistence = 'p'
            AND relnamespace NOT IN ('rowlock'::regnamespace, 'pg_catalog'::regnamespace, 'information_schema'::regnamespace))
    THEN
        RAISE EXCEPTION '% cannot hold a topic: use a table that is logged, and in one of your own schemas', target USING ERRCODE = 'wrong_object_type';
    END IF;
END
$$;

-- Whether only roles with the writer's rights can make a write to the table run their code. A write also reaches partitions, and through
-- cascades the tables that refer to it. Another role could add code to any of them as the owner of a table, or of a function, type,
-- operator, view or parent that it uses, or with the right to add a trigger or a foreign key.
CREATE OR REPLACE FUNCTION rowlock.table_is_trusted(target regclass, writer oid) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET jit = off AS $$
BEGIN
    RETURN NOT EXISTS (
        WITH RECURSIVE written (id) AS (
            SELECT target::oid
            UNION SELECT next.id FROM written AS w, LATERAL (
                SELECT inhrelid FROM pg_inherits WHERE inhparent = w.id
                UNION ALL SELECT c.conrelid FROM pg_trigger AS t JOIN pg_constraint AS c ON c.oid = t.tgconstraint
                WHERE t.tgrelid = w.id AND c.confrelid = w.id) AS next (id)
        ), used (class, id) AS (
            SELECT 'pg_class'::regclass::oid, id FROM written
            UNION SELECT next.* FROM used AS u, LATERAL (
                SELECT classid, objid FROM pg_depend WHERE refclassid = u.class AND refobjid = u.id AND deptype IN ('a', 'i')
                UNION ALL SELECT refclassid, refobjid FROM pg_depend WHERE classid = u.class AND objid = u.id
                    AND (refclassid IN ('pg_proc'::regclass, 'pg_type'::regclass, 'pg_operator'::regclass)
                        OR (refclassid = 'pg_class'::regclass
                            AND classid IN ('pg_type'::regclass, 'pg_class'::regclass, 'pg_policy'::regclass, 'pg_rewrite'::regclass)))) AS next
        )
        SELECT FROM (
            SELECT CASE class
                WHEN 'pg_class'::regclass THEN (SELECT relowner FROM pg_class WHERE oid = id)
                WHEN 'pg_proc'::regclass THEN (SELECT proowner FROM pg_proc WHERE oid = id)
                WHEN 'pg_type'::regclass THEN (SELECT typowner FROM pg_type WHERE oid = id)
                WHEN 'pg_operator'::regclass THEN (SELECT oprowner FROM pg_operator WHERE oid = id) END
            FROM used
            UNION SELECT a.grantee FROM written AS w, LATERAL (
                SELECT relacl FROM pg_class WHERE oid = w.id
                UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = w.id) AS granted (acl), aclexplode(acl) AS a
            WHERE a.privilege_type IN ('TRIGGER', 'REFERENCES')
        ) AS involved (role_id)
        -- PUBLIC has the id 0.
        WHERE CASE role_id WHEN 0 THEN true ELSE NOT pg_has_role(role_id, writer, 'MEMBER') END);
END
$$;

-- Whether no role with fewer rights than the writer can rename the schema. That takes its ownership, and CREATE on the database.
CREATE OR REPLACE FUNCTION rowlock.table_schema_is_trusted(schema_id oid, writer oid) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET jit = off AS $$
BEGIN
    RETURN (
        SELECT pg_has_role(CASE n.nspowner WHEN 'pg_database_owner'::regrole THEN d.datdba ELSE n.nspowner END, writer, 'MEMBER')
            OR NOT EXISTS (
                SELECT FROM pg_roles AS login,
                    (SELECT d.datdba UNION SELECT grantee FROM aclexplode(d.datacl) WHERE privilege_type = 'CREATE') AS creator (id)
                WHERE login.rolcanlogin AND NOT pg_has_role(login.oid, writer, 'MEMBER')
                    AND CASE creator.id WHEN 0 THEN true ELSE pg_has_role(login.oid, creator.id, 'MEMBER') END)
        FROM pg_namespace AS n, pg_database AS d WHERE n.oid = schema_id AND d.datname = current_database());
END
$$;

-- Checks the table's columns.
CREATE OR REPLACE FUNCTION rowlock.table_key_type(target regclass, OUT key_type regtype)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    key_type := (SELECT atttypid FROM pg_attribute WHERE attrelid = target AND attname = 'key');
    IF (key_type = ANY ('{text,varchar,bytea,int4,int8,uuid}'::regtype[])) IS NOT TRUE THEN
        RAISE EXCEPTION 'Table % needs a column "key" of type text, varchar, bytea, integer, bigint or uuid', target USING ERRCODE = 'datatype_mismatch';
    END IF;
    IF (SELECT count(*) FROM pg_attribute WHERE attrelid = target AND (attname::text, atttypid::regtype) IN (
        ('value', 'jsonb'::regtype), ('headers', 'jsonb'::regtype), ('record_partition', 'int4'::regtype), ('record_offset', 'int8'::regtype),
        ('record_time', 'timestamptz'::regtype))) < 5
    THEN
        RAISE EXCEPTION 'Table % needs the columns value jsonb, headers jsonb, record_partition integer, record_offset bigint and record_time timestamptz',
            target USING ERRCODE = 'datatype_mismatch';
    END IF;
END
$$;

-- Locks a table for a write with the rights of this schema's owner, and checks that the write runs no code of a role with fewer.
-- The stronger lock keeps such code from being added after the check. It does not cover a renamed schema.
CREATE OR REPLACE FUNCTION rowlock.table_lock(target regclass, role_name text, OUT qualified text, OUT key_type regtype)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    writer oid := (SELECT nspowner FROM pg_namespace WHERE nspname = 'rowlock');
    t pg_class := (SELECT c FROM pg_class AS c WHERE c.oid = target);
    trusted boolean := rowlock.table_is_trusted(target, writer);
    obstacle text;
BEGIN
    qualified := target::text;
    EXECUTE format('LOCK ONLY %s IN %s MODE', qualified, CASE WHEN trusted THEN 'ROW EXCLUSIVE' ELSE 'SHARE UPDATE EXCLUSIVE' END);
    IF NOT EXISTS (SELECT FROM pg_class WHERE oid = target AND relowner = t.relowner) OR to_regclass(qualified) IS DISTINCT FROM target THEN
        RAISE EXCEPTION 'Table % has just been changed', qualified USING ERRCODE = 'object_in_use';
    END IF;
    PERFORM rowlock.table_check_owner(target, role_name);
    SELECT * INTO t FROM pg_class WHERE oid = target;
    obstacle := CASE
        WHEN NOT rowlock.table_schema_is_trusted(t.relnamespace, writer) THEN 'is in a schema of such a role'
        WHEN trusted THEN NULL
        WHEN t.relkind <> 'r' OR t.relispartition THEN 'is partitioned, or a partition'
        WHEN EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target AND NOT rowlock.table_is_guard(oid)) THEN 'has a trigger or a foreign key'
        WHEN t.relrowsecurity OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = target) THEN 'has row security or a rule'
        WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = target AND contype = 'c') THEN 'has a check constraint'
        WHEN EXISTS (SELECT FROM pg_attribute WHERE attrelid = target AND atthasdef AND attgenerated = '') THEN 'has a column default'
        WHEN EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = target) THEN 'has extended statistics'
        WHEN EXISTS (
            SELECT FROM (
                SELECT 'pg_class'::regclass::oid, target::oid
                UNION ALL SELECT 'pg_class'::regclass, indexrelid FROM pg_index WHERE indrelid = target
                UNION ALL SELECT 'pg_attrdef'::regclass, oid FROM pg_attrdef WHERE adrelid = target) AS part (classid, objid)
            JOIN pg_depend USING (classid, objid)
            WHERE refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass, 'pg_type'::regclass, 'pg_opclass'::regclass))
            THEN 'uses a function, operator or type that is not built in'
    END;
    IF obstacle IS NOT NULL THEN
        RAISE EXCEPTION 'Table % can be changed by a role that lacks the rights of role %, and %. Call rowlock.materialize_as_owner, '
            'or give the table, its schema and what it uses to role %, and revoke TRIGGER and REFERENCES from others',
            qualified, writer::regrole, obstacle, writer::regrole USING ERRCODE = 'insufficient_privilege';
    END IF;
    key_type := rowlock.table_key_type(target);
END
$$;

-- The same for a write with the login of the table's owner, who has accepted the table's code.
CREATE OR REPLACE FUNCTION rowlock.table_lock_as_owner(target regclass, OUT qualified text, OUT key_type regtype)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    qualified := target::text;
    EXECUTE format('LOCK ONLY %s IN ROW EXCLUSIVE MODE', qualified);
    IF to_regclass(qualified) IS DISTINCT FROM target THEN
        RAISE EXCEPTION 'Table % has just been changed', qualified USING ERRCODE = 'object_in_use';
    END IF;
    PERFORM rowlock.table_check_owner(target, session_user);
    IF (SELECT pg_has_role(session_user, n.nspowner, 'MEMBER') AND NOT pg_has_role(c.relowner, n.nspowner, 'MEMBER')
        FROM pg_class AS c, pg_namespace AS n WHERE c.oid = target AND n.nspname = 'rowlock')
    THEN
        RAISE EXCEPTION 'The code of table % would gain the rights of role "%": log in as the table''s owner', qualified, session_user
            USING ERRCODE = 'insufficient_privilege';
    END IF;
    key_type := rowlock.table_key_type(target);
END
$$;
