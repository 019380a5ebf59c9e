package io.rowlock.sql;

/** Finds the functions that need {@code grant_access} although PUBLIC may execute them, as after a restore without privileges. */
public final class ExposedFunctions {
    /** An expression for their names, or for an empty text. It has the exception of grants.sql. */
    public static final String NAMES = """
        (SELECT coalesce(pg_catalog.string_agg(DISTINCT proname::text, ', '), '') FROM pg_catalog.pg_proc
        WHERE pronamespace = 'rowlock'::regnamespace::oid AND prosecdef AND pg_catalog.has_function_privilege('public', oid, 'EXECUTE')
            AND proname = ANY (rowlock.access_functions())
            AND (pg_catalog.to_regclass('rowlock.cluster') IS NULL OR NOT pg_catalog.has_schema_privilege('public', 'rowlock', 'USAGE')
                OR pg_catalog.has_function_privilege('public', 'rowlock.outbox_claim'::regproc::oid, 'EXECUTE')))""";

    private ExposedFunctions() {}
}
