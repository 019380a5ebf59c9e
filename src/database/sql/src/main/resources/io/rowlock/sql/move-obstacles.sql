-- Lists what the embedded PostgreSQL has, and move-objects.sql would leave behind.
WITH RECURSIVE in_extension (classid, objid) AS (
    SELECT classid, objid FROM pg_depend WHERE deptype = 'e'
    UNION SELECT d.classid, d.objid FROM in_extension AS e JOIN pg_depend AS d ON (d.refclassid, d.refobjid) = (e.classid, e.objid) WHERE d.deptype = 'i'
), objects (classid, objid) AS (
    SELECT classid, objid FROM pg_depend WHERE objid >= 16384 AND classid <> ALL ('{
        pg_class, pg_type, pg_proc, pg_namespace, pg_extension, pg_attrdef, pg_constraint, pg_rewrite, pg_trigger, pg_policy, pg_statistic_ext,
        pg_default_acl, pg_amop, pg_amproc}'::regclass[])
    UNION SELECT tableoid, oid FROM pg_class WHERE relkind = 'f' OR reloftype <> 0
        OR relkind = 'r' AND NOT relispartition AND oid IN (SELECT inhrelid FROM pg_inherits)
    UNION SELECT tableoid, oid FROM pg_type WHERE oid >= 16384 AND (typtype IN ('r', 'p') OR typtype = 'b' AND typelem = 0)
    UNION SELECT tableoid, oid FROM pg_proc WHERE oid >= 16384 AND (prokind IN ('a', 'w') OR pronamespace = 'pg_catalog'::regnamespace)
    UNION SELECT tableoid, oid FROM pg_cast WHERE oid >= 16384
    UNION SELECT tableoid, oid FROM pg_publication
    UNION SELECT tableoid, oid FROM pg_subscription
    UNION SELECT tableoid, oid FROM pg_foreign_data_wrapper
    UNION SELECT tableoid, oid FROM pg_database WHERE NOT datistemplate AND datname <> current_database()
    UNION SELECT 'pg_largeobject'::regclass, oid FROM pg_largeobject_metadata
    EXCEPT TABLE in_extension
)
SELECT pg_describe_object(classid, objid, 0) FROM objects ORDER BY 1 LIMIT 20
