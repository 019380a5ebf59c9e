-- Lists the statements that re-create the embedded database in another one. It runs in the embedded database, with an empty search path.
-- The steps from 100 on follow the rows. The embedded superuser becomes the role that runs the statements.
WITH target AS (
    SELECT quote_ident(current_setting('rowlock.target_database')) AS database, current_setting('rowlock.target_version')::integer AS version
), role_name (id, name) AS (
    SELECT oid, CASE WHEN rolname = current_user THEN 'CURRENT_USER' ELSE quote_ident(rolname) END FROM pg_roles UNION ALL SELECT 0, 'PUBLIC'
), in_extension AS (
    SELECT objid FROM pg_depend WHERE deptype = 'e'
), schemas AS (
    SELECT * FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' AND oid NOT IN (TABLE in_extension)
), relations AS (
    SELECT c.*, c.oid::regclass AS name,
        CASE relkind WHEN 'v' THEN 'VIEW' WHEN 'm' THEN 'MATERIALIZED VIEW' WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END AS kind,
        (SELECT ' WITH (' || string_agg(format('%s%I = %L', prefix, option_name, option_value), ', ') || ')'
            FROM (VALUES ('', c.reloptions), ('toast.', (SELECT reloptions FROM pg_class WHERE oid = c.reltoastrelid))) AS o (prefix, list),
                pg_options_to_table(list)) AS options,
        EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'i' AND relkind = 'S') AS is_identity
    FROM pg_class AS c WHERE relnamespace IN (SELECT oid FROM schemas) AND relkind IN ('r', 'p', 'v', 'm', 'S') AND oid NOT IN (TABLE in_extension)
), types AS (
    SELECT t.*, t.oid::regtype AS name FROM pg_type AS t
    WHERE typnamespace IN (SELECT oid FROM schemas) AND oid NOT IN (TABLE in_extension)
        AND (typtype IN ('e', 'd') OR (SELECT relkind FROM pg_class WHERE oid = typrelid) = 'c')
), routines AS (
    SELECT p.*, p.oid::regprocedure AS name FROM pg_proc AS p WHERE pronamespace IN (SELECT oid FROM schemas) AND oid NOT IN (TABLE in_extension)
), columns AS (
    SELECT a.*, pg_get_expr(adbin, adrelid) AS expression, t.typstorage,
        format('%I %s', attname, format_type(atttypid, atttypmod))
            || CASE WHEN attcollation <> t.typcollation THEN ' COLLATE ' || attcollation::regcollation ELSE '' END
            || CASE WHEN attgenerated = 's' THEN format(' GENERATED ALWAYS AS (%s) STORED', pg_get_expr(adbin, adrelid)) ELSE '' END
            || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END AS definition
    FROM pg_attribute AS a JOIN pg_type AS t ON t.oid = atttypid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attnum > 0 AND NOT attisdropped AND attrelid IN (SELECT oid FROM relations UNION SELECT typrelid FROM types)
), sequences AS (
    SELECT r.*, seqtypid, d.refobjid::regclass AS owning_table, a.attname, a.attidentity,
        format('INCREMENT %s MINVALUE %s MAXVALUE %s START %s CACHE %s %s', seqincrement, seqmin, seqmax, seqstart, seqcache,
            CASE WHEN seqcycle THEN 'CYCLE' END) AS settings
    FROM relations AS r JOIN pg_sequence ON seqrelid = r.oid
    LEFT JOIN pg_depend AS d ON d.classid = 'pg_class'::regclass AND d.objid = r.oid AND d.refclassid = 'pg_class'::regclass AND d.deptype IN ('a', 'i')
    LEFT JOIN pg_attribute AS a ON (a.attrelid, a.attnum) = (d.refobjid, d.refobjsubid)
), owned (id, altered, granted, owner, schema_id, acl, default_acl) AS (
    SELECT oid, CASE WHEN NOT is_identity THEN kind || ' ' || name END, CASE relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END || name,
        relowner, relnamespace, relacl, NULL FROM relations
    UNION ALL SELECT oid, 'ROUTINE ' || name, 'ROUTINE ' || name, proowner, pronamespace, proacl, acldefault('f', proowner) FROM routines
    UNION ALL SELECT oid, 'TYPE ' || name, 'TYPE ' || name, typowner, typnamespace, typacl, acldefault('T', typowner) FROM types
    UNION ALL SELECT oid, 'SCHEMA ' || oid::regnamespace, 'SCHEMA ' || oid::regnamespace, nspowner, NULL, nspacl, NULL FROM schemas
    UNION ALL SELECT oid, NULL, 'DATABASE ' || database, datdba, NULL, datacl, acldefault('d', datdba)
        FROM pg_database, target WHERE datname = current_database()
), given AS (
    SELECT o.*, r.name AS owner_name FROM owned AS o JOIN role_name AS r ON r.id = o.owner
    WHERE altered IS NOT NULL AND r.name NOT IN ('CURRENT_USER', 'pg_database_owner')
), statements (step, id, statement) AS (
    SELECT 1, oid, format('CREATE SCHEMA %I', nspname) FROM schemas
    UNION ALL SELECT 2, oid, format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s', extname, extnamespace::regnamespace)
    FROM pg_extension WHERE extname <> 'plpgsql'
    UNION ALL SELECT 3, t.oid, CASE typtype
        WHEN 'e' THEN format('CREATE TYPE %s AS ENUM (%s)', name,
            (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid))
        WHEN 'c' THEN format('CREATE TYPE %s AS (%s)', name, (SELECT string_agg(definition, ', ' ORDER BY attnum) FROM columns WHERE attrelid = typrelid))
        ELSE concat(format('CREATE DOMAIN %s AS %s', name, format_type(typbasetype, typtypmod)), ' COLLATE ' || nullif(typcollation, 0)::regcollation,
            ' DEFAULT ' || pg_get_expr(typdefaultbin, 0), CASE WHEN typnotnull THEN ' NOT NULL' END,
            (SELECT string_agg(format(' CONSTRAINT %I %s', conname, pg_get_constraintdef(oid)), '') FROM pg_constraint
                WHERE contypid = t.oid AND contype = 'c' AND convalidated)) END
    FROM types AS t
    UNION ALL SELECT 3, oid, format('CREATE SEQUENCE %s AS %s %s', name, seqtypid::regtype, settings) FROM sequences WHERE NOT is_identity
    UNION ALL SELECT 3, oid, pg_get_functiondef(oid) FROM routines
    UNION ALL SELECT 3, r.oid, format('CREATE %s TABLE %s (%s)%s%s', CASE relpersistence WHEN 'u' THEN 'UNLOGGED' END, name,
        (SELECT string_agg(definition, ', ' ORDER BY attnum) FROM columns WHERE attrelid = r.oid), ' PARTITION BY ' || pg_get_partkeydef(r.oid), options)
    FROM relations AS r WHERE relkind IN ('r', 'p')
    UNION ALL SELECT 4, r.oid, format('ALTER TABLE %s ATTACH PARTITION %s %s', inhparent::regclass, name, pg_get_expr(relpartbound, r.oid))
    FROM relations AS r JOIN pg_inherits ON inhrelid = r.oid
    UNION ALL SELECT 5, oid, CASE WHEN is_identity
        THEN format('ALTER TABLE %s ALTER %I ADD GENERATED %s AS IDENTITY (SEQUENCE NAME %s %s)', owning_table, attname,
            CASE attidentity WHEN 'a' THEN 'ALWAYS' ELSE 'BY DEFAULT' END, name, settings)
        ELSE format('ALTER SEQUENCE %s OWNED BY %s.%I', name, owning_table, attname) END
    FROM sequences WHERE owning_table IS NOT NULL
    -- A constraint, an index or a trigger of a partitioned table creates those of its partitions.
    -- Checks follow the rows, because they may read other tables, or hold only for new rows.
    UNION ALL SELECT CASE WHEN contype IN ('c', 'f') THEN 101 ELSE 6 END, c.oid,
        format('ALTER TABLE %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
    FROM pg_constraint AS c JOIN relations AS r ON r.oid = conrelid WHERE contype IN ('p', 'u', 'x', 'c', 'f') AND coninhcount = 0 AND conparentid = 0
    UNION ALL SELECT 101, c.oid, format('ALTER DOMAIN %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
    FROM pg_constraint AS c JOIN types AS t ON t.oid = contypid WHERE NOT convalidated
    UNION ALL SELECT 7, oid, format('CREATE %s %s%s AS %s %s', kind, name, options, rtrim(pg_get_viewdef(oid), ';'), CASE relkind WHEN 'm' THEN 'WITH NO DATA' END)
    FROM relations WHERE relkind IN ('v', 'm')
    UNION ALL SELECT 8, attrelid, format('ALTER TABLE ONLY %s ALTER %I %s', attrelid::regclass, attname, change)
    FROM columns, LATERAL (VALUES
        (CASE WHEN attgenerated = '' THEN 'SET DEFAULT ' || expression END),
        ('SET STATISTICS ' || attstattarget),
        ('SET STORAGE ' || CASE nullif(attstorage, typstorage) WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' WHEN 'x' THEN 'EXTENDED' END))
        AS c (change)
    WHERE change IS NOT NULL
    UNION ALL SELECT 100, indexrelid, CASE relkind WHEN 'p' THEN regexp_replace(definition, ' ON ONLY ', ' ON ') ELSE definition END
    FROM pg_index JOIN relations AS r ON r.oid = indrelid, pg_get_indexdef(indexrelid) AS definition
    WHERE (indisvalid OR relkind = 'p') AND indexrelid NOT IN (SELECT inhrelid FROM pg_inherits)
        AND indexrelid NOT IN (SELECT conindid FROM pg_constraint WHERE contype IN ('p', 'u', 'x'))
    UNION ALL SELECT 102, oid, 'REFRESH MATERIALIZED VIEW ' || name FROM relations WHERE relkind = 'm' AND relispopulated
    UNION ALL SELECT 103, t.oid, pg_get_triggerdef(t.oid) FROM pg_trigger AS t JOIN relations AS r ON r.oid = tgrelid WHERE NOT tgisinternal AND tgparentid = 0
    UNION ALL SELECT 103, w.oid, pg_get_ruledef(w.oid) FROM pg_rewrite AS w JOIN relations AS r ON r.oid = ev_class WHERE rulename <> '_RETURN'
    UNION ALL SELECT 103, s.oid, pg_get_statisticsobjdef(s.oid) FROM pg_statistic_ext AS s JOIN relations AS r ON r.oid = stxrelid
    UNION ALL SELECT 103, p.oid, concat(
        format('CREATE POLICY %I ON %s AS %s FOR %s TO %s', polname, r.name, CASE WHEN polpermissive THEN 'PERMISSIVE' ELSE 'RESTRICTIVE' END,
            CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE' ELSE 'ALL' END,
            (SELECT string_agg(name, ', ') FROM role_name WHERE id = ANY (polroles))),
        ' USING (' || pg_get_expr(polqual, polrelid) || ')', ' WITH CHECK (' || pg_get_expr(polwithcheck, polrelid) || ')')
    FROM pg_policy AS p JOIN relations AS r ON r.oid = polrelid
    UNION ALL SELECT 104, r.oid, format('ALTER TABLE %s %s', name, change)
    FROM relations AS r, LATERAL (
        SELECT 'ENABLE ROW LEVEL SECURITY' WHERE relrowsecurity
        UNION ALL SELECT 'FORCE ROW LEVEL SECURITY' WHERE relforcerowsecurity
        UNION ALL SELECT 'REPLICA IDENTITY ' || CASE relreplident WHEN 'f' THEN 'FULL' ELSE 'NOTHING' END WHERE relkind IN ('r', 'p') AND relreplident IN ('f', 'n')
        UNION ALL SELECT format('REPLICA IDENTITY USING INDEX %I', relname) FROM pg_index JOIN pg_class ON oid = indexrelid WHERE indrelid = r.oid AND indisreplident
        UNION ALL SELECT format('%s %s %I', CASE state WHEN 'D' THEN 'DISABLE' WHEN 'R' THEN 'ENABLE REPLICA' ELSE 'ENABLE ALWAYS' END, what, which)
        FROM (SELECT tgenabled, 'TRIGGER', tgname FROM pg_trigger WHERE tgrelid = r.oid AND NOT tgisinternal
            UNION ALL SELECT ev_enabled, 'RULE', rulename FROM pg_rewrite WHERE ev_class = r.oid) AS s (state, what, which)
        WHERE state <> 'O') AS c (change)
    UNION ALL SELECT 105, objoid, format('COMMENT ON %s %s IS %L',
        CASE WHEN objsubid > 0 THEN 'COLUMN' WHEN o.type = 'table constraint' THEN 'CONSTRAINT' WHEN o.type = 'statistics object' THEN 'STATISTICS' ELSE o.type END,
        o.identity, description)
    FROM pg_description, pg_identify_object(classoid, objoid, objsubid) AS o
    WHERE objoid >= 16384 AND objoid NOT IN (TABLE in_extension) AND o.type NOT IN ('extension', 'domain constraint')
    -- A new owner needs CREATE on the schema. The change of the owner comes before the grants, because it would take over those to CURRENT_USER.
    UNION ALL SELECT DISTINCT 106, schema_id, format('GRANT CREATE ON SCHEMA %s TO %s', schema_id::regnamespace, owner_name) FROM given WHERE schema_id IS NOT NULL
    UNION ALL SELECT CASE WHEN schema_id IS NULL THEN 109 ELSE 107 END, id, format('ALTER %s OWNER TO %s', altered, owner_name) FROM given
    WHERE id NOT IN (SELECT oid FROM sequences WHERE owning_table IS NOT NULL)
    UNION ALL SELECT DISTINCT 108, schema_id, format('REVOKE CREATE ON SCHEMA %s FROM %s', schema_id::regnamespace, owner_name) FROM given WHERE schema_id IS NOT NULL
    UNION ALL SELECT 110, id, format('REVOKE %s ON %s FROM PUBLIC', privilege_type, granted)
    FROM owned, LATERAL (
        SELECT privilege_type FROM aclexplode(default_acl) WHERE grantee = 0 EXCEPT SELECT privilege_type FROM aclexplode(acl) WHERE grantee = 0) AS revoked
    WHERE acl IS NOT NULL
    UNION ALL SELECT 111, g.id, format('%sGRANT %s%s ON %s TO %s%s', prefix, a.privilege_type, column_list, granted, r.name,
        CASE WHEN a.is_grantable THEN ' WITH GRANT OPTION' END)
    FROM target, (
        SELECT id, '' AS prefix, '' AS column_list, granted, owner, acl FROM owned
        UNION ALL SELECT attrelid, '', format(' (%I)', attname), attrelid::regclass::text, NULL, attacl FROM columns
        UNION ALL SELECT oid, format('ALTER DEFAULT PRIVILEGES FOR ROLE %s%s ', name, ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace), '',
            CASE defaclobjtype WHEN 'r' THEN 'TABLES' WHEN 'S' THEN 'SEQUENCES' WHEN 'f' THEN 'FUNCTIONS' WHEN 'T' THEN 'TYPES' ELSE 'SCHEMAS' END,
            defaclrole, defaclacl
        FROM pg_default_acl JOIN role_name ON id = defaclrole) AS g,
        aclexplode(g.acl) AS a JOIN role_name AS r ON r.id = a.grantee
    WHERE a.grantee IS DISTINCT FROM g.owner AND (a.privilege_type <> 'MAINTAIN' OR version >= 170000)
    UNION ALL SELECT 111, oid, format('ALTER DEFAULT PRIVILEGES FOR ROLE %s REVOKE ALL ON %s FROM PUBLIC', name,
        CASE defaclobjtype WHEN 'f' THEN 'FUNCTIONS' ELSE 'TYPES' END)
    FROM pg_default_acl JOIN role_name ON id = defaclrole
    WHERE defaclnamespace = 0 AND defaclobjtype IN ('f', 'T') AND NOT EXISTS (SELECT FROM aclexplode(defaclacl) WHERE grantee = 0)
    -- The step 99 has no statements, but the names of the tables and sequences whose contents are copied.
    UNION ALL SELECT 99, oid, kind || ' ' || name FROM relations WHERE relkind IN ('r', 'S')
)
SELECT step, statement FROM statements ORDER BY step, id, statement
